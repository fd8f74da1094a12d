package dev.hedgerow.cypher.update;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.value.Properties;
import dev.hedgerow.cypher.value.ValueFormat;
import dev.hedgerow.kernel.FloatList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Properties that a statement writes. */
public final class PropertyMaps {
    private PropertyMaps() {}

    /** The entries of a map as properties, without those that are null. */
    @SuppressWarnings({"unchecked", "NullAway"}) // The row has no null any more.
    public static Map<String, Object> stored(
            Execution execution, Map<String, ? extends @Nullable Object> map) {
        return (Map<String, Object>)
                (Map<String, ?>) storable(execution, map).withoutNulls(_ -> true);
    }

    private static PropertyRow storable(
            Execution execution, Map<String, ? extends @Nullable Object> map) {
        PropertyRow row = map instanceof PropertyRow own ? own : PropertyRow.of(map);
        row.replaceAll((name, value) -> value == null ? null : storable(execution, name, value));
        return row;
    }

    /**
     * Sets properties of an entity; null removes one.
     *
     * @param replace whether all other properties are removed
     */
    public static void set(
            Execution execution,
            Object entity,
            Map<String, ? extends @Nullable Object> assigned,
            boolean replace) {
        long number =
                switch (entity) {
                    case NodeValue node when !node.isVirtual() -> node.number();
                    case RelationshipValue relationship when !relationship.isVirtual() ->
                            relationship.number();
                    default ->
                            throw CypherError.INVALID_ARGUMENT_TYPE.of(
                                    "Cannot change the properties of %s: expected a stored node or relationship."
                                            .formatted(ValueFormat.described(entity)));
                };
        boolean isNode = entity instanceof NodeValue;
        GraphData graph = execution.graph();
        Map<String, ? extends @Nullable Object> all = assigned;
        if (replace) {
            var patch = new LinkedHashMap<String, @Nullable Object>();
            (isNode ? graph.nodeProperties(number) : graph.relationshipProperties(number))
                    .keySet()
                    .forEach(name -> patch.put(name, null));
            patch.putAll(assigned);
            all = patch;
        }
        // The removal of a missing property is no change.
        PropertyRow row =
                storable(execution, all).withoutNulls(name -> Properties.get(entity, name) == null);
        execution.writer().setProperties(isNode, number, row);
    }

    /** The value for a property; a list is copied. */
    private static Object storable(Execution execution, String name, Object value) {
        boolean storable =
                switch (value) {
                    case NodeValue _, RelationshipValue _, PathValue _ -> false;
                    case Map<?, ?> _ -> execution.writer().storesMaps();
                    case FloatList _ -> true;
                    case List<?> list ->
                            execution.writer().storesMaps()
                                    || list.stream()
                                            .noneMatch(each ->
                                                    each instanceof Map || each instanceof List);
                    default -> true;
                };
        if (!storable) {
            throw CypherError.INVALID_PROPERTY_TYPE.of(
                    "The property '%s' cannot be %s. This graph cannot store such a value in a property."
                            .formatted(name, ValueFormat.described(value)));
        }
        if (!(value instanceof List<?> list) || list instanceof FloatList) {
            return value;
        }
        // No boxed copy of a vector stays in memory.
        return !list.isEmpty()
                        && list.getFirst() instanceof Number
                        && execution.writer().asStored(list) instanceof FloatList packed
                ? packed
                : new ArrayList<>(list);
    }
}
