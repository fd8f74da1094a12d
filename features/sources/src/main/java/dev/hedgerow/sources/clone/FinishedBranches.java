package dev.hedgerow.sources.clone;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.sources.clone.PushedBranch.Round;
import dev.hedgerow.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The branches of a clone whose reviews the origin has merged. Main then has their new rows with
 * other ids, so a merge of main into them would have each twice. A pull records them, because a
 * merge must work offline.
 */
record FinishedBranches(Store store) {
    /** Records them after a pull, and returns a note for each review that cannot be read. */
    List<String> find(Graph graph, ServerRemote origin) {
        var notes = new ArrayList<String>();
        store.transact(tx -> PushedBranch.all(tx, graph))
                .forEach((created, pushed) -> {
                    Optional<Branch> local =
                            graph.findBranch(pushed.branch())
                                    .filter(each -> each.created().toString().equals(created));
                    Optional<Round> round = pushed.last().filter(each -> each.merged().isEmpty());
                    if (local.isEmpty()
                            || round.isEmpty()
                            || !pushed.graphId().equals(origin.state().graphId())) {
                        return;
                    }
                    try {
                        if (origin.isMerged(round.get().review())) {
                            var finished =
                                    pushed.with(round.map(Round::asMerged), pushed.pending());
                            var _ =
                                    store.transact(tx ->
                                            pushed.equals(PushedBranch.all(tx, graph).get(created))
                                                    ? finished.store(tx, graph, local.get())
                                                    : pushed);
                        }
                    } catch (HedgerowException e) {
                        if (e.failure() == Failure.CANCELLED) {
                            throw e;
                        }
                        notes.add(
                                "Cannot read review %s. If it is merged, do not merge main into %s."
                                        .formatted(round.get().review(), pushed.branch()));
                    }
                });
        return notes;
    }

    /** Refuses a merge of main into one of them. */
    void checkMerge(Graph graph, MergeRequest merge) {
        if (merge.source() != MergeRequest.Source.BRANCH || !merge.from().equals(Branch.MAIN)) {
            return;
        }
        Optional<Round> finished =
                store.transact(tx ->
                        graph.findBranch(tx, merge.into())
                                .map(local ->
                                        PushedBranch.all(tx, graph).get(local.created().toString()))
                                .flatMap(PushedBranch::last)
                                .filter(round -> round.merged().isPresent()));
        if (finished.isPresent()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Cannot merge main into '%s': its review %s is merged, so main has its new rows with other ids, and the branch would have them twice. Continue on a new branch; 'hedgerow cherry-pick' copies later commits to it"
                            .formatted(merge.into(), finished.get().review()));
        }
    }
}
