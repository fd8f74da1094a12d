package dev.hedgerow.store.load;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.log.EntryLog.Versioned;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The key ranges that are being loaded, as the sequencer sees them: after every transaction that it
 * has accepted. The records of the loads are rows, so each leader of a cluster knows them.
 */
public final class LoadClaims {
    private final Map<CommitTimestamp, List<KeyRange>> claims = new TreeMap<>();
    private final Fences fences = new Fences();

    /**
     * @param abandoned loads that began up to this timestamp have no claim any more
     */
    public LoadClaims(Reader reader, CommitTimestamp abandoned) {
        fences.learn(reader);
        update(
                LoadRecord.all(reader).stream()
                        .filter(load -> load.begun().isAfter(abandoned))
                        .toList());
    }

    private void update(List<LoadRecord> records) {
        for (LoadRecord load : records) {
            if (load.isDeleted() || load.published().isPresent()) {
                claims.remove(load.begun());
            } else {
                claims.put(load.begun(), load.ranges());
            }
        }
    }

    /**
     * Checks the changes of a transaction, which can begin, publish or end loads.
     *
     * @param writes with their stored values
     * @throws HedgerowException LOCKED for a change inside the ranges of a load that the
     *     transaction does not publish; OVERLOADED for too many loads; WRONG_STATE if a load was
     *     published or given up already.
     */
    public void check(List<Versioned> writes) {
        NavigableMap<Key, byte[]> changes = sorted(writes, !claims.isEmpty() || !fences.isEmpty());
        List<LoadRecord> records = LoadRecord.among(changes);
        fences.checkWrites(changes, records);
        claims.forEach((begun, ranges) -> {
            boolean own = records.stream().anyMatch(load -> load.begun().equals(begun));
            if (!own) {
                ranges.forEach(range -> checkOutside(range, changes));
            }
        });
        records.forEach(this::checkRecord);
    }

    /**
     * Accepts changes that have passed {@link #check}, possibly at an earlier leader.
     *
     * @return the ranges whose rows become visible
     */
    public List<KeyRange> accept(List<Versioned> writes) {
        NavigableMap<Key, byte[]> changes = sorted(writes, false);
        fences.accept(changes);
        List<LoadRecord> records = LoadRecord.among(changes);
        if (records.isEmpty()) {
            return List.of();
        }
        update(records);
        return records.stream()
                .filter(load -> load.published().isPresent())
                .flatMap(load -> load.ranges().stream())
                .toList();
    }

    /**
     * @param all false for only the rows of loads and fences, which most transactions do not have
     */
    private static NavigableMap<Key, byte[]> sorted(List<Versioned> writes, boolean all) {
        var sorted = new TreeMap<Key, byte[]>();
        for (Versioned write : writes) {
            if (all || LoadRecord.isRecord(write.key()) || Fences.isFence(write.key())) {
                sorted.put(write.key(), write.value());
            }
        }
        return sorted;
    }

    private static void checkOutside(KeyRange range, NavigableMap<Key, byte[]> changes) {
        if (Fences.wouldFence(changes, range)) {
            throw loading();
        }
        Key first = changes.ceilingKey(range.from());
        if (first != null && range.contains(first)) {
            throw loading();
        }
    }

    private void checkRecord(LoadRecord load) {
        if (load.isDeleted()) {
            return;
        }
        if (load.published().isPresent()) {
            if (!claims.containsKey(load.begun())) {
                throw HedgerowException.of(
                        Failure.WRONG_STATE,
                        "The bulk load was already published or aborted; check whether its data is present before you load it again");
            }
            return;
        }
        for (List<KeyRange> ranges : claims.values()) {
            for (KeyRange range : ranges) {
                if (load.ranges().stream().anyMatch(range::intersects)) {
                    throw loading();
                }
            }
        }
        if (claims.size() >= BulkLoad.OPEN_MAX) {
            throw HedgerowException.of(
                    Failure.OVERLOADED,
                    "Too many bulk loads (%d) are running; try again".formatted(claims.size()));
        }
    }

    /** Refuses rows of a load that was published or given up. */
    public void checkOpen(CommitTimestamp begun) {
        if (!claims.containsKey(begun)) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "The bulk load is no longer active: it was already published or aborted, and accepts no more rows. Check whether its data is present before you load it again");
        }
    }

    private static HedgerowException loading() {
        return HedgerowException.of(
                Failure.LOCKED,
                "A bulk load is writing to the same branch or table; try again when it has finished");
    }
}
