package dev.hedgerow.graph.storage;

import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Merges the sorted entries of a branch and its ancestors. Most entries come from main, so keys are
 * compared in its key space, and only the cursors of the layers above it are in a heap.
 *
 * <p>The layers between the branch and main share {@value #SHARED_BYTES} bytes of buffers. If one
 * value exceeds its layer's share, the cursor keeps only the key, and reads the value again if no
 * higher layer hides it. The buffers above main are charged to the current account.
 */
final class OverlayScan implements Iterator<Entry> {
    /** So many layers read full pages. More of them share the memory of these. */
    private static final int FULL_PAGES = 32;

    private static final int SHARED_BYTES = 4 << 20;
    private static final int ENTRY_BYTES = 100;

    /** Smaller scans do not call their account. */
    private static final int UNCHARGED_BYTES = 256 << 10;

    private final PriorityQueue<Cursor> above =
            new PriorityQueue<>(
                    Comparator.comparing(Cursor::key).thenComparingInt(each -> each.level));
    private final Cursor bottom;
    private @Nullable Entry next;
    private long bufferedBytes;

    /**
     * @param layers topmost first
     */
    OverlayScan(List<Layer> layers, Function<BranchKeys, KeyRange> range, int page) {
        BranchKeys main = layers.getLast().space();
        int shared = Math.min(page, Math.max(1, FULL_PAGES * Reader.PAGE / layers.size()));
        for (int level = 0; level < layers.size() - 1; level++) {
            Layer layer = layers.get(level);
            var cursor = new Cursor(layer.reader(), range.apply(layer.space()), shared);
            cursor.rebase = main;
            cursor.level = level;
            // A transaction can write to the top layer, so a second read there could differ.
            cursor.bytesMax = level == 0 ? Long.MAX_VALUE : SHARED_BYTES / (layers.size() - 2);
            advance(cursor);
        }
        bottom = new Cursor(layers.getLast().reader(), range.apply(main), page);
        bottom.advance();
        next = find();
    }

    private void advance(Cursor cursor) {
        cursor.advance();
        if (cursor.key != null) {
            above.add(cursor);
        }
    }

    @Override
    public boolean hasNext() {
        return next != null;
    }

    @Override
    public Entry next() {
        Entry found = next;
        if (found == null) {
            throw new NoSuchElementException();
        }
        next = find();
        return found;
    }

    /** The next existing entry. Entries of lower layers with the same key are skipped. */
    private @Nullable Entry find() {
        while (true) {
            Cursor first = above.peek();
            if (first == null || (bottom.key != null && bottom.key.compareTo(first.key()) < 0)) {
                first = bottom;
            }
            Entry entry = first.entry;
            if (entry == null) {
                return null;
            }
            if (first.isValueDropped) {
                // Only an erasure removes a row of an ancestor.
                entry = first.reader.get(entry.key()).orElse(null);
            }
            Key key = first.key();
            while (!above.isEmpty() && above.element().key().equals(key)) {
                advance(above.remove());
            }
            if (key.equals(bottom.key)) {
                bottom.advance();
            }
            if (entry != null && Layer.isRow(entry)) {
                return entry;
            }
        }
    }

    /** The position of the scan in one layer. */
    private final class Cursor {
        private final Reader reader;
        private final int pageSize;
        private KeyRange rest;
        private Iterator<Entry> page = List.<Entry>of().iterator();
        private boolean last;
        private int level;
        private int limit;
        private long bytesMax;
        private long pageBytes;
        private boolean isValueDropped;
        private @Nullable BranchKeys rebase;
        private @Nullable Entry entry;
        private @Nullable Key key;

        Cursor(Reader reader, KeyRange range, int pageSize) {
            this.reader = reader;
            this.rest = range;
            this.pageSize = pageSize;
            this.limit = pageSize;
        }

        Key key() {
            return Objects.requireNonNull(key);
        }

        /**
         * Returns the first entries that fit this layer's share, at least one, and charges them.
         */
        private List<Entry> buffer(List<Entry> read) {
            int count = 0;
            long bytes = 0;
            for (Entry each : read) {
                long more = ENTRY_BYTES + (long) each.key().bytes().length + each.value().length;
                if (count > 0 && bytes + more > bytesMax) {
                    break;
                }
                bytes += more;
                count++;
            }
            List<Entry> kept = count == read.size() ? read : List.copyOf(read.subList(0, count));
            // Entries that do not fit are read twice, so the next page asks for about as many as
            // fit.
            limit = Math.clamp(bytes > bytesMax / 2 ? count : 2L * limit, 1, pageSize);
            isValueDropped = bytes > bytesMax;
            if (isValueDropped) {
                Entry large = kept.getFirst();
                kept = List.of(new Entry(large.key(), new byte[0], large.stamp()));
                bytes -= large.value().length;
            }
            bufferedBytes += bytes - pageBytes;
            pageBytes = bytes;
            if (bufferedBytes > UNCHARGED_BYTES) {
                ResourceAccount.reserveForScan(bufferedBytes);
            }
            return kept;
        }

        void advance() {
            if (!page.hasNext() && !last) {
                Reader.Slice slice = reader.slice(rest, limit);
                List<Entry> read = rebase == null ? slice.entries() : buffer(slice.entries());
                last = slice.isLast() && read.size() == slice.entries().size();
                if (!last && pageSize == Reader.PAGE) {
                    Reader.yieldBetweenPages();
                }
                if (!read.isEmpty()) {
                    rest = rest.after(read.getLast().key());
                }
                page = read.iterator();
            }
            entry = page.hasNext() ? page.next() : null;
            key = entry == null ? null : rebase == null ? entry.key() : rebase.rebased(entry.key());
        }
    }
}
