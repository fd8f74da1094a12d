package dev.hedgerow.reviews;

import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.change.Captions;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.GraphTransaction;
import dev.hedgerow.query.Queries;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.query.WriteAccess;
import dev.hedgerow.schema.Schema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the nodes of a review's target branch that have its captions too. A query reads just the
 * columns that can name a node, where a scan of the store would decode every vector.
 */
record Namesakes(Queries queries, Principal principal, Graph graph, GraphView target)
        implements Captions.Census {
    /** In a larger graph, the query filters for equal captions, and look-alikes are not found. */
    private static final int NODES_MAX = 200_000;

    private static final int PROPERTIES_MAX = 32;
    private static final QueryRequest.Limits LIMITS =
            new QueryRequest.Limits(
                    QueryRequest.Limits.INTERACTIVE.timeout(), Integer.MAX_VALUE, Long.MAX_VALUE);

    @Override
    public boolean read(
            Set<String> properties, Set<String> captions, Consumer<List<@Nullable Object>> node) {
        Schema schema = target.schema();
        List<String> known =
                properties.stream()
                        .filter(name ->
                                schema.isOpen()
                                        || schema.nodes().stream()
                                                .anyMatch(type -> type.property(name).isPresent()))
                        .toList();
        if (known.isEmpty() || known.size() > PROPERTIES_MAX) {
            return known.isEmpty();
        }
        boolean isLarge = schema.nodes().stream().mapToLong(target::count).sum() > NODES_MAX;
        var request =
                new QueryRequest(
                        cypher(known, isLarge),
                        Map.of("captions", List.copyOf(captions)),
                        Optional.empty(),
                        LIMITS);
        var options = GraphTransaction.Options.of(request.chargedTo(principal.account()));
        try (var transaction = queries.begin(graph, target.address(), options)) {
            return !transaction
                    .run(request, WriteAccess.NONE)
                    .run(rows -> rows.forEach(node))
                    .truncated();
        } catch (HedgerowException _) {
            // a review must stay readable, also if its graph does not fit into memory
            return false;
        }
    }

    private static String cypher(List<String> properties, boolean isFiltered) {
        List<String> columns =
                IntStream.range(0, properties.size()).mapToObj(i -> "c" + i).toList();
        String values =
                IntStream.range(0, properties.size())
                        .mapToObj(i ->
                                "left(toStringOrNull(n.`%s`), %d) AS c%d"
                                        .formatted(
                                                properties.get(i).replace("`", "``"),
                                                Captions.LENGTH_MAX,
                                                i))
                        .collect(Collectors.joining(", "));
        String filter =
                columns.stream()
                        .map(each -> each + (isFiltered ? " IN $captions" : " IS NOT NULL"))
                        .collect(Collectors.joining(" OR "));
        return "MATCH (n) WITH %s WHERE %s RETURN %s"
                .formatted(values, filter, String.join(", ", columns));
    }
}
