import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;

/** The class of a record's own {@code equals} or {@code hashCode}: field by field, as {@link Record} specifies them. */
final class EqualityClass extends NestMate {

    private static final int ICONST_1 = 0x04;
    private static final int SIPUSH = 0x11;
    private static final int IADD = 0x60;
    private static final int IMUL = 0x68;
    private static final int IFEQ = 0x99;
    private static final int IFNE = 0x9a;
    private static final int INSTANCEOF = 0xc1;
    private static final String OBJECTS = "java/util/Objects";

    private final Code code = new Code(pool);
    private final List<ClassFile.Handle> fields;

    EqualityClass(ClassFile host, String name, ClassFile.Site site) {
        super(host, name, site);
        // The record's class and the names of its fields come first.
        this.fields = site.arguments().stream().skip(2).map(host::handle).toList();
    }

    @Override
    void members(DataOutputStream out) throws IOException {
        if (site.name().equals("equals")) {
            compare();
        } else {
            hash();
        }
        out.writeShort(0);
        out.writeShort(0);
        out.writeShort(1);
        code.write(out, STATIC, ENTRY, site.descriptor(), 2);
    }

    private void compare() {
        code.load(Code.ANY, 1);
        code.put(INSTANCEOF, pool.type(host.name()));
        code.falseUnless(IFNE);
        for (ClassFile.Handle field : fields) {
            String type = field.descriptor();
            read(field, 0);
            read(field, 1);
            if (Types.isPrimitive(type)) {
                call(Types.constant(Types.box(type)), "compare", "(" + type + type + ")I");
                code.falseUnless(IFEQ);
            } else {
                call(OBJECTS, "equals", "(" + Code.ANY + Code.ANY + ")Z");
                code.falseUnless(IFNE);
            }
        }
        code.put(ICONST_1);
        code.giveBack("Z", "Z");
    }

    private void hash() {
        code.put(Code.ICONST_0);
        for (ClassFile.Handle field : fields) {
            String type = field.descriptor();
            code.put(SIPUSH, 31);
            code.put(IMUL);
            read(field, 0);
            if (Types.isPrimitive(type)) {
                call(Types.constant(Types.box(type)), "hashCode", "(" + type + ")I");
            } else {
                call(OBJECTS, "hashCode", "(" + Code.ANY + ")I");
            }
            code.put(IADD);
        }
        code.giveBack("I", "I");
    }

    private void read(ClassFile.Handle field, int local) {
        code.load(Code.ANY, local);
        code.convert(Code.ANY, Code.ANY, Types.object(host.name()));
        code.put(GETFIELD, pool.member(ConstantPool.FIELD, host.name(), field.name(), field.descriptor()));
    }

    private void call(String owner, String method, String descriptor) {
        code.call(new ClassFile.Handle(Code.STATIC, owner, method, descriptor, false));
    }
}
