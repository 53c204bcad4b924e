import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/** A class that is made to do what one dynamic call did. It may use the private members of the class that has the call. */
abstract class NestMate {

    /** The static method that is called instead. */
    static final String ENTRY = "of";

    static final int STATIC = 0x1008;
    static final int GETFIELD = 0xb4;

    private static final int JAVA_17 = 61;
    private static final int FINAL_SYNTHETIC = 0x1030;

    final ClassFile host;
    final String name;
    final ClassFile.Site site;
    final ConstantPool pool = new ConstantPool();

    NestMate(ClassFile host, String name, ClassFile.Site site) {
        this.host = host;
        this.name = name;
        this.site = site;
    }

    /** Writes its interfaces, fields and methods, each after their number. */
    abstract void members(DataOutputStream out) throws IOException;

    /** The class file. */
    final byte[] bytes() throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(body);
        out.writeShort(FINAL_SYNTHETIC);
        out.writeShort(pool.type(name));
        out.writeShort(pool.type("java/lang/Object"));
        members(out);
        out.writeShort(1);
        out.writeShort(pool.utf8("NestHost"));
        out.writeInt(2);
        out.writeShort(pool.type(host.nestHost()));

        ByteArrayOutputStream file = new ByteArrayOutputStream();
        DataOutputStream head = new DataOutputStream(file);
        head.writeInt(0xcafebabe);
        head.writeInt(JAVA_17);
        head.writeShort(pool.count());
        head.write(pool.bytes());
        head.write(body.toByteArray());
        return file.toByteArray();
    }
}
