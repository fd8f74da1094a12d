package dev.hedgerow.exports;

import dev.hedgerow.files.BatchSource;
import dev.hedgerow.files.Csv;
import dev.hedgerow.files.CsvLayout;
import dev.hedgerow.files.JsonLines;
import dev.hedgerow.files.JsonTree;
import dev.hedgerow.files.Parquet;
import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.Times;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.ValueType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the files of an export as the column batches of a load. It trusts neither them nor their
 * manifest.
 */
public final class ExportReader {
    private final Manifest manifest;
    private final Map<String, Path> verified = new HashMap<>();
    private final Schema schema;

    /**
     * Verifies all files.
     *
     * @param files gives the local copy of a file
     * @throws HedgerowException ROWS_INVALID if they are not those of the manifest; SCHEMA_INVALID
     */
    public ExportReader(Manifest manifest, Function<Manifest.File, Path> files) {
        this.manifest = manifest;
        for (Manifest.File file : manifest.files()) {
            ResourceAccount.current().checkpoint();
            Path copy = files.apply(file);
            file.verify(copy);
            if (verified.put(file.name(), copy) != null) {
                throw Manifest.damaged(file.name(), "the manifest lists it twice");
            }
        }
        Path text = file(Manifest.SCHEMA_FILE);
        try {
            if (Files.size(text) > Manifest.BYTES_MAX) {
                throw Manifest.damaged(Manifest.SCHEMA_FILE, "it is too large");
            }
            schema = Schemas.parse(Manifest.SCHEMA_FILE, Files.readString(text));
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "Cannot read " + Manifest.SCHEMA_FILE);
        }
        if (!manifest.tables().stream()
                .map(Manifest.Table::type)
                .sorted()
                .toList()
                .equals(types().map(EntityType::name).sorted().toList())) {
            throw Manifest.damaged(
                    Manifest.FILE,
                    "the tables that it lists do not match the types in the export's schema");
        }
    }

    public Manifest manifest() {
        return manifest;
    }

    public Schema schema() {
        return schema;
    }

    private Stream<EntityType> types() {
        return Stream.concat(schema.nodes().stream(), schema.edges().stream());
    }

    /** Whether the export has a row of a type, which can be that of stored queries. */
    public boolean hasRows(String type) {
        return type.equals(Schema.QUERIES)
                ? verified.containsKey(Manifest.QUERIES_FILE)
                : manifest.tables().stream()
                        .anyMatch(each -> each.type().equals(type) && each.rows() > 0);
    }

    /** One source for each type, and one for the stored queries. The caller closes them. */
    public List<RowSource> sources() {
        var sources = new ArrayList<RowSource>();
        for (Manifest.Table table : manifest.tables()) {
            Optional<? extends EntityType> type =
                    table.ends().isEmpty() ? schema.node(table.type()) : schema.edge(table.type());
            sources.add(
                    new Parts(
                            type.orElseThrow(() ->
                                    Manifest.damaged(table.type(), "it does not fit its schema")),
                            table));
        }
        if (hasRows(Schema.QUERIES)) {
            Path queries = file(Manifest.QUERIES_FILE);
            sources.add(
                    JsonLines.of(
                            RowSource.bytes(queries),
                            Manifest.QUERIES_FILE,
                            OptionalLong.of(queries.toFile().length())));
        }
        return sources;
    }

    private Path file(String name) {
        Path copy = verified.get(name);
        if (copy == null) {
            throw Manifest.damaged(name, "the manifest does not list it");
        }
        return copy;
    }

    /** The parts of one type, of which one is open at a time. */
    private final class Parts extends BatchSource {
        private final EntityType type;
        private final Manifest.Table table;
        private final long total;
        private @Nullable RowSource open;
        private int next;
        private long rows;
        private volatile long bytes;

        Parts(EntityType type, Manifest.Table table) {
            this.type = type;
            this.table = table;
            total =
                    IntStream.range(0, table.parts())
                            .mapToLong(part -> file(name(part)).toFile().length())
                            .sum();
        }

        private String name(int part) {
            return manifest.format().part(table.folder(), part);
        }

        @Override
        public String name() {
            return name(0);
        }

        @Override
        public Optional<RowSource.Part> nextPart() {
            while (open != null || next < table.parts()) {
                RowSource source = open == null ? open(name(next++)) : open;
                open = source;
                long before = source.bytesRead();
                Optional<RowSource.Part> part = source.nextPart();
                bytes = bytesRead() + source.bytesRead() - before;
                if (part.orElse(null) instanceof RowBatch batch) {
                    rows += batch.size();
                    return Optional.of(typed(batch));
                }
                if (part.orElse(null) instanceof Row.BadRow bad) {
                    throw Manifest.damaged(bad.place().toString(), bad.violation().problem());
                }
                close();
            }
            if (rows != table.rows()) {
                throw Manifest.damaged(
                        table.folder(), "expected %d rows, got %d".formatted(table.rows(), rows));
            }
            return Optional.empty();
        }

        private RowSource open(String name) {
            var columns =
                    new CsvLayout(
                            CsvLayout.Shape.NODE,
                            type.name(),
                            Path.of(name),
                            Map.of(),
                            Set.of(),
                            CsvLayout.NULL_WORDS);
            return manifest.format() == Manifest.Format.CSV
                    ? Csv.of(columns, RowSource.bytes(file(name)), OptionalLong.empty())
                    : Parquet.of(columns, file(name), Times.TEXT_IN_UTC);
        }

        /** Assigns the columns to properties, ends and ids. */
        private RowBatch typed(RowBatch batch) {
            var values = new LinkedHashMap<String, RawVector>();
            type.properties()
                    .forEach(each ->
                            values.put(each.name(), raw(each.type(), column(batch, each.name()))));
            List<RawVector> ids =
                    Column.ids(type).stream().map(each -> column(batch, each.name())).toList();
            boolean isEdge = type instanceof EdgeType;
            boolean hasId = type instanceof EdgeType edge ? edge.isMulti() : type.key().isEmpty();
            return new RowBatch(
                    batch.file(),
                    batch.lines(),
                    type.name(),
                    values,
                    Optional.of(ids.getLast()).filter(_ -> hasId),
                    isEdge ? ids.subList(0, 1) : List.of(),
                    isEdge ? ids.subList(1, 2) : List.of());
        }

        @Override
        public long bytesRead() {
            return bytes;
        }

        @Override
        public OptionalLong bytesTotal() {
            return OptionalLong.of(total);
        }

        @Override
        public void close() {
            if (open != null) {
                open.close();
                open = null;
            }
        }
    }

    private static RawVector column(RowBatch batch, String name) {
        return (name.equals(CsvLayout.ID)
                        ? batch.id()
                        : Optional.ofNullable(batch.values().get(name)))
                .orElseThrow(() -> Manifest.damaged(batch.file(), "there is no column " + name));
    }

    /** Parses a column of JSON, because a load would take the text {@code 5} for a string. */
    private static RawVector raw(ValueType type, RawVector column) {
        if (type != ValueType.Scalar.JSON
                && !type.equals(new ValueType.ListOf(ValueType.Scalar.JSON))) {
            return column;
        }
        var parsed = new RawVector(column.name());
        for (int row = 0; row < column.size(); row++) {
            Object cell = column.raw(row);
            parsed.add(
                    cell instanceof List<?> list
                            ? list.stream().<@Nullable Object>map(ExportReader::json).toList()
                            : json(cell));
        }
        return parsed;
    }

    private static @Nullable Object json(@Nullable Object cell) {
        return cell instanceof String text
                ? JsonTree.parse(text).orElse(new JsonTree(text)).root()
                : cell;
    }
}
