package dev.hedgerow.graph;

import java.util.List;

/**
 * The result of a schema migration.
 *
 * @param before the version that the branch followed
 * @param version the version that it follows now; the same if nothing changed
 * @param steps the executed steps, one line for each
 * @param dropped rules whose index entries must be removed
 */
public record SchemaMigrationResult(
        int before, int version, List<String> steps, List<Dropped> dropped) {
    public SchemaMigrationResult {
        steps = List.copyOf(steps);
        dropped = List.copyOf(dropped);
    }

    /**
     * A deleted rule with index entries.
     *
     * @param type the type's number
     * @param constraint the rule's number
     * @param unique whether it was {@code @unique}, else {@code @index}
     */
    public record Dropped(int type, int constraint, boolean unique) {}

    /** Whether the version has changed. */
    public boolean changed() {
        return before != version;
    }
}
