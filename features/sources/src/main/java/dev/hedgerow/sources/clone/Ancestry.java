package dev.hedgerow.sources.clone;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.sources.clone.PushedBranch.Round;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Where the commits of a local branch come from, apart from main.
 *
 * @param sources the creation timestamps of the branch, and of those whose commits it has
 * @param merged the commits that it has merged, because a deleted branch is missing from {@code
 *     sources}
 */
record Ancestry(Set<CommitTimestamp> sources, List<CommitTimestamp> merged) {
    private static final int COMMITS_MAX = 1_000;

    static Ancestry of(Graph graph, String branch) {
        if (branch.equals(Branch.MAIN)) {
            return new Ancestry(Set.of(), List.of());
        }
        Branch local = graph.branch(branch);
        var sources = new TreeSet<>(List.of(local.created()));
        graph.thirdBranches(MergeRequest.of(branch, Branch.MAIN, local.actor()), _ -> false)
                .forEach(each -> sources.add(each.branch().created()));
        return new Ancestry(
                sources,
                graph.log(branch, Optional.empty(), COMMITS_MAX).stream()
                        .takeWhile(each -> !each.branch().equals(Branch.MAIN))
                        .flatMap(each -> each.mergeParent().stream())
                        .toList());
    }

    boolean hasCommitsOf(PushedBranch pushed) {
        return !Collections.disjoint(pushed.sources(), sources)
                || pushed.last().map(Round::commit).filter(merged::contains).isPresent();
    }
}
