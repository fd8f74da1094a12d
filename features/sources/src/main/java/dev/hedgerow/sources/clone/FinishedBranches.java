package dev.hedgerow.sources.clone;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.sources.clone.PushedBranch.Round;
import dev.hedgerow.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The branches of a clone whose reviews the origin has merged. Main then has their new rows with
 * other ids, so a branch with the commits of both would have each twice. A pull records them,
 * because a merge must work offline.
 */
record FinishedBranches(Store store) {
    /**
     * Records them after a pull, and returns a note for each review that cannot be read. Such a
     * review, like each one after a pull from a publication, is in doubt until a pull can read it.
     *
     * @param hasMoved whether the pull has brought commits
     */
    List<String> find(Graph graph, Remote remote, boolean hasMoved) {
        var notes = new ArrayList<String>();
        store.transact(tx -> PushedBranch.all(tx, graph))
                .forEach((created, pushed) -> {
                    Optional<Round> round =
                            pushed.last()
                                    .filter(each -> each.merged().map(is -> !is).orElse(hasMoved));
                    if (round.isEmpty() || !pushed.graphId().equals(remote.state().graphId())) {
                        return;
                    }
                    Optional<Boolean> merged = merged(remote, round.get().review(), notes);
                    if (!merged.equals(round.get().merged())) {
                        var next =
                                pushed.with(round.map(each -> each.with(merged)), pushed.pending());
                        var _ = store.transact(tx -> next.replace(tx, graph, created, pushed));
                    }
                });
        return notes;
    }

    /** See {@link Round#merged}. */
    private static Optional<Boolean> merged(Remote remote, String review, List<String> notes) {
        try {
            return remote instanceof ServerRemote origin
                    ? Optional.of(true).filter(_ -> origin.isMerged(review))
                    : Optional.of(false);
        } catch (HedgerowException e) {
            if (e.failure() == Failure.CANCELLED) {
                throw e;
            }
            notes.add("Cannot read review %s, so its branch cannot merge main.".formatted(review));
            return Optional.of(false);
        }
    }

    /**
     * Refuses a merge in which only one side has commits of such a branch, and the other a newer
     * main.
     */
    void checkMerge(Graph graph, MergeRequest merge) {
        if (merge.source() != MergeRequest.Source.BRANCH || merge.into().equals(Branch.MAIN)) {
            return;
        }
        List<PushedBranch> finished =
                store.transact(tx -> PushedBranch.all(tx, graph)).values().stream()
                        .filter(each -> each.last().flatMap(Round::merged).isPresent())
                        .toList();
        if (finished.isEmpty() || graph.findBranch(merge.from()).isEmpty()) {
            return;
        }
        Ancestry from = Ancestry.of(graph, merge.from());
        Ancestry into = Ancestry.of(graph, merge.into());
        for (PushedBranch each : finished) {
            boolean isInTarget = into.hasCommitsOf(each);
            if (isInTarget != from.hasCommitsOf(each)
                    && (isInTarget
                            ? hasNewerMain(graph, merge.from(), merge.into())
                            : hasNewerMain(graph, merge.into(), merge.from()))) {
                throw refusal(merge, each, each.last().orElseThrow());
            }
        }
    }

    private static boolean hasNewerMain(Graph graph, String branch, String other) {
        return newestOfMain(graph, branch).isAfter(newestOfMain(graph, other));
    }

    private static CommitTimestamp newestOfMain(Graph graph, String branch) {
        return branch.equals(Branch.MAIN)
                ? graph.head(branch)
                : graph.mergeBase(branch, Branch.MAIN)
                        .map(graph::commit)
                        .orElse(CommitTimestamp.ZERO);
    }

    private static HedgerowException refusal(MergeRequest merge, PushedBranch pushed, Round round) {
        boolean isKnown = round.merged().orElseThrow();
        return HedgerowException.of(
                Failure.WRONG_STATE,
                "Cannot merge '%s' into '%s': %s review %s of '%s' is merged, main has its new rows with other ids, and the branch would have them twice. %s"
                        .formatted(
                                merge.from(),
                                merge.into(),
                                isKnown ? "since" : "if",
                                round.review(),
                                pushed.branch(),
                                isKnown
                                        ? "Continue on a new branch; 'hedgerow cherry-pick' copies later commits to it"
                                        : "The last pull could not read that review: run 'hedgerow pull --from' with the origin's server, or continue on a new branch"));
    }
}
