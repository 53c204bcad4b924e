package io.vapscan.edit;

import io.vapscan.manifest.Chunk;
import io.vapscan.manifest.Chunks;
import io.vapscan.manifest.Position;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Changes of one object as changes of its file's text, for editors that can apply them. */
public final class ObjectEdit {

    private static final int LONGEST = 256 << 10;

    private final byte[] content;
    private final List<Chunk> chunks;
    private final Map<Integer, List<Piece>> pieces = new ConcurrentHashMap<>();

    /** Takes a file's bytes. */
    public ObjectEdit(byte[] content) {
        this.content = content;
        this.chunks = Chunks.of(content);
    }

    /**
     * The changes of the text; none where not all of it can be made.
     *
     * @param start where the object begins in the file
     * @param object the object
     * @param fixes what is to change
     */
    public List<TextEdit> of(Position start, Map<String, Object> object, List<Fix> fixes) {
        Chunk chunk = around(start);
        FixPlan plan = FixPlan.of(fixes, object, true);
        if (chunk == null
                || chunk.to() - chunk.from() > LONGEST
                || !plan.refused().isEmpty()) {
            return List.of();
        }
        Piece piece = around(start, pieces.computeIfAbsent(chunk.from(), from -> Piece.of(content, chunk)));
        byte[] edited = piece.text();
        Position inPiece = piece.isItem()
                ? piece.read().get(0).source().start()
                : new Position(start.line() - chunk.line() + 1, start.column());
        for (FixPlan.Step step : plan.steps()) {
            Edited outcome = YamlEdit.apply(edited, inPiece, step.edit());
            if (outcome instanceof Edited.Refused) {
                return List.of();
            }
            edited = outcome instanceof Edited.Changed changed ? changed.content() : edited;
        }
        Piece after = piece.with(edited);
        // Blanks in the place of what stands before an item on its line.
        String before = " ".repeat(piece.chunk().column() - 1);
        return after == null
                ? List.of()
                : TextEdit.between(
                        before + text(piece.own()),
                        before + text(after.own()),
                        piece.chunk().line());
    }

    /** A byte order mark takes no column. */
    private static String text(byte[] piece) {
        String text = new String(piece, StandardCharsets.UTF_8);
        return text.startsWith("\ufeff") ? text.substring(1) : text;
    }

    private @Nullable Chunk around(Position start) {
        Chunk around = null;
        for (Chunk chunk : chunks) {
            around = chunk.line() <= start.line() && chunk.badSeparator() == null ? chunk : around;
        }
        return around;
    }

    private static Piece around(Position start, List<Piece> pieces) {
        Piece around = pieces.get(0);
        for (Piece piece : pieces) {
            around = piece.chunk().isAfter(start) ? around : piece;
        }
        return around;
    }
}
