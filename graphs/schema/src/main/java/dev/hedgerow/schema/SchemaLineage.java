package dev.hedgerow.schema;

import java.util.List;

/**
 * The schemas of a graph, as seen from one branch. Parts that another branch has added can be
 * shared with it. Parts that this branch has had and dropped cannot: its rows may still have their
 * values.
 */
public interface SchemaLineage {
    /** The newest version of any branch. */
    int newest();

    /** The first number that no version has given to a type. */
    int nextType();

    /** The first numbers that no version has given to parts of a type. */
    RowDefinition.NextNumbers next(EntityType type);

    Schema version(int number);

    /** Versions that can have a type with the same name and properties, oldest first. */
    List<Schema> withType(EntityType type);

    /**
     * Versions that can have added or changed a property with this name and filler, oldest first.
     */
    List<Schema> withProperty(int type, Property property);

    /** Whether the branch's schema, or one that it was made from, has the type. */
    boolean hadType(int type);

    /** The same for a property. */
    boolean hadProperty(int type, int property);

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
        public Schema version(int number) {
            return schema;
        }

        @Override
        public List<Schema> withType(EntityType type) {
            return List.of();
        }

        @Override
        public List<Schema> withProperty(int type, Property property) {
            return List.of();
        }

        @Override
        public boolean hadType(int type) {
            return schema.find(type).isPresent();
        }

        @Override
        public boolean hadProperty(int type, int property) {
            return schema.find(type).flatMap(each -> each.shape().find(property)).isPresent();
        }
    }
}
