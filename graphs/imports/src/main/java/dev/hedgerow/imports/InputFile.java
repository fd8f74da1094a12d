package dev.hedgerow.imports;

import dev.hedgerow.files.Compression;
import dev.hedgerow.files.Csv;
import dev.hedgerow.files.CsvLayout;
import dev.hedgerow.files.JsonObjects;
import dev.hedgerow.files.JsonTree;
import dev.hedgerow.files.Parquet;
import dev.hedgerow.files.Parts;
import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RealList;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.TextDecoder;
import dev.hedgerow.imports.batch.BatchReader;
import dev.hedgerow.imports.column.ImportResources;
import dev.hedgerow.imports.column.ReferenceNames;
import dev.hedgerow.imports.column.WordNames;
import dev.hedgerow.imports.format.FileFormat;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.ValueMap;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A file whose rows have named columns: CSV, Parquet, JSON objects in lines or in an array, or
 * GraphML.
 *
 * @param name by which options, messages and datasets know it; see {@link Parts#name}
 * @param targets property to column, for columns that become a property of another name
 * @param leftOut the columns to leave out
 * @param nulls words that mean null in every column, also in text
 * @param decimalMark the point or the comma, for numbers such as 1.000 that can have either; empty
 *     if the other columns decide
 * @param choice decisions about the rows
 * @param header how the columns differ from those of earlier releases
 * @param progress receives the progress of each reading
 */
public record InputFile(
        Path path,
        String name,
        Map<String, String> targets,
        Set<String> leftOut,
        Set<String> nulls,
        Optional<Character> decimalMark,
        TableChoice choice,
        Dialect dialect,
        ColumnAliases header,
        Progress progress) {
    /**
     * The values of a file have at most this many characters, or {@link #EXPANSION_MAX} for each
     * byte.
     */
    private static final long CHARACTERS_FREE = 1L << 30;

    private static final int EXPANSION_MAX = 100;

    /** The bytes for each character of a row or batch, in the buffers that read and write it. */
    static final int ROW_COPIES = 6;

    private static final int ROWS_PER_REPORT = 1000;
    private static final int CHARACTERS_PER_REPORT = 8 << 20;

    private static final int SAMPLE_CHARACTERS_MAX = 1 << 20;

    private static final String TYPE = "Row";

    /**
     * A table, and perhaps one of its columns.
     *
     * @param table the name of its file or type, also in the plural
     * @param separator as the target of a reference, present if a cell has several values. An empty
     *     string leaves it to the cells
     */
    public record TableColumn(String table, Optional<String> column, Optional<String> separator) {
        public TableColumn(String table, Optional<String> column) {
            this(table, column, Optional.empty());
        }

        public boolean isList() {
            return separator.isPresent();
        }

        /** As the target of a reference: the column refers to nothing. */
        public static final TableColumn NONE = new TableColumn("", Optional.empty());

        /**
         * Parses {@code orders}, {@code orders.csv} or {@code orders.title}, also in the brackets
         * of a list.
         */
        public static TableColumn parse(String text) {
            if (text.matches("\\[[^\\[].*]")) {
                int end = text.length() - (text.matches(".{2,}[|;,/ ]]") ? 2 : 1);
                TableColumn element = parse(text.substring(1, end));
                return new TableColumn(
                        element.table,
                        element.column,
                        Optional.of(text.substring(end, text.length() - 1)));
            }
            int dot = text.lastIndexOf('.');
            // A column can have dots too, after the ending of a file.
            for (int at = dot; at > 0; at = text.lastIndexOf('.', at - 1)) {
                if (WordNames.isFile(text.substring(0, at))) {
                    dot = at;
                    break;
                }
            }
            return dot < 0 || WordNames.isFile(text)
                    ? new TableColumn(text, Optional.empty())
                    : new TableColumn(text.substring(0, dot), Optional.of(text.substring(dot + 1)));
        }

        /** The inverse of {@link #parse}. */
        public String text() {
            String name = table + column.map("."::concat).orElse("");
            return separator.map(each -> "[" + name + each + "]").orElse(name);
        }

        /** Whether it is written like a type, which the import creates if there is none. */
        boolean canBeNew() {
            return column.isEmpty() && table.matches("\\p{Lu}[\\p{L}\\p{Nd}_]{0,55}");
        }

        /**
         * The candidates with this name, or else those whose name contains it, as raw_orders does
         * orders.
         *
         * @param names of a candidate's type and files
         */
        public <T> List<T> among(List<T> candidates, Function<T, List<String>> names) {
            String type = WordNames.type(table);
            return Stream.<Predicate<String>>of(
                            table::equals,
                            name -> WordNames.type(name).equalsIgnoreCase(type),
                            name -> !canBeNew() && ReferenceNames.names(WordNames.type(name), type))
                    .map(test ->
                            candidates.stream()
                                    .filter(each -> names.apply(each).stream().anyMatch(test))
                                    .toList())
                    .filter(found -> !found.isEmpty())
                    .findFirst()
                    .orElse(List.of());
        }
    }

    /**
     * Decisions about the table of a file. They take the place of what the proposal would find.
     *
     * @param type the name of the rows' type
     * @param isNode whether the rows are nodes, also if each of them only connects two others
     * @param key columns; empty to search a key
     * @param ends the columns of the source and the target, if the rows are relationships; else
     *     empty
     * @param types column to type in the schema language
     * @param edges column with references to the name of the relationship type
     * @param references column to what its values name: the keys of a table, or another unique
     *     column
     * @param isDeclared whether the rows come from a format for graphs, so that nothing is guessed
     */
    public record TableChoice(
            Optional<String> type,
            boolean isNode,
            List<String> key,
            List<String> ends,
            Map<String, String> types,
            Map<String, String> edges,
            Map<String, TableColumn> references,
            boolean isDeclared) {
        /** No decision. */
        public static final TableChoice NONE =
                new TableChoice(Optional.empty(), false, List.of(), Map.of(), Map.of());

        public TableChoice {
            key = key.stream().distinct().toList();
            ends = List.copyOf(ends);
            if (!ends.isEmpty()) {
                checkEnds(isNode, ends, references);
            }
            types = ValueMap.copyOf(types);
            edges = ValueMap.copyOf(edges);
            references = ValueMap.copyOf(references);
        }

        private static void checkEnds(
                boolean isNode, List<String> ends, Map<String, TableColumn> references) {
            boolean refersOnlyByEnds =
                    references.entrySet().stream()
                            .allMatch(each ->
                                    ends.contains(each.getKey())
                                                    != each.getValue().equals(TableColumn.NONE)
                                            && !each.getValue().isList());
            if (isNode
                    || ends.size() != 2
                    || ends.getFirst().equals(ends.getLast())
                    || !refersOnlyByEnds) {
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "Cannot import the rows as relationships between %s: name two different columns that each refer to one node, and do not also import the rows as nodes. Rows with more references must be nodes"
                                .formatted(ends));
            }
        }

        /** Without a decision about references. */
        public TableChoice(
                Optional<String> type,
                boolean isNode,
                List<String> key,
                Map<String, String> types,
                Map<String, String> edges) {
            this(type, isNode, key, List.of(), types, edges, Map.of(), false);
        }

        public TableChoice withReferences(Map<String, TableColumn> chosen) {
            return new TableChoice(type, isNode, key, ends, types, edges, chosen, isDeclared);
        }

        public TableChoice withType(String chosen) {
            return new TableChoice(
                    Optional.of(chosen), isNode, key, ends, types, edges, references, isDeclared);
        }

        public TableChoice withKey(List<String> chosen) {
            return new TableChoice(
                    type, isNode, chosen, ends, types, edges, references, isDeclared);
        }

        public TableChoice withTypes(Map<String, String> chosen) {
            return new TableChoice(type, isNode, key, ends, chosen, edges, references, isDeclared);
        }

        public TableChoice withEnds(List<String> chosen) {
            return new TableChoice(type, isNode, key, chosen, types, edges, references, isDeclared);
        }

        /** The name of a declared type, for a relationship with its ends. */
        String qualifiedName() {
            return isNode
                    ? type.orElseThrow()
                    : String.join(
                            ":",
                            references.getOrDefault(GraphFiles.FROM, TableColumn.NONE).table(),
                            type.orElseThrow(),
                            references.getOrDefault(GraphFiles.TO, TableColumn.NONE).table());
        }
    }

    /** Receives the progress of an import. An exception ends it. */
    public interface Progress {
        /** Ignores the progress. */
        Progress NONE = (_, _, _) -> {};

        /**
         * @param total the size of the file, 0 if it is not known
         */
        void read(String file, long bytes, long total);

        /**
         * Receives the progress of a pass over all tables.
         *
         * @param step what the pass reads, such as {@code references}
         * @param total the size of all files, 0 if it is not known
         */
        default void at(String step, long rows, long bytes, long total) {
            read(step, bytes, total);
        }
    }

    public InputFile {
        targets = ValueMap.copyOf(targets);
        leftOut = ValueMap.setOf(leftOut);
        nulls = ValueMap.setOf(nulls);
    }

    /** A file whose columns are read as they are. */
    public InputFile(
            Path path,
            Map<String, String> targets,
            Set<String> leftOut,
            Set<String> nulls,
            Optional<Character> decimalMark,
            TableChoice choice,
            Dialect dialect,
            Progress progress) {
        this(
                path,
                String.valueOf(path.getFileName()),
                targets,
                leftOut,
                nulls,
                decimalMark,
                choice,
                dialect,
                ColumnAliases.UNCHANGED,
                progress);
    }

    /** A file in the default dialect. */
    public InputFile(
            Path path,
            Map<String, String> targets,
            Set<String> leftOut,
            Set<String> nulls,
            Optional<Character> decimalMark,
            TableChoice choice,
            Progress progress) {
        this(path, targets, leftOut, nulls, decimalMark, choice, Dialect.DEFAULT, progress);
    }

    /** The same file with other decisions. */
    public InputFile with(TableChoice otherChoice, Dialect otherDialect) {
        return new InputFile(
                path,
                name,
                targets,
                leftOut,
                nulls,
                decimalMark,
                otherChoice,
                otherDialect,
                header,
                progress);
    }

    /** The same file with the dialect of several files. The settings of CSV apply only to CSV. */
    public InputFile withShared(Dialect shared) {
        InputFile file = with(choice, shared);
        return file.isTyped() ? with(choice, shared.forAnyFormat()) : file;
    }

    /**
     * Parses {@code customers.csv} or {@code customers.csv:name=full_name,_=note}.
     *
     * @throws HedgerowException {@code INVALID_REQUEST} if the text is invalid
     */
    public static InputFile parse(String text, Collection<String> nulls, Progress progress) {
        CsvLayout layout = CsvLayout.node(TYPE + "=" + text);
        return new InputFile(
                layout.file(),
                layout.targets(),
                layout.leftOut(),
                new HashSet<>(nulls),
                Optional.empty(),
                TableChoice.NONE,
                progress);
    }

    /** The same file, whose numbers have this decimal mark. */
    public InputFile withDecimalMark(char mark) {
        return new InputFile(
                path,
                name,
                targets,
                leftOut,
                nulls,
                Optional.of(mark),
                choice,
                dialect,
                header,
                progress);
    }

    /** The same file under another name, which can have the directories of a part. */
    public InputFile named(String other) {
        return new InputFile(
                path,
                other,
                targets,
                leftOut,
                nulls,
                decimalMark,
                choice,
                dialect,
                header,
                progress);
    }

    /** The name that a type of its rows gets. */
    public String typeName() {
        return typeName(name());
    }

    /** The same for a file name. Dates and part numbers are not part of it. */
    public static String typeName(String file) {
        return WordNames.type(file);
    }

    /** The first rows, with the columns that are left out. Invalid rows are not among them. */
    public List<Map<String, @Nullable Object>> first(int rows) {
        List<Map<String, @Nullable Object>> first = new ArrayList<>();
        Map<String, @Nullable Object> partitions = partitions();
        try (RowSource source = open(Optional.of(_ -> {}))) {
            var row = source.next();
            long characters = 0;
            while (row.isPresent() && first.size() < rows && characters < SAMPLE_CHARACTERS_MAX) {
                if (row.get() instanceof Row.NodeRow values) {
                    first.add(
                            header.<@Nullable Object>apply(
                                    withPartitions(values, partitions).values(), _ -> null));
                    characters += characters(values.values());
                }
                characters++;
                row = source.next();
            }
        }
        return first;
    }

    /** The names of the columns in the first valid row. */
    public Set<String> columns() {
        return first(1).stream().findFirst().map(Map::keySet).orElse(Set.of());
    }

    /**
     * The names of the columns; empty without rows. JSON objects can omit a column, so they are
     * read until the names suffice.
     */
    public Set<String> names(Predicate<Set<String>> suffice) {
        var names = new LinkedHashSet<>(columns());
        if (suffice.test(names) || format() == FileFormat.PARQUET) {
            return names;
        }
        if (!isTyped()) {
            return dialect.header().isEmpty()
                            && FileFormat.firstLine(path, dialect) == FileFormat.FirstLine.ROW
                    ? with(choice, dialect.withoutHeader()).columns()
                    : names;
        }
        try (RowSource source = open(Optional.empty())) {
            for (var row = source.next();
                    row.isPresent() && names.size() <= Csv.MAX_COLUMNS;
                    row = source.next()) {
                ImportResources.account().checkpoint();
                if (row.get() instanceof Row.NodeRow node
                        && names.addAll(node.values().keySet())
                        && suffice.test(names)) {
                    break;
                }
            }
        }
        return names;
    }

    /**
     * The bytes that were read, and the {@linkplain RowSource#notes notes} with the file's name.
     */
    record Scan(long bytes, List<String> notes) {}

    /** Passes every row, and whether it has {@linkplain RowSource#isBroken ended the reading}. */
    Scan scanRows(BiConsumer<Row, Boolean> consumer) {
        return scan(
                (part, isBroken) -> {
                    if (part instanceof RowBatch batch) {
                        for (int row = 0; row < batch.size(); row++) {
                            consumer.accept(batch.row(row), false);
                        }
                    } else {
                        consumer.accept((Row) part, isBroken);
                    }
                },
                (_, bytes) -> progress.read(name(), bytes, FileFormat.size(path).orElse(0)),
                Optional.empty());
    }

    /**
     * Like {@link #scanRows}, with batches if the format has them.
     *
     * @param reports gets the rows and bytes so far
     * @param shortRows gets the lines of rows with too few fields, which are invalid without it
     */
    Scan scan(
            BiConsumer<RowSource.Part, Boolean> consumer,
            Position reports,
            Optional<LongConsumer> shortRows) {
        return scan(consumer, reports, shortRows, CHARACTERS_FREE);
    }

    Scan scan(
            BiConsumer<RowSource.Part, Boolean> consumer,
            Position reports,
            Optional<LongConsumer> shortRows,
            long charactersFree) {
        boolean replacesNulls = !nulls.isEmpty() && isTyped();
        Map<String, @Nullable Object> partitions = partitions();
        try (RowSource source = open(shortRows)) {
            long rows = 0;
            long characters = 0;
            long nextRows = ROWS_PER_REPORT;
            long nextCharacters = CHARACTERS_PER_REPORT;
            long longest = 0;
            ResourceAccount account = ImportResources.account();
            long max = Math.max(charactersFree, EXPANSION_MAX * size());
            for (var part = source.nextPart(); part.isPresent(); part = source.nextPart()) {
                RowSource.Part whole = withPartitions(part.get(), partitions);
                long length = length(whole);
                if (length > longest) {
                    account.reserve(ROW_COPIES * (length - longest));
                    longest = length;
                }
                account.checkpoint();
                characters += length;
                if (characters > max) {
                    throw HedgerowException.of(
                            Failure.LIMIT_EXCEEDED,
                            "%s expands to more than %,d MiB: write a schema, and use 'hedgerow load'"
                                    .formatted(name(), max >> 20));
                }
                rows += part.get() instanceof RowBatch batch ? batch.size() : 1;
                if (rows >= nextRows || characters > nextCharacters) {
                    nextRows = rows + ROWS_PER_REPORT;
                    nextCharacters = characters + CHARACTERS_PER_REPORT;
                    reports.at(rows, source.bytesRead());
                }
                consumer.accept(replacesNulls ? withNulls(whole) : whole, source.isBroken());
            }
            account.release(ROW_COPIES * longest);
            return new Scan(
                    source.bytesRead(),
                    source.notes().stream().map(note -> name() + ": " + note).toList());
        }
    }

    /** Gets the progress within one file. */
    interface Position {
        void at(long rows, long bytes);
    }

    /** About the length of the values as text. A slot of a vector counts as one character. */
    private static long length(RowSource.Part part) {
        return switch (part) {
            case RowBatch batch ->
                    batch.bytes() - (long) Long.BYTES * batch.size() * batch.values().size();
            case Row.NodeRow row -> characters(row.values());
            default -> 0;
        };
    }

    /**
     * The values of the partition columns in the file's path. For a typed file, numbers and
     * booleans are parsed.
     */
    private Map<String, @Nullable Object> partitions() {
        var values = new LinkedHashMap<String, @Nullable Object>();
        Parts.columns(name)
                .forEach((column, text) ->
                        values.put(
                                column,
                                text == null || nulls.contains(text)
                                        ? null
                                        : isTyped() ? scalar(text) : text));
        return values;
    }

    private static Object scalar(String text) {
        Object value = JsonTree.parse(text).map(JsonTree::root).orElse(text);
        return (value instanceof Number || value instanceof Boolean)
                        && value.toString().equals(text)
                ? value
                : text;
    }

    /** Adds the partition columns that the file does not have itself. */
    private static RowSource.Part withPartitions(
            RowSource.Part part, Map<String, @Nullable Object> partitions) {
        if (partitions.isEmpty() || !(part instanceof RowBatch batch)) {
            return part instanceof Row.NodeRow row ? withPartitions(row, partitions) : part;
        }
        var values = new LinkedHashMap<>(batch.values());
        partitions.forEach((column, value) -> {
            var cells = new RawVector(column);
            while (cells.size() < batch.size()) {
                cells.add(value);
            }
            values.putIfAbsent(column, cells);
        });
        return batch.with(values);
    }

    private static Row.NodeRow withPartitions(
            Row.NodeRow row, Map<String, @Nullable Object> partitions) {
        if (partitions.isEmpty()) {
            return row;
        }
        var values = new LinkedHashMap<String, @Nullable Object>(row.values());
        partitions.forEach(values::putIfAbsent);
        return JsonObjects.node(row.place(), values);
    }

    /** The reader of CSV replaces the null words itself, because it knows what is quoted. */
    private RowSource.Part withNulls(RowSource.Part part) {
        return rewritten(
                part,
                _ -> true,
                (_, cell, _) -> cell instanceof String && nulls.contains(cell) ? null : cell);
    }

    interface Rewrite {
        @Nullable Object of(String column, Object cell, long line);
    }

    /** The rows with the values of some columns rewritten. */
    static RowSource.Part rewritten(
            RowSource.Part part, Predicate<String> columns, Rewrite rewrite) {
        if (part instanceof Row.NodeRow row) {
            var values = new LinkedHashMap<String, @Nullable Object>(row.values());
            values.replaceAll((column, cell) ->
                    cell != null && columns.test(column)
                            ? rewrite.of(column, cell, row.place().line())
                            : cell);
            return JsonObjects.node(row.place(), values);
        }
        if (!(part instanceof RowBatch batch)) {
            return part;
        }
        var values = new LinkedHashMap<>(batch.values());
        values.replaceAll((column, cells) ->
                columns.test(column) ? rewritten(column, cells, batch.lines(), rewrite) : cells);
        return batch.with(values);
    }

    private static RawVector rewritten(
            String column, RawVector cells, long[] lines, Rewrite rewrite) {
        var rewritten = new RawVector(cells.name());
        for (int row = 0; row < cells.size(); row++) {
            Object cell = cells.raw(row);
            Object value = cell == null ? null : rewrite.of(column, cell, lines[row]);
            if (Objects.equals(value, cell)) {
                rewritten.add(cells, row);
            } else {
                rewritten.add(value);
            }
        }
        return rewritten;
    }

    /** About the length of a value as text. */
    private static long characters(@Nullable Object value) {
        return switch (value) {
            case null -> 1;
            case String text -> 1 + text.length();
            case Map<?, ?> map -> characters(map.values());
            case RealList reals -> 1 + (long) Long.BYTES * reals.size();
            case Collection<?> values -> {
                long sum = 1;
                for (Object each : values) {
                    sum += characters(each);
                }
                yield sum;
            }
            default -> Long.BYTES;
        };
    }

    private long size() {
        try {
            return Files.size(path);
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "Cannot read " + path);
        }
    }

    /** The types that the file declares, by column. */
    Map<String, String> declaredTypes() {
        return format() == FileFormat.PARQUET
                ? header.renamedKeys(Parquet.declaredTypes(path, ImportResources.account()))
                : Map.of();
    }

    /** Whether the format tells strings from numbers and nulls, which CSV does not. */
    public boolean isTyped() {
        return format() != FileFormat.CSV;
    }

    FileFormat format() {
        return choice.isDeclared() ? FileFormat.JSON_LINES : FileFormat.of(path, dialect);
    }

    private RowSource open(Optional<LongConsumer> shortRows) {
        return choice.isDeclared()
                ? new BatchReader(path, name(), Optional.empty())
                : format().open(path, nulls, dialect, shortRows);
    }

    /** Whether it names its own encoding, so that the one of earlier files does not apply. */
    public boolean hasByteOrderMark() {
        try (var bytes = Compression.open(path())) {
            return TextDecoder.hasMark(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
