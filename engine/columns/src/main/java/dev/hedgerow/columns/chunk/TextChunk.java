package dev.hedgerow.columns.chunk;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Texts in UTF-8, in one array.
 *
 * <p>The array of a chunk that grows has room after its last text, like a slice of Go. The first
 * version that appends to the chunk writes there, and shares the array; any other copies it. No
 * version reads beyond its own texts, so each stays immutable.
 */
public final class TextChunk extends Chunk {
    /** A growing array gets its length divided by this as spare room. */
    private static final int ROOM_SHARE = 4;

    private final byte[] utf8;
    private final int[] ends;
    private final AtomicBoolean ownsRoom = new AtomicBoolean(true);

    TextChunk(byte[] utf8, int[] ends, long @Nullable [] nulls) {
        super(nulls);
        this.utf8 = utf8;
        this.ends = ends;
    }

    /** Begins with the bytes of all rows. The caller must not change it. */
    public byte[] utf8() {
        return utf8;
    }

    /** The bytes of all rows. */
    int length() {
        return from(rows());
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
    @Nullable Chunk with(ChunkPatch changes) {
        var texts = new byte[changes.size()][];
        int length = length();
        for (int i = 0; i < texts.length; i++) {
            byte[] text = changes.packed(i);
            if (text == null) {
                return null;
            }
            int row = changes.place(i);
            texts[i] = text;
            length += text.length - (row < rows() ? to(row) - from(row) : 0);
        }
        int[] nextEnds = Arrays.copyOf(ends, rowsWith(changes));
        boolean grows = changes.place(0) >= rows() && nextEnds.length < ROWS;
        boolean isInPlace = grows && length <= utf8.length && ownsRoom.getAndSet(false);
        byte[] next = isInPlace ? utf8 : new byte[grows ? length + length / ROOM_SHARE : length];
        int row = isInPlace ? rows() : 0;
        for (int i = 0; i < texts.length; i++) {
            int at = copy(row, changes.place(i), next, nextEnds);
            System.arraycopy(texts[i], 0, next, at, texts[i].length);
            row = changes.place(i);
            nextEnds[row++] = at + texts[i].length;
        }
        var _ = copy(row, nextEnds.length, next, nextEnds);
        return new TextChunk(next, nextEnds, nullsWith(changes));
    }

    /**
     * Copies the rows from {@code first} to before {@code end} into the arrays of a new version.
     * Rows beyond this chunk's last one are empty. Returns the offset at which the texts end.
     */
    private int copy(int first, int end, byte[] into, int[] intoEnds) {
        int at = first == 0 ? 0 : intoEnds[first - 1];
        int own = Math.clamp(rows(), first, end);
        if (first < own) {
            int shift = at - from(first);
            System.arraycopy(utf8, from(first), into, at, to(own - 1) - from(first));
            for (int row = first; row < own; row++) {
                intoEnds[row] = ends[row] + shift;
            }
            at = intoEnds[own - 1];
        }
        Arrays.fill(intoEnds, own, end, at);
        return at;
    }

    @Override
    long arrayBytes() {
        return 16 + utf8.length + 4L * ends.length;
    }
}
