package dev.hedgerow.exports;

import dev.hedgerow.files.Csv;
import dev.hedgerow.files.JsonTree;
import dev.hedgerow.files.Parquet;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.RowWriter;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.ValueType;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts an export to the rows that a JSONL export of the same commit has. */
public final class ExportReader {
    private final EntityType type;
    private final Manifest.Table table;
    private final RowWriter writer;

    private ExportReader(EntityType type, Manifest.Table table, RowWriter writer) {
        this.type = type;
        this.table = table;
        this.writer = writer;
    }

    /**
     * Writes one JSONL file with all rows.
     *
     * @throws HedgerowException ROWS_INVALID if the files are not those of the manifest
     */
    public static void convert(Path folder, Path target) {
        Manifest manifest = Manifest.read(folder);
        Path schemaFile = folder.resolve(Manifest.SCHEMA_FILE);
        try (var writer = new RowWriter(Files.newOutputStream(target), target.toString())) {
            Schema schema = Schemas.parse(schemaFile.toString(), Files.readString(schemaFile));
            for (Manifest.Table table : manifest.tables()) {
                EntityType type =
                        table.ends().isEmpty()
                                ? schema.node(table.type()).orElse(null)
                                : schema.edge(table.type()).orElse(null);
                if (type == null || !table.folder().matches("(nodes|edges)/[\\w-]+")) {
                    throw damaged(folder, "%s does not fit its schema".formatted(table.type()));
                }
                new ExportReader(type, table, writer).read(folder, manifest.format());
            }
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "Cannot convert the export " + folder);
        }
    }

    private static HedgerowException damaged(Object place, String problem) {
        return HedgerowException.of(
                Failure.ROWS_INVALID,
                "The export is damaged at %s: %s. Copy or export it again"
                        .formatted(place, problem));
    }

    private void read(Path folder, Manifest.Format format) throws IOException {
        long before = writer.rows();
        for (int part = 0; part < table.parts(); part++) {
            Path file = folder.resolve(format.part(table.folder(), part));
            if (format == Manifest.Format.CSV) {
                readCsv(file);
            } else {
                readParquet(file);
            }
        }
        if (writer.rows() - before != table.rows()) {
            throw damaged(
                    table.folder(),
                    "expected %d rows, got %d".formatted(table.rows(), writer.rows() - before));
        }
    }

    private void readParquet(Path file) {
        try (RowSource rows = Parquet.open(file, ResourceAccount.UNLIMITED)) {
            while (rows.next().orElse(null) instanceof Row.NodeRow row) {
                writer.write(row(row.place(), row.values()));
            }
        }
    }

    private void readCsv(Path file) throws IOException {
        try (InputStream bytes = Files.newInputStream(file)) {
            Iterator<List<@Nullable String>> records = Csv.fields(bytes, ',');
            if (!records.hasNext()) {
                throw damaged(file, "it has no header");
            }
            List<@Nullable String> header = records.next();
            for (long number = 1; records.hasNext(); number++) {
                var place = new SourceLocation(file.toString(), number);
                List<@Nullable String> fields = records.next();
                if (fields.size() != header.size()) {
                    throw damaged(place, "the row has other fields than the header");
                }
                var cells = new HashMap<String, @Nullable Object>();
                for (int i = 0; i < header.size(); i++) {
                    cells.put(String.valueOf(header.get(i)), fields.get(i));
                }
                writer.write(row(place, cells));
            }
        }
    }

    private Row row(SourceLocation place, Map<String, @Nullable Object> cells) {
        var values = new LinkedHashMap<String, @Nullable Object>();
        for (Property property : type.properties()) {
            if (!cells.containsKey(property.name())) {
                throw damaged(place, "there is no column " + property.name());
            }
            Object cell = cells.get(property.name());
            if (cell != null || property.defaultValue().isPresent()) {
                values.put(property.name(), raw(property.type(), cell));
            }
        }
        List<Object> ids =
                table.ids().stream()
                        .map(name ->
                                Optional.ofNullable(cells.get(name))
                                        .orElseThrow(() -> damaged(place, name + " is null")))
                        .toList();
        Optional<String> id = Optional.of(ids.getLast().toString());
        return switch (type) {
            case NodeType node ->
                    new Row.NodeRow(
                            place,
                            RowOperation.UPSERT,
                            type.name(),
                            id.filter(_ -> node.hasGeneratedId()),
                            Optional.empty(),
                            values);
            case EdgeType edge ->
                    new Row.EdgeRow(
                            place,
                            RowOperation.UPSERT,
                            type.name(),
                            id.filter(_ -> edge.isMulti()),
                            ids.subList(0, 1),
                            ids.subList(1, 2),
                            Optional.empty(),
                            values);
        };
    }

    /** A load would take the JSON text {@code 5} for a string. */
    private static @Nullable Object raw(ValueType type, @Nullable Object cell) {
        if (type instanceof ValueType.ListOf(ValueType element) && cell instanceof List<?> list) {
            return list.stream().<@Nullable Object>map(each -> raw(element, each)).toList();
        }
        return type == ValueType.Scalar.JSON && cell instanceof String text
                ? JsonTree.parse(text).orElse(new JsonTree(text)).root()
                : cell;
    }
}
