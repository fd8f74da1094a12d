package dev.hedgerow.imports.format;

import dev.hedgerow.files.Compression;
import dev.hedgerow.files.Csv;
import dev.hedgerow.files.CsvLayout;
import dev.hedgerow.files.GraphMl;
import dev.hedgerow.files.JsonObjects;
import dev.hedgerow.files.Parquet;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.TextDecoder;
import dev.hedgerow.imports.Dialect;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.ImportResources;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The format of a file, by its first bytes. Its name only decides what these leave open. */
public enum FileFormat {
    CSV,
    JSON_LINES,
    JSON_ARRAY,
    PARQUET,
    GRAPHML;

    private static final int HEAD_BYTES = 4096;
    private static final int SAMPLE_ROWS = 20;
    private static final int TITLE_LINES_MAX = 10;

    private static final Pattern XML = Pattern.compile("<(\\?xml|!--|!DOCTYPE|graphml|gexf|html)");
    private static final Pattern JSON = Pattern.compile("(\\[\\s*+)?\\{\\s*+\"[^\"]*+\"\\s*+:");
    private static final Pattern OPEN_OBJECT = Pattern.compile("\\{([^\\n]*[\\[{])?[ \\r]*\\n");
    private static final Pattern NUMBER_OR_DATE = Pattern.compile("-?[0-9][-0-9.,:/ TZ+]*");
    private static final Pattern PERIOD =
            Pattern.compile("(19|20)[0-9]{2}(-[0-9]{2}){0,2}|[0-9]+/[0-9]+/[0-9]+");

    /** What the first line of a CSV file looks like. */
    public enum FirstLine {
        HEADER,
        ROW,
        UNCLEAR
    }

    /**
     * @throws HedgerowException ROWS_INVALID with the name of a format that cannot be read
     */
    public static FileFormat of(Path path, Dialect dialect) {
        String name = name(path);
        String head = head(path).stripLeading();
        if (head.startsWith("PAR1\u0015") && !isPacked(path)) {
            return PARQUET;
        }
        ForeignFormats.reject(path, name, head);
        // Its reader says what is damaged.
        if (name.matches(".*\\.(parquet|pq)")
                && (head.startsWith("PAR1") || !ForeignFormats.canBeCsv(head))
                && !isPacked(path)) {
            return PARQUET;
        }
        boolean isXml = XML.matcher(head).lookingAt();
        if (name.endsWith(".graphml") || (isXml && head.contains("<graphml"))) {
            return GRAPHML;
        }
        if (isXml) {
            throw ForeignFormats.unsupported(
                    path, "XML, but neither GraphML nor GEXF: convert it to GraphML or CSV");
        }
        boolean isJson =
                name.matches(".*\\.(jsonl|ndjson|json)")
                        ? head.matches("(?s)[\\[{].*") || !ForeignFormats.canBeCsv(head)
                        : JSON.matcher(head).lookingAt();
        if (!isJson) {
            if (dialect.separator().isEmpty()) {
                ForeignFormats.rejectUnlessCsv(path, name, head);
            }
            return CSV;
        }
        if (OPEN_OBJECT.matcher(head).lookingAt()) {
            throw ForeignFormats.document(path);
        }
        return head.startsWith("[") ? JSON_ARRAY : JSON_LINES;
    }

    /** The name of a file in lower case, without {@code .gz} or {@code .zst}. */
    public static String name(Path path) {
        return Compression.plainName(String.valueOf(path.getFileName()).toLowerCase(Locale.ROOT));
    }

    /**
     * Opens a file of this format. The caller closes the source.
     *
     * @param shortRows see {@link Csv}
     */
    public RowSource open(
            Path path, Set<String> nulls, Dialect dialect, Optional<LongConsumer> shortRows) {
        OptionalLong size = size(path);
        return switch (this) {
            case PARQUET -> Parquet.open(path, ImportResources.account());
            case JSON_LINES -> JsonObjects.of(Compression.open(path), path.toString(), size);
            case JSON_ARRAY -> JsonObjects.ofArray(Compression.open(path), path.toString(), size);
            case GRAPHML -> GraphMl.of(Compression.open(path), path.toString(), size);
            case CSV -> {
                var words = new HashSet<>(nulls);
                // MySQL and PostgreSQL write \N for null, and no text has it
                words.addAll(List.of("", "\\N"));
                var layout =
                        CsvLayout.node(JsonObjects.TYPE + "=file")
                                .withFile(path)
                                .withNullWords(words);

                yield Csv.of(
                        layout,
                        Compression.open(path),
                        size,
                        new Csv.Options(
                                dialect.encoding(),
                                dialect.separator(),
                                dialect.header().filter(has -> !has).map(_ -> dialect.columns()),
                                shortRows,
                                dialect.skipLines().orElse(0),
                                dialect.skipTotals()));
            }
        };
    }

    /**
     * Compares the first line with the columns of numbers below it, like Python's {@code
     * csv.Sniffer}. Years and dates can also name columns, and pandas numbers them after an empty
     * field. A first line of strings is in doubt if one of them is also a value below it. With two
     * columns, it is a relationship.
     */
    public static FirstLine firstLine(Path path, Dialect dialect) {
        var first = new LinkedHashMap<String, String>();
        var numeric = new HashMap<String, Boolean>();
        var repeated = new HashSet<String>();
        boolean repeatsLine = false;
        try (RowSource source =
                CSV.open(path, Set.of(), dialect.withoutHeader(), Optional.of(_ -> {}))) {
            if (!(source.next().orElse(null) instanceof Row.NodeRow line)) {
                return FirstLine.HEADER;
            }
            line.values()
                    .forEach((column, cell) ->
                            first.put(column, Objects.toString(cell, "").strip()));
            for (int i = 0; i < SAMPLE_ROWS; i++) {
                if (source.next().orElse(null) instanceof Row.NodeRow row) {
                    repeatsLine |= row.values().equals(first);
                    row.values()
                            .forEach((column, cell) -> {
                                if (cell instanceof String text
                                        && !ColumnProfile.isNullWord(text)) {
                                    if (first.containsValue(text.strip())) {
                                        repeated.add(text.strip());
                                    }
                                    numeric.merge(
                                            column,
                                            NUMBER_OR_DATE.matcher(text.strip()).matches(),
                                            Boolean::logicalAnd);
                                }
                            });
                }
            }
        }
        List<String> above =
                first.entrySet().stream()
                        .filter(each ->
                                numeric.getOrDefault(
                                        each.getKey(),
                                        NUMBER_OR_DATE.matcher(each.getValue()).matches()))
                        .map(Map.Entry::getValue)
                        .filter(text -> !ColumnProfile.isNullWord(text))
                        .toList();
        if (above.isEmpty() && !repeated.isEmpty()) {
            // files that were concatenated repeat the whole header
            return first.size() == 2 && !repeatsLine ? FirstLine.ROW : FirstLine.UNCLEAR;
        }
        if (above.isEmpty() || !above.stream().allMatch(NUMBER_OR_DATE.asMatchPredicate())) {
            return FirstLine.HEADER;
        }
        return first.sequencedValues().getFirst().isEmpty()
                        || above.stream().allMatch(PERIOD.asMatchPredicate())
                ? FirstLine.UNCLEAR
                : FirstLine.ROW;
    }

    /**
     * The number of lines above the header of a CSV file, if its first line does not fit the rows
     * or has only one name, and a later one does and has several.
     */
    public static OptionalInt titleLines(Path path, Dialect dialect) {
        return isTable(path, dialect)
                ? OptionalInt.empty()
                : IntStream.rangeClosed(1, TITLE_LINES_MAX)
                        .filter(lines ->
                                isTable(path, dialect.skipping(lines))
                                        && firstLine(path, dialect.skipping(lines))
                                                == FirstLine.HEADER)
                        .findFirst();
    }

    /** Whether most of the first rows have all fields of the header, and more than one. */
    private static boolean isTable(Path path, Dialect dialect) {
        var shortLines = new HashSet<Long>();
        try (RowSource source = CSV.open(path, Set.of(), dialect, Optional.of(shortLines::add))) {
            List<Row> rows =
                    Stream.generate(source::next)
                            .limit(SAMPLE_ROWS)
                            .flatMap(Optional::stream)
                            .toList();
            long complete =
                    rows.stream()
                            .filter(row ->
                                    row instanceof Row.NodeRow node
                                            && node.values().size() > 1
                                            && !shortLines.contains(row.place().line()))
                            .count();
            return 2 * complete > rows.size();
        }
    }

    /** The size of a file's content; empty if it is packed. */
    public static OptionalLong size(Path path) {
        return isPacked(path) ? OptionalLong.empty() : OptionalLong.of(path.toFile().length());
    }

    private static boolean isPacked(Path path) {
        return !name(path).equalsIgnoreCase(String.valueOf(path.getFileName()));
    }

    /** The {@linkplain TextDecoder#head first bytes} of a file's content. */
    public static String head(Path path) {
        try (InputStream bytes = Compression.open(path)) {
            return TextDecoder.head(bytes, HEAD_BYTES);
        } catch (IOException e) {
            throw isPacked(path)
                    ? Compression.damaged(path, e)
                    : HedgerowException.ofFile(e, "Cannot read " + path);
        }
    }
}
