package dev.hedgerow.dynamodb.operation;

import dev.hedgerow.dynamodb.access.ReadExecutor;
import dev.hedgerow.dynamodb.access.RequestContext;
import dev.hedgerow.dynamodb.access.WriteExecutor;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.request.ParameterValidation;
import dev.hedgerow.dynamodb.schema.Arns;
import dev.hedgerow.dynamodb.schema.BackupCatalog;
import dev.hedgerow.dynamodb.schema.BackupCatalog.Backup;
import dev.hedgerow.dynamodb.schema.TableCatalog;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.schema.TableStatistics;
import dev.hedgerow.dynamodb.wire.JsonInput;
import dev.hedgerow.dynamodb.wire.JsonOutput;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Implements CreateBackup, DescribeBackup, ListBackups and DeleteBackup. */
public final class BackupOperations {
    static final int LIST_MAX = 100;
    private static final List<String> TYPES = List.of("USER", "SYSTEM", "AWS_BACKUP", "ALL");
    private static final int ARN_LEAST = 37;
    private static final int ARN_MOST = 1024;

    private final ReadExecutor readExecutor;
    private final WriteExecutor writeExecutor;
    private final Environment environment;

    public BackupOperations(
            ReadExecutor readExecutor, WriteExecutor writeExecutor, Environment environment) {
        this.readExecutor = readExecutor;
        this.writeExecutor = writeExecutor;
        this.environment = environment;
    }

    /** The parameters of all backup operations. */
    private static final class Request {
        private @Nullable String tableName;
        private @Nullable String backupName;
        private @Nullable String backupArn;
        private @Nullable String startArn;
        private @Nullable String type;
        private @Nullable Integer limit;
        private double notBefore;
        private double before = Double.MAX_VALUE;

        static Request read(byte[] body) {
            var request = new Request();
            JsonInput.read(body, request::member);
            return request;
        }

        private void member(String name, JsonInput input) {
            switch (name) {
                case "TableName" -> tableName = input.string();
                case "BackupName" -> backupName = input.string();
                case "BackupArn" -> backupArn = input.string();
                case "ExclusiveStartBackupArn" -> startArn = input.string();
                case "BackupType" -> type = input.string();
                case "Limit" -> limit = input.integer();
                case "TimeRangeLowerBound" -> notBefore = input.number();
                case "TimeRangeUpperBound" -> before = input.number();
                default -> input.skip();
            }
        }

        Arns.Part backup() {
            new ParameterValidation()
                    .notNull("backupArn", backupArn)
                    .chars("backupArn", backupArn, ARN_LEAST, ARN_MOST)
                    .check();
            return part(SchemaValidation.require(backupArn));
        }
    }

    static Arns.Part part(String arn) {
        return Arns.backupOf(arn).orElseThrow(() -> ErrorMessage.BACKUP_ARN.refusal(arn));
    }

    static Backup require(Reader reader, Arns.Part part) {
        RequestContext.check(part.table());
        return BackupCatalog.find(reader, part)
                .orElseThrow(() ->
                        ErrorMessage.BACKUP_NOT_FOUND.refusal(
                                Arns.backup(part.table(), part.name())));
    }

    public byte[] create(byte[] body) {
        Request request = Request.read(body);
        new ParameterValidation()
                .notNull("tableName", request.tableName)
                .name("tableName", request.tableName, 1)
                .notNull("backupName", request.backupName)
                .name("backupName", request.backupName, 3)
                .check();
        String name = Arns.tableName(SchemaValidation.require(request.tableName));
        return writeExecutor.transact((tx, tableResolver) -> {
            TableSchema table =
                    tableResolver
                            .find(name)
                            .filter(found -> found.state().isActive())
                            .orElseThrow(() -> ErrorMessage.BACKUP_TABLE_NOT_FOUND.refusal(name));
            long now = environment.clock().millis();
            String id = "%014d-%08x".formatted(now, TableCatalog.nextId(tx));
            TableStatistics.Count size =
                    TableStatistics.read(tx, table.id()).of(ItemKeys.TABLE_ITSELF);
            var backup =
                    new Backup(
                            id,
                            SchemaValidation.require(request.backupName),
                            table,
                            tx.stamp(),
                            now,
                            size);
            BackupCatalog.put(tx, backup);
            return JsonOutput.object(out -> {
                out.writeName("BackupDetails");
                BackupResponses.details(out, backup, "AVAILABLE");
            });
        });
    }

    public byte[] describe(byte[] body) {
        Arns.Part part = Request.read(body).backup();
        return readExecutor.read(tableResolver -> {
            Backup backup = tableResolver.read(reader -> require(reader, part));
            return BackupResponses.described(backup, "AVAILABLE");
        });
    }

    public byte[] delete(byte[] body) {
        Arns.Part part = Request.read(body).backup();
        return writeExecutor.transact((tx, _) -> delete(tx, part));
    }

    private static byte[] delete(Transaction tx, Arns.Part part) {
        Backup backup = require(tx, part);
        BackupCatalog.remove(tx, backup);
        return BackupResponses.described(backup, "DELETED");
    }

    public byte[] list(byte[] body) {
        Request request = Request.read(body);
        new ParameterValidation()
                .name("tableName", request.tableName, 1)
                .atLeast("limit", request.limit, 1)
                .atMost("limit", request.limit, LIST_MAX)
                .oneOf("backupType", request.type, TYPES)
                .check();
        RequestContext.checkOneOrAll(Optional.ofNullable(request.tableName).map(Arns::tableName));
        KeyRange all =
                request.tableName == null
                        ? BackupCatalog.all()
                        : BackupCatalog.of(Arns.tableName(request.tableName));
        KeyRange range = all;
        if (request.startArn != null) {
            Arns.Part start = part(request.startArn);
            range = all.after(BackupCatalog.key(start.table(), start.name()));
        }
        KeyRange rest = range;
        return readExecutor.read(tableResolver -> listed(tableResolver.reader(), rest, request));
    }

    private static byte[] listed(Reader reader, KeyRange range, Request request) {
        int limit = request.limit == null ? LIST_MAX : request.limit;
        boolean own =
                request.type == null || !List.of("SYSTEM", "AWS_BACKUP").contains(request.type);
        var found = new ArrayList<Backup>();
        KeyRange rest = range;
        List<Reader.Entry> page;
        do {
            page = reader.scan(rest, LIST_MAX, Direction.ASCENDING);
            for (Reader.Entry row : page) {
                Backup backup = BackupCatalog.decode(row);
                double seconds = backup.createdMillis() / 1000.0;
                if (own && seconds >= request.notBefore && seconds < request.before) {
                    found.add(backup);
                }
                rest = rest.after(row.key());
            }
        } while (page.size() == LIST_MAX && found.size() <= limit);
        boolean more = found.size() > limit;
        return BackupResponses.listed(found.subList(0, Math.min(limit, found.size())), more);
    }
}
