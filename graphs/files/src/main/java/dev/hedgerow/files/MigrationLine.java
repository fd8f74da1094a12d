package dev.hedgerow.files;

import dev.hedgerow.kernel.AppliedMigration;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The first line of an export in JSON Lines, if the graph has had migrations. It has the form of a
 * row, with the records as a manifest lists them: {@code {"type": "_Migration", "data": {"records":
 * […]}}}.
 */
public final class MigrationLine {
    /** A reserved name, so no graph has such rows. */
    public static final String TYPE = "_Migration";

    private static final String RECORDS = "records";

    private MigrationLine() {}

    /** The line that lists these migration records. */
    public static Row of(List<AppliedMigration> records) {
        return new Row.NodeRow(
                new SourceLocation("export", 1),
                RowOperation.DEFAULT,
                TYPE,
                Optional.empty(),
                Optional.empty(),
                Map.of(RECORDS, records.stream().map(MigrationLine::json).toList()));
    }

    private static Map<String, Object> json(AppliedMigration migration) {
        var json = new LinkedHashMap<String, Object>();
        json.put("number", migration.number());
        json.put("file", migration.file());
        json.put("checksum", migration.checksum());
        migration.execution().ifPresent(id -> json.put("execution", id));
        return json;
    }

    /**
     * The records of such a line; empty for any other row.
     *
     * @throws HedgerowException INVALID_REQUEST for a damaged record
     */
    public static Optional<List<AppliedMigration>> parse(Row row) {
        return row instanceof Row.NodeRow node
                        && node.type().equals(TYPE)
                        && node.values().get(RECORDS) instanceof List<?> records
                ? Optional.of(records.stream().map(MigrationLine::migration).toList())
                : Optional.empty();
    }

    /**
     * The migration records on which the sources of a load agree; empty if they differ. Sources
     * without records are ignored.
     */
    public static List<AppliedMigration> commonRecords(List<RowSource> sources) {
        List<List<AppliedMigration>> all =
                sources.stream()
                        .map(RowSource::migrations)
                        .filter(each -> !each.isEmpty())
                        .distinct()
                        .toList();
        return all.size() == 1 ? all.getFirst() : List.of();
    }

    private static AppliedMigration migration(@Nullable Object json) {
        if (json instanceof Map<?, ?> map
                && map.get("number") instanceof Long number
                && map.get("file") instanceof String file
                && map.get("checksum") instanceof String checksum) {
            return new AppliedMigration(
                    number,
                    file,
                    checksum,
                    Optional.ofNullable(map.get("execution")).map(String::valueOf));
        }
        throw HedgerowException.of(
                Failure.INVALID_REQUEST,
                "Each record of the row %s must have a number, a file and a checksum: export the graph again"
                        .formatted(TYPE));
    }
}
