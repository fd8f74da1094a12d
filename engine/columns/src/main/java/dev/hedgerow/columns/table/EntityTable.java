package dev.hedgerow.columns.table;

import dev.hedgerow.schema.EntityType;
import org.jspecify.annotations.Nullable;

/** What the tables of nodes and of relationships have in common. */
public sealed interface EntityTable permits NodeTable, EdgeTable {
    EntityType type();

    Rows rows();

    /** The column of a property, or null. */
    @Nullable Column column(String name);
}
