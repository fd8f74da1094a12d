package dev.hedgerow.cypher.function;

import static dev.hedgerow.cypher.function.Arguments.refusal;
import static dev.hedgerow.cypher.function.Arguments.refusalValue;

import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.value.Properties;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/** Functions of nodes, relationships and paths. */
final class EntityFunctions {
    private EntityFunctions() {}

    static void register(FunctionLibrary.Registry registry) {
        registry.add("elementid", 1, 1, (_, a) -> id(a[0]));
        registry.add("labels", 1, 1, (_, a) -> labels(a[0]));
        registry.add("type", 1, 1, (_, a) -> type(a[0]));
        registry.add(
                "keys",
                1,
                1,
                (_, a) -> a[0] == null ? null : new ArrayList<>(Properties.all(a[0]).keySet()));
        registry.add(
                "properties",
                1,
                1,
                (_, a) -> a[0] == null ? null : new LinkedHashMap<>(Properties.all(a[0])));
        registry.add("startnode", 1, 1, (_, a) -> relationship("startNode", a[0]).source());
        registry.add("endnode", 1, 1, (_, a) -> relationship("endNode", a[0]).target());
        registry.add("nodes", 1, 1, (_, a) -> path("nodes", a[0]).nodes());
        registry.add("relationships", 1, 1, (_, a) -> path("relationships", a[0]).relationships());
        registry.add("length", 1, 1, (_, a) -> (long) path("length", a[0]).relationships().size());
    }

    private static Object id(@Nullable Object value) {
        return switch (value) {
            case NodeValue node -> node.id();
            case RelationshipValue relationship -> relationship.id();
            case null, default -> throw refusal("elementId", value);
        };
    }

    private static Object labels(@Nullable Object value) {
        if (!(value instanceof NodeValue node)) {
            throw refusalValue("labels", value);
        }
        return new ArrayList<>(node.labels());
    }

    private static Object type(@Nullable Object value) {
        if (!(value instanceof RelationshipValue relationship)) {
            throw refusalValue("type", value);
        }
        return relationship.type();
    }

    private static RelationshipValue relationship(String function, @Nullable Object value) {
        return Arguments.require(RelationshipValue.class, function, value);
    }

    private static PathValue path(String function, @Nullable Object value) {
        return Arguments.require(PathValue.class, function, value);
    }
}
