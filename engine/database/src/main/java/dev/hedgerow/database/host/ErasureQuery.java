package dev.hedgerow.database.host;

import dev.hedgerow.columns.VisibleChanges;
import dev.hedgerow.cypher.GraphHistory;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ValueTypes;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.RowSelection;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.QueryAnswer;
import dev.hedgerow.schema.Schema;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows that the result of a query selects for an erasure. */
public final class ErasureQuery {
    private static final String ROW = "row";
    private static final String EARLIER = "earlier";

    private final Schema schema;
    private final Set<EntityKey> rows = new LinkedHashSet<>();
    private final Map<EntityKey, List<String>> earlier = new LinkedHashMap<>();

    private ErasureQuery(Schema schema) {
        this.schema = schema;
    }

    /**
     * @throws HedgerowException INVALID_REQUEST for a value that selects no row; LIMIT_EXCEEDED
     */
    public static RowSelection select(QueryAnswer answer, List<String> texts, boolean mayReturn) {
        var query = new ErasureQuery(answer.version().schema());
        answer.rows().forEach(query::add);
        query.earlier.keySet().removeAll(query.rows);
        if (answer.truncated()
                || query.rows.size() + query.earlier.size() > RowSelection.ROWS_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "The query of an erasure must return at most %,d nodes and relationships, got more: use DISTINCT, or erase them in parts"
                            .formatted(RowSelection.ROWS_MAX));
        }
        return new RowSelection(List.copyOf(query.rows), query.earlier, texts, mayReturn);
    }

    private void add(@Nullable Object value) {
        switch (value) {
            case null -> {}
            case Collection<?> all -> all.forEach(this::add);
            case PathValue path -> add(List.of(path.nodes(), path.relationships()));
            case Map<?, ?> map
                    when map.keySet().equals(Set.of(ROW, EARLIER))
                            && map.get(EARLIER) instanceof List<?> names
                            && !names.isEmpty()
                            && names.stream().allMatch(String.class::isInstance) ->
                    Optional.ofNullable(map.get(ROW))
                            .ifPresent(row ->
                                    earlier.compute(
                                            key(row),
                                            (_, known) ->
                                                    Stream.concat(
                                                                    Stream.ofNullable(known)
                                                                            .flatMap(List::stream),
                                                                    names.stream()
                                                                            .map(String::valueOf))
                                                            .distinct()
                                                            .toList()));
            default -> rows.add(key(value));
        }
    }

    private EntityKey key(Object value) {
        Optional<EntityKey> key =
                switch (value) {
                    case NodeValue node when !node.isVirtual() ->
                            VisibleChanges.key(schema, node.id(), Optional.empty());
                    case RelationshipValue edge when !edge.isVirtual() ->
                            VisibleChanges.key(
                                    schema,
                                    edge.id(),
                                    Optional.of(
                                            new GraphHistory.Ends(
                                                    edge.type(),
                                                    edge.source().id(),
                                                    edge.target().id())));
                    default -> Optional.empty();
                };
        return key.orElseThrow(() ->
                HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "The query of an erasure must return nodes, relationships or maps such as {row: n, earlier: ['name']}, got %s: return the row, not its values"
                                .formatted(ValueTypes.name(value))));
    }
}
