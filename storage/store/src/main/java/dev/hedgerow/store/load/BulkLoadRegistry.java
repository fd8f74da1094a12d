package dev.hedgerow.store.load;

import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.log.StorageFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * The timestamps from which bulk loads are visible.
 *
 * <p>The rows of a load have the timestamp of the transaction that began it. The registry maps this
 * timestamp to the one of the transaction that published the load. So a reader decides about a row
 * without another read, and publishing changes one row.
 */
public final class BulkLoadRegistry {
    private final Map<CommitTimestamp, CommitTimestamp> published = new ConcurrentSkipListMap<>();
    private final Set<CommitTimestamp> underWay = ConcurrentHashMap.newKeySet();
    private final Fences fences = new Fences();

    /** The ranges that are being imported or dropped, which readers must not see either. */
    public Fences fences() {
        return fences;
    }

    /** The timestamp from which the rows of a load are visible; null if they are not. */
    @Nullable
    public CommitTimestamp visibleFrom(CommitTimestamp begun) {
        return published.get(begun);
    }

    /** The commit that wrote the version at the cursor; null if its load is not published. */
    @Nullable
    public CommitTimestamp commit(Storage.Cursor at) {
        byte kind = at.valueHead();
        CommitTimestamp own = StorageFormat.stamp(at.key());
        if (!StorageFormat.isLoaded(kind)) {
            return own;
        }
        CommitTimestamp visible = visibleFrom(StorageFormat.load(at));
        return visible != null && StorageFormat.isImported(kind) ? own : visible;
    }

    /** Whether the load is in progress. Must be called before {@link #visibleFrom}. */
    public boolean isUnderWay(CommitTimestamp begun) {
        return underWay.contains(begun);
    }

    /** Whether any load is in progress, on any server. */
    public boolean hasUnderWay() {
        return !underWay.isEmpty();
    }

    /** Reads all records of the store. */
    public void learn(Reader reader) {
        fences.learn(reader);
        List<LoadRecord> all = LoadRecord.all(reader);
        apply(all);
        underWay.removeIf(begun -> all.stream().noneMatch(load -> load.begun().equals(begun)));
    }

    /** Called when the records are stored, before any read at their timestamp. */
    public void apply(List<LoadRecord> records) {
        for (LoadRecord load : records) {
            load.published().ifPresent(at -> published.put(load.begun(), at));
            if (load.isDeleted() || load.published().isPresent()) {
                underWay.remove(load.begun());
            } else {
                underWay.add(load.begun());
            }
        }
    }
}
