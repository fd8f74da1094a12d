package dev.hedgerow.graph.load.tables;

import dev.hedgerow.graph.commit.SourceLocations;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A row of a file, or one end of a relationship, as the value of a sorter's record. It decodes on
 * demand. Its fields have fixed widths, because a tuple would escape the cells once in each sorter.
 */
@SuppressWarnings("ArrayRecordComponent")
public record Mention(byte[] bytes) {
    /** The {@link #end} of a node's row. */
    public static final long NODE = -1;

    private static final int FILE = Integer.BYTES;
    private static final int LINE = FILE + Integer.BYTES;
    private static final int END = LINE + Long.BYTES;
    private static final int KEY_LENGTH = END + Long.BYTES;
    private static final int KEY = KEY_LENGTH + Integer.BYTES;

    /**
     * @param shape the caller's number for what many rows have in common
     * @param file its number in the {@link SourceLocations}
     * @param end for a relationship, twice its number, and one more at its target
     * @param key what the caller needs to know about the node's key beyond the sort key
     * @param cells empty at the target of a relationship, whose source has them
     */
    public static Mention of(int shape, int file, long line, long end, byte[] key, byte[] cells) {
        return new Mention(
                ByteBuffer.allocate(KEY + key.length + cells.length)
                        .putInt(shape)
                        .putInt(file)
                        .putLong(line)
                        .putLong(end)
                        .putInt(key.length)
                        .put(key)
                        .put(cells)
                        .array());
    }

    /** The same row with other cells. */
    public Mention with(byte[] cells) {
        return new Mention(
                ByteBuffer.allocate(cellsOffset() + cells.length)
                        .put(bytes, 0, cellsOffset())
                        .put(cells)
                        .array());
    }

    public int shape() {
        return ByteBuffer.wrap(bytes).getInt(0);
    }

    long end() {
        return ByteBuffer.wrap(bytes).getLong(END);
    }

    public boolean isNode() {
        return end() == NODE;
    }

    boolean isSource() {
        return end() % 2 == 0;
    }

    KeyValue key() {
        return KeyValue.decode(ByteBuffer.wrap(bytes).position(KEY).limit(cellsOffset()));
    }

    public byte[] cells() {
        return Arrays.copyOfRange(bytes, cellsOffset(), bytes.length);
    }

    private int cellsOffset() {
        return KEY + ByteBuffer.wrap(bytes).getInt(KEY_LENGTH);
    }

    /** See {@link SourceLocations}. */
    public byte[] location() {
        var in = ByteBuffer.wrap(bytes);
        return SourceLocations.encode(in.getInt(FILE), in.getLong(LINE));
    }
}
