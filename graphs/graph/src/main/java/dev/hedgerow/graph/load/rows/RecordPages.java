package dev.hedgerow.graph.load.rows;

import dev.hedgerow.disk.KeyedBytes;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Records in memory, without an object for each. A record is {@code [2 B key length][4 B value
 * length][key][value]}, and its <i>address</i> has the number of its page and its offset there.
 */
public final class RecordPages {
    /** The address of a record for which there is no memory. */
    public static final int REFUSED = -1;

    /** The collector treats larger arrays as humongous, if the heap is small. */
    private static final int PAGE_BITS = 18;

    private static final int PAGE_BYTES = 1 << PAGE_BITS;
    private static final int PAGES_MAX = 1 << (Integer.SIZE - 1 - PAGE_BITS);
    private static final int HEAD = 6;
    private static final int BLOCK = 32;

    private final LoadMemory memory;
    private byte[][] pages = new byte[8][];
    private byte[] last = {};
    private int count;
    private int used;

    public RecordPages(LoadMemory memory) {
        this.memory = memory;
    }

    /** The address of the new record, or {@link #REFUSED}. */
    public int add(byte[] key, byte[] value) {
        int size = HEAD + key.length + value.length;
        if (key.length > 0xffff || (size > last.length - used && !addPage(size))) {
            return REFUSED;
        }
        byte[] page = last;
        int at = used;
        page[at] = (byte) (key.length >>> 8);
        page[at + 1] = (byte) key.length;
        page[at + 2] = (byte) (value.length >>> 24);
        page[at + 3] = (byte) (value.length >>> 16);
        page[at + 4] = (byte) (value.length >>> 8);
        page[at + 5] = (byte) value.length;
        System.arraycopy(key, 0, page, at + HEAD, key.length);
        System.arraycopy(value, 0, page, at + HEAD + key.length, value.length);
        used += size;
        return (count - 1) << PAGE_BITS | at;
    }

    /** Pages begin small, and a record that is larger than a page has one of its own. */
    private boolean addPage(int size) {
        int length = Math.max(size, Math.clamp(2L * last.length, 1024, PAGE_BYTES));
        if (count == PAGES_MAX || !memory.take(length)) {
            return false;
        }
        pages = count < pages.length ? pages : Arrays.copyOf(pages, 2 * count);
        last = new byte[length];
        pages[count++] = last;
        used = 0;
        return true;
    }

    public byte[] page(int address) {
        return pages[address >>> PAGE_BITS];
    }

    /** The offset of the key in the {@link #page}. */
    public static int keyFrom(int address) {
        return (address & (PAGE_BYTES - 1)) + HEAD;
    }

    /** The end of the key, at which the value begins. */
    public int keyTo(int address) {
        byte[] page = page(address);
        int key = keyFrom(address);
        return key + ((page[key - HEAD] & 0xff) << 8 | (page[key - HEAD + 1] & 0xff));
    }

    private static int valueLength(byte[] page, int key) {
        return page[key - 4] << 24
                | (page[key - 3] & 0xff) << 16
                | (page[key - 2] & 0xff) << 8
                | (page[key - 1] & 0xff);
    }

    /** Compares the keys of two records as unsigned bytes. */
    int compare(int one, int other) {
        return Arrays.compareUnsigned(
                page(one), keyFrom(one), keyTo(one), page(other), keyFrom(other), keyTo(other));
    }

    /** Receives a record where it is. */
    interface Visitor {
        void visit(byte[] page, int key, int value, int end);
    }

    /** Passes the records in the order of the addresses. */
    void each(int[] addresses, Visitor visitor) {
        var bounds = new int[2 * BLOCK];
        for (int first = 0; first < addresses.length; first += BLOCK) {
            each(addresses, first, bounds, visitor);
        }
    }

    private void each(int[] addresses, int first, int[] bounds, Visitor visitor) {
        int size = Math.min(BLOCK, addresses.length - first);
        // Each record is a cache miss, and the misses of this short loop overlap.
        for (int i = 0; i < size; i++) {
            int address = addresses[first + i];
            bounds[2 * i] = keyTo(address);
            bounds[2 * i + 1] = bounds[2 * i] + valueLength(page(address), keyFrom(address));
        }
        for (int i = 0; i < size; i++) {
            visitor.visit(
                    page(addresses[first + i]),
                    keyFrom(addresses[first + i]),
                    bounds[2 * i],
                    bounds[2 * i + 1]);
        }
    }

    /** Passes copies of the records. */
    void copy(int[] addresses, Consumer<KeyedBytes> out) {
        each(
                addresses,
                (page, key, value, end) ->
                        out.accept(
                                new KeyedBytes(
                                        Arrays.copyOfRange(page, key, value),
                                        Arrays.copyOfRange(page, value, end))));
    }
}
