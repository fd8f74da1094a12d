package dev.hedgerow.exports;

import dev.hedgerow.files.ColumnSink;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowWriter;
import dev.hedgerow.kernel.AppliedMigration;
import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Json;
import dev.hedgerow.schema.RowField;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

/**
 * Writes the files of one export. The same commit gives the same files, so a repeated attempt
 * overwrites the earlier one.
 */
public final class ExportWriter {
    /** The values of a part before encoding. */
    private static final long PART_BYTES = Math.min(16 << 20, HeapBudget.buffer(14));

    /**
     * The heap for a byte of them, an estimate: dictionaries, pages, the file's buffer and its
     * copy.
     */
    private static final int MEMORY_FACTOR = 4;

    /** Between two reports of progress, and two reservations. */
    private static final int STEP_BYTES = 128 << 10;

    private static final int FOLDER_MAX = 100;

    private final Manifest.Format format;
    private final BiConsumer<String, byte[]> files;
    private final LongConsumer progress;
    private final ResourceAccount account;
    private final long partBytes;
    private final Set<String> folders = new HashSet<>();
    private final List<Manifest.File> emitted = new ArrayList<>();
    private long written;

    /** The rows of the commit. */
    public interface Scan {
        void each(EntityType type, List<RowField> fields, ColumnSink sink);
    }

    /**
     * @param files receives each file with its relative path
     * @param progress receives the rows so far; an exception ends the export
     */
    public ExportWriter(
            Manifest.Format format,
            BiConsumer<String, byte[]> files,
            LongConsumer progress,
            ResourceAccount account) {
        this(format, files, progress, account, PART_BYTES);
    }

    ExportWriter(
            Manifest.Format format,
            BiConsumer<String, byte[]> files,
            LongConsumer progress,
            ResourceAccount account,
            long partBytes) {
        this.format = format;
        this.files = files;
        this.progress = progress;
        this.account = account;
        this.partBytes = partBytes;
    }

    /**
     * The exported commit, as in a {@link Manifest}.
     *
     * @param queries the stored queries
     */
    public record Subject(
            String graph,
            String graphId,
            long epoch,
            String commit,
            List<Row> queries,
            List<AppliedMigration> migrations,
            Manifest.Settings settings) {}

    public Manifest write(Subject subject, Schema schema, Scan scan) {
        if (!subject.queries().isEmpty()) {
            var lines = new ByteArrayOutputStream();
            try (var writer = new RowWriter(lines, Manifest.QUERIES_FILE)) {
                subject.queries().forEach(writer::write);
            }
            emit(Manifest.QUERIES_FILE, lines.toByteArray());
        }
        emit(Manifest.SCHEMA_FILE, Schemas.print(schema).getBytes(StandardCharsets.UTF_8));
        var tables = new ArrayList<Manifest.Table>();
        schema.nodes().forEach(type -> tables.add(table(type, List.of(), scan)));
        schema.edges()
                .forEach(type ->
                        tables.add(
                                table(type, List.of(type.from().name(), type.to().name()), scan)));
        var manifest =
                new Manifest(
                        Manifest.VERSION,
                        subject.graph(),
                        subject.graphId(),
                        subject.epoch(),
                        subject.commit(),
                        format,
                        tables,
                        emitted,
                        subject.migrations(),
                        subject.settings(),
                        Optional.empty());
        emit(
                Manifest.FILE,
                Manifest.JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(manifest));
        return manifest;
    }

    private Manifest.Table table(EntityType type, List<String> ends, Scan scan) {
        long before = written;
        var parts = new Parts(folder(type), Column.of(type));
        scan.each(type, parts.columns.stream().map(Column::field).toList(), parts);
        // an empty type has a file too, so that readers know its columns
        if (parts.bytes > 0 || parts.count == 0) {
            parts.flush();
        }
        return new Manifest.Table(
                type.name(),
                type.declaredName(),
                ends,
                Column.ids(type).stream().map(Column::name).toList(),
                parts.folder,
                parts.count,
                written - before);
    }

    /** Hadoop rejects colons and hides a leading underscore, and some file systems ignore case. */
    private String folder(EntityType type) {
        String name = type.name().replaceAll("\\W", "_").replaceFirst("^_", "T_");
        String base =
                (type instanceof EdgeType ? "edges/" : "nodes/")
                        + Platform.fileName(name.substring(0, Math.min(FOLDER_MAX, name.length())));
        String folder = base;
        for (int i = 2; !folders.add(folder.toLowerCase(Locale.ROOT)); i++) {
            folder = base + "-" + i;
        }
        return folder;
    }

    private void emit(String name, byte[] content) {
        emitted.add(Manifest.File.of(name, content));
        var _ =
                account.offCpu(() -> {
                    progress.accept(written);
                    files.accept(name, content);
                    return name;
                });
    }

    private static long size(Object value) {
        return Long.BYTES
                + switch (value) {
                    case String text -> 2L * text.length();
                    case Json json -> 2L * json.text().length();
                    case Blob blob -> blob.bytes().length;
                    case VectorValue vector -> (long) Long.BYTES * vector.components().length;
                    case List<?> list -> list.stream().mapToLong(ExportWriter::size).sum();
                    case UUID _, BigDecimal _ -> 32;
                    default -> Long.BYTES;
                };
    }

    /** Splits the rows of a type into parts. */
    private final class Parts implements ColumnSink {
        private final String folder;
        private final List<Column> columns;
        private Part part;
        private int count;
        private long bytes;
        private long covered;

        Parts(String folder, List<Column> columns) {
            this.folder = folder;
            this.columns = columns;
            part = begin();
        }

        private Part begin() {
            return format == Manifest.Format.CSV ? new CsvPart(columns) : new ParquetPart(columns);
        }

        @Override
        public void bool(int column, boolean value) {
            part.bool(column, value);
        }

        @Override
        public void number(int column, long value) {
            part.number(column, value);
        }

        @Override
        public void real(int column, double value) {
            part.real(column, value);
        }

        @Override
        public void text(int column, byte[] utf8, int from, int to) {
            bytes += to - from;
            part.text(column, utf8, from, to);
        }

        @Override
        public void value(int column, Object value) {
            Object cell =
                    switch (value) {
                        case List<?> key when columns.get(column).isKeyList() ->
                                Column.text(key.size() == 1 ? key.getFirst() : key);
                        case Map<?, ?> properties -> Column.text(properties);
                        default -> value;
                    };
            bytes += size(cell);
            part.value(column, cell);
        }

        @Override
        public void endRow() {
            part.endRow();
            written++;
            bytes += (long) Long.BYTES * columns.size();
            if (bytes >= partBytes) {
                flush();
                part = begin();
            } else if (bytes > covered) {
                account.reserve(MEMORY_FACTOR * (bytes + STEP_BYTES - covered));
                covered = bytes + STEP_BYTES;
                account.checkpoint();
                progress.accept(written);
            }
        }

        void flush() {
            String name = format.part(folder, count++);
            try {
                emit(name, part.finish());
            } catch (IOException e) {
                throw HedgerowException.ofFile(e, "Cannot write the export file " + name);
            }
            account.release(MEMORY_FACTOR * covered);
            covered = 0;
            bytes = 0;
        }
    }
}
