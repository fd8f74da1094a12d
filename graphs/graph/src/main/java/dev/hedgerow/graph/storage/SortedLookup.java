package dev.hedgerow.graph.storage;

import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Looks up stored rows whose keys are requested in ascending order. It reads ahead a page whose
 * size depends on the hit rate: with many hits it is a scan, with few it is a single lookup for
 * each key. Each layer has its own page, and is read only for keys that no layer above it has.
 */
public final class SortedLookup {
    private static final int PAGE_MIN = 4;
    private static final int PAGE_BYTES = 1 << 20;

    private final BranchOverlay branchOverlay;
    private final Function<BranchKeys, Key> prefix;
    private final Map<Long, Cursor> cursors = new HashMap<>();

    /** That of the first layer that was read. A first load exhausts it at once. */
    private @Nullable Cursor top;

    /**
     * @param prefix of the keys
     */
    public SortedLookup(BranchOverlay branchOverlay, Function<BranchKeys, Key> prefix) {
        this.branchOverlay = branchOverlay;
        this.prefix = prefix;
    }

    /** The entry of an encoded key. Keys must be requested in ascending order. */
    public Optional<Entry> get(byte[] encoded, int from, int to) {
        if (!branchOverlay.hasAncestors() && top != null && top.isExhausted()) {
            return Optional.empty();
        }
        return branchOverlay.get(
                space -> prefix.apply(space).with(encoded, from, to),
                layer -> cursor(layer).get(encoded, from, to));
    }

    private Cursor cursor(Layer layer) {
        Cursor cursor = cursors.get(layer.space().branch());
        if (cursor == null) {
            cursor = new Cursor(layer.reader(), prefix.apply(layer.space()));
            cursors.put(layer.space().branch(), cursor);
            top = top == null ? cursor : top;
        }
        return cursor;
    }

    /** The position in one layer. */
    private static final class Cursor {
        private final Reader reader;
        private final Key prefix;
        private final KeyRange all;
        private List<Entry> page = List.of();
        private int at;
        private int used;
        private boolean complete;
        private @Nullable Key last;

        Cursor(Reader reader, Key prefix) {
            this.reader = reader;
            this.prefix = prefix;
            all = KeyRange.below(prefix);
        }

        Optional<Entry> get(byte[] encoded, int from, int to) {
            if (isExhausted()) {
                return Optional.empty();
            }
            Key requested = prefix.with(encoded, from, to);
            assert last == null || last.compareTo(requested) <= 0
                    : "a lookup goes backwards, and would miss a stored row";
            last = requested;
            while (at < page.size() && page.get(at).key().compareTo(requested) < 0) {
                at++;
            }
            if (at == page.size() && !complete) {
                read(requested);
            }
            if (at < page.size() && page.get(at).key().equals(requested)) {
                used++;
                return Optional.of(page.get(at));
            }
            return Optional.empty();
        }

        boolean isExhausted() {
            return at == page.size() && complete;
        }

        private void read(Key first) {
            long bytes = 0;
            for (Entry entry : page) {
                bytes += entry.value().length;
            }
            int size =
                    2 * used < page.size()
                            ? PAGE_MIN
                            : (bytes > PAGE_BYTES / 2 ? 1 : 2) * page.size();
            Reader.Slice slice =
                    reader.slice(all.startingAt(first), Math.clamp(size, PAGE_MIN, Reader.PAGE));
            page = slice.entries();
            complete = slice.isLast();
            used = 0;
            at = 0;
            if (size >= Reader.PAGE) {
                Reader.yieldBetweenPages();
            }
        }
    }
}
