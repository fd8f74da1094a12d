package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.function.NestedQuery;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.ListValue;
import dev.hedgerow.cypher.value.MapValue;
import dev.hedgerow.cypher.value.Properties;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Carries rows from one transaction of {@code IN TRANSACTIONS} to the next. An entity or path
 * travels as a map with a key that has a NUL. One that has been deleted meanwhile arrives as a
 * virtual entity without properties.
 */
public final class DetachedValues {
    public static final String DETACH = "detach row";
    public static final String ATTACH = "attach row";

    /**
     * Runs a text with detached parameters, which are the two elements of its argument. It yields
     * detached maps.
     */
    public static final String READ = "read detached";

    /** The same for a text that can write. */
    public static final String WRITE = "write detached";

    private static final String NODE = "\0node";
    private static final String RELATIONSHIP = "\0relationship";
    private static final String PATH = "\0path";

    private DetachedValues() {}

    static List<Procedure> all() {
        return List.of(
                Procedure.reading(
                        DETACH + "(row: LIST) YIELD row: LIST",
                        "",
                        call -> call.emit(detached(call.value(0), call.budget()))),
                Procedure.reading(
                        ATTACH + "(row: LIST) YIELD row: LIST",
                        "",
                        call -> call.emit(attached(call.value(0), call))),
                Procedure.reading(
                        READ + "(query: LIST) YIELD row: MAP", "", call -> run(call, false)),
                Procedure.writing(
                        WRITE + "(query: LIST) YIELD row: MAP", "", call -> run(call, true)));
    }

    private static void run(Call call, boolean mayWrite) {
        Map<String, @Nullable Object> parameters =
                Properties.all(
                        call.typed(Map.class, "params", attached(call.list(0).getLast(), call)));
        var query =
                new NestedQuery.Text(
                        call.typed(String.class, "query", call.list(0).getFirst()),
                        parameters,
                        false);
        call.emitQuery(query, mayWrite, row -> detached(row, call.budget()));
    }

    public static @Nullable Object detached(@Nullable Object value, Budget budget) {
        return switch (value) {
            // a virtual entity without any content stands for a deleted one
            case NodeValue node
                    when node.isVirtual()
                            && !(node.labels().isEmpty() && node.properties().isEmpty()) ->
                    throw virtual();
            case RelationshipValue each
                    when each.isVirtual() && !each.source().id().equals(each.id()) ->
                    throw virtual();
            case NodeValue node -> Map.of(NODE, node.id());
            case RelationshipValue each -> Map.of(RELATIONSHIP, each.id(), "type", each.type());
            case PathValue path ->
                    Collections.singletonMap(
                            PATH, detached(List.of(path.nodes(), path.relationships()), budget));
            case null, default -> mapped(value, each -> detached(each, budget), budget);
        };
    }

    public static @Nullable Object attached(@Nullable Object value, Call call) {
        if (value instanceof Map<?, ?> map) {
            if (map.get(NODE) instanceof String id) {
                return Objects.requireNonNullElseGet(
                        call.findNode(id), () -> new VirtualGraph().node(id, Set.of(), Map.of()));
            }
            if (map.get(RELATIONSHIP) instanceof String id
                    && map.get("type") instanceof String type) {
                return Objects.requireNonNullElseGet(
                        call.findRelationship(id), () -> deleted(id, type));
            }
            if (map.get(PATH) instanceof List<?> parts && parts.size() == 2) {
                return new PathValue(
                        elements(NodeValue.class, parts.getFirst(), call),
                        elements(RelationshipValue.class, parts.getLast(), call));
            }
        }
        return mapped(value, each -> attached(each, call), call.budget());
    }

    private static RuntimeException virtual() {
        return CypherError.UNSUPPORTED.of(
                "A virtual node or relationship cannot pass from one transaction to another. Pass its properties.");
    }

    private static RelationshipValue deleted(String id, String type) {
        var graph = new VirtualGraph();
        NodeValue end = graph.node(id, Set.of(), Map.of());
        return graph.relationship(id, type, end, end, Map.of());
    }

    private static <T> List<T> elements(Class<T> type, @Nullable Object detached, Call call) {
        List<?> elements = call.typed(List.class, "path", attached(detached, call));
        return elements.stream().map(each -> call.typed(type, "path", each)).toList();
    }

    /** A list or map with other elements; any other value as it is. */
    private static @Nullable Object mapped(
            @Nullable Object value, UnaryOperator<@Nullable Object> mapping, Budget budget) {
        if (value instanceof List<?> list) {
            var copy = new ListValue();
            list.forEach(each -> copy.append(mapping.apply(each), budget));
            return copy;
        }
        if (value instanceof Map<?, ?> map) {
            var copy = new MapValue();
            map.forEach((key, each) -> copy.put((String) key, mapping.apply(each), budget));
            return copy;
        }
        return value;
    }
}
