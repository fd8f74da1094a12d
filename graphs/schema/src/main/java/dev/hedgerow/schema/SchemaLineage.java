package dev.hedgerow.schema;

import java.util.OptionalInt;

/**
 * The numbers that a new schema version of one branch may use.
 *
 * <p>A graph interns each {@link PartOrigin}, so branches that add the same part get the same
 * number. A branch never gets a number that it has had before, because its rows may still contain
 * those values: it gets the next number of that origin, as does any branch with the same past.
 */
public interface SchemaLineage {
    /** The newest version of any branch. */
    int newest();

    /** The first number that no version has given to a type. */
    int nextType();

    /** The first numbers that no version has given to parts of a type. */
    RowDefinition.NextNumbers next(EntityType type);

    /** The number for a new type; empty if it needs an unused one. */
    OptionalInt typeNumber(PartOrigin origin);

    /** The number for a new property of a type; empty if it needs an unused one. */
    OptionalInt propertyNumber(int type, PartOrigin origin);

    /** The lineage of a graph with one version. */
    record Single(Schema schema) implements SchemaLineage {
        @Override
        public int newest() {
            return schema.version();
        }

        @Override
        public int nextType() {
            return schema.nextNumber();
        }

        @Override
        public RowDefinition.NextNumbers next(EntityType type) {
            return type.shape().next();
        }

        @Override
        public OptionalInt typeNumber(PartOrigin origin) {
            return OptionalInt.empty();
        }

        @Override
        public OptionalInt propertyNumber(int type, PartOrigin origin) {
            return OptionalInt.empty();
        }
    }
}
