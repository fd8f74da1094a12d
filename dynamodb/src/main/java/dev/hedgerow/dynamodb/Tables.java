package dev.hedgerow.dynamodb;

import dev.hedgerow.dynamodb.access.ReadExecutor;
import dev.hedgerow.dynamodb.access.RequestContext;
import dev.hedgerow.dynamodb.access.SystemTables;
import dev.hedgerow.dynamodb.access.TableResolver;
import dev.hedgerow.dynamodb.access.WriteExecutor;
import dev.hedgerow.dynamodb.error.ApiException;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.error.ErrorType;
import dev.hedgerow.dynamodb.expression.Expressions;
import dev.hedgerow.dynamodb.item.ConditionFailed;
import dev.hedgerow.dynamodb.item.ItemChange.WriteKind;
import dev.hedgerow.dynamodb.item.TransactionFailed;
import dev.hedgerow.dynamodb.item.TransactionFailed.Reason;
import dev.hedgerow.dynamodb.job.IndexBackfillTask;
import dev.hedgerow.dynamodb.job.TableActivationTask;
import dev.hedgerow.dynamodb.job.TableCleanupTask;
import dev.hedgerow.dynamodb.job.TableLifecycleJob;
import dev.hedgerow.dynamodb.job.TableMaintenanceJob;
import dev.hedgerow.dynamodb.job.TableRestoreTask;
import dev.hedgerow.dynamodb.job.TableStatisticsJob;
import dev.hedgerow.dynamodb.operation.AccountResponses;
import dev.hedgerow.dynamodb.operation.BackupOperations;
import dev.hedgerow.dynamodb.operation.BatchReads;
import dev.hedgerow.dynamodb.operation.BatchWrites;
import dev.hedgerow.dynamodb.operation.Queries;
import dev.hedgerow.dynamodb.operation.RestoreOperations;
import dev.hedgerow.dynamodb.operation.Scans;
import dev.hedgerow.dynamodb.operation.SingleItems;
import dev.hedgerow.dynamodb.operation.Streams;
import dev.hedgerow.dynamodb.operation.TableOperations;
import dev.hedgerow.dynamodb.operation.TagOperations;
import dev.hedgerow.dynamodb.operation.TimeToLiveOperations;
import dev.hedgerow.dynamodb.operation.Transactions;
import dev.hedgerow.dynamodb.schema.TableCatalog;
import dev.hedgerow.dynamodb.schema.TableSchemaCache;
import dev.hedgerow.dynamodb.statement.StatementBatches;
import dev.hedgerow.dynamodb.statement.StatementTransactions;
import dev.hedgerow.dynamodb.statement.Statements;
import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.dynamodb.vector.VectorSearches;
import dev.hedgerow.dynamodb.wire.JsonOutput;
import dev.hedgerow.dynamodb.wire.ValueWriter;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Store.AsyncOutcome;
import dev.hedgerow.store.WouldBlockException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import tools.jackson.core.JsonGenerator;

/**
 * DynamoDB's JSON API on a store, without HTTP. It takes the name of an operation and a body, and
 * returns a status and a body. Thread-safe. A call blocks until its result is durable.
 */
public final class Tables implements RequestHandler {
    /** Operations of AWS that are refused by name. */
    private static final Set<String> UNSUPPORTED =
            Set.of(
                    "CreateGlobalTable",
                    "DeleteResourcePolicy",
                    "DescribeContributorInsights",
                    "DescribeExport",
                    "DescribeGlobalTable",
                    "DescribeGlobalTableSettings",
                    "DescribeImport",
                    "DescribeKinesisStreamingDestination",
                    "DescribeTableReplicaAutoScaling",
                    "DisableKinesisStreamingDestination",
                    "EnableKinesisStreamingDestination",
                    "ExportTableToPointInTime",
                    "GetResourcePolicy",
                    "ImportTable",
                    "ListContributorInsights",
                    "ListExports",
                    "ListGlobalTables",
                    "ListImports",
                    "PutResourcePolicy",
                    "UpdateContributorInsights",
                    "UpdateGlobalTable",
                    "UpdateGlobalTableSettings",
                    "UpdateKinesisStreamingDestination",
                    "UpdateTableReplicaAutoScaling");

    private final ReadExecutor readExecutor;
    private final SingleItems items;
    private final Queries queries;
    private final Scans scans;
    private final VectorSearches vectorSearches;
    private final BatchReads batchReads;
    private final BatchWrites batchWrites;
    private final Transactions transactions;
    private final TableOperations tables;
    private final TimeToLiveOperations expiry;
    private final Streams streams;
    private final Statements statements;
    private final StatementBatches statementBatches;
    private final StatementTransactions statementTransactions;
    private final TagOperations tags;
    private final BackupOperations backups;
    private final RestoreOperations restores;
    private final Operations operations;
    private final SystemTables system;
    private final TableLifecycleJob tableLifecycleJob;
    private final TableMaintenanceJob tableMaintenanceJob;
    private final TableStatisticsJob tableStatisticsJob;

    /**
     * @param operations stores background work; a runner with {@link #operationTypes} executes it
     */
    public Tables(Store store, Operations operations, Environment environment) {
        this(store, operations, environment, List.of());
    }

    /**
     * @param operations stores background work; a runner with {@link #operationTypes} executes it
     * @param shown system tables, which other layers maintain
     */
    public Tables(
            Store store, Operations operations, Environment machine, List<SystemTable> shown) {

        Environment environment = machine.withTime(store::time);
        this.operations = operations;
        system = new SystemTables(shown);
        var rows = new TableCatalog();
        var expressions = new Expressions();
        var tableSources =
                new TableResolver.TableSources(rows, new TableSchemaCache(store, rows), system);
        readExecutor = new ReadExecutor(store, tableSources);
        var writeExecutor = new WriteExecutor(store, tableSources);
        items = new SingleItems(readExecutor, writeExecutor, expressions);
        queries = new Queries(readExecutor, expressions);
        scans = new Scans(readExecutor, expressions);
        vectorSearches = new VectorSearches(readExecutor, expressions, environment.clock());
        batchReads = new BatchReads(readExecutor, expressions);
        batchWrites = new BatchWrites(readExecutor, writeExecutor, environment);
        transactions =
                new Transactions(
                        readExecutor, writeExecutor, expressions, environment, store::expiryTime);
        tableLifecycleJob =
                new TableLifecycleJob(
                        store,
                        rows,
                        operations,
                        List.of(
                                new TableRestoreTask(store, rows),
                                new TableActivationTask(store, rows),
                                new IndexBackfillTask(store, rows),
                                new TableCleanupTask(store, rows)));
        tableMaintenanceJob = new TableMaintenanceJob(store, rows, tableLifecycleJob);
        tableStatisticsJob = new TableStatisticsJob(store, rows, environment.clock());
        tables =
                new TableOperations(
                        readExecutor, writeExecutor, rows, system, tableLifecycleJob, environment);
        expiry =
                new TimeToLiveOperations(
                        readExecutor, writeExecutor, tableLifecycleJob, environment);
        statements = new Statements(readExecutor, writeExecutor);
        statementBatches = new StatementBatches(readExecutor, writeExecutor, environment);
        statementTransactions = new StatementTransactions(readExecutor, transactions);
        backups = new BackupOperations(readExecutor, writeExecutor, environment);
        restores =
                new RestoreOperations(
                        store, readExecutor, writeExecutor, rows, tableLifecycleJob, environment);
        tags = new TagOperations(readExecutor, writeExecutor);
        streams = new Streams(readExecutor, environment.clock(), store::expiryTime);
    }

    TableLifecycleJob tending() {
        return tableLifecycleJob;
    }

    /** The operation types that an operations runner needs for tables. */
    public List<OperationType<?>> operationTypes() {
        return List.of(tableLifecycleJob, tableMaintenanceJob, tableStatisticsJob);
    }

    /**
     * Schedules periodic maintenance: deletion of expired items and records, and statistics of
     * tables.
     */
    public void scheduleMaintenance() {
        tableMaintenanceJob.schedule(operations);
        tableStatisticsJob.schedule(operations);
    }

    TableMaintenanceJob upkeep() {
        return tableMaintenanceJob;
    }

    TableStatisticsJob counting() {
        return tableStatisticsJob;
    }

    /** Answers a request with all permissions. */
    public ApiResponse answer(String operation, byte[] body) {
        return answer(operation, body, Permission.ALL);
    }

    /** Converts an error of the store to one that clients retry. */
    @Override
    public ApiResponse answer(String operation, byte[] body, Permission permission) {
        Optional<ApiAction> action = ApiAction.operation(operation);
        if (action.isEmpty()) {
            return error(
                    UNSUPPORTED.contains(operation)
                            ? ErrorMessage.OPERATION_UNSUPPORTED.refusal(operation)
                            : ErrorMessage.OPERATION_UNKNOWN.refusal());
        }
        try {
            var requestContext = new RequestContext(system.guarding(permission), action.get());
            return ok(requestContext.run(() -> run(action.get(), body)));
        } catch (ApiException | ConditionFailed | TransactionFailed | HedgerowException failure) {
            return error(failure);
        }
    }

    @Override
    public boolean canRunNonBlocking(String operation) {
        return ApiAction.operation(operation).filter(ApiAction::canRunNonBlocking).isPresent();
    }

    @Override
    public void answerNonBlocking(
            String operation,
            byte[] body,
            Permission permission,
            ResponseCallback responseCallback) {
        ApiAction action = ApiAction.operation(operation).orElseThrow();
        try {
            var requestContext = new RequestContext(system.guarding(permission), action);
            requestContext.run(() -> {
                answerNonBlocking(action, body, responseCallback);
                return responseCallback;
            });
        } catch (WouldBlockException _) {
            responseCallback.mustWait();
        } catch (ApiException | ConditionFailed | TransactionFailed | HedgerowException failure) {
            responseCallback.answered(error(failure));
        }
    }

    private void answerNonBlocking(
            ApiAction action, byte[] body, ResponseCallback responseCallback) {
        Consumer<AsyncOutcome<byte[]>> callback =
                asyncOutcome -> tell(asyncOutcome, responseCallback);
        switch (action) {
            case GET_ITEM -> responseCallback.answered(ok(items.getInMemory(body)));
            case QUERY -> responseCallback.answered(ok(queries.queryInMemory(body)));
            case PUT_ITEM -> items.beginChange(WriteKind.PUT, body, callback);
            case UPDATE_ITEM -> items.beginChange(WriteKind.UPDATE, body, callback);
            case DELETE_ITEM -> items.beginChange(WriteKind.DELETE, body, callback);
            case TRANSACT_WRITE_ITEMS -> {
                if (!transactions.begin(body, callback)) {
                    responseCallback.mustWait();
                }
            }
            default -> throw new IllegalArgumentException(action + " may block");
        }
    }

    private static void tell(AsyncOutcome<byte[]> asyncOutcome, ResponseCallback responseCallback) {
        switch (asyncOutcome) {
            case AsyncOutcome.Committed<byte[]>(byte[] answer, _) ->
                    responseCallback.answered(ok(answer));
            case AsyncOutcome.Refused<byte[]> _ -> responseCallback.mustWait();
            case AsyncOutcome.Failed<byte[]>(var failure) ->
                    responseCallback.answered(error(failure));
        }
    }

    private static ApiResponse ok(byte[] body) {
        return new ApiResponse(ApiResponse.OK, body, "", "");
    }

    private static ApiResponse error(RuntimeException failure) {
        return switch (failure) {
            case ApiException apiException -> error(apiException, List.of(), Optional.empty());
            case ConditionFailed failed ->
                    error(ErrorMessage.CONDITION_FAILED.refusal(), List.of(), failed.item());
            case TransactionFailed failed -> {
                String codes =
                        failed.reasons().stream()
                                .map(Reason::code)
                                .collect(Collectors.joining(", "));
                yield error(
                        ErrorMessage.TRANSACTION_CANCELLED.refusal(codes),
                        failed.reasons(),
                        Optional.empty());
            }
            case HedgerowException failed -> error(refusal(failed), List.of(), Optional.empty());
            default -> throw failure;
        };
    }

    private byte[] run(ApiAction action, byte[] body) {
        return switch (action) {
            case GET_ITEM -> items.get(body);
            case PUT_ITEM -> items.change(WriteKind.PUT, body);
            case UPDATE_ITEM -> items.change(WriteKind.UPDATE, body);
            case DELETE_ITEM -> items.change(WriteKind.DELETE, body);
            case QUERY -> queries.query(body);
            case SCAN -> scans.scan(body);
            case SEARCH_VECTORS -> vectorSearches.search(body);
            case BATCH_GET_ITEM -> batchReads.get(body);
            case BATCH_WRITE_ITEM -> batchWrites.write(body);
            case TRANSACT_GET_ITEMS -> transactions.get(body);
            case TRANSACT_WRITE_ITEMS -> transactions.write(body);
            case CREATE_TABLE -> tables.create(body);
            case DESCRIBE_TABLE -> tables.describe(body);
            case UPDATE_TABLE -> tables.update(body);
            case DELETE_TABLE -> tables.delete(body);
            case UPDATE_TIME_TO_LIVE -> expiry.update(body);
            case DESCRIBE_TIME_TO_LIVE -> expiry.describe(body);
            case LIST_STREAMS -> streams.list(body);
            case DESCRIBE_STREAM -> streams.describe(body);
            case GET_SHARD_ITERATOR -> streams.iterator(body);
            case GET_RECORDS -> streams.records(body);
            case EXECUTE_STATEMENT -> statements.execute(body);
            case BATCH_EXECUTE_STATEMENT -> statementBatches.execute(body);
            case EXECUTE_TRANSACTION -> statementTransactions.execute(body);
            case CREATE_BACKUP -> backups.create(body);
            case DESCRIBE_BACKUP -> backups.describe(body);
            case LIST_BACKUPS -> backups.list(body);
            case DELETE_BACKUP -> backups.delete(body);
            case RESTORE_TABLE_FROM_BACKUP -> restores.fromBackup(body);
            case RESTORE_TABLE_TO_POINT_IN_TIME -> restores.toTime(body);
            case UPDATE_CONTINUOUS_BACKUPS -> restores.update(body);
            case DESCRIBE_CONTINUOUS_BACKUPS -> restores.describe(body);
            case TAG_RESOURCE -> tags.tag(body);
            case UNTAG_RESOURCE -> tags.untag(body);
            case LIST_TAGS_OF_RESOURCE -> tags.list(body);
            case DESCRIBE_LIMITS -> AccountResponses.limits();
            case LIST_TABLES -> tables.list(body);
            // the server answers DescribeEndpoints, and actions of members are not operations
            case DESCRIBE_ENDPOINTS,
                    CONDITION_CHECK_ITEM,
                    PARTIQL_SELECT,
                    PARTIQL_INSERT,
                    PARTIQL_UPDATE,
                    PARTIQL_DELETE ->
                    throw ErrorMessage.OPERATION_UNKNOWN.refusal();
        };
    }

    /** The error of the API for a failure of the store. */
    public static ApiException refusal(HedgerowException failure) {
        if (failure.failure() == Failure.TRANSACTION_CONFLICT) {
            return ErrorMessage.TRANSACTION_CONFLICT.refusal();
        }
        return failure.failure().kind() == Failure.Kind.UNAVAILABLE
                        && failure.failure() != Failure.OUTCOME_UNKNOWN
                ? ErrorMessage.SERVICE_UNAVAILABLE.refusal()
                : ErrorMessage.INTERNAL_ERROR.refusal();
    }

    private static ApiResponse error(
            ApiException apiException, List<Reason> reasons, Optional<StoredItem> item) {
        ErrorType type = apiException.type();
        byte[] body =
                JsonOutput.object(out -> {
                    out.writeStringProperty("__type", type.wireName());
                    if (!reasons.isEmpty()) {
                        out.writeName("CancellationReasons");
                        out.writeStartArray();
                        for (Reason reason : reasons) {
                            write(out, reason);
                        }
                        out.writeEndArray();
                    }
                    if (!apiException.message().isEmpty()) {
                        out.writeStringProperty(type.messageMember(), apiException.message());
                    }
                    if (item.isPresent()) {
                        out.writeName("Item");
                        new ValueWriter(out).item(item.get());
                    }
                });
        return new ApiResponse(type.status(), body, type.shortName(), apiException.message());
    }

    private static void write(JsonGenerator out, Reason reason) {
        out.writeStartObject();
        out.writeStringProperty("Code", reason.code());
        if (!reason.message().isEmpty()) {
            out.writeStringProperty("Message", reason.message());
        }
        if (reason.item().isPresent()) {
            out.writeName("Item");
            new ValueWriter(out).item(reason.item().get());
        }
        out.writeEndObject();
    }
}
