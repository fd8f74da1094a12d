package dev.hedgerow.simulation.graph;

import dev.hedgerow.graph.EntityKey;
import java.util.Comparator;
import java.util.List;

/** The type and key of a node or edge in the model. */
record ModelKey(String type, List<String> names) implements Comparable<ModelKey> {
    private static final Comparator<ModelKey> ORDER =
            Comparator.comparing(ModelKey::type)
                    .thenComparing(modelKey -> String.join("\n", modelKey.names()));

    static ModelKey node(String type, String name) {
        return new ModelKey(type, List.of(name));
    }

    static ModelKey of(EntityKey key) {
        return switch (key) {
            case EntityKey.NodeKey node -> node(node.type(), (String) node.key().getFirst());
            case EntityKey.EdgeKey edge ->
                    new ModelKey(
                            edge.type(),
                            List.of(
                                    (String) edge.from().getFirst(),
                                    (String) edge.to().getFirst()));
        };
    }

    boolean isEdge() {
        return names.size() == 2;
    }

    ModelKey source() {
        return node(TestSchema.end(type, true), names.getFirst());
    }

    ModelKey target() {
        return node(TestSchema.end(type, false), names.getLast());
    }

    boolean touches(ModelKey node) {
        return isEdge() && (source().equals(node) || target().equals(node));
    }

    @Override
    public int compareTo(ModelKey other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return type + names;
    }
}
