package dev.hedgerow.graph.storage;

import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Merges the sorted entries of a branch and its ancestors. It compares keys in the buffer of the
 * oldest ancestor, because most entries come from there.
 */
final class OverlayScan implements Iterator<Entry> {
    private final List<Cursor> cursors = new ArrayList<>();
    private @Nullable Entry next;

    OverlayScan(List<Layer> layers, Function<BranchKeys, KeyRange> range, int page) {
        BranchKeys bottom = layers.getLast().space();
        for (Layer layer : layers) {
            var cursor = new Cursor(layer.reader(), range.apply(layer.space()), page);
            cursor.rebase = layer.space() == bottom ? null : bottom;
            cursor.advance();
            cursors.add(cursor);
        }
        next = find();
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
            Cursor first = null;
            for (Cursor cursor : cursors) {
                if (cursor.key != null && (first == null || cursor.isBefore(first))) {
                    first = cursor;
                }
            }
            if (first == null || first.entry == null || first.key == null) {
                return null;
            }
            Entry entry = first.entry;
            Key key = first.key;
            for (Cursor cursor : cursors) {
                if (key.equals(cursor.key)) {
                    cursor.advance();
                }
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
        private @Nullable BranchKeys rebase;
        private @Nullable Entry entry;
        private @Nullable Key key;

        Cursor(Reader reader, KeyRange range, int pageSize) {
            this.reader = reader;
            this.rest = range;
            this.pageSize = pageSize;
        }

        boolean isBefore(Cursor other) {
            return key != null && other.key != null && key.compareTo(other.key) < 0;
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
