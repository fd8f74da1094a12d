package dev.hedgerow.disk;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * Records that are sorted in memory. They are stored in one array: {@code [4 B key length][4 B
 * value length][key][value]}. The array grows with its content, up to the capacity.
 */
public final class SortBuffer {
    private static final VarHandle INT =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONG =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final int HEAD = 8;
    private static final int FEW = 16;
    private static final int BLOCK = 64;
    private static final int PLACE_BITS = 20;
    private static final int DIGIT_BITS = 11;
    private static final int RECORDS_MAX = 1 << PLACE_BITS;
    private static final int BYTES_MIN = 256;

    private final int capacity;
    private byte[] bytes = {};
    private int[] offsets = {};
    private int count;
    private int used;

    /** Receives parts of an array. */
    public interface Output {
        void write(byte[] bytes, int from, int length);
    }

    public SortBuffer(int capacity) {
        this.capacity = capacity;
    }

    /** Adds a record. Returns false if there is no space. An empty buffer accepts any record. */
    public boolean add(byte[] key, byte[] value) {
        long end = (long) used + HEAD + key.length + value.length;
        if (count > 0 && (end > capacity || count == RECORDS_MAX)) {
            return false;
        }
        if (end > bytes.length) {
            long more = Math.min(capacity, Math.max(BYTES_MIN, 2L * bytes.length));
            bytes = Arrays.copyOf(bytes, (int) Math.max(end, more));
        }
        if (count == offsets.length) {
            offsets = Arrays.copyOf(offsets, Math.max(FEW, 2 * count));
        }
        offsets[count++] = used;
        INT.set(bytes, used, key.length);
        INT.set(bytes, used + 4, value.length);
        System.arraycopy(key, 0, bytes, used + HEAD, key.length);
        System.arraycopy(value, 0, bytes, used + HEAD + key.length, value.length);
        used = (int) end;
        return true;
    }

    private int keyBytes(int record) {
        return (int) INT.get(bytes, record);
    }

    private KeyedBytes get(int index) {
        int at = offsets[index];
        int keyEnd = at + HEAD + keyBytes(at);
        return new KeyedBytes(
                Arrays.copyOfRange(bytes, at + HEAD, keyEnd),
                Arrays.copyOfRange(bytes, keyEnd, keyEnd + (int) INT.get(bytes, at + 4)));
    }

    /** The records in their present order. */
    public Iterator<KeyedBytes> iterator() {
        return new Iterator<>() {
            private int next;

            @Override
            public boolean hasNext() {
                return next < count;
            }

            @Override
            public KeyedBytes next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                return get(next++);
            }
        };
    }

    /** Writes the stored form of the records in their present order. */
    public void write(Output out) {
        var lengths = new int[BLOCK];
        for (int first = 0; first < count; first += BLOCK) {
            int size = Math.min(BLOCK, count - first);
            // Each record is a cache miss, and the misses of this short loop overlap.
            for (int i = 0; i < size; i++) {
                int at = offsets[first + i];
                lengths[i] = HEAD + keyBytes(at) + (int) INT.get(bytes, at + 4);
            }
            for (int i = 0; i < size; i++) {
                out.write(bytes, offsets[first + i], lengths[i]);
            }
        }
    }

    public void clear() {
        count = 0;
        used = 0;
    }

    /** Removes all records and releases the memory. */
    public void release() {
        clear();
        bytes = new byte[0];
        offsets = new int[0];
    }

    /** Sorts by key. Records with equal keys keep their order. */
    public void sort() {
        if (!isSorted()) {
            sort(0, count);
        }
    }

    private boolean isSorted() {
        for (int i = 1; i < count; i++) {
            if (compare(offsets[i - 1], offsets[i]) > 0) {
                return false;
            }
        }
        return true;
    }

    /**
     * Sorts by a number that consists of 44 bits of the key, after the prefix that all keys share,
     * and the position of the record. Numbers sort many times faster than keys. Records with the
     * same 44 bits are then sorted among themselves in the same way.
     */
    private void sort(int begin, int end) {
        if (end - begin <= FEW) {
            insertionSort(begin, end);
            return;
        }
        int shared = shared(begin, end);
        long[] numbers = new long[end - begin];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = number(offsets[begin + i], shared, i);
        }
        numbers = sorted(numbers);
        int[] before = Arrays.copyOfRange(offsets, begin, end);
        for (int i = 0; i < numbers.length; i++) {
            offsets[begin + i] = before[(int) numbers[i] & (RECORDS_MAX - 1)];
        }
        int first = 0;
        for (int i = 1; i <= numbers.length; i++) {
            if (i == numbers.length || numbers[i] >> PLACE_BITS != numbers[first] >> PLACE_BITS) {
                sortAlike(begin + first, begin + i, end - begin);
                first = i;
            }
        }
    }

    /**
     * Many numbers get a radix sort (Knuth, TAOCP volume 3, section 5.2.5). It is stable, so it
     * skips the positions.
     */
    private static long[] sorted(long[] numbers) {
        if (numbers.length < 1 << DIGIT_BITS) {
            Arrays.sort(numbers);
            return numbers;
        }
        long[] from = numbers;
        long[] to = new long[numbers.length];
        for (int shift = PLACE_BITS; shift < Long.SIZE; shift += DIGIT_BITS) {
            var next = new int[(1 << DIGIT_BITS) + 1];
            for (long number : from) {
                next[digit(number, shift) + 1]++;
            }
            for (int digit = 1; digit < next.length; digit++) {
                next[digit] += next[digit - 1];
            }
            for (long number : from) {
                to[next[digit(number, shift)]++] = number;
            }
            long[] spare = from;
            from = to;
            to = spare;
        }
        return from;
    }

    private static int digit(long number, int shift) {
        return (int) ((number ^ Long.MIN_VALUE) >>> shift) & ((1 << DIGIT_BITS) - 1);
    }

    private void sortAlike(int begin, int end, int outOf) {
        if (end - begin < outOf) {
            sort(begin, end);
        } else {
            // all prefixes were equal: the keys are the same, or differ only by trailing zeros
            int[] sorted =
                    Arrays.stream(offsets, begin, end)
                            .boxed()
                            .sorted(this::compare)
                            .mapToInt(Integer::intValue)
                            .toArray();
            System.arraycopy(sorted, 0, offsets, begin, sorted.length);
        }
    }

    /** The number of bytes that all keys share at their start. */
    private int shared(int begin, int end) {
        int first = offsets[begin];
        int from = first + HEAD;
        int shared = keyBytes(first);
        for (int i = begin + 1; i < end && shared > 0; i++) {
            int other = offsets[i];
            int length = Math.min(shared, keyBytes(other));
            int at = other + HEAD;
            int differs = Arrays.mismatch(bytes, from, from + length, bytes, at, at + length);
            shared = differs < 0 ? length : differs;
        }
        return shared;
    }

    /**
     * A number that sorts, as a signed long, like six bytes of the key at this position, and then
     * like the position of the record.
     */
    private long number(int record, int at, int place) {
        int from = record + HEAD + at;
        int length = keyBytes(record) - at;
        long bits = 0;
        if (from + Long.BYTES <= bytes.length) {
            bits = (long) LONG.get(bytes, from) >>> 16;
            if (length < 6) {
                bits &= -1L << (8 * (6 - Math.max(length, 0)));
            }
        } else {
            for (int i = 0; i < 6; i++) {
                bits = (bits << 8) | (i < length ? bytes[from + i] & 0xff : 0);
            }
        }
        return ((bits >>> 4 << PLACE_BITS) | place) ^ Long.MIN_VALUE;
    }

    private void insertionSort(int begin, int end) {
        for (int i = begin + 1; i < end; i++) {
            int moved = offsets[i];
            int at = i;
            while (at > begin && compare(offsets[at - 1], moved) > 0) {
                offsets[at] = offsets[at - 1];
                at--;
            }
            offsets[at] = moved;
        }
    }

    private int compare(int a, int b) {
        return Arrays.compareUnsigned(
                bytes, a + HEAD, a + HEAD + keyBytes(a), bytes, b + HEAD, b + HEAD + keyBytes(b));
    }
}
