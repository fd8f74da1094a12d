package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.Segment;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Layer;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The commits that the state of a branch contains: for each branch, all commits up to a timestamp.
 * A branch contains its own commits, those of its ancestors up to the fork points, and those that
 * were merged into any of them, directly or through other branches.
 *
 * <p>A state has an entry for every branch that was ever merged into it. The entries are read on
 * demand, and two states are compared above the layers that both contain, so that the cost of a
 * merge grows neither with the number of branches nor with their depth. Not thread-safe.
 */
public final class VersionVector {
    private final @Nullable BranchOverlay state;
    private final Map<Long, CommitTimestamp> known;
    private boolean isComplete;

    private VersionVector(@Nullable BranchOverlay state, Map<Long, CommitTimestamp> known) {
        this.state = state;
        this.known = known;
        isComplete = state == null;
    }

    /** Contains no commit. */
    public static VersionVector none() {
        return new VersionVector(null, Map.of());
    }

    /** Valid as long as the readers of the state are. */
    public static VersionVector of(BranchOverlay state) {
        return new VersionVector(state, new TreeMap<>());
    }

    /** All entries, by the number of the branch. */
    public Map<Long, CommitTimestamp> upTo() {
        if (!isComplete) {
            known.clear();
            known.putAll(merged(state().scan(BranchKeys::merges)));
            state().lineage()
                    .downwards()
                    .forEach(each -> known.merge(each.branch(), each.upTo(), CommitTimestamp::max));
            isComplete = true;
        }
        return Collections.unmodifiableMap(known);
    }

    private BranchOverlay state() {
        return Objects.requireNonNull(state, "only the vector of a state has layers");
    }

    private Map<Long, CommitTimestamp> entries(List<Segment> segments) {
        var upTo = new TreeMap<Long, CommitTimestamp>();
        for (Segment segment : segments) {
            Layer layer = state().layer(segment);
            upTo.merge(segment.branch(), segment.upTo(), CommitTimestamp::max);
            merged(layer.reader(), layer.space())
                    .forEach((branch, seen) -> upTo.merge(branch, seen, CommitTimestamp::max));
        }
        return upTo;
    }

    /** The commits that were merged into this branch. */
    public static Map<Long, CommitTimestamp> merged(Reader reader, BranchKeys space) {
        return merged(reader.stream(space.merges()));
    }

    static Map<Long, CommitTimestamp> merged(Iterable<Entry> rows) {
        var merged = new TreeMap<Long, CommitTimestamp>();
        for (Entry entry : rows) {
            Tuple key = GraphKeys.inBranch(entry.key());
            merged.put(key.number(1), entry.tuple().stamp(0));
        }
        return merged;
    }

    /** The newest contained commit of the branch, or ZERO. */
    public CommitTimestamp of(long branch) {
        return isComplete
                ? known.getOrDefault(branch, CommitTimestamp.ZERO)
                : known.computeIfAbsent(branch, this::read);
    }

    /** A merge only raises an entry, so the topmost one is the greatest. */
    private CommitTimestamp read(long branch) {
        Segment lineage = state().lineage();
        return branch == lineage.branch()
                ? lineage.upTo()
                : state().lastMerge(branch)
                        .map(entry -> entry.tuple().stamp(0))
                        .orElse(CommitTimestamp.ZERO)
                        .max(lineage.upTo(branch));
    }

    /** The entries that are later than those of the other vector. */
    public Map<Long, CommitTimestamp> beyond(VersionVector other) {
        Map<Long, CommitTimestamp> beyond =
                state == null ? new TreeMap<>(known) : entries(above(other));
        beyond.entrySet().removeIf(each -> !each.getValue().isAfter(other.of(each.getKey())));
        return beyond;
    }

    /** The segments down to the first one that the other state contains, and with it all below. */
    public List<Segment> above(VersionVector other) {
        return state().lineage()
                .downwards()
                .takeWhile(own -> own.upTo().isAfter(other.of(own.branch())))
                .toList();
    }

    /** The intersection of two states, without the branches that its newer entries contain. */
    public VersionVector newestCommon(VersionVector other) {
        List<Segment> own = above(other);
        // Of two states with a shared ancestor, one can see many more merges into it.
        boolean seesMore =
                !own.isEmpty()
                        && other.state()
                                .lineage()
                                .upTo(own.getLast().branch())
                                .isAfter(CommitTimestamp.ZERO);
        return seesMore ? other.newestCommon(other.above(this), this) : newestCommon(own, other);
    }

    private VersionVector newestCommon(List<Segment> own, VersionVector other) {
        var branches = new TreeSet<>(entries(own).keySet());
        Segment contained = own.isEmpty() ? state().lineage() : own.getLast().base();
        if (contained != null) {
            Segment head =
                    contained.depth() == 0
                            ? contained
                            : contained.asOf(state().upTo(contained).head());
            branches.add(head.branch());
        }
        return common(other, branches);
    }

    /** The union of both. */
    public VersionVector with(VersionVector other) {
        var both = new TreeMap<>(upTo());
        other.upTo().forEach((branch, seen) -> both.merge(branch, seen, CommitTimestamp::max));
        return new VersionVector(null, both);
    }

    /** The intersection of both. */
    public VersionVector common(VersionVector other) {
        return common(other, upTo().keySet());
    }

    private VersionVector common(VersionVector other, Set<Long> branches) {
        var both = new TreeMap<Long, CommitTimestamp>();
        branches.forEach(branch -> both.put(branch, of(branch).min(other.of(branch))));
        return new VersionVector(null, both);
    }
}
