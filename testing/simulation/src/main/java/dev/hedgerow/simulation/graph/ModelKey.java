package dev.hedgerow.simulation.graph;

import dev.hedgerow.graph.EntityKey;
import java.util.List;

/** The type and key of a node or edge in the model. */
record ModelKey(String type, List<String> names) implements Comparable<ModelKey> {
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
        int order = type.compareTo(other.type);
        for (int i = 0; order == 0 && i < Math.min(names.size(), other.names.size()); i++) {
            order = names.get(i).compareTo(other.names.get(i));
        }
        return order == 0 ? Integer.compare(names.size(), other.names.size()) : order;
    }

    @Override
    public String toString() {
        return type + names;
    }
}
