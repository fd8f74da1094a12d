package dev.hedgerow.imports;

import dev.hedgerow.files.Csv;
import dev.hedgerow.files.CsvLayout;
import dev.hedgerow.files.JsonObjects;
import dev.hedgerow.files.Parquet;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.imports.column.ImportResources;
import dev.hedgerow.imports.column.WordNames;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.Violation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * A file whose rows have named columns: CSV, Parquet, or JSONL with an object on each line.
 *
 * @param targets property to column, for columns that become a property of another name
 * @param leftOut the columns to leave out
 * @param nulls words that mean null in every column, also in text
 * @param decimalMark the point or the comma, for numbers such as 1.000 that can have either; empty
 *     if the other columns decide
 * @param choice decisions about the rows
 * @param progress receives the progress of each reading
 */
public record InputFile(
        Path path,
        Map<String, String> targets,
        Set<String> leftOut,
        Set<String> nulls,
        Optional<Character> decimalMark,
        TableChoice choice,
        Progress progress) {
    /** The most rows of all files together. */
    public static final long ROWS_MAX = 5_000_000;

    /**
     * The values of a file have at most this many characters, or {@link #EXPANSION_MAX} for each
     * byte.
     */
    private static final long CHARACTERS_FREE = 1L << 30;

    private static final int EXPANSION_MAX = 100;

    /** The bytes for each character of a row, in the buffers that read and write it. */
    private static final int ROW_COPIES = 6;

    private static final int CHARACTERS_PER_REPORT = 8 << 20;
    private static final int SAMPLE_CHARACTERS_MAX = 1 << 20;
    private static final int PROBLEMS_MAX = 1000;
    private static final int ROWS_PER_REPORT = 1000;
    private static final String TYPE = "Row";
    private static final Pattern PARQUET = Pattern.compile("(?i).*\\.(parquet|pq)(\\.gz)?");
    private static final Pattern JSON = Pattern.compile("(?i).*\\.(jsonl|ndjson|json)(\\.gz)?");

    /** MySQL and PostgreSQL write it for null, and no text has it. */
    private static final String DATABASE_NULL = "\\N";

    /**
     * Decisions about the table of a file. They take the place of what the proposal would find.
     *
     * @param type the name of the rows' type
     * @param isNode whether the rows are nodes, also if each of them only connects two others
     * @param key columns; empty to search a key
     * @param types column to type in the schema language
     * @param edges column with references to the name of the edge type
     */
    public record TableChoice(
            Optional<String> type,
            boolean isNode,
            List<String> key,
            Map<String, String> types,
            Map<String, String> edges) {
        /** No decision. */
        public static final TableChoice NONE =
                new TableChoice(Optional.empty(), false, List.of(), Map.of(), Map.of());

        public TableChoice {
            key = List.copyOf(key);
            types = Map.copyOf(types);
            edges = Map.copyOf(edges);
        }
    }

    /** Receives the progress of a reading. A file is read several times. An exception ends it. */
    public interface Progress {
        /** Ignores the progress. */
        Progress NONE = (_, _, _) -> {};

        /**
         * @param total the size of the file, 0 if it is not known
         */
        void read(String file, long bytes, long total);
    }

    public InputFile {
        targets = Map.copyOf(targets);
        leftOut = Set.copyOf(leftOut);
        nulls = Set.copyOf(nulls);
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
        return new InputFile(path, targets, leftOut, nulls, Optional.of(mark), choice, progress);
    }

    /** The file's name without its folder. */
    public String name() {
        return String.valueOf(path.getFileName());
    }

    /** The name that a type of its rows gets. */
    public String typeName() {
        return WordNames.type(name());
    }

    /** The first rows, with the columns that are left out. Invalid rows are not among them. */
    public List<Map<String, @Nullable Object>> first(int rows) {
        List<Map<String, @Nullable Object>> first = new ArrayList<>();
        try (RowSource source = open()) {
            var row = source.next();
            long characters = 0;
            while (row.isPresent() && first.size() < rows && characters < SAMPLE_CHARACTERS_MAX) {
                if (row.get() instanceof Row.NodeRow values) {
                    first.add(values.values());
                    characters += characters(values.values());
                }
                row = source.next();
            }
        }
        return first;
    }

    /** The names of the columns in the first row. */
    Set<String> columns() {
        try (RowSource source = open()) {
            return source.next().orElse(null) instanceof Row.NodeRow row
                    ? row.values().keySet()
                    : Set.of();
        }
    }

    /**
     * Passes all rows to the consumer.
     *
     * @throws HedgerowException {@code ROWS_INVALID} with the problems if the file is damaged
     */
    void read(Consumer<Row.NodeRow> consumer) {
        List<Violation> problems = new ArrayList<>();
        try (RowSource source = open()) {
            long rows = 0;
            long characters = 0;
            long reported = 0;
            long longest = 0;
            ResourceAccount account = ImportResources.account();
            long max = Math.max(CHARACTERS_FREE, EXPANSION_MAX * size());
            for (var row = source.next(); row.isPresent(); row = source.next()) {
                long length =
                        row.get() instanceof Row.NodeRow values ? characters(values.values()) : 0;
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
                if (++rows % ROWS_PER_REPORT == 0
                        || characters - reported > CHARACTERS_PER_REPORT) {
                    reported = characters;
                    progress.read(name(), source.bytesRead(), source.bytesTotal().orElse(0));
                }
                switch (row.get()) {
                    case Row.NodeRow values -> consumer.accept(withNulls(values));
                    case Row.BadRow bad when problems.size() < PROBLEMS_MAX ->
                            problems.add(bad.violation());
                    default -> {}
                }
            }
            account.release(ROW_COPIES * longest);
        }
        if (!problems.isEmpty()) {
            throw HedgerowException.refused(
                    Failure.ROWS_INVALID, "%s has invalid rows".formatted(path), problems);
        }
    }

    /** The reader of CSV replaces the null words itself, because it knows what is quoted. */
    private Row.NodeRow withNulls(Row.NodeRow row) {
        if (nulls.isEmpty() || !isTyped()) {
            return row;
        }
        var values = new LinkedHashMap<String, @Nullable Object>(row.values());
        values.replaceAll(
                (_, cell) -> cell instanceof String text && nulls.contains(text) ? null : cell);
        return new Row.NodeRow(
                row.place(),
                RowOperation.DEFAULT,
                row.type(),
                Optional.empty(),
                Optional.empty(),
                values);
    }

    /** About the length of a value as text. */
    private static long characters(@Nullable Object value) {
        return switch (value) {
            case null -> 1;
            case String text -> 1 + text.length();
            case Map<?, ?> map -> characters(map.values());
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

    /** The types that the file declares for strings and exact numbers, by column. */
    Map<String, String> declaredTypes() {
        return isParquet() ? Parquet.declaredTypes(path, ImportResources.account()) : Map.of();
    }

    /** Whether the format tells strings from numbers and nulls, which CSV does not. */
    boolean isTyped() {
        return isParquet() || isJson();
    }

    private boolean isJson() {
        return JSON.matcher(name()).matches();
    }

    private boolean isParquet() {
        return PARQUET.matcher(name()).matches();
    }

    private RowSource open() {
        boolean json = isJson();
        Set<String> words = new HashSet<>(nulls);
        words.addAll(List.of("", DATABASE_NULL));
        var layout = CsvLayout.node(TYPE + "=file").withFile(path).withNullWords(words);
        if (isParquet()) {
            return Parquet.open(path, ImportResources.account());
        }
        if (!name().toLowerCase(Locale.ROOT).endsWith(".gz")) {
            return json ? JsonObjects.open(path) : Csv.open(layout);
        }
        InputStream unpacked = unpacked();
        return json
                ? JsonObjects.of(unpacked, path.toString(), OptionalLong.empty())
                : Csv.of(layout, unpacked, OptionalLong.empty());
    }

    private InputStream unpacked() {
        try {
            return new GZIPInputStream(Files.newInputStream(path), 1 << 16);
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e, Failure.INPUT_OUTPUT, "Cannot read %s as a gzip file".formatted(path));
        }
    }
}
