package dev.hedgerow.columns.table;

import dev.hedgerow.schema.EntityType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the tables of nodes and of relationships have in common. */
public sealed interface EntityTable permits NodeTable, EdgeTable {
    EntityType type();

    Rows rows();

    /** In the order of the type's properties. */
    List<Column> columns();

    /** The column of a property, or null. */
    @Nullable Column column(String name);
}
