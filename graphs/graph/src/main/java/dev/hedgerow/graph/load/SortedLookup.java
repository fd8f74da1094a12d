package dev.hedgerow.graph.load;

import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Looks up stored rows whose keys are requested in ascending order. It reads ahead a page whose
 * size depends on the hit rate: with many hits it is a scan, with few it is a single lookup for
 * each key.
 */
public final class SortedLookup {
    private static final int PAGE_MIN = 4;
    private static final int PAGE_BYTES = 1 << 20;

    private final BranchOverlay branchOverlay;
    private final Function<BranchKeys, Key> prefix;
    private final Key own;
    private List<Entry> page = List.of();
    private int at;
    private int used;
    private int size = PAGE_MIN;
    private boolean complete;

    /**
     * @param prefix of the keys
     */
    public SortedLookup(BranchOverlay branchOverlay, Function<BranchKeys, Key> prefix) {
        this.branchOverlay = branchOverlay;
        this.prefix = prefix;
        own = prefix.apply(branchOverlay.space());
    }

    /** The entry of an encoded key. Keys must be requested in ascending order. */
    public Optional<Entry> get(byte[] encoded, int from, int to) {
        if (at == page.size() && complete) {
            return Optional.empty();
        }
        Key requested = own.with(encoded, from, to);
        skipTo(requested);
        if (at == page.size() && !complete) {
            read(space -> prefix.apply(space).with(encoded, from, to));
            skipTo(requested);
        }
        if (at < page.size() && here().equals(requested)) {
            used++;
            return Optional.of(page.get(at));
        }
        return Optional.empty();
    }

    private void skipTo(Key requested) {
        while (at < page.size() && here().compareTo(requested) < 0) {
            at++;
        }
    }

    private Key here() {
        Key key = page.get(at).key();
        return branchOverlay.hasAncestors() ? branchOverlay.space().rebased(key) : key;
    }

    private void read(Function<BranchKeys, Key> key) {
        size = 2 * used >= page.size() ? Math.min(2 * size, Reader.PAGE) : PAGE_MIN;
        used = 0;
        at = 0;
        var entries = new ArrayList<Entry>(size);
        // one more than needed, so that the scan does not read the next page
        Iterable<Entry> scan =
                branchOverlay.scan(
                        space -> KeyRange.below(prefix.apply(space)).startingAt(key.apply(space)),
                        size + 1);
        long bytes = 0;
        for (Entry entry : scan) {
            entries.add(entry);
            bytes += entry.value().length;
            if (entries.size() == size || bytes > PAGE_BYTES) {
                break;
            }
        }
        complete = entries.size() < size && bytes <= PAGE_BYTES;
        page = entries;
    }
}
