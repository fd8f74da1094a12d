package dev.hedgerow.cypher.function;

import static dev.hedgerow.cypher.function.Arguments.refusal;
import static dev.hedgerow.cypher.function.Arguments.refusalValue;

import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ast.DynamicLabels;
import dev.hedgerow.cypher.value.Names;
import dev.hedgerow.cypher.value.Properties;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Functions of nodes, relationships and paths. */
final class EntityFunctions {
    private EntityFunctions() {}

    static void register(FunctionRegistry registry) {
        registry.add(
                "elementId(element: NODE | RELATIONSHIP): STRING",
                "The id of a node or relationship.",
                (_, a) -> id(a[0]));
        registry.add(
                "id(element: NODE | RELATIONSHIP): INTEGER",
                "A number below 2^53 that identifies the element among those of its kind. Prefer `elementId`.",
                (_, a) ->
                        a[0] instanceof NodeValue node
                                ? node.numericId()
                                : relationship("id", a[0]).numericId());
        registry.add(
                "hedgerow.hasAmbiguousId(node: NODE): BOOLEAN",
                "Whether the `id()` of the node collides with that of another, so that it can have meant the other one in an earlier commit.",
                (_, a) ->
                        Arguments.require(NodeValue.class, "hedgerow.hasAmbiguousId", a[0])
                                .hasAmbiguousId());
        registry.add(
                "labels(node: NODE): LIST",
                "The labels; with a schema, the type of the node and its interfaces.",
                (_, a) -> labels(a[0]));
        registry.add(
                "type(relationship: RELATIONSHIP): STRING",
                "The type of the relationship.",
                (_, a) -> type(a[0]));
        registry.add(
                "keys(value: NODE | RELATIONSHIP | MAP): LIST",
                "The names of the properties.",
                (_, a) -> a[0] == null ? null : new ArrayList<>(Properties.all(a[0]).keySet()));
        registry.add(
                "properties(value: NODE | RELATIONSHIP | MAP): MAP",
                "The properties as a map.",
                (_, a) -> a[0] == null ? null : new LinkedHashMap<>(Properties.all(a[0])));
        registry.add(
                "startNode(relationship: RELATIONSHIP): NODE",
                "The source node.",
                (_, a) -> relationship("startNode", a[0]).source());
        registry.add(
                "endNode(relationship: RELATIONSHIP): NODE",
                "The target node.",
                (_, a) -> relationship("endNode", a[0]).target());
        registry.add(
                "nodes(path: PATH): LIST",
                "The nodes of the path.",
                (_, a) -> path("nodes", a[0]).nodes());
        registry.add(
                "relationships(path: PATH): LIST",
                "The relationships of the path.",
                (_, a) -> path("relationships", a[0]).relationships());
        registry.add(
                "length(path: PATH): INTEGER",
                "The number of relationships in the path.",
                (_, a) -> (long) path("length", a[0]).relationships().size());
    }

    static void registerOperators(FunctionRegistry registry) {
        registry.add(
                DynamicLabels.HAS_ALL + "(entity: ANY, names: ANY)",
                "",
                (context, a) ->
                        a[0] == null
                                ? null
                                : (Object)
                                        labelsOrType(a[0])
                                                .containsAll(Names.all(a[1], context.budget())));
        registry.add(
                DynamicLabels.HAS_ANY + "(entity: ANY, names: ANY)",
                "",
                (context, a) ->
                        a[0] == null
                                ? null
                                : (Object)
                                        !Collections.disjoint(
                                                labelsOrType(a[0]),
                                                Names.all(a[1], context.budget())));
    }

    private static Set<String> labelsOrType(@Nullable Object entity) {
        return entity instanceof NodeValue node
                ? node.labels()
                : Set.of(relationship("A label expression", entity).type());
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
