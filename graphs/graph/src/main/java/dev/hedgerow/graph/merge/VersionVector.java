package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Layer;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The commits that the state of a branch contains: for each branch, all commits up to a timestamp.
 * A branch contains its own commits, those of its ancestors up to the fork points, and those that
 * were merged into any of them, directly or through other branches.
 *
 * @param upTo by the number of the branch
 */
public record VersionVector(Map<Long, CommitTimestamp> upTo) {
    public VersionVector {
        upTo = Collections.unmodifiableMap(new TreeMap<>(upTo));
    }

    public static VersionVector of(BranchOverlay branchOverlay) {
        var upTo = new TreeMap<Long, CommitTimestamp>();
        for (Layer layer : branchOverlay.layers()) {
            upTo.merge(layer.space().branch(), layer.reader().stamp(), VersionVector::later);
            merged(layer.reader(), layer.space())
                    .forEach((branch, seen) -> upTo.merge(branch, seen, VersionVector::later));
        }
        return new VersionVector(upTo);
    }

    /** The commits that were merged into this branch. */
    public static Map<Long, CommitTimestamp> merged(Reader reader, BranchKeys space) {
        var merged = new TreeMap<Long, CommitTimestamp>();
        for (Entry entry : reader.stream(space.merges())) {
            Tuple key = GraphKeys.inBranch(entry.key());
            merged.put(key.number(1), entry.tuple().stamp(0));
        }
        return merged;
    }

    /** The newest contained commit of the branch, or ZERO. */
    public CommitTimestamp of(long branch) {
        return upTo.getOrDefault(branch, CommitTimestamp.ZERO);
    }

    /** The union of both. */
    public VersionVector with(VersionVector other) {
        var both = new TreeMap<>(upTo);
        other.upTo().forEach((branch, seen) -> both.merge(branch, seen, VersionVector::later));
        return new VersionVector(both);
    }

    /** The intersection of both. */
    public VersionVector common(VersionVector other) {
        var both = new TreeMap<Long, CommitTimestamp>();
        upTo.forEach((branch, seen) -> both.put(branch, BranchRecord.min(seen, other.of(branch))));
        return new VersionVector(both);
    }

    private static CommitTimestamp later(CommitTimestamp a, CommitTimestamp b) {
        return a.isAfter(b) ? a : b;
    }
}
