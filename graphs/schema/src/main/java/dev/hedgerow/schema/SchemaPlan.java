package dev.hedgerow.schema;

import dev.hedgerow.kernel.Violation;
import java.util.List;

/** The steps from one schema to another, or the reasons why the migration is impossible. */
public sealed interface SchemaPlan {
    /** Whether a migration may drop types and properties with their values. */
    enum Drops {
        REFUSED,
        ALLOWED
    }

    /**
     * A possible migration.
     *
     * @param steps in order; empty if nothing changes
     * @param result the new schema, with the next version; the current one without steps
     */
    record Ready(Schema result, List<SchemaStep> steps) implements SchemaPlan {
        public Ready {
            steps = List.copyOf(steps);
        }
    }

    /**
     * The reasons why the migration is impossible. Places are names, such as {@code Person.age}.
     */
    record Refused(List<Violation> violations) implements SchemaPlan {
        public Refused {
            violations = List.copyOf(violations);
        }
    }
}
