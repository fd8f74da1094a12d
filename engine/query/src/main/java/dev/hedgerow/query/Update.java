package dev.hedgerow.query;

import dev.hedgerow.columns.GraphVersions;
import dev.hedgerow.columns.WritableVersion;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Statement;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.WriteOutcome.Committed;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.HashSet;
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

    /** The names of the types that the query changes. */
    Set<String> writtenTypes() {
        return changes.rows().stream()
                .map(change -> change.key().type())
                .collect(Collectors.toSet());
    }

    /** The names of the types of which the query read or changes anything. */
    Set<String> usedTypes() {
        Set<String> types = new HashSet<>(changes.reads().touchedTypes());
        types.addAll(writtenTypes());
        return types;
    }

    /**
     * Writes the changes as one commit, and offers the private version as the new head.
     *
     * @return empty when another commit changed what the query had read
     * @throws HedgerowException ROWS_INVALID with every violation of the schema
     */
    Optional<QueryAnswer> commit(Graph graph, GraphVersions versions) {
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
