package dev.hedgerow.imports;

import dev.hedgerow.files.CsvLayout;
import dev.hedgerow.files.Parquet;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.imports.column.ImportResources;
import dev.hedgerow.imports.column.NonFinite;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A Parquet file for {@code load}, with the same mapping as a CSV file. Clients convert it, because
 * a node does not parse files of this format.
 */
public final class ParquetFile {
    private final CsvLayout layout;

    private ParquetFile(CsvLayout layout) {
        this.layout = layout;
    }

    /** The file of a mapping such as {@code Customer=customers.parquet:name=full_name}. */
    public static Optional<ParquetFile> of(String mapping, boolean edge) {
        if (!mapping.matches("[^=]*=[^:]*\\.(parquet|pq)(:.*)?")) {
            return Optional.empty();
        }
        return Optional.of(
                new ParquetFile(edge ? CsvLayout.edge(mapping) : CsvLayout.node(mapping)));
    }

    /** Writes the rows as JSONL into the folder, which can have files of other mappings. */
    public List<Path> convert(Path folder) {
        var output = new RowFiles(folder);
        try (output;
                RowSource rows = Parquet.open(layout.file(), ImportResources.account())) {
            for (var row = rows.next(); row.isPresent(); row = rows.next()) {
                if (row.get() instanceof Row.NodeRow values) {
                    output.write(String.valueOf(layout.file().getFileName()), mapped(values));
                }
            }
        }
        return output.files();
    }

    private Row mapped(Row.NodeRow row) {
        var values = new LinkedHashMap<String, @Nullable Object>(row.values());
        layout.leftOut().forEach(values::remove);
        values.forEach((column, value) -> {
            if (NonFinite.first(value).isPresent()) {
                throw HedgerowException.of(
                        Failure.ROWS_INVALID,
                        "%s: column '%s' has %s, which no property can hold: replace it with null, or use 'hedgerow import', which does"
                                .formatted(
                                        row.place(), column, NonFinite.first(value).orElseThrow()));
            }
        });
        Map<String, @Nullable Object> mapped = new LinkedHashMap<>();
        layout.targets()
                .forEach((target, column) -> {
                    boolean end = target.equals(CsvLayout.FROM) || target.equals(CsvLayout.TO);
                    if (!(end && layout.shape() == CsvLayout.Shape.EDGE)) {
                        mapped.put(layout.property(target), values.remove(column));
                    }
                });
        if (layout.shape() == CsvLayout.Shape.NODE) {
            mapped.putAll(values);
            return new Row.NodeRow(
                    row.place(),
                    RowOperation.DEFAULT,
                    layout.type(),
                    Optional.empty(),
                    Optional.empty(),
                    mapped);
        }
        List<Object> from = end(CsvLayout.FROM, row, values);
        List<Object> to = end(CsvLayout.TO, row, values);
        mapped.putAll(values);
        return new Row.EdgeRow(
                row.place(),
                RowOperation.DEFAULT,
                layout.type(),
                Optional.empty(),
                from,
                to,
                Optional.empty(),
                mapped);
    }

    private List<Object> end(String end, Row.NodeRow row, Map<String, @Nullable Object> remaining) {
        String columns = layout.targets().getOrDefault(end, end);
        return Arrays.stream(columns.split("\\+", -1))
                .map(column -> {
                    Object value = row.values().get(column);
                    if (value == null) {
                        throw HedgerowException.of(
                                Failure.ROWS_INVALID,
                                "%s: the edge has no '%s': column '%s' has no value"
                                        .formatted(row.place(), end, column));
                    }
                    remaining.remove(column);
                    return value;
                })
                .toList();
    }
}
