package dev.hedgerow.cypher.update;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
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

    /** The properties of an entity to create; null values are absent. */
    static Map<String, Object> of(
            @Nullable CompiledExpression expression, Execution execution, Batch batch, int row) {
        Object value =
                expression == null ? null : expression.evaluator().value(execution, batch, row);
        return stored(execution, value == null ? Map.of() : Properties.all(value));
    }

    /** The entries of a map as properties, without those that are null. */
    public static Map<String, Object> stored(
            Execution execution, Map<String, ? extends @Nullable Object> map) {
        var properties = new LinkedHashMap<String, Object>();
        map.forEach((name, each) -> {
            if (each != null) {
                properties.put(name, storable(execution, name, each));
            }
        });
        return properties;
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
                                    "%s has no properties that can be changed."
                                            .formatted(ValueFormat.described(entity)));
                };
        boolean isNode = entity instanceof NodeValue;
        Map<String, Object> before =
                isNode
                        ? execution.graph().nodeProperties(number)
                        : execution.graph().relationshipProperties(number);
        var patch = new LinkedHashMap<String, @Nullable Object>();
        if (replace) {
            before.keySet().forEach(name -> patch.put(name, null));
        }
        assigned.forEach((name, value) -> {
            if (value != null) {
                patch.put(name, storable(execution, name, value));
            } else if (before.containsKey(name)) {
                patch.put(name, null);
            }
        });
        execution.writer().setProperties(isNode, number, before, patch);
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
                    "The property '%s' cannot be %s."
                            .formatted(name, ValueFormat.described(value)));
        }
        return value instanceof List<?> list && !(list instanceof FloatList)
                ? new ArrayList<>(list)
                : value;
    }
}
