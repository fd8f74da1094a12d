package dev.hedgerow.columns.chunk;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The new values of at least one row of a chunk, in the order of the rows. Immutable. */
public final class ChunkPatch {
    private final int[] rows;
    private final @Nullable Object[] values;

    ChunkPatch(int[] rows, @Nullable Object[] values) {
        this.rows = rows;
        this.values = values;
    }

    /** The number of the chunk. */
    public int number() {
        return rows[0] >>> Chunk.SHIFT;
    }

    public int size() {
        return rows.length;
    }

    /** The row at a position, within the chunk. */
    public int place(int position) {
        return rows[position] & Chunk.MASK;
    }

    public @Nullable Object value(int position) {
        return values[position];
    }

    Object valueOr(int position, Object ifNull) {
        return Objects.requireNonNullElse(values[position], ifNull);
    }

    /**
     * The UTF-8 bytes of a text, or no bytes for a null value. Null if the value is no text, or is
     * too long to be packed.
     */
    byte @Nullable [] packed(int position) {
        if (!(valueOr(position, "") instanceof String text)
                || text.length() > ChunkBuilder.PACKED_MAX) {
            return null;
        }
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        return utf8.length > ChunkBuilder.PACKED_MAX ? null : utf8;
    }

    /** An earlier patch of the chunk with these values. */
    ChunkPatch over(ChunkPatch earlier) {
        var all = new ColumnPatch();
        for (ChunkPatch each : List.of(earlier, this)) {
            for (int i = 0; i < each.size(); i++) {
                all.put(each.rows[i], each.values[i]);
            }
        }
        return all.chunks().getFirst();
    }
}
