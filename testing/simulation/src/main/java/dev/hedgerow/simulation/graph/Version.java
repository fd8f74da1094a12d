package dev.hedgerow.simulation.graph;

import dev.hedgerow.kernel.CommitTimestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A commit of the model with all commits that it contains, merged as git does. */
final class Version {
    static final Version NONE = new Version(CommitTimestamp.ZERO, BranchState.EMPTY, List.of());

    /** The value of a row on which several merge bases disagree. */
    private static final Object UNSETTLED = "unsettled";

    private final CommitTimestamp commit;
    private final BranchState branchState;
    private final Set<ModelKey> changed;
    private final TreeMap<CommitTimestamp, Version> reach = new TreeMap<>();

    /**
     * @param parents the previous commit of the branch, then the merged ones
     */
    Version(CommitTimestamp commit, BranchState branchState, List<Version> parents) {
        this.commit = commit;
        this.branchState = branchState;
        changed =
                branchState.differences(
                        parents.isEmpty() ? BranchState.EMPTY : parents.getFirst().branchState);
        parents.forEach(parent -> reach.putAll(parent.reach));
        reach.put(commit, this);
    }

    CommitTimestamp commit() {
        return commit;
    }

    BranchState state() {
        return branchState;
    }

    /**
     * The keys that were changed by commits which this version contains and the other one does not,
     * and those of rows that a merge kept.
     */
    Set<ModelKey> changedSince(Version other) {
        var all = new TreeSet<ModelKey>();
        reach.forEach((commitTimestamp, version) -> {
            if (!other.reach.containsKey(commitTimestamp)) {
                all.addAll(version.changed);
            }
        });
        // a merge between two bases may have kept its own row, which no commit shows as a
        // change
        List<Version> bases = best(reach, other.reach);
        for (Version base : bases) {
            base.reach.forEach((commitTimestamp, version) -> {
                if (bases.stream().anyMatch(each -> !each.reach.containsKey(commitTimestamp))) {
                    all.addAll(version.changed);
                }
            });
        }
        // a resolution may have kept a row against the base, which no commit shows as a change
        all.addAll(branchState.differences(base(other)));
        return all;
    }

    /** The newest states that both contain, merged with each other. */
    BranchState base(Version other) {
        return base(reach, other.reach);
    }

    private static BranchState base(
            Map<CommitTimestamp, Version> one, Map<CommitTimestamp, Version> other) {
        List<Version> best = best(one, other);
        BranchState joined = best.getFirst().branchState;
        var reach = new TreeMap<>(best.getFirst().reach);
        for (Version next : best.subList(1, best.size())) {
            joined = joined(base(reach, next.reach), joined, next.branchState);
            reach.putAll(next.reach);
        }
        return joined;
    }

    /** The common commits that no other common commit contains, newest first. */
    private static List<Version> best(
            Map<CommitTimestamp, Version> one, Map<CommitTimestamp, Version> other) {
        var common = new TreeMap<>(one);
        common.keySet().retainAll(other.keySet());
        var best = new ArrayList<Version>();
        while (!common.isEmpty()) {
            Version newest = common.lastEntry().getValue();
            best.add(newest);
            common.keySet().removeAll(newest.reach.keySet());
        }
        return best;
    }

    private static BranchState joined(BranchState base, BranchState one, BranchState other) {
        var values = new TreeMap<ModelKey, Map<String, Object>>(one.copy());
        for (ModelKey modelKey : one.differences(other)) {
            var row = joined(base.values(modelKey), one.values(modelKey), other.values(modelKey));
            if (row == null) {
                values.remove(modelKey);
            } else {
                values.put(modelKey, row);
            }
        }
        return BranchState.EMPTY.with(values, CommitTimestamp.ZERO);
    }

    private static @Nullable Map<String, Object> joined(
            @Nullable Map<String, Object> base,
            @Nullable Map<String, Object> one,
            @Nullable Map<String, Object> other) {
        if (Objects.equals(other, base)) {
            return one;
        }
        if (Objects.equals(one, base)) {
            return other;
        }
        if (one == null || other == null) {
            var row = new TreeMap<String, Object>();
            Stream.of(one, other).filter(Objects::nonNull).forEach(row::putAll);
            row.put("", UNSETTLED);
            return row;
        }
        var row = new TreeMap<String, Object>();
        var names = new TreeSet<>(one.keySet());
        names.addAll(other.keySet());
        for (String name : names) {
            Object before = base == null ? null : base.get(name);
            Object a = one.get(name);
            Object b = other.get(name);
            Object value =
                    Objects.equals(a, b) || Objects.equals(b, before)
                            ? a
                            : Objects.equals(a, before) ? b : UNSETTLED;
            if (value != null) {
                row.put(name, value);
            }
        }
        return row;
    }
}
