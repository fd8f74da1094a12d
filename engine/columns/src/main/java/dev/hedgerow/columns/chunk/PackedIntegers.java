package dev.hedgerow.columns.chunk;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * The form of integers in files: bit packing in blocks of 128, relative to the least value of the
 * block (frame of reference), or to the least difference between neighbours if that needs fewer
 * bits (Lemire and Boytsov, "Decoding billions of integers per second through vectorization", 2015;
 * Parquet's DELTA_BINARY_PACKED). Decoding costs about as much as reading the bytes that it saves.
 *
 * <p>An array is {@code [4 B count][blocks][8 B padding]}, and a block {@code [1 B width and
 * DELTA][4 B reference][4 B value before the first, with DELTA][bits]}. Arithmetic wraps around.
 */
public final class PackedIntegers {
    private static final int BLOCK = 128;
    private static final int DELTA = 0x40;
    private static final int BLOCK_HEADER_MAX = 1 + 2 * Integer.BYTES;

    private static final VarHandle WORD =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private PackedIntegers() {}

    /** The most bytes that so many integers need. */
    public static int bytesMax(int count) {
        return Integer.BYTES * (1 + count)
                + BLOCK_HEADER_MAX * Math.ceilDiv(count, BLOCK)
                + Long.BYTES;
    }

    /**
     * @param out a heap buffer with room for {@link #bytesMax}
     */
    public static void write(int[] values, ByteBuffer out) {
        out.putInt(values.length);
        var offsets = new int[BLOCK];
        for (int from = 0; from < values.length; from += BLOCK) {
            writeBlock(values, from, Math.min(BLOCK, values.length - from), offsets, out);
        }
        // words are read and written beyond the last bit
        out.putLong(0);
    }

    private static void writeBlock(
            int[] values, int from, int count, int[] offsets, ByteBuffer out) {
        int least = values[from];
        int greatest = least;
        int leastStep = count == 1 ? 0 : values[from + 1] - least;
        int greatestStep = leastStep;
        for (int i = from + 1; i < from + count; i++) {
            least = Math.min(least, values[i]);
            greatest = Math.max(greatest, values[i]);
            leastStep = Math.min(leastStep, values[i] - values[i - 1]);
            greatestStep = Math.max(greatestStep, values[i] - values[i - 1]);
        }
        int width = width(greatest - least);
        int stepWidth = width(greatestStep - leastStep);
        if (stepWidth < width) {
            out.put((byte) (stepWidth | DELTA)).putInt(leastStep).putInt(values[from] - leastStep);
            offsets[0] = 0;
            for (int i = 1; i < count; i++) {
                offsets[i] = values[from + i] - values[from + i - 1] - leastStep;
            }
        } else {
            out.put((byte) width).putInt(least);
            for (int i = 0; i < count; i++) {
                offsets[i] = values[from + i] - least;
            }
        }
        pack(offsets, count, Math.min(width, stepWidth), out);
    }

    private static int width(int range) {
        return Integer.SIZE - Integer.numberOfLeadingZeros(range);
    }

    private static void pack(int[] offsets, int count, int width, ByteBuffer out) {
        int at = out.arrayOffset() + out.position();
        byte[] bytes = out.array();
        long word = 0;
        int bits = 0;
        for (int i = 0; i < count; i++) {
            word |= Integer.toUnsignedLong(offsets[i]) << bits;
            WORD.set(bytes, at, word);
            bits += width;
            at += bits >>> 3;
            word >>>= bits & ~7;
            bits &= 7;
        }
        out.position(out.position() + Math.ceilDiv(count * width, Byte.SIZE));
    }

    /** Reads the next result of {@link #write} from a heap buffer. */
    public static int[] read(ByteBuffer in) {
        var values = new int[in.getInt()];
        for (int from = 0; from < values.length; from += BLOCK) {
            readBlock(in, values, from, Math.min(values.length, from + BLOCK));
        }
        in.position(in.position() + Long.BYTES);
        return values;
    }

    private static void readBlock(ByteBuffer in, int[] values, int from, int to) {
        int kind = in.get();
        int width = kind & ~DELTA;
        int reference = in.getInt();
        int previous = kind == width ? 0 : in.getInt();
        int at = in.arrayOffset() + in.position();
        byte[] bytes = in.array();
        long mask = (1L << width) - 1;
        for (int i = from, bit = 0; i < to; i++, bit += width) {
            long word = (long) WORD.get(bytes, at + (bit >>> 3));
            values[i] = reference + (int) ((word >>> (bit & 7)) & mask);
        }
        for (int i = from; kind != width && i < to; i++) {
            previous += values[i];
            values[i] = previous;
        }
        in.position(in.position() + Math.ceilDiv((to - from) * width, Byte.SIZE));
    }

    /** Writes the upper halves of all values, and then the lower halves: two arrays. */
    static void writeLongs(long[] values, ByteBuffer out) {
        var halves = new int[values.length];
        Arrays.setAll(halves, i -> (int) (values[i] >> Integer.SIZE));
        write(halves, out);
        Arrays.setAll(halves, i -> (int) values[i]);
        write(halves, out);
    }

    static long[] readLongs(ByteBuffer in) {
        int[] upper = read(in);
        int[] lower = read(in);
        var values = new long[upper.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = ((long) upper[i] << Integer.SIZE) | Integer.toUnsignedLong(lower[i]);
        }
        return values;
    }
}
