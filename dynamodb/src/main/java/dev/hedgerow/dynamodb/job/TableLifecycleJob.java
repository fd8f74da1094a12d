package dev.hedgerow.dynamodb.job;

import dev.hedgerow.dynamodb.schema.IndexSchema;
import dev.hedgerow.dynamodb.schema.Restore;
import dev.hedgerow.dynamodb.schema.TableCatalog;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Priority;
import dev.hedgerow.operations.State;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Background operation that completes state changes of a table: CREATING, UPDATING and DELETING. It
 * fills new indexes, deletes the rows of deleted indexes and tables, and loads restored tables.
 * Each step is a transaction that first checks whether the row of the table still requests it.
 * Steps can be repeated, so a server can fail at any point.
 *
 * <p>If it is cancelled, an index that is being created is deleted, and so is a table that is being
 * restored.
 */
public final class TableLifecycleJob implements OperationType<TableLifecycleJob.Request> {
    static final String KIND = "table-lifecycle";
    public static final Origin ORIGIN = Origin.of("tables", "tables");

    private final Store store;
    private final TableCatalog rows;
    private final Operations operations;
    private final List<Task> tasks;

    /** Work on a table that is done in steps. */
    public interface Task {
        /** The name of the step for pending work on the table. */
        Optional<String> name(TableSchema table);

        /** Executes all steps. */
        void run(TableSchema table, Steps steps);
    }

    public TableLifecycleJob(
            Store store, TableCatalog rows, Operations operations, List<Task> tasks) {
        this.store = store;
        this.rows = rows;
        this.operations = operations;
        this.tasks = tasks;
    }

    /** The stored request. */
    record Request(long table, String name) {}

    public static Target target(long table) {
        return Target.exclusive("table", Long.toString(table));
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Class<Request> request() {
        return Request.class;
    }

    @Override
    public List<Target> targets(Request request) {
        return List.of(target(request.table()));
    }

    @Override
    public Priority lane() {
        return Priority.INTERACTIVE;
    }

    @Override
    public Duration deadline() {
        return Duration.ofDays(30);
    }

    @Override
    public Duration retention() {
        return Duration.ofDays(1);
    }

    /** Enqueues the operation, in the transaction that starts the state change. */
    public void enqueue(Transaction tx, TableSchema table) {
        var _ = operations.enqueue(tx, this, new Request(table.id(), table.name()), ORIGIN);
    }

    /**
     * Enqueues the operation again if none is active, because it has failed too often. If it was
     * cancelled, an index that was being created is deleted.
     */
    public void enqueueIfIdle(TableSchema table) {
        var _ =
                store.transact(tx -> {
                    Optional<TableSchema> now = rows.find(tx, table);
                    boolean idle =
                            now.filter(TableSchema::isTransitioning).isPresent()
                                    && !operations.inFlight(tx, target(table.id()));
                    if (idle) {
                        boolean cancelled =
                                operations
                                        .latest(target(table.id()))
                                        .filter(last -> last.state() == State.CANCELLED)
                                        .isPresent();
                        if (cancelled) {
                            abandon(tx, now.get());
                        }
                        enqueue(tx, now.get());
                    }
                    return idle;
                });
    }

    @Override
    public void run(Request request, Steps steps) {
        try {
            for (Task task : tasks) {
                Optional<TableSchema> table = find(request);
                if (table.isEmpty()) {
                    return;
                }
                Optional<String> name = task.name(table.get());
                if (name.isPresent()) {
                    steps.run(name.get(), () -> task.run(table.get(), steps));
                }
            }
        } catch (HedgerowException e) {
            if (e.failure() == Failure.CANCELLED) {
                giveUpIfCancelled(request, steps);
            }
            throw e;
        }
    }

    private Optional<TableSchema> find(Request request) {
        try (Store.Snapshot now = store.snapshot()) {
            return rows.find(now, request.name())
                    .map(TableCatalog.Found::schema)
                    .filter(table -> table.id() == request.table());
        }
    }

    /**
     * Gives up if the operation was cancelled. An interrupted wait has the same exception and does
     * not count.
     */
    private void giveUpIfCancelled(Request request, Steps steps) {
        var _ =
                store.transact(tx -> {
                    boolean asked =
                            operations
                                    .find(tx, steps.id())
                                    .flatMap(Operation::cancelRequest)
                                    .isPresent();
                    Optional<TableSchema> table =
                            rows.find(tx, request.name())
                                    .map(TableCatalog.Found::schema)
                                    .filter(now -> now.id() == request.table());
                    if (asked && table.isPresent()) {
                        abandon(tx, table.get());
                        enqueue(tx, table.get());
                    }
                    return asked;
                });
    }

    private static void abandon(Transaction tx, TableSchema table) {
        TableSchema after = table;
        if (table.state() == TableSchema.State.CREATING
                && Restore.find(tx, table.id()).filter(restore -> !restore.done()).isPresent()) {
            TableCatalog.put(tx, table.with(TableSchema.State.DELETING));
            return;
        }
        for (IndexSchema index : table.indexes()) {
            boolean made =
                    index.state() == IndexSchema.State.CREATING
                            || index.state() == IndexSchema.State.BACKFILLING;
            if (made) {
                after = after.with(index.with(IndexSchema.State.DELETING));
            }
        }
        if (!after.equals(table)) {
            TableCatalog.put(tx, after.with(TableSchema.State.UPDATING));
        }
    }
}
