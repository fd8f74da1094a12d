package dev.hedgerow.graph;

import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.SchemaStep;
import java.util.List;

/**
 * The result of a schema migration.
 *
 * @param before the previous schema version of the branch
 * @param version its current or pending version; equal to {@code before} if nothing changed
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

    /**
     * The plan of a migration, which has not been executed.
     *
     * @param version the current schema version of the branch
     * @param result the version after the steps
     */
    public record Preview(int version, int result, List<Assessment> steps) {}

    /**
     * What a step would do to the stored rows.
     *
     * @param rows the number of rows that it reads, rewrites or hides
     * @param obstacles the number of problems that prevent it
     * @param first the first of these problems
     * @param complete whether all its rows were searched for obstacles
     */
    public record Assessment(
            SchemaStep step, long rows, long obstacles, List<Violation> first, boolean complete) {
        public static final int LISTED_MAX = 20;
    }

    /** Receives the progress of a migration, and can throw to interrupt the migration. */
    @FunctionalInterface
    public interface Progress {
        void at(long rows, long total);
    }

    /** Whether the version has changed. */
    public boolean changed() {
        return before != version;
    }
}
