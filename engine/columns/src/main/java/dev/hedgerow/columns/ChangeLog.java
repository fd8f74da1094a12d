package dev.hedgerow.columns;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the changes of a branch since a commit, to derive the next graph version.
 *
 * @param commit the last commit that is included
 * @param changes the last change of each node and relationship
 */
record ChangeLog(CommitTimestamp commit, List<Change> changes) {
    private static final int PAGE = 1_000;

    /**
     * Reads the changes up to the newest commit.
     *
     * @param schema the only version of the schema that the commits may have
     * @param max changes
     * @return empty when there are more changes, another schema, or commits that the store does not
     *     keep any more, so that the graph is to be read again
     */
    static Optional<ChangeLog> read(
            Graph graph, String branch, CommitTimestamp after, int schema, long max) {
        try {
            return collect(graph, branch, after, schema, max);
        } catch (HedgerowException e) {
            if (e.failure() == Failure.HISTORY_GONE) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static Optional<ChangeLog> collect(
            Graph graph, String branch, CommitTimestamp after, int schema, long max) {
        Map<EntityKey, Change> changes = new LinkedHashMap<>();
        CommitTimestamp last = after;
        while (true) {
            List<Commit.Changes> page = graph.feed(branch, last, PAGE);
            if (page.isEmpty()) {
                return Optional.of(new ChangeLog(last, List.copyOf(changes.values())));
            }
            for (Commit.Changes commit : page) {
                if (!commit.complete() || commit.commit().schemaVersion() != schema) {
                    return Optional.empty();
                }
                commit.changes().forEach(change -> changes.put(change.key(), change));
                last = commit.commit().id();
            }
            if (changes.size() > max) {
                return Optional.empty();
            }
        }
    }
}
