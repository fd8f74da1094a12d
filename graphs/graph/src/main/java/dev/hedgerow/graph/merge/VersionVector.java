package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Layer;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The commits that the state of a branch contains: for each branch, all commits up to a timestamp.
 * A branch contains its own commits, those of its ancestors up to the fork points, and those that
 * were merged into any of them, directly or through other branches.
 *
 * <p>A state has an entry for every branch that was ever merged into it. The entries are read on
 * demand, and two states are compared above the layer that they share, so that the cost of a merge
 * does not grow with the number of branches. Not thread-safe.
 */
public final class VersionVector {
    private final List<Layer> layers;
    private final Map<Long, CommitTimestamp> known;
    private boolean isComplete;

    private VersionVector(List<Layer> layers, Map<Long, CommitTimestamp> known) {
        this.layers = layers;
        this.known = known;
        isComplete = layers.isEmpty();
    }

    /** Contains no commit. */
    public static VersionVector none() {
        return new VersionVector(List.of(), Map.of());
    }

    /** Valid as long as the readers of the state are. */
    public static VersionVector of(BranchOverlay state) {
        return new VersionVector(state.layers(), new TreeMap<>());
    }

    /** All entries, by the number of the branch. */
    public Map<Long, CommitTimestamp> upTo() {
        if (!isComplete) {
            known.clear();
            known.putAll(entries(layers));
            isComplete = true;
        }
        return Collections.unmodifiableMap(known);
    }

    private static Map<Long, CommitTimestamp> entries(List<Layer> layers) {
        var upTo = new TreeMap<Long, CommitTimestamp>();
        for (Layer layer : layers) {
            upTo.merge(layer.space().branch(), layer.reader().stamp(), CommitTimestamp::max);
            merged(layer.reader(), layer.space())
                    .forEach((branch, seen) -> upTo.merge(branch, seen, CommitTimestamp::max));
        }
        return upTo;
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
        return isComplete
                ? known.getOrDefault(branch, CommitTimestamp.ZERO)
                : known.computeIfAbsent(branch, this::read);
    }

    private CommitTimestamp read(long branch) {
        CommitTimestamp seen = CommitTimestamp.ZERO;
        for (Layer layer : layers) {
            seen =
                    seen.max(
                            layer.space().branch() == branch
                                    ? layer.reader().stamp()
                                    : layer.reader()
                                            .get(
                                                    Key.of(
                                                            GraphKeys.GRAPH,
                                                            layer.space().merged(branch)))
                                            .map(entry -> entry.tuple().stamp(0))
                                            .orElse(CommitTimestamp.ZERO));
        }
        return seen;
    }

    /** The entries that are later than those of the other vector. */
    Map<Long, CommitTimestamp> beyond(VersionVector other) {
        var beyond = new TreeMap<>(layers.isEmpty() ? known : entries(above(other)));
        beyond.entrySet().removeIf(each -> !each.getValue().isAfter(other.of(each.getKey())));
        return beyond;
    }

    /** The layers down to the first one that the other state has too, as it is or later. */
    private List<Layer> above(VersionVector other) {
        return layers.stream()
                .takeWhile(own ->
                        other.layers.stream()
                                .noneMatch(same ->
                                        same.space().branch() == own.space().branch()
                                                && !own.reader()
                                                        .stamp()
                                                        .isAfter(same.reader().stamp())))
                .toList();
    }

    /**
     * The intersection of two states, without the branches that their shared layers have merged.
     */
    VersionVector newestCommon(VersionVector other) {
        List<Layer> own = above(other);
        if (!own.isEmpty()
                && other.layers.stream()
                        .anyMatch(
                                same -> same.space().branch() == own.getLast().space().branch())) {
            // this state sees more of the shared layer
            return other.newestCommon(this);
        }
        var branches = new TreeSet<>(entries(own).keySet());
        layers.forEach(layer -> branches.add(layer.space().branch()));
        return common(other, branches);
    }

    /** The union of both. */
    public VersionVector with(VersionVector other) {
        var both = new TreeMap<>(upTo());
        other.upTo().forEach((branch, seen) -> both.merge(branch, seen, CommitTimestamp::max));
        return new VersionVector(List.of(), both);
    }

    /** The intersection of both. */
    public VersionVector common(VersionVector other) {
        return common(other, upTo().keySet());
    }

    private VersionVector common(VersionVector other, Set<Long> branches) {
        var both = new TreeMap<Long, CommitTimestamp>();
        branches.forEach(
                branch -> both.put(branch, BranchRecord.min(of(branch), other.of(branch))));
        return new VersionVector(List.of(), both);
    }
}
