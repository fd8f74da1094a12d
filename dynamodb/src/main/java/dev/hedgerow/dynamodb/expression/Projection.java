package dev.hedgerow.dynamodb.expression;

import dev.hedgerow.dynamodb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The projected parts of an item. */
public final class Projection {
    private final List<Path> paths;
    private final PathTree<Path> tree;

    /**
     * @param paths bound, without overlaps
     */
    public Projection(List<Path> paths) {
        this.paths = paths;
        tree = PathTree.of(paths, path -> path);
    }

    public List<Path> paths() {
        return paths;
    }

    /** The existing parts at their positions. Lists have no gaps. */
    public Map<String, Value> of(ItemView item) {
        var parts = new LinkedHashMap<String, Value>();
        for (var name : tree.names().entrySet()) {
            item.attribute(name.getKey())
                    .flatMap(value -> part(value, name.getValue()))
                    .ifPresent(part -> parts.put(name.getKey(), part));
        }
        return parts;
    }

    private static Optional<Value> part(Value value, PathTree<Path> requested) {
        if (requested.end().isPresent()) {
            return Optional.of(value);
        }
        if (value instanceof Value.Document(var attributes) && !requested.names().isEmpty()) {
            var parts = new LinkedHashMap<String, Value>();
            for (var name : requested.names().entrySet()) {
                Optional.ofNullable(attributes.get(name.getKey()))
                        .flatMap(inner -> part(inner, name.getValue()))
                        .ifPresent(part -> parts.put(name.getKey(), part));
            }
            return parts.isEmpty() ? Optional.empty() : Optional.of(new Value.Document(parts));
        }
        if (value instanceof Value.Sequence(var values) && !requested.indexes().isEmpty()) {
            List<Value> parts = new ArrayList<>();
            for (var index : requested.indexes().headMap(values.size(), false).entrySet()) {
                part(values.get(index.getKey()), index.getValue()).ifPresent(parts::add);
            }
            return parts.isEmpty() ? Optional.empty() : Optional.of(new Value.Sequence(parts));
        }
        return Optional.empty();
    }
}
