package dev.hedgerow.dynamodb.reference;

import dev.hedgerow.dynamodb.reference.TableModel.Backup;
import dev.hedgerow.dynamodb.reference.TableModel.Table;
import dev.hedgerow.dynamodb.reference.TableRequest.ExpectedResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Generates requests for time to live, tags, backups, recovery and limits. */
final class TableFeatureRequests {
    private static final String NO_BACKUP =
            "arn:aws:dynamodb:us-east-1:000000000000:table/red/backup/00000000000001-00000001";

    private final SplittableRandom random;
    private final TableModel model;
    private final TableRequests tables;
    private final PageRequests pages;

    TableFeatureRequests(SplittableRandom random, TableModel model, TableRequests tables) {
        this.random = random;
        this.model = model;
        this.tables = tables;
        pages = new PageRequests(random, model, tables);
    }

    TableRequest any() {
        return switch (random.nextInt(18)) {
            case 0, 1 -> expire();
            case 2 -> expiry();
            case 3, 4 -> tag();
            case 5 -> untag();
            case 6 -> pages.tags();
            case 7 -> backup();
            case 8 -> backupDescribed();
            case 9 -> pages.backups();
            case 10 -> backupDeleted();
            case 11 -> restore();
            case 12 -> recover();
            case 13 -> random.nextBoolean() ? recovery() : recovered();
            case 14 -> earlier();
            case 15 -> pages.scan();
            case 16 -> pages.query();
            default -> limits();
        };
    }

    private TableRequest expire() {
        String name = tables.name();
        String attribute = random.nextInt(4) == 0 ? "y" : "x";
        boolean on = random.nextBoolean();
        return TableRequests.request(
                "UpdateTimeToLive",
                "{'TableName':'%s','TimeToLiveSpecification':{'Enabled':%s,'AttributeName':'%s'}}"
                        .formatted(name, on, attribute),
                tables.of(
                        name,
                        table -> {
                            if (table.expiry.isEmpty() && !on) {
                                return ExpectedResponse.wrong("TimeToLive is already disabled");
                            }
                            if (table.expiry.filter(now -> !now.equals(attribute)).isPresent()) {
                                return ExpectedResponse.wrong(
                                        "TimeToLive is active on a different AttributeName: current AttributeName is "
                                                + table.expiry.get());
                            }
                            if (table.expiry.isPresent() && on) {
                                return ExpectedResponse.wrong("TimeToLive is already enabled");
                            }
                            table.expiry = on ? Optional.of(attribute) : Optional.empty();
                            return ExpectedResponse.ok()
                                    .with("TimeToLiveSpecification/Enabled", on);
                        }));
    }

    private TableRequest expiry() {
        String name = tables.name();
        return TableRequests.request(
                "DescribeTimeToLive",
                "{'TableName':'%s'}".formatted(name),
                tables.of(
                        name,
                        table ->
                                ExpectedResponse.ok()
                                        .with(
                                                "TimeToLiveDescription/TimeToLiveStatus",
                                                table.expiry.isPresent() ? "ENABLED" : "DISABLED")
                                        .with(
                                                "TimeToLiveDescription/AttributeName",
                                                table.expiry.orElse(null))));
    }

    /** Responses for a table that is named by its ARN. */
    private TableRequest tagged(
            String operation, String members, Function<Table, ExpectedResponse> callback) {
        String name = tables.name();
        String arn = "arn:aws:dynamodb:us-east-1:000000000000:table/" + name;
        Supplier<ExpectedResponse> run =
                () -> {
                    Table table = model.tables.get(name);
                    return table == null
                            ? ExpectedResponse.error(
                                    "ResourceNotFoundException",
                                    "Requested resource not found: ResourcArn: %s not found"
                                            .formatted(arn))
                            : callback.apply(table);
                };
        return TableRequests.request(
                operation, "{'ResourceArn':'%s'%s}".formatted(arn, members), run);
    }

    private TableRequest tag() {
        var added = new TreeMap<String, String>();
        var parts = new ArrayList<String>();
        for (int i = random.nextInt(3) == 0 ? random.nextInt(40) : random.nextInt(3); i > 0; i--) {
            String key = "key" + random.nextInt(45);
            if (added.putIfAbsent(key, "v" + random.nextInt(3)) == null) {
                parts.add("{'Key':'%s','Value':'%s'}".formatted(key, added.get(key)));
            }
        }
        String members = ",'Tags':[" + String.join(",", parts) + "]";
        if (parts.isEmpty()) {
            return TableRequests.request(
                    "TagResource",
                    "{'ResourceArn':'arn:aws:dynamodb:us-east-1:000000000000:table/red'%s}"
                            .formatted(members),
                    () -> ExpectedResponse.wrong("Atleast one Tag needs to be provided as Input."));
        }
        return tagged(
                "TagResource",
                members,
                table -> {
                    table.tags.putAll(added);
                    return ExpectedResponse.ok();
                });
    }

    private TableRequest untag() {
        String key = "key" + random.nextInt(45);
        return tagged(
                "UntagResource",
                ",'TagKeys':['%s']".formatted(key),
                table -> {
                    table.tags.remove(key);
                    return ExpectedResponse.ok();
                });
    }

    private TableRequest backup() {
        String name = tables.name();
        String called = "backup-" + random.nextInt(1000);
        return TableRequests.request(
                "CreateBackup",
                "{'TableName':'%s','BackupName':'%s'}".formatted(name, called),
                () -> {
                    Table table = model.tables.get(name);
                    if (table == null) {
                        return ExpectedResponse.error(
                                "TableNotFoundException", "Table not found: " + name);
                    }
                    model.made = new Backup(called, name, table.restored());
                    return ExpectedResponse.ok().with("BackupDetails/BackupStatus", "AVAILABLE");
                });
    }

    private String someBackup() {
        List<String> known = List.copyOf(model.backups.keySet());
        return known.isEmpty() || random.nextInt(8) == 0
                ? NO_BACKUP
                : known.get(random.nextInt(known.size()));
    }

    private TableRequest ofBackup(
            String operation,
            String arn,
            String members,
            Function<Backup, ExpectedResponse> callback) {
        return TableRequests.request(
                operation,
                "{'BackupArn':'%s'%s}".formatted(arn, members),
                () -> {
                    Backup backup = model.backups.get(arn);
                    return backup == null
                            ? ExpectedResponse.error(
                                    "BackupNotFoundException", "Backup not found: " + arn)
                            : callback.apply(backup);
                });
    }

    private TableRequest backupDescribed() {
        return ofBackup(
                "DescribeBackup",
                someBackup(),
                "",
                backup ->
                        ExpectedResponse.ok()
                                .with("BackupDescription/BackupDetails/BackupName", backup.name())
                                .with(
                                        "BackupDescription/SourceTableDetails/TableName",
                                        backup.table()));
    }

    private TableRequest backupDeleted() {
        String arn = someBackup();
        return ofBackup(
                "DeleteBackup",
                arn,
                "",
                _ -> {
                    model.backups.remove(arn);
                    return ExpectedResponse.ok()
                            .with("BackupDescription/BackupDetails/BackupStatus", "DELETED");
                });
    }

    private ExpectedResponse restored(String target, Table from) {
        if (model.tables.containsKey(target)) {
            return ExpectedResponse.error(
                    "TableAlreadyExistsException", "Table already exists: " + target);
        }
        model.tables.put(target, from.restored());
        return ExpectedResponse.ok()
                .with("TableDescription/RestoreSummary/RestoreInProgress", true);
    }

    /** A name that no table has, in three of four cases if there is one. */
    private String target() {
        List<String> free =
                TableRequests.NAMES.stream()
                        .filter(name -> !model.tables.containsKey(name))
                        .toList();
        return free.isEmpty() || random.nextInt(4) == 0
                ? tables.name()
                : free.get(random.nextInt(free.size()));
    }

    /** A table with point-in-time recovery, in three of four cases if there is one. */
    private String recoverable() {
        List<String> kept =
                model.tables.entrySet().stream()
                        .filter(each -> each.getValue().recoverable)
                        .map(Map.Entry::getKey)
                        .toList();
        return kept.isEmpty() || random.nextInt(4) == 0
                ? tables.name()
                : kept.get(random.nextInt(kept.size()));
    }

    private TableRequest restore() {
        String target = target();
        return ofBackup(
                "RestoreTableFromBackup",
                someBackup(),
                ",'TargetTableName':'%s'".formatted(target),
                backup -> restored(target, backup.then()));
    }

    private TableRequest recover() {
        String name = tables.name();
        boolean on = random.nextBoolean();
        int days = random.nextInt(4) == 0 ? 40 : random.nextInt(2) * 7;
        String members =
                "'PointInTimeRecoveryEnabled':%s%s"
                        .formatted(on, days == 0 ? "" : ",'RecoveryPeriodInDays':" + days);
        return TableRequests.request(
                "UpdateContinuousBackups",
                "{'TableName':'%s','PointInTimeRecoverySpecification':{%s}}"
                        .formatted(name, members),
                () -> {
                    if (days > 35) {
                        return ExpectedResponse.wrong(
                                "1 validation error detected: Value '40' at 'pointInTimeRecoverySpecification.recoveryPeriodInDays' failed to satisfy constraint: Member must have value less than or equal to 35");
                    }
                    if (!on && days > 0) {
                        return ExpectedResponse.wrong(
                                "Invalid Request: Cannot specify RecoveryPeriodInDays when disabling point-in-time recovery.");
                    }
                    Table table = model.tables.get(name);
                    if (table == null) {
                        return ExpectedResponse.error(
                                "TableNotFoundException", "Table not found: " + name);
                    }
                    if (!on) {
                        // a repeated request starts the recovery period again
                        table.moments.clear();
                    }
                    table.recoverable = on;
                    return recovery(table);
                });
    }

    private static ExpectedResponse recovery(Table table) {
        return ExpectedResponse.ok()
                .with(
                        "ContinuousBackupsDescription/PointInTimeRecoveryDescription/PointInTimeRecoveryStatus",
                        table.recoverable ? "ENABLED" : "DISABLED");
    }

    private TableRequest recovery() {
        String name = tables.name();
        return TableRequests.request(
                "DescribeContinuousBackups",
                "{'TableName':'%s'}".formatted(name),
                () -> {
                    Table table = model.tables.get(name);
                    return table == null
                            ? ExpectedResponse.error(
                                    "TableNotFoundException", "Table not found: " + name)
                            : recovery(table);
                });
    }

    /** Restores a past time: with the items, units and indexes of that time. */
    private TableRequest earlier() {
        String name = recoverable();
        String target = target();
        Table known = model.tables.get(name);
        List<Long> moments = known == null ? List.of() : List.copyOf(known.moments.keySet());
        boolean never = moments.isEmpty() || random.nextInt(6) == 0;
        long millis =
                never
                        ? (random.nextBoolean() ? 1_000L : 9_999_999_999_000L)
                        : moments.get(random.nextInt(moments.size()));
        return TableRequests.request(
                "RestoreTableToPointInTime",
                "{'SourceTableName':'%s','TargetTableName':'%s','RestoreDateTime':%d.%03d}"
                        .formatted(name, target, millis / 1000, millis % 1000),
                () ->
                        recoverable(
                                name,
                                table -> {
                                    Table then = table.moments.get(millis);
                                    return then == null
                                            ? ExpectedResponse.error(
                                                    "InvalidRestoreTimeException",
                                                    "The time to restore to is not between EarliestRestorableDateTime and LatestRestorableDateTime")
                                            : restored(target, then);
                                }));
    }

    private ExpectedResponse recoverable(String name, Function<Table, ExpectedResponse> callback) {
        Table table = model.tables.get(name);
        if (table == null) {
            return ExpectedResponse.error("TableNotFoundException", "Table not found: " + name);
        }
        return table.recoverable
                ? callback.apply(table)
                : ExpectedResponse.error(
                        "PointInTimeRecoveryUnavailableException",
                        "Point in time recovery is not enabled for table '%s'".formatted(name));
    }

    /** Restores the latest possible time. */
    private TableRequest recovered() {
        String name = recoverable();
        String target = target();
        boolean latest = random.nextInt(6) > 0;
        return TableRequests.request(
                "RestoreTableToPointInTime",
                "{'SourceTableName':'%s','TargetTableName':'%s','UseLatestRestorableTime':%s}"
                        .formatted(name, target, latest),
                () -> {
                    if (!latest) {
                        return ExpectedResponse.wrong(
                                "One or more parameter values were invalid: Either RestoreDateTime or UseLatestRestorableTime must be specified, and not both");
                    }
                    return recoverable(name, table -> restored(target, table));
                });
    }

    private TableRequest limits() {
        return TableRequests.request(
                "DescribeLimits",
                "{}",
                () ->
                        ExpectedResponse.ok()
                                .with("AccountMaxReadCapacityUnits", 80_000)
                                .with("TableMaxWriteCapacityUnits", 40_000));
    }
}
