package dev.hedgerow.query;

import dev.hedgerow.columns.WritableVersion;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.Statement;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.WriteOutcome.Committed;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The changes that a query made on a private version of a branch, and its result.
 *
 * @param answer the result if the changes are committed
 */
record Update(
        String branch,
        QueryRequest request,
        WriteAccess.Author author,
        WritableVersion.Changes changes,
        QueryAnswer answer) {
    /** Tells a query with its parameters from others, for an idempotency key. */
    static String text(QueryRequest request) {
        return request.cypher() + "\n" + new TreeMap<>(request.parameters());
    }

    /**
     * Writes the changes as one commit.
     *
     * @return empty when another commit changed what the query had read
     * @throws dev.hedgerow.kernel.HedgerowException ROWS_INVALID with every violation of the schema
     */
    Optional<QueryAnswer> commit(Graph graph) {
        var load =
                new LoadRequest(
                                branch,
                                List.of(RowSource.of("query", changes.rows())),
                                author.message(),
                                author.actor(),
                                author.idempotencyKey(),
                                (_, _) -> {})
                        .computedBy(new Statement(text(request), changes.reads()));
        WriteOutcome outcome = graph.load(load);
        if (outcome instanceof WriteOutcome.Conflict) {
            return Optional.empty();
        }
        Committed committed = outcome.orThrow();
        return Optional.of(answer.committedAs(committed));
    }
}
