package dev.hedgerow.graph.storage;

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
 */
final class OverlayScan implements Iterator<Entry> {
    /** So many layers read full pages. More of them share the memory of these. */
    private static final int FULL_PAGES = 32;

    private final PriorityQueue<Cursor> above =
            new PriorityQueue<>(
                    Comparator.comparing(Cursor::key).thenComparingInt(each -> each.level));
    private final Cursor bottom;
    private @Nullable Entry next;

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
            Key key = first.key();
            while (!above.isEmpty() && above.element().key().equals(key)) {
                advance(above.remove());
            }
            if (key.equals(bottom.key)) {
                bottom.advance();
            }
            if (Layer.isRow(entry)) {
                return entry;
            }
        }
    }

    /** The position of the scan in one layer. */
    private static final class Cursor {
        private final Reader reader;
        private final int pageSize;
        private KeyRange rest;
        private Iterator<Entry> page = List.<Entry>of().iterator();
        private boolean last;
        private int level;
        private @Nullable BranchKeys rebase;
        private @Nullable Entry entry;
        private @Nullable Key key;

        Cursor(Reader reader, KeyRange range, int pageSize) {
            this.reader = reader;
            this.rest = range;
            this.pageSize = pageSize;
        }

        Key key() {
            return Objects.requireNonNull(key);
        }

        void advance() {
            if (!page.hasNext() && !last) {
                Reader.Slice slice = reader.slice(rest, pageSize);
                List<Entry> read = slice.entries();
                last = slice.isLast();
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
