package dev.hedgerow.simulation.graph;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.kernel.CommitTimestamp;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The reference model: every branch at every timestamp. */
final class ReferenceModel {
    private final Map<String, BranchHistory> lines = new TreeMap<>();
    private final NavigableSet<CommitTimestamp> moments = new TreeSet<>();

    /** A branch: its origin, and the state after each of its own commits. */
    private record BranchHistory(
            Optional<Origin> origin, TreeMap<CommitTimestamp, Version> commits) {}

    private record Origin(String parent, CommitTimestamp fork) {}

    ReferenceModel() {
        lines.put(Branch.MAIN, new BranchHistory(Optional.empty(), new TreeMap<>()));
    }

    void commit(String branch, CommitTimestamp commitTimestamp, BranchState branchState) {
        put(
                branch,
                new Version(
                        commitTimestamp, branchState, List.of(version(branch, commitTimestamp))));
    }

    void fork(String name, String parent, CommitTimestamp fork, CommitTimestamp created) {
        lines.put(name, new BranchHistory(Optional.of(new Origin(parent, fork)), new TreeMap<>()));
        moments.add(created);
    }

    /** A commit that merged another branch. */
    void merge(
            String from,
            CommitTimestamp seen,
            String into,
            CommitTimestamp commitTimestamp,
            BranchState branchState) {
        List<Version> parents = List.of(version(into, commitTimestamp), version(from, seen));
        put(into, new Version(commitTimestamp, branchState, parents));
    }

    private void put(String branch, Version version) {
        line(branch).commits().put(version.commit(), version);
        moments.add(version.commit());
    }

    boolean has(String branch) {
        return lines.containsKey(branch);
    }

    private BranchHistory line(String branch) {
        var branchHistory = lines.get(branch);
        if (branchHistory == null) {
            throw new IllegalStateException("the model has no branch " + branch);
        }
        return branchHistory;
    }

    /** The newest commit of the branch at the timestamp, own or inherited. */
    private Version version(String branch, CommitTimestamp at) {
        var own = line(branch).commits().floorEntry(at);
        return own != null
                ? own.getValue()
                : line(branch)
                        .origin()
                        .map(o -> version(o.parent(), min(o.fork(), at)))
                        .orElse(Version.NONE);
    }

    CommitTimestamp head(String branch, CommitTimestamp at) {
        return version(branch, at).commit();
    }

    /** The current content of the branch. */
    BranchState at(String branch, CommitTimestamp at) {
        return version(branch, at).state();
    }

    /** The branch of the commit. */
    Optional<String> branchOf(CommitTimestamp commit) {
        return lines.entrySet().stream()
                .filter(entry -> entry.getValue().commits().containsKey(commit))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** The timestamps of all changes after the first, up to the last. */
    NavigableSet<CommitTimestamp> moments(CommitTimestamp after, CommitTimestamp last) {
        return moments.subSet(after, false, last, true);
    }

    /**
     * The result of merging one branch into the other.
     *
     * @param seen the merged state of the branch
     */
    ReferenceSemantics.Result merge(
            Command.Merge merge, CommitTimestamp seen, CommitTimestamp now) {
        Version ours = version(merge.into(), now);
        Version theirs = version(merge.from(), seen);
        Set<ModelKey> changed = theirs.changedSince(ours);
        if (changed.isEmpty()) {
            return new ReferenceSemantics.Result.UpToDate();
        }
        return ReferenceSemantics.merge(
                new ReferenceSemantics.Sides(
                        theirs.base(ours), ours.state(), theirs.state(), changed, merge.theirs()));
    }

    private static CommitTimestamp min(CommitTimestamp a, CommitTimestamp b) {
        return a.isAfter(b) ? b : a;
    }
}
