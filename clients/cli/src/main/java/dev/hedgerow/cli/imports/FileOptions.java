package dev.hedgerow.cli.imports;

import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.imports.Dialect;
import dev.hedgerow.imports.GraphFormat;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.imports.InputFile.TableChoice;
import dev.hedgerow.imports.InputFile.TableColumn;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options of {@code import} that say how files are written, and what their columns refer to.
 */
final class FileOptions {
    /** The values of {@code --date-order}. */
    enum DateOrder {
        DMY,
        MDY
    }

    @Option(names = "--ref", paramLabel = "FILE.COLUMN,…=TARGET")
    List<String> references = new ArrayList<>();

    @Option(names = "--key", paramLabel = "FILE=COLUMN,…")
    List<String> keys = new ArrayList<>();

    @Option(names = "--string", paramLabel = "FILE.COLUMN,…")
    List<String> strings = new ArrayList<>();

    @Option(names = "--relationship", paramLabel = "TYPE=FILE:from=column,to=column[,…]")
    List<String> edges = new ArrayList<>();

    @Option(names = "--node", paramLabel = "TYPE=FILE[:property=column,…]")
    List<String> nodes = new ArrayList<>();

    @Option(names = "--header", negatable = true)
    @Nullable Boolean header;

    @Option(names = "--columns", paramLabel = "[FILE=]NAME,…")
    List<String> columns = new ArrayList<>();

    @Option(names = "--encoding", paramLabel = "NAME")
    @Nullable String encoding;

    @Option(names = "--separator", paramLabel = "CHARACTER|tab")
    @Nullable String separator;

    @Option(names = "--date-order", paramLabel = "dmy|mdy")
    @Nullable DateOrder dateOrder;

    @Option(names = "--date-format", paramLabel = "FILE.COLUMN,…=PATTERN")
    List<String> dateFormats = new ArrayList<>();

    @Option(names = "--time-zone", paramLabel = "ZONE")
    @Nullable String timeZone;

    @Option(names = "--skip-lines", paramLabel = "N")
    @Nullable Integer skipLines;

    @Option(names = "--skip-totals", negatable = true)
    @Nullable Boolean skipTotals;

    @Option(names = "--skip-bad-rows")
    boolean skipBadRows;

    @Option(names = "--pad-short-rows")
    boolean padShortRows;

    @Option(names = "--by", paramLabel = "LABEL=PROPERTY")
    Map<String, String> by = new LinkedHashMap<>();

    @Option(names = "--caption", paramLabel = "TYPE=PROPERTY")
    Map<String, String> captions = new LinkedHashMap<>();

    List<TypedFile> typedFiles() {
        return Stream.concat(
                        nodes.stream().map(each -> TypedFile.parse(true, each)),
                        edges.stream().map(each -> TypedFile.parse(false, each)))
                .toList();
    }

    boolean isGiven() {
        return !by.isEmpty() || separator != null || isGivenBesidesSeparator();
    }

    boolean isGivenBesidesSeparator() {
        return isOnlyForCsv()
                || !Stream.of(references, nodes, keys, edges, strings, dateFormats)
                        .allMatch(Collection::isEmpty)
                || dateOrder != null
                || timeZone != null
                || skipBadRows
                || padShortRows
                || !captions.isEmpty();
    }

    /** The format of the files, unless they are tables. */
    Optional<GraphFormat> format(List<InputFile> files) {
        List<Path> paths = files.stream().map(InputFile::path).toList();
        return GraphFormat.of(paths)
                .filter(each ->
                        !each.canBeTable()
                                || !(each.takesSeparator(paths) ? isOnlyForCsv() : isForCsv()));
    }

    private boolean isForCsv() {
        return separator != null || isOnlyForCsv();
    }

    private boolean isOnlyForCsv() {
        return header != null
                || encoding != null
                || skipLines != null
                || skipTotals != null
                || !columns.isEmpty();
    }

    /** The files with these options. */
    List<InputFile> apply(List<InputFile> files) {
        // A byte order mark contradicts --encoding only if the option can apply to no other file.
        boolean hasUnmarked =
                encoding != null
                        && files.stream()
                                .anyMatch(file ->
                                        dialect(file, files, false).encoding().isPresent()
                                                && !file.hasByteOrderMark());
        List<InputFile> applied =
                files.stream()
                        .map(file ->
                                file.with(choice(file, files), dialect(file, files, hasUnmarked)))
                        .toList();
        if (isForCsv() && applied.stream().allMatch(InputFile::isTyped)) {
            throw UsageErrors.of(
                    "--separator, --header, --columns, --skip-lines, --skip-totals and --encoding apply only to CSV files, but none was given");
        }
        return applied;
    }

    private Dialect dialect(InputFile file, List<InputFile> files, boolean hasUnmarked) {
        var shared =
                new Dialect(
                        Optional.ofNullable(encoding)
                                .map(Dialect::charset)
                                .filter(_ -> !hasUnmarked || !file.hasByteOrderMark()),
                        Optional.ofNullable(separator).map(Dialect::separatorOf),
                        Optional.ofNullable(header),
                        List.of(),
                        Optional.ofNullable(dateOrder).map(DateOrder.DMY::equals),
                        skipBadRows,
                        padShortRows,
                        Optional.ofNullable(skipLines),
                        Optional.ofNullable(skipTotals),
                        Map.of(),
                        Optional.ofNullable(timeZone).map(Dialect::zone));
        InputFile read = file.withShared(shared);
        boolean isCsv = !read.isTyped();
        List<String> names = List.of();
        for (String option : columns) {
            int equals = option.indexOf('=');
            if (equals < 0
                    ? isCsv
                    : means(
                            new TableColumn(option.substring(0, equals), Optional.empty()),
                            file,
                            files)) {
                names = List.of(option.substring(equals + 1).split(",", -1));
            }
        }
        return read.dialect()
                .with(
                        names,
                        byColumn(dateFormats, "PATTERN, such as shops.opened=d/M/yy", read, files));
    }

    private TableChoice choice(InputFile file, List<InputFile> files) {
        return file.choice()
                .withKey(columns(keys, file, files))
                .withReferences(references(file, files))
                .withTypes(types(file, files));
    }

    private Map<String, String> types(InputFile file, List<InputFile> files) {
        var types = new HashMap<String, String>();
        for (String option : strings) {
            TableColumn source = TableColumn.parse(option);
            String list =
                    source.column()
                            .orElseThrow(() ->
                                    UsageErrors.of(
                                            "Invalid column '%s': expected FILE.COLUMN"
                                                    .formatted(option)));
            if (means(source, file, files)) {
                split(list, file).forEach(column -> types.put(column, "String"));
            }
        }
        return types;
    }

    private static List<String> columns(
            List<String> options, InputFile file, List<InputFile> files) {
        List<String> columns = List.of();
        for (String option : options) {
            String[] sides = option.split("=", 2);
            if (sides.length < 2) {
                throw UsageErrors.of(
                        "Invalid column list '%s': expected FILE=COLUMN,…".formatted(option));
            }
            if (means(new TableColumn(sides[0], Optional.empty()), file, files)) {
                if (!columns.isEmpty()) {
                    throw twice(file.name());
                }
                columns = split(sides[1], file);
            }
        }
        return columns;
    }

    private static RuntimeException twice(String subject) {
        return UsageErrors.of("Conflicting options for %s: specify only one".formatted(subject));
    }

    /** A comma separates columns, unless one has it in its name. */
    private static List<String> split(String list, InputFile file) {
        return list.contains(",") && !file.columns().contains(list)
                ? List.of(list.split(",", -1))
                : List.of(list);
    }

    private Map<String, TableColumn> references(InputFile file, List<InputFile> files) {
        var chosen = new HashMap<>(file.choice().references());
        byColumn(references, "TARGET, such as payments.order_id=orders", file, files)
                .forEach((column, target) -> {
                    if (chosen.put(column, TableColumn.parse(target)) != null) {
                        throw twice(column);
                    }
                });
        return chosen;
    }

    /** The values that options of the form {@code FILE.COLUMN,…=VALUE} give to a file's columns. */
    private static Map<String, String> byColumn(
            List<String> options, String value, InputFile file, List<InputFile> files) {
        var values = new LinkedHashMap<String, String>();
        for (String option : options) {
            String[] sides = option.split("=", 2);
            TableColumn source = TableColumn.parse(sides[0]);
            if (sides.length < 2 || source.column().isEmpty()) {
                throw UsageErrors.of(
                        "Invalid option '%s': expected FILE.COLUMN=%s".formatted(option, value));
            }
            if (means(source, file, files)) {
                for (String column : split(source.column().get(), file)) {
                    if (values.put(column, sides[1]) != null) {
                        throw twice(column);
                    }
                }
            }
        }
        return values;
    }

    /** Whether a name is that of the file's table. */
    private static boolean means(TableColumn name, InputFile file, List<InputFile> files) {
        List<String> found =
                name.among(files, each -> List.of(each.name())).stream()
                        .map(InputFile::typeName)
                        .distinct()
                        .toList();
        if (found.size() != 1) {
            throw UsageErrors.of(
                    "'%s' must match exactly one of the input files %s"
                            .formatted(name.table(), files.stream().map(InputFile::name).toList()));
        }
        return found.contains(file.typeName());
    }
}
