package dev.hedgerow.sources.clone;

import dev.hedgerow.core.route.JsonRecords;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a clone remembers of a branch that it has pushed. It outlasts the branch, whose forks have
 * the same commits.
 *
 * @param branch the local name
 * @param sources the creation timestamps of the local branches whose commits it has
 * @param name in the origin
 * @param pending stored before its request, so that the next push finishes it
 */
record PushedBranch(
        String branch,
        Set<CommitTimestamp> sources,
        String graphId,
        String name,
        Optional<Round> last,
        Optional<Attempt> pending) {
    static final JsonRecords<All> RECORDS = new JsonRecords<>(Clone.SPACE, "pushes", All.class);

    /** Beyond so many, the oldest of the deleted branches are forgotten. */
    private static final int REMEMBERED = 500;

    /** The pushed branches of a graph, by their creation timestamps, oldest first. */
    record All(Map<String, PushedBranch> branches) {}

    /**
     * @param base the commit of the local main from which the review starts
     * @param commit the local one to push
     * @param key its idempotency key
     * @param replaces whether it starts over instead of adding to the last round
     */
    record Attempt(
            CommitTimestamp base,
            CommitTimestamp commit,
            String key,
            String message,
            boolean replaces) {}

    /**
     * A push that has reached its review.
     *
     * @param copy the origin's commit with the rows of {@code commit}
     * @param merged true once a pull has found the review merged; false while main has commits from
     *     a pull that could not read it
     */
    record Round(
            CommitTimestamp base,
            CommitTimestamp commit,
            CommitTimestamp copy,
            String review,
            Optional<Boolean> merged) {
        Round with(Optional<Boolean> isMerged) {
            return new Round(base, commit, copy, review, isMerged);
        }
    }

    PushedBranch with(Optional<Round> round, Optional<Attempt> attempt) {
        return new PushedBranch(branch, sources, graphId, name, round, attempt);
    }

    static Map<String, PushedBranch> all(Reader reader, Graph graph) {
        return new LinkedHashMap<>(
                RECORDS.find(reader, graph.id().value()).map(All::branches).orElse(Map.of()));
    }

    /** Stores it, also for a deleted branch, unless the record has changed since it was read. */
    boolean replace(Transaction tx, Graph graph, String created, PushedBranch read) {
        Map<String, PushedBranch> all = all(tx, graph);
        boolean isReplaced = all.replace(created, read, this);
        if (isReplaced) {
            RECORDS.put(tx, graph.id().value(), new All(all));
        }
        return isReplaced;
    }

    PushedBranch store(Transaction tx, Graph graph, Branch local) {
        Map<String, PushedBranch> all = all(tx, graph);
        all.compute(
                local.created().toString(),
                (_, _) -> last.isEmpty() && pending.isEmpty() ? null : this);
        all.entrySet().stream()
                .filter(each ->
                        graph.findBranch(tx, each.getValue().branch())
                                .filter(live -> live.created().toString().equals(each.getKey()))
                                .isEmpty())
                .limit(Math.max(0, all.size() - REMEMBERED))
                .map(Map.Entry::getKey)
                .toList()
                .forEach(all::remove);
        RECORDS.put(tx, graph.id().value(), new All(all));
        return this;
    }
}
