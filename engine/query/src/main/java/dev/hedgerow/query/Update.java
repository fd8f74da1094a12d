package dev.hedgerow.query;

import dev.hedgerow.columns.GraphVersions;
import dev.hedgerow.columns.WritableVersion;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Statement;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.WriteOutcome.Committed;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.Queries.WriteAttempt;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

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

    WriteAttempt<QueryAnswer> attempt(Graph graph, GraphVersions versions) {
        Set<String> written =
                changes.rows().stream()
                        .map(change -> change.key().type())
                        .collect(Collectors.toSet());
        return new WriteAttempt<>(
                changes.reads()::touchedTypes, written, () -> commit(graph, versions));
    }

    /**
     * Writes the changes as one commit, and offers the private version as the new head.
     *
     * @return empty when another commit changed what the query had read
     * @throws HedgerowException ROWS_INVALID with every violation of the schema
     */
    private Optional<QueryAnswer> commit(Graph graph, GraphVersions versions) {
        var write =
                new Statement.Write(
                        new Statement(
                                author.idempotencyKey().isPresent()
                                        ? text(request)
                                        : request.cypher(),
                                changes.reads()),
                        branch,
                        changes.version().schema().version(),
                        changes.rows(),
                        author.message(),
                        author.actor(),
                        author.idempotencyKey());
        WriteOutcome outcome;
        try {
            outcome = graph.commit(write);
        } catch (HedgerowException e) {
            if (e.failure() == Failure.TRANSACTION_CONFLICT) {
                return Optional.empty();
            }
            throw e;
        }
        if (outcome instanceof WriteOutcome.Conflict) {
            return Optional.empty();
        }
        Committed committed = outcome.orThrow();
        versions.adopt(graph, branch, changes, committed);
        return Optional.of(answer.committedAs(committed));
    }
}
