package io.vapscan.manifest;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Where the items of a List stand in its file, for those who change their text; they are cut as for reading. */
public final class ItemChunks {

    private ItemChunks() {}

    /**
     * The items of a document, in order: of block YAML whole lines from the dash on, of JSON from brace to brace.
     *
     * @param content the file's bytes
     * @return none where it is no List, or cannot be cut
     */
    public static List<Chunk> of(byte[] content, Chunk document) {
        Supplier<@Nullable Span> spans =
                spans(content, new Span(document.from(), document.to(), document.line(), document.column()));
        List<Chunk> items = new ArrayList<>();
        for (Span item = spans.get(); item != null; item = spans.get()) {
            items.add(new Chunk((int) item.from(), (int) item.to(), item.line(), item.column(), null));
        }
        return items;
    }

    private static Supplier<@Nullable Span> spans(byte[] content, Span document) {
        Window window = Window.of(content);
        ListItems.Cut block = ListItems.of(window, document, content.length);
        if (block != null) {
            return block.items();
        }
        JsonPieces.Piece json = new JsonPieces(window, document).next();
        Span items = json == null ? null : json.items();
        return items == null ? () -> null : new JsonPieces(window, items).items();
    }
}
