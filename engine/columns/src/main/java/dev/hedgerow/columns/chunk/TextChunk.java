package dev.hedgerow.columns.chunk;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Texts in UTF-8, in one array. */
public final class TextChunk extends Chunk {
    private final byte[] utf8;
    private final int[] ends;

    TextChunk(byte[] utf8, int[] ends, long @Nullable [] nulls) {
        super(nulls);
        this.utf8 = utf8;
        this.ends = ends;
    }

    /** The bytes of all rows, which the caller must not change. */
    public byte[] utf8() {
        return utf8;
    }

    int[] ends() {
        return ends;
    }

    @Override
    public int rows() {
        return ends.length;
    }

    /** Where the text of a row ends in {@link #utf8}. */
    public int to(int row) {
        return ends[row];
    }

    /** Where the text of a row begins in {@link #utf8}. */
    public int from(int row) {
        return row == 0 ? 0 : ends[row - 1];
    }

    @Override
    Object value(int row) {
        int from = from(row);
        return new String(utf8, from, ends[row] - from, StandardCharsets.UTF_8);
    }

    /** Whether a row that is not null has the text. */
    public boolean matches(int row, byte[] text, int from, int to) {
        return Arrays.equals(utf8, from(row), ends[row], text, from, to);
    }

    /** Compares a row that is not null with a text, by their code points. */
    public int compare(int row, byte[] text) {
        return Arrays.compareUnsigned(utf8, from(row), ends[row], text, 0, text.length);
    }

    @Override
    public boolean hasValueOf(Chunk other, int row) {
        if (other instanceof TextChunk texts && has(row) && other.has(row)) {
            return matches(row, texts.utf8, texts.from(row), texts.to(row));
        }
        return super.hasValueOf(other, row);
    }

    @Override
    public long bytes(int row) {
        return 2L + to(row) - from(row);
    }

    @Override
    long arrayBytes() {
        return 16 + utf8.length + 4L * ends.length;
    }
}
