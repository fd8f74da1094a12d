package dev.hedgerow.dynamodb.access;

import dev.hedgerow.dynamodb.ReadBarrier;
import dev.hedgerow.dynamodb.error.ApiException;
import dev.hedgerow.dynamodb.error.ErrorType;
import dev.hedgerow.dynamodb.schema.TableCatalog;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Executes the reads of all requests. It finds the tables, validates the request, asks the owners
 * of all ranges, chooses the timestamp and validates again at this timestamp. So the timestamp of a
 * read is never older than the last confirmation, and validation errors are reported before an
 * owner can fail. ResourceNotFound is returned only after the owner of the table's row has
 * confirmed it.
 */
public final class ReadExecutor {
    /** The time limit for everything before the timestamp is chosen. */
    public static final Duration FENCE_MAX = Duration.ofSeconds(5);

    private final Store store;
    private final TableResolver.TableSources tableSources;
    private final ReadBarrierCheck readBarrierCheck;
    private final Environment environment;

    public ReadExecutor(
            Store store,
            TableResolver.TableSources tableSources,
            ReadBarrier readBarrier,
            Environment environment) {
        this.store = store;
        this.tableSources = tableSources;
        this.readBarrierCheck = new ReadBarrierCheck(readBarrier, environment);
        this.environment = environment;
    }

    /**
     * The read that a request needs.
     *
     * @param ranges all ranges, without the rows of tables
     * @param run executes the read
     */
    public record Plan<T>(List<KeyRange> ranges, Function<Reader, T> run) {}

    /** Executes a read whose ranges are known when its tables are found. */
    public <T> T read(Function<TableResolver, Plan<T>> prepare) {
        Deadline deadline = environment.clock().deadline(FENCE_MAX);
        var confirmedOwners = new ReadBarrierCheck.ConfirmedOwners();
        List<KeyRange> tables = List.of(TableCatalog.all());
        while (true) {
            try (Store.Snapshot moment = store.snapshot()) {
                var tableResolver = new TableResolver(tableSources, moment);
                Plan<T> plan = prepare.apply(tableResolver);
                var ranges = new ArrayList<>(tables);
                ranges.addAll(plan.ranges());
                if (!readBarrierCheck.pass(ranges, confirmedOwners, deadline)) {
                    return plan.run().apply(tableResolver.reader());
                }
            } catch (ApiException apiException) {
                if (apiException.type() != ErrorType.RESOURCE_NOT_FOUND
                        || !readBarrierCheck.pass(tables, confirmedOwners, deadline)) {
                    throw apiException;
                }
            }
        }
    }

    /**
     * The same without blocking, if {@link #isLocalOnly}.
     *
     * @throws dev.hedgerow.store.WouldBlockException if the data is not in memory, or is too large
     */
    public <T> T readInMemory(Function<TableResolver, Plan<T>> prepare) {
        try (Store.Snapshot moment = store.snapshotNonBlocking()) {
            var tableResolver = new TableResolver(tableSources, moment);
            return prepare.apply(tableResolver).run().apply(tableResolver.reader());
        }
    }

    /** Whether a read needs no confirmation. */
    public boolean isLocalOnly() {
        return readBarrierCheck.needsNoConfirmation();
    }
}
