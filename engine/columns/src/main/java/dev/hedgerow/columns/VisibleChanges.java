package dev.hedgerow.columns;

import dev.hedgerow.columns.read.ElementIds;
import dev.hedgerow.cypher.GraphHistory;
import dev.hedgerow.cypher.GraphHistory.Ends;
import dev.hedgerow.cypher.GraphHistory.State;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Node;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts between the stored rows of a change and what queries see of them: labels, properties and
 * element ids.
 */
public final class VisibleChanges {
    private VisibleChanges() {}

    /** Empty for a row that is no entity, such as a stored query or a retired id. */
    public static Optional<GraphHistory.Change> of(Change change, boolean isOpen) {
        if (!isEntity(change.key().type(), isOpen)) {
            return Optional.empty();
        }
        return Optional.of(
                switch (change) {
                    case Change.OfNode(_, _, Optional<Node> before, Optional<Node> after, _) ->
                            new GraphHistory.Change(
                                    id(after.or(() -> before).orElseThrow()),
                                    row(before.or(() -> after).orElseThrow()),
                                    Optional.empty(),
                                    before.map(node -> state(node.type(), node.values())),
                                    after.map(node -> state(node.type(), node.values())));
                    case Change.OfEdge(_, _, Optional<Edge> before, Optional<Edge> after) -> {
                        Edge last = after.or(() -> before).orElseThrow();
                        yield new GraphHistory.Change(
                                id(last),
                                List.of(last.type().number(), last.from(), last.to(), last.key()),
                                Optional.of(ends(last)),
                                before.map(edge -> state(edge.type(), edge.values())),
                                after.map(edge -> state(edge.type(), edge.values())));
                    }
                });
    }

    /** Whether the rows of a stored type are nodes or relationships. */
    public static boolean isEntity(String type, boolean isOpen) {
        return !Schema.isSystem(type) && !(isOpen && type.equals(OpenRow.RETIRED));
    }

    /** The change of a node whose type only gets other interfaces. */
    public static GraphHistory.Change relabelled(Node node, EntityType next) {
        State before = state(node.type(), node.values());
        return new GraphHistory.Change(
                id(node),
                row(node),
                Optional.empty(),
                Optional.of(before),
                Optional.of(new State(labels(next), before.properties(), before.types())));
    }

    private static Object row(Node node) {
        return List.of(node.type().number(), node.key());
    }

    /** The value of {@code elementId()}. */
    public static String id(Node node) {
        return OpenRow.isOpen(node.type())
                ? node.key().getFirst().toString()
                : ElementIds.of(node.entity());
    }

    /** The value of {@code elementId()}. */
    public static String id(Edge edge) {
        return OpenRow.isOpen(edge.type())
                ? edge.key().getLast().toString()
                : ElementIds.of(edge.type(), edge.entity());
    }

    public static Ends ends(Edge edge) {
        return OpenRow.isOpen(edge.type())
                ? new Ends(
                        edge.key().getFirst().toString(),
                        edge.from().getFirst().toString(),
                        edge.to().getFirst().toString())
                : new Ends(
                        edge.type().declaredName(),
                        ElementIds.of(edge.source()),
                        ElementIds.of(edge.target()));
    }

    /** The labels and properties of a stored row. */
    public static State state(EntityType type, Map<Integer, Object> values) {
        if (OpenRow.isOpen(type)) {
            OpenRow row = OpenRow.of(values);
            return new State(
                    ValueMap.setOf(row.labels()), row.properties().decoded(), State.NONE.types());
        }
        var properties = new LinkedHashMap<String, Object>();
        for (Property property : type.properties()) {
            Object value = values.get(property.number());
            if (value != null) {
                properties.put(property.name(), SchemaValues.visible(property.type(), value));
            }
        }
        return new State(labels(type), properties, name -> type.property(name).map(Property::type));
    }

    private static Set<String> labels(EntityType type) {
        var labels =
                new HashSet<>(
                        type instanceof NodeType node ? node.interfaces() : List.<String>of());
        labels.add(type.declaredName());
        return labels;
    }

    /**
     * The key that an element id stands for; empty if it has no valid form. In an open graph it is
     * that of a node, unless the ends are given.
     */
    public static Optional<EntityKey> key(Schema schema, String id, Optional<Ends> ends) {
        if (!schema.isOpen()) {
            return Stream.<@Nullable EntityKey>concat(
                            schema.nodes().stream().map(type -> ElementIds.node(type, id)),
                            schema.edges().stream().map(type -> ElementIds.edge(type, id)))
                    .flatMap(Stream::ofNullable)
                    .findFirst();
        }
        try {
            UUID own = UUID.fromString(id);
            return Optional.of(
                    ends.<EntityKey>map(each ->
                                    new EntityKey.EdgeKey(
                                            OpenRow.RELATIONSHIP,
                                            List.of(UUID.fromString(each.start())),
                                            List.of(UUID.fromString(each.end())),
                                            List.of(each.type(), own)))
                            .orElseGet(() -> EntityKey.NodeKey.of(OpenRow.NODE, own)));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** The value of {@code elementId()} for a node. */
    public static String elementId(Schema schema, EntityKey.NodeKey node) {
        return schema.isOpen() ? node.key().getFirst().toString() : ElementIds.of(node);
    }

    /**
     * The value of {@code elementId()}; empty for a row that is no entity, or an unknown
     * relationship type.
     */
    public static Optional<String> findElementId(Schema schema, EntityKey key) {
        if (!isEntity(key.type(), schema.isOpen())) {
            return Optional.empty();
        }
        return switch (key) {
            case EntityKey.NodeKey node -> Optional.of(elementId(schema, node));
            case EntityKey.EdgeKey edge ->
                    schema.isOpen()
                            ? Optional.of(edge.key().getLast().toString())
                            : schema.edge(edge.type()).map(type -> ElementIds.of(type, edge));
        };
    }
}
