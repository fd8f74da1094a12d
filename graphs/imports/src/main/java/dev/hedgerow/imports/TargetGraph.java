package dev.hedgerow.imports;

import dev.hedgerow.files.Row;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** The rows of an existing graph, to which the files of an import can refer. */
@FunctionalInterface
public interface TargetGraph {
    /** A graph without rows. */
    TargetGraph NONE = (_, _) -> {};

    /** Passes the rows of some types, each with whether a sync of its type can delete it. */
    void read(Set<String> types, BiConsumer<Row, Boolean> action);

    /** Whether earlier imports have left relationships of a type. */
    default boolean hasImported(EdgeType type) {
        return false;
    }

    /** What a user must do to give a type other endpoints, or to turn nodes into relationships. */
    default String remedy(String type) {
        return "Remove %s and the relationship types that use it from the schema, with 'hedgerow schema apply'. That deletes their rows, so then import all their files again"
                .formatted(type);
    }

    /** By type, the property that users have chosen as the key of a graph file's relationships. */
    default Map<String, String> relationshipKeys() {
        return Map.of();
    }

    /**
     * Whether the caller can pass options. Otherwise, text widens integers and booleans to strings.
     */
    default boolean takesOptions() {
        return false;
    }

    /** How earlier imports have read the table of a type. */
    default ParseRules parseRules(EntityType type) {
        return new ParseRules() {};
    }

    /** What a dataset remembers, so that unchanged rows get the same values again. */
    interface ParseRules {
        /** The number of repeated keys that a table remembers. */
        int REPEATED_MAX = 1_000;

        /**
         * An earlier value of {@link Proposal#formats}.
         *
         * @param property empty for a reference
         */
        default Optional<String> format(String column, String property) {
            return Optional.empty();
        }

        /** Whether the decimal marks of these formats still hold. */
        default boolean keepsDecimalMarks() {
            return true;
        }

        /** What was chosen for one of the {@link Proposal#repeatedKeys}. */
        default Optional<ImportOptions.RepeatedKeys> rule(String digest) {
            return Optional.empty();
        }
    }
}
