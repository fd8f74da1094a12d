package dev.hedgerow.imports.graph;

import dev.hedgerow.files.Compression;
import dev.hedgerow.files.Parquet;
import dev.hedgerow.files.RealList;
import dev.hedgerow.imports.column.ImportResources;
import dev.hedgerow.schema.TextValues;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The directory of {@code EXPORT DATABASE} in Kuzu and LadybugDB: {@code schema.cypher} has the
 * types, and {@code copy.cypher} the files, in CSV or Parquet.
 */
public final class KuzuExport {
    public static final String SCHEMA = "schema.cypher";
    public static final String COPY = "copy.cypher";

    private static final String NAME = "(`[^`]++`|\\w++)";
    private static final Pattern TABLE =
            Pattern.compile("CREATE (?:NODE|REL) TABLE (?:GROUP )?" + NAME + " ?\\((.*)\\);?");
    private static final Pattern COLUMN =
            Pattern.compile(
                    "PRIMARY KEY ?\\("
                            + NAME
                            + "\\)|FROM "
                            + NAME
                            + " TO "
                            + NAME
                            + "|"
                            + NAME
                            + " (\\w++)(\\((?:[^()]++|\\((?:[^()]++|\\([^()]*+\\))*+\\))*+\\))?((?:\\[[0-9]*+])*+)");
    private static final Pattern LOAD =
            Pattern.compile(
                    "COPY "
                            + NAME
                            + " ?(?:\\((.*?)\\) ?)?(?i:FROM) [\"'](?:[^\"']*/)?([^\"'/]++)[\"'](.*)");
    private static final Pattern OPTION = Pattern.compile("(\\w++) ?= ?(?:'([^']*+)'|(\\w++))");
    private static final int LINE_MAX = 64 << 10;
    private static final int TABLES_MAX = 1_000;

    private final GraphSink sink;
    private final Map<String, Table> tables = new HashMap<>();

    /**
     * @param types by column
     * @param key of nodes; empty for relationships
     * @param ends the pairs of tables of relationships, one after the other
     */
    private record Table(String name, Map<String, Type> types, String key, List<String> ends) {
        Type type(String column) {
            return types.getOrDefault(column, Type.UNKNOWN);
        }
    }

    /**
     * @param family the name without width or unit
     * @param element of a list that is not nested
     */
    private record Type(String name, String family, @Nullable Type element) {
        static final Type UNKNOWN = of("");

        static Type of(String name) {
            boolean isFlatList =
                    name.indexOf('[') > 0
                            && name.indexOf('[') == name.lastIndexOf('[')
                            && !name.matches("(STRUCT|MAP|UNION).*");
            return new Type(
                    name,
                    name.replaceFirst("^U?(INT(?=[0-9])|TIMESTAMP)\\w*$", "$1"),
                    isFlatList ? of(name.substring(0, name.indexOf('['))) : null);
        }
    }

    private KuzuExport(GraphSink sink) {
        this.sink = sink;
    }

    public static void read(List<GraphFile> files, GraphSink sink) {
        Map<String, GraphFile> byName =
                files.stream()
                        .collect(
                                Collectors.toMap(
                                        file -> Compression.plainName(file.name()),
                                        file -> file,
                                        (first, _) -> first));
        var export = new KuzuExport(sink);
        Objects.requireNonNull(byName.remove(SCHEMA)).lines(export::declare);
        GraphFile indexes = byName.remove("index.cypher");
        if (indexes != null) {
            indexes.lines(_ -> sink.note("The indexes of index.cypher are not created."));
        }
        Objects.requireNonNull(byName.remove(COPY)).lines(line -> export.copy(line, byName));
        byName.values().stream()
                .findAny()
                .ifPresent(file -> {
                    throw file.invalid(
                            1,
                            "copy.cypher does not name this file: leave the file out, or export the Kuzu database again");
                });
    }

    private static String name(String written) {
        return written.replace("`", "");
    }

    private static String bounded(String line) {
        if (line.length() > LINE_MAX) {
            throw new IllegalArgumentException("the line exceeds 64 KiB");
        }
        return line;
    }

    private void declare(String line) {
        Matcher table = TABLE.matcher(bounded(line));
        if (!table.matches()) {
            return;
        }
        var types = new LinkedHashMap<String, Type>();
        var ends = new ArrayList<String>();
        String key = "";
        for (MatchResult part : COLUMN.matcher(table.group(2)).results().toList()) {
            if (part.group(1) != null) {
                key = name(part.group(1));
            } else if (part.group(2) != null) {
                ends.addAll(List.of(name(part.group(2)), name(part.group(3))));
            } else {
                types.put(name(part.group(4)), Type.of(part.group(5) + part.group(7)));
            }
        }
        if (tables.size() >= TABLES_MAX
                || (key.isEmpty() ? ends.isEmpty() : !types.containsKey(key))) {
            throw new IllegalArgumentException(
                    "expected at most %,d tables, each with a primary key or with FROM and TO"
                            .formatted(TABLES_MAX));
        }
        ImportResources.account().reserve(16L * line.length());
        tables.put(name(table.group(1)), new Table(name(table.group(1)), types, key, ends));
        // older exports copy each pair as a table of its own
        for (int i = 0; ends.size() > 2 && i < ends.size(); i += 2) {
            String name = name(table.group(1));
            ImportResources.account().reserve(256L + 4L * name.length());
            tables.putIfAbsent(
                    String.join("_", name, ends.get(i), ends.get(i + 1)),
                    new Table(name, types, key, ends.subList(i, i + 2)));
        }
        if (!key.isEmpty()) {
            sink.unique(name(table.group(1)), key);
        }
    }

    private Table table(@Nullable String name) {
        Table table = tables.get(name);
        if (table == null) {
            throw new IllegalArgumentException(
                    "schema.cypher has no table '%.100s'".formatted(name));
        }
        return table;
    }

    private void copy(String line, Map<String, GraphFile> files) {
        Matcher load = LOAD.matcher(bounded(line));
        GraphFile file = load.matches() ? files.remove(load.group(3)) : null;
        if (file == null) {
            throw new IllegalArgumentException(
                    "expected COPY TABLE FROM \"FILE\", as Kuzu exports it, where FILE is among the imported files and is named only once");
        }
        Table table = table(name(load.group(1)));
        List<String> columns =
                load.group(2) == null
                        ? List.copyOf(table.types().keySet())
                        : Pattern.compile(NAME)
                                .matcher(load.group(2))
                                .results()
                                .map(each -> name(each.group()))
                                .toList();
        var options = new HashMap<String, String>();
        OPTION.matcher(load.group(4))
                .results()
                .forEach(each ->
                        options.put(
                                each.group(1).toLowerCase(Locale.ROOT),
                                Objects.toString(each.group(2), each.group(3))));
        List<Table> ends =
                table.key().isEmpty()
                        ? List.of(
                                table(options.getOrDefault("from", table.ends().get(0))),
                                table(options.getOrDefault("to", table.ends().get(1))))
                        : List.of();
        if (options.containsKey("quote") || options.containsKey("escape")) {
            throw new IllegalArgumentException(
                    "the CSV options 'quote' and 'escape' are not supported: export the Kuzu database without them");
        }
        if (load.group(3).endsWith(".parquet")) {
            sink.begin(file)
                    .rows(
                            _ -> Parquet.open(file.path(), ImportResources.account()),
                            row ->
                                    write(
                                            table,
                                            ends,
                                            columns,
                                            new ArrayList<>(row.values().values())));
        } else {
            boolean hasHeader = Boolean.parseBoolean(options.get("header"));
            sink.begin(file)
                    .records(
                            (options.getOrDefault("delim", "").replace("\\t", "\t") + ",")
                                    .charAt(0),
                            fields -> {
                                if (!hasHeader || file.line() > 1) {
                                    write(table, ends, columns, fields);
                                }
                            });
        }
    }

    private void write(Table table, List<Table> ends, List<String> columns, List<?> fields) {
        GraphFile.requireWidth(fields, ends.size() + columns.size());
        var properties = new HashMap<String, @Nullable Object>();
        for (int i = 0; i < columns.size(); i++) {
            properties.put(
                    columns.get(i), value(table.type(columns.get(i)), fields.get(ends.size() + i)));
        }
        if (ends.isEmpty()) {
            sink.node(id(table, properties.get(table.key())), List.of(table.name()), properties);
        } else {
            sink.relationship(
                    id(ends.get(0), fields.get(0)),
                    table.name(),
                    id(ends.get(1), fields.get(1)),
                    properties);
        }
    }

    private String id(Table table, @Nullable Object key) {
        Object typed = value(table.type(table.key()), key);
        if (typed == null) {
            throw new IllegalArgumentException("the key of %s is missing".formatted(table.name()));
        }
        return GraphSink.scoped(table.name(), typed);
    }

    /** Other types stay as the file has them. */
    private @Nullable Object value(Type type, @Nullable Object raw) {
        Type element = type.element();
        if (element != null && raw != null && !(raw instanceof RealList)) {
            List<?> elements = raw instanceof List<?> list ? list : elements(raw.toString());
            return elements.stream().<@Nullable Object>map(each -> value(element, each)).toList();
        }
        if (!(raw instanceof String text) || (text.isEmpty() && !type.name().equals("STRING"))) {
            return raw instanceof String ? null : raw;
        }
        try {
            return switch (type.family()) {
                case "INT", "SERIAL" ->
                        TextValues.guessed(text) instanceof Long number
                                ? (Object) number
                                : new BigInteger(text.substring(0, Math.min(text.length(), 41)));
                case "DECIMAL" -> PropertyValues.decimal(text);
                case "DOUBLE", "FLOAT" ->
                        Double.valueOf(text.replace("inf", "Infinity").replace("nan", "NaN"));
                case "BOOL", "BOOLEAN" ->
                        Optional.of(text)
                                .filter(word -> word.matches("(?i)true|false"))
                                .map(Boolean::valueOf)
                                .orElseThrow(NumberFormatException::new);
                case "DATE", "TIMESTAMP" -> TextValues.temporal(text);
                default -> text;
            };
        } catch (NumberFormatException | DateTimeException e) {
            throw new IllegalArgumentException(
                    "'%.40s' is not a valid %s".formatted(text, type.name()), e);
        }
    }

    private List<String> elements(String text) {
        if (!text.startsWith("[") || !text.endsWith("]")) {
            throw new IllegalArgumentException("expected a list, got '%.40s'".formatted(text));
        }
        sink.note(
                "Lists in this CSV have no quotes, so a comma in a string splits it. Parquet keeps them.");
        return text.length() == 2
                ? List.of()
                : List.of(text.substring(1, text.length() - 1).split(",", -1));
    }
}
