package dev.hedgerow.graph.storage;

import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import java.util.Iterator;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the stored rows of key ranges that are requested in ascending order, as {@link
 * SortedLookup} does for single keys. Ranges that are close together share one scan, which reads
 * further ahead the longer it lasts. A distant range gets a new one.
 */
public final class SortedRanges {
    /** The first page of a scan. Skipping this many rows costs about as much as a new scan. */
    private static final int PAGE_MIN = 8;

    private final BranchOverlay state;
    private final Function<BranchKeys, KeyRange> all;
    private @Nullable Iterator<Entry> scan;
    private int page = PAGE_MIN;
    private int readInPage;

    /** The next row of the scan, with its key as the branch itself would store it. */
    private @Nullable Entry next;

    private @Nullable Key nextKey;

    /**
     * @param all contains every range that is requested
     */
    public SortedRanges(BranchOverlay state, Function<BranchKeys, KeyRange> all) {
        this.state = state;
        this.all = all;
    }

    /** Passes the rows of a range, which must lie behind those that were requested before. */
    public void read(Function<BranchKeys, KeyRange> range, Consumer<Entry> out) {
        KeyRange own = range.apply(state.space());
        for (int skipped = 0; skipped < PAGE_MIN && isBefore(own.from()); skipped++) {
            advance();
        }
        if (scan == null || isBefore(own.from())) {
            open(range, PAGE_MIN);
        } else if (next != null && readInPage >= page && page < Reader.PAGE) {
            open(range, Math.min(4 * page, Reader.PAGE));
        }
        for (; next != null && isBefore(own.to()); advance()) {
            out.accept(next);
        }
    }

    private boolean isBefore(Key key) {
        return nextKey != null && nextKey.compareTo(key) < 0;
    }

    private void open(Function<BranchKeys, KeyRange> first, int size) {
        page = size;
        readInPage = 0;
        scan =
                state.scan(space -> all.apply(space).startingAt(first.apply(space).from()), size)
                        .iterator();
        advance();
    }

    private void advance() {
        next = scan != null && scan.hasNext() ? scan.next() : null;
        nextKey = next == null ? null : state.space().rebased(next.key());
        readInPage++;
    }
}
