package io.vapscan.edit;

import io.vapscan.manifest.Chunk;
import io.vapscan.manifest.Document;
import io.vapscan.manifest.ItemChunks;
import io.vapscan.manifest.Limits;
import io.vapscan.manifest.ManifestReader;
import io.vapscan.manifest.Parsed;
import io.vapscan.object.Lists;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A part of a file that is edited by itself: a document, or an item of a List of many. Each edit reads its text again, so an item is
 * edited as the only one of its List. Immutable.
 */
final class Piece {

    /** Lists of so few items are left whole. */
    private static final int FEW = 8;

    /** So are those that have more bytes beside their items: each item has a copy of these. */
    private static final int LONGEST_FRAME = 4096;

    private final Chunk chunk;
    private final byte[] text;
    private final int head;
    private final int tail;

    /** A piece whose text begins and ends with so many bytes of its List. */
    private Piece(Chunk chunk, byte[] text, int head, int tail) {
        this.chunk = chunk;
        this.text = text;
        this.head = head;
        this.tail = tail;
    }

    /** The pieces of one of a file's documents, in order: itself, or its items, if they read alone as they do together. */
    static List<Piece> of(byte[] content, Chunk document) {
        Piece whole = new Piece(document, Arrays.copyOfRange(content, document.from(), document.to()), 0, 0);
        List<Chunk> chunks = ItemChunks.of(content, document);
        List<Piece> items = chunks.size() > FEW ? items(content, document, chunks) : List.of();
        boolean same = !items.isEmpty()
                && Lists.mapped(items, item -> trees(item.read()))
                        .equals(Lists.mapped(
                                trees(new ManifestReader(Limits.ANY_LENGTH).read("", whole.text)), List::of));
        return same ? items : List.of(whole);
    }

    private static List<Piece> items(byte[] content, Chunk list, List<Chunk> items) {
        int head = items.get(0).from() - list.from();
        int tail = list.to() - items.get(items.size() - 1).to();
        if (head + tail > LONGEST_FRAME) {
            return List.of();
        }
        return Lists.mapped(items, item -> {
            ByteArrayOutputStream text = new ByteArrayOutputStream();
            text.write(content, list.from(), head);
            text.write(content, item.from(), item.to() - item.from());
            text.write(content, list.to() - tail, tail);
            return new Piece(item, text.toByteArray(), head, tail);
        });
    }

    private static List<Map<String, Object>> trees(List<Parsed> parsed) {
        return Lists.mapped(parsed, one -> one instanceof Document document ? document.object() : Map.of());
    }

    /** Where it stood in the file before any edit. */
    Chunk chunk() {
        return chunk;
    }

    /** Whether it is an item, and so holds one object at most. */
    boolean isItem() {
        return head > 0;
    }

    /** The document that is edited. */
    byte[] text() {
        return text;
    }

    /** What that document holds, with lines counted from its first. */
    List<Parsed> read() {
        return new ManifestReader().read("", text);
    }

    /** What of it stands in the file in place of its chunk. */
    byte[] own() {
        return Arrays.copyOfRange(text, head, text.length - tail);
    }

    /** The same with an edited text; null where more than its own part has changed. */
    @Nullable
    Piece with(byte[] edited) {
        boolean framed = edited.length >= head + tail
                && Arrays.equals(text, 0, head, edited, 0, head)
                && Arrays.equals(text, text.length - tail, text.length, edited, edited.length - tail, edited.length);
        return framed ? new Piece(chunk, edited, head, tail) : null;
    }
}
