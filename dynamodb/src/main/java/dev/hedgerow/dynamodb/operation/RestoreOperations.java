package dev.hedgerow.dynamodb.operation;

import dev.hedgerow.dynamodb.access.ReadExecutor;
import dev.hedgerow.dynamodb.access.RequestContext;
import dev.hedgerow.dynamodb.access.TableResolver;
import dev.hedgerow.dynamodb.access.WriteExecutor;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.error.VectorMessage;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.job.TableLifecycleJob;
import dev.hedgerow.dynamodb.request.EncryptionRequest;
import dev.hedgerow.dynamodb.request.IndexRequest;
import dev.hedgerow.dynamodb.request.OnDemandRequest;
import dev.hedgerow.dynamodb.request.ParameterValidation;
import dev.hedgerow.dynamodb.request.TableRequest;
import dev.hedgerow.dynamodb.request.ThroughputRequest;
import dev.hedgerow.dynamodb.schema.Arns;
import dev.hedgerow.dynamodb.schema.BackupCatalog.Backup;
import dev.hedgerow.dynamodb.schema.IndexSchema;
import dev.hedgerow.dynamodb.schema.IndexSchema.Kind;
import dev.hedgerow.dynamodb.schema.Restore;
import dev.hedgerow.dynamodb.schema.TableCatalog;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.schema.TableSchema.State;
import dev.hedgerow.dynamodb.schema.TableSettings;
import dev.hedgerow.dynamodb.schema.Throughput;
import dev.hedgerow.dynamodb.wire.JsonInput;
import dev.hedgerow.dynamodb.wire.JsonOutput;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Implements RestoreTableFromBackup, RestoreTableToPointInTime, UpdateContinuousBackups and
 * DescribeContinuousBackups.
 */
public final class RestoreOperations {
    private static final int DAYS_MAX = 35;

    private final Store store;
    private final ReadExecutor readExecutor;
    private final WriteExecutor writeExecutor;
    private final TableCatalog rows;
    private final TableLifecycleJob tableLifecycleJob;
    private final Environment environment;

    public RestoreOperations(
            Store store,
            ReadExecutor readExecutor,
            WriteExecutor writeExecutor,
            TableCatalog rows,
            TableLifecycleJob tableLifecycleJob,
            Environment environment) {
        this.store = store;
        this.readExecutor = readExecutor;
        this.writeExecutor = writeExecutor;
        this.rows = rows;
        this.tableLifecycleJob = tableLifecycleJob;
        this.environment = environment;
    }

    /** The parameters of both restore operations. */
    private static final class Request {
        private @Nullable String target;
        private @Nullable String backupArn;
        private @Nullable String source;
        private @Nullable Double time;
        private boolean latest;
        private @Nullable String billingMode;
        private @Nullable ThroughputRequest throughput;
        private @Nullable OnDemandRequest maximum;
        private @Nullable EncryptionRequest encryption;
        private @Nullable List<IndexRequest> globalIndexes;
        private @Nullable List<IndexRequest> localIndexes;

        static Request read(byte[] body) {
            var request = new Request();
            JsonInput.read(body, request::member);
            return request;
        }

        private void member(String name, JsonInput input) {
            switch (name) {
                case "TargetTableName" -> target = input.string();
                case "BackupArn" -> backupArn = input.string();
                case "SourceTableName", "SourceTableArn" -> source = Arns.tableName(input.string());
                case "RestoreDateTime" -> time = input.number();
                case "UseLatestRestorableTime" -> latest = input.bool();
                case "BillingModeOverride" -> billingMode = input.string();
                case "ProvisionedThroughputOverride" -> throughput = ThroughputRequest.read(input);
                case "OnDemandThroughputOverride" -> maximum = OnDemandRequest.read(input);
                case "SSESpecificationOverride" -> encryption = EncryptionRequest.read(input);
                case "GlobalSecondaryIndexOverride" ->
                        globalIndexes = input.list(() -> IndexRequest.read(input));
                case "LocalSecondaryIndexOverride" ->
                        localIndexes = input.list(() -> IndexRequest.read(input));
                default -> input.skip();
            }
        }

        ParameterValidation constraints() {
            var parameterValidation =
                    new ParameterValidation()
                            .notNull("targetTableName", target)
                            .name("targetTableName", target, 3)
                            .oneOf("billingModeOverride", billingMode, TableRequest.BILLING);
            if (throughput != null) {
                throughput.check(parameterValidation, "provisionedThroughputOverride");
            }
            return parameterValidation;
        }

        /** The indexes of the new table: the requested ones, or all if none were requested. */
        List<IndexSchema> indexes(TableSchema table) {
            Set<String> requested = names(globalIndexes, table, Kind.GLOBAL);
            requested.addAll(names(localIndexes, table, Kind.LOCAL));
            requested.addAll(names(null, table, Kind.VECTOR));
            for (String name : requested) {
                if (table.index(name).isEmpty()) {
                    throw ErrorMessage.RESTORE_INDEX_UNKNOWN.refusal(name);
                }
            }
            return table.indexes().stream()
                    .filter(index -> index.state() == IndexSchema.State.ACTIVE)
                    .filter(index -> requested.contains(index.name()))
                    .toList();
        }

        private static Set<String> names(
                @Nullable List<IndexRequest> requested, TableSchema table, Kind kind) {
            return requested == null
                    ? table.indexes(kind).stream()
                            .map(IndexSchema::name)
                            .collect(Collectors.toSet())
                    : requested.stream()
                            .map(index -> SchemaValidation.require(index.name))
                            .collect(Collectors.toSet());
        }

        TableSettings settings(TableSchema table, long nowMillis) {
            boolean onDemand =
                    billingMode == null
                            ? table.settings().onDemand() && throughput == null
                            : billingMode.equals(TableRequest.ON_DEMAND);
            Throughput units =
                    throughput == null ? table.settings().throughput() : throughput.units();
            if (!onDemand && units.isOnDemand()) {
                throw ErrorMessage.UPDATE_UNITS_MISSING.refusal();
            }
            if (!onDemand && !table.indexes(Kind.VECTOR).isEmpty()) {
                throw VectorMessage.STAYS_ON_DEMAND.refusal();
            }
            return new TableSettings(
                    OnDemandRequest.apply(
                            maximum,
                            onDemand && !units.isOnDemand() ? Throughput.ON_DEMAND : units),
                    onDemand ? nowMillis : 0,
                    false,
                    table.settings().infrequentAccess(),
                    Optional.empty(),
                    Optional.empty(),
                    0,
                    encryption == null ? table.settings().encryptionKey() : encryption.key());
        }
    }

    public byte[] fromBackup(byte[] body) {
        Request request = Request.read(body);
        request.constraints().notNull("backupArn", request.backupArn).check();
        Arns.Part part = BackupOperations.part(SchemaValidation.require(request.backupArn));
        return writeExecutor.transact((tx, _) -> {
            Backup backup = BackupOperations.require(tx, part);
            var restore =
                    new Restore(
                            backup.table().id(),
                            backup.table().name(),
                            Optional.of(backup.arn()),
                            backup.at(),
                            false);
            return restored(tx, request, backup.table(), restore);
        });
    }

    public byte[] toTime(byte[] body) {
        Request request = Request.read(body);
        request.constraints().notNull("sourceTableName", request.source).check();
        if (request.latest == (request.time != null)) {
            throw ErrorMessage.RESTORE_TIME_MISSING.refusal();
        }
        String source = SchemaValidation.require(request.source);
        return writeExecutor.transact((tx, tableResolver) -> {
            TableSchema table =
                    tableResolver
                            .find(source)
                            .filter(found -> found.state() != State.DELETING)
                            .orElseThrow(() -> ErrorMessage.BACKUP_TABLE_NOT_FOUND.refusal(source));
            if (table.settings().recoverableSince() == 0) {
                throw ErrorMessage.RECOVERY_OFF.refusal(source);
            }
            CommitTimestamp at =
                    request.latest
                            ? tx.stamp()
                            : at(tx, table, SchemaValidation.require(request.time));
            TableSchema then = then(tx, table, at);
            var restore = new Restore(table.id(), table.name(), Optional.empty(), at, false);
            return restored(tx, request, then, restore);
        });
    }

    private CommitTimestamp at(Transaction tx, TableSchema table, double seconds) {
        var time = Instant.ofEpochMilli((long) (seconds * 1000));
        if (time.toEpochMilli() < table.settings().recoverableSince()) {
            throw ErrorMessage.RESTORE_TIME_INVALID.refusal();
        }
        if (time.toEpochMilli() > environment.clock().millis()) {
            throw ErrorMessage.RESTORE_TIME_INVALID.refusal();
        }
        // commits that are not written yet are later than any past time
        CommitTimestamp at = CommitTimestamp.endOf(time);
        return at.isAfter(tx.stamp()) ? tx.stamp() : at;
    }

    /** The table at the requested time. */
    private TableSchema then(Transaction tx, TableSchema table, CommitTimestamp at) {
        try {
            Reader past = tx.asOf(KeyRange.all(TableCatalog.TABLES), at);
            return rows.find(past, table).orElseThrow(ErrorMessage.RESTORE_TIME_INVALID::refusal);
        } catch (HedgerowException e) {
            if (e.failure() == Failure.HISTORY_GONE) {
                throw ErrorMessage.RESTORE_TIME_INVALID.refusal();
            }
            throw e;
        }
    }

    private byte[] restored(Transaction tx, Request request, TableSchema source, Restore restore) {
        String name = SchemaValidation.require(request.target);
        RequestContext.check(name);
        if (rows.find(tx, name).isPresent()) {
            throw ErrorMessage.RESTORE_TABLE_EXISTS.refusal(name);
        }
        long now = environment.clock().millis();
        var table =
                new TableSchema(
                        name,
                        TableCatalog.nextId(tx),
                        State.CREATING,
                        now,
                        source.keys(),
                        request.indexes(source),
                        request.settings(source, now));
        TableCatalog.put(tx, table);
        restore.put(tx, table.id());
        tableLifecycleJob.enqueue(tx, table);
        return TableDescription.answer("TableDescription", tx, table);
    }

    public byte[] update(byte[] body) {
        var name = new String[1];
        var enabled = new Boolean[1];
        var days = new Integer[1];
        var specified = new boolean[1];
        JsonInput.read(
                body,
                (member, input) -> {
                    switch (member) {
                        case "TableName" -> name[0] = input.string();
                        case "PointInTimeRecoverySpecification" -> {
                            specified[0] = true;
                            input.structure((part, value) -> {
                                switch (part) {
                                    case "PointInTimeRecoveryEnabled" -> enabled[0] = value.bool();
                                    case "RecoveryPeriodInDays" -> days[0] = value.integer();
                                    default -> value.skip();
                                }
                            });
                        }
                        default -> input.skip();
                    }
                });
        String place = "pointInTimeRecoverySpecification";
        var parameterValidation =
                new ParameterValidation()
                        .notNull("tableName", name[0])
                        .name("tableName", name[0], 1)
                        .notNull(place, specified[0] ? specified : null);
        if (specified[0]) {
            parameterValidation
                    .notNull(place + ".pointInTimeRecoveryEnabled", enabled[0])
                    .atLeast(place + ".recoveryPeriodInDays", days[0], 1)
                    .atMost(place + ".recoveryPeriodInDays", days[0], DAYS_MAX);
        }
        parameterValidation.check();
        boolean on = SchemaValidation.require(enabled[0]);
        if (!on && days[0] != null) {
            throw ErrorMessage.RECOVERY_DAYS.refusal();
        }
        return writeExecutor.transact((tx, tableResolver) -> {
            TableSchema table = require(tableResolver, SchemaValidation.require(name[0]));
            long before = table.settings().recoverableSince();
            long since = !on ? 0 : before == 0 ? environment.clock().millis() : before;
            TableSchema changed = table.with(table.settings().withRecoverableSince(since));
            TableCatalog.put(tx, changed);
            return described(changed);
        });
    }

    private static TableSchema require(TableResolver tableResolver, String nameOrArn) {
        String name = Arns.tableName(nameOrArn);
        return tableResolver
                .find(name)
                .orElseThrow(() -> ErrorMessage.BACKUP_TABLE_NOT_FOUND.refusal(name));
    }

    public byte[] describe(byte[] body) {
        String name = TableOperations.name(body);
        return readExecutor.read(tableResolver -> {
            TableSchema table = require(tableResolver, name);
            return described(table);
        });
    }

    private byte[] described(TableSchema table) {
        long since = table.settings().recoverableSince();
        return JsonOutput.object(out -> {
            out.writeName("ContinuousBackupsDescription");
            out.writeStartObject();
            out.writeStringProperty("ContinuousBackupsStatus", "ENABLED");
            out.writeName("PointInTimeRecoveryDescription");
            out.writeStartObject();
            out.writeStringProperty(
                    "PointInTimeRecoveryStatus", since == 0 ? "DISABLED" : "ENABLED");
            if (since > 0) {
                long oldest = store.oldestReadable().instant().toEpochMilli();
                out.writeNumberProperty(
                        "EarliestRestorableDateTime", Math.max(since, oldest) / 1000.0);
                out.writeNumberProperty(
                        "LatestRestorableDateTime", environment.clock().millis() / 1000.0);
            }
            out.writeEndObject();
            out.writeEndObject();
        });
    }
}
