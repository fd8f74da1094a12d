package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.ListValue;
import dev.hedgerow.cypher.value.MapValue;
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
                        call -> call.emit(attached(call.value(0), call))));
    }

    private static @Nullable Object detached(@Nullable Object value, Budget budget) {
        return switch (value) {
            case NodeValue node -> Map.of(NODE, node.id());
            case RelationshipValue each -> Map.of(RELATIONSHIP, each.id(), "type", each.type());
            case PathValue path ->
                    Collections.singletonMap(
                            PATH, detached(List.of(path.nodes(), path.relationships()), budget));
            case null, default -> mapped(value, each -> detached(each, budget), budget);
        };
    }

    private static @Nullable Object attached(@Nullable Object value, Call call) {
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
