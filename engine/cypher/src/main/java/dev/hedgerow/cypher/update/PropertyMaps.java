package dev.hedgerow.cypher.update;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.GraphData;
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
import java.util.Objects;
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
        map.forEach((name, each) -> put(execution, properties, name, each));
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
        Map<String, Object> properties = copy(execution.graph(), entity);
        execution
                .writer()
                .countReplaced(
                        replace
                                ? properties.values()
                                : assigned.keySet().stream()
                                        .map(properties::get)
                                        .filter(Objects::nonNull)
                                        .toList());
        int count = properties.size();
        if (replace) {
            properties.keySet().retainAll(assigned.keySet());
        }
        count -= properties.size();
        for (Map.Entry<String, ? extends @Nullable Object> each : assigned.entrySet()) {
            count += each.getValue() != null || properties.containsKey(each.getKey()) ? 1 : 0;
            put(execution, properties, each.getKey(), each.getValue());
        }
        execution
                .writer()
                .countProperties(
                        count,
                        assigned.keySet().stream()
                                .map(properties::get)
                                .filter(Objects::nonNull)
                                .toList());
        write(execution, entity, properties);
    }

    /** Sets a property; null removes it. */
    private static void put(
            Execution execution,
            Map<String, Object> properties,
            String name,
            @Nullable Object value) {
        if (value == null) {
            properties.remove(name);
            return;
        }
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
        properties.put(
                name,
                value instanceof List<?> list && !(list instanceof FloatList)
                        ? new ArrayList<>(list)
                        : value);
    }

    /** The present properties of an entity, to be changed. */
    private static Map<String, Object> copy(GraphData graph, Object entity) {
        return new LinkedHashMap<>(
                switch (entity) {
                    case NodeValue node when !node.isVirtual() ->
                            graph.nodeProperties(node.number());
                    case RelationshipValue relationship when !relationship.isVirtual() ->
                            graph.relationshipProperties(relationship.number());
                    default -> throw unsuitable(entity);
                });
    }

    /** Writes all properties of an entity. */
    private static void write(Execution execution, Object entity, Map<String, Object> properties) {
        switch (entity) {
            case NodeValue node -> execution.writer().setNodeProperties(node.number(), properties);
            case RelationshipValue relationship ->
                    execution.writer().setRelationshipProperties(relationship.number(), properties);
            default -> throw unsuitable(entity);
        }
    }

    private static RuntimeException unsuitable(Object entity) {
        return CypherError.INVALID_ARGUMENT_TYPE.of(
                "%s has no properties that can be changed."
                        .formatted(ValueFormat.described(entity)));
    }
}
