package dev.hedgerow.imports;

import dev.hedgerow.files.Row;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** The rows of an existing graph, to which the files of an import can refer. */
@FunctionalInterface
public interface TargetGraph {
    /** A graph without rows. */
    TargetGraph NONE = (_, _) -> {};

    /** Passes the rows of some types, each with whether a sync of its type can delete it. */
    void read(Set<String> types, BiConsumer<Row, Boolean> action);

    /** What a user must do to give a type another key or shape. */
    default String remedy(String type) {
        return "Remove %s and the relationship types that use it from the schema, with 'hedgerow schema apply'. That deletes their rows, so then import all their files again"
                .formatted(type);
    }

    /** By type, the property that users have chosen as the key of a graph file's relationships. */
    default Map<String, String> relationshipKeys() {
        return Map.of();
    }
}
