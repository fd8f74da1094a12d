package dev.hedgerow.dynamodb.schema;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.util.Optional;

/**
 * Cache of the tables that requests used. It is valid until any row of a table changes. So most
 * requests read only the row of the item. A transaction still depends on the row of the table.
 */
public final class TableSchemaCache {

    private final TableCatalog rows;
    private final Store.LastModified change;
    private final TablesByName<CachedTable> known = new TablesByName<>();

    /**
     * A cached table.
     *
     * @param at the timestamp of the read
     */
    private record CachedTable(TableSchema schema, CommitTimestamp at) {}

    public TableSchemaCache(Store store, TableCatalog rows) {
        this.rows = rows;
        change = store.lastModified(TableCatalog.all());
    }

    /**
     * The table with this name.
     *
     * @param now sees the newest versions, and has no writes to tables
     */
    public Optional<TableSchema> find(Reader now, String name) {
        CachedTable kept = known.get(name);
        CommitTimestamp changed = change.stamp();
        // read before the call but not before the last change, and the reader is not older than
        // the entry
        if (kept != null && !changed.isAfter(kept.at()) && !changed.isAfter(now.stamp())) {
            if (now instanceof Transaction tx) {
                tx.addReadConflict(TableCatalog.key(name));
            }
            return Optional.of(kept.schema());
        }
        Optional<TableSchema> found = rows.find(now, name).map(TableCatalog.Found::schema);
        found.ifPresent(table -> known.put(name, new CachedTable(table, now.stamp()), table));
        return found;
    }
}
