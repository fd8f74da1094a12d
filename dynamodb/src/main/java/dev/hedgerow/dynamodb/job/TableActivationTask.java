package dev.hedgerow.dynamodb.job;

import dev.hedgerow.dynamodb.schema.TableCatalog;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.store.Store;
import java.util.Optional;

/** Activates a new or changed table, so that its indexes can be filled. */
public final class TableActivationTask implements TableLifecycleJob.Task {
    private final Store store;
    private final TableCatalog rows;

    public TableActivationTask(Store store, TableCatalog rows) {
        this.store = store;
        this.rows = rows;
    }

    @Override
    public Optional<String> name(TableSchema table) {
        return table.activated().equals(table) ? Optional.empty() : Optional.of("settle");
    }

    @Override
    public void run(TableSchema table, Steps steps) {
        var _ =
                store.transact(tx -> {
                    Optional<TableSchema> now = rows.find(tx, table);
                    now.ifPresent(found -> TableCatalog.put(tx, found.activated()));
                    return now.isPresent();
                });
    }
}
