package dev.hedgerow.dynamodb.item;

import dev.hedgerow.dynamodb.expression.Path;
import dev.hedgerow.dynamodb.schema.IndexSchema;
import dev.hedgerow.dynamodb.schema.IndexSchema.ProjectionType;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.store.Reader;
import java.util.List;
import java.util.Optional;

/** Reads attributes from the table that a local index does not contain. */
public final class BaseTableLookup {
    private final TableSchema table;
    private final boolean consistent;

    public BaseTableLookup(TableSchema table, boolean consistent) {
        this.table = table;
        this.consistent = consistent;
    }

    /** Whether some of the paths lead to attributes that the index does not contain. */
    public boolean isNeeded(Optional<IndexSchema> index, Optional<List<Path>> paths) {
        return index.filter(found -> found.projection() != ProjectionType.ALL).isPresent()
                && paths.stream()
                        .flatMap(List::stream)
                        .anyMatch(path -> !index.get().holds(path.head(), table.keyNames()));
    }

    /** The complete item of an index row. */
    public StoredItem item(Reader reader, StoredItem row, Capacity capacity) {
        StoredItem item =
                reader.get(ItemKeys.item(table, table.place(Optional.empty(), row)))
                        .map(entry -> new StoredItem(entry.value()))
                        .orElse(row);
        capacity.addPage(Optional.empty(), table.countedSize(item), consistent);
        return item;
    }
}
