package dev.hedgerow.imports;

import dev.hedgerow.files.Row;
import dev.hedgerow.imports.InputFile.TableChoice;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.DecimalMark;
import dev.hedgerow.imports.column.ReferenceNames;
import dev.hedgerow.imports.column.ValueFormat;
import dev.hedgerow.imports.column.WordNames;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a file with the profiles of their columns, and the column that identifies a row.
 * Several files with the same columns, such as orders-2025.csv and orders-2026.csv, are one table.
 */
final class TableProfile {
    /** Names of columns that identify a row, after those that contain the name of the type. */
    private static final Set<String> KEY_WORDS =
            Set.of(
                    "id",
                    "key",
                    "code",
                    "uuid",
                    "guid",
                    "sku",
                    "iata",
                    "icao",
                    "isbn",
                    "ean",
                    "slug",
                    "number",
                    "no",
                    "nr",
                    "symbol",
                    "username",
                    "login",
                    "email",
                    "ref");

    private static final int NAMED_AFTER_TYPE = 100;
    private static final int NAMED_KEY = 40;
    private static final int FIRST_COLUMN = 20;

    private final String type;
    private final List<InputFile> files;
    private final Map<String, ColumnProfile> columns;
    private final long rows;
    private String shortType;

    private TableProfile(
            String type, List<InputFile> files, Map<String, ColumnProfile> columns, long rows) {
        this.type = type;
        this.shortType = type;
        this.files = List.copyOf(files);
        this.columns = columns;
        this.rows = rows;
    }

    /**
     * Reads the files.
     *
     * @param rowsBefore the rows of the tables before, for the limit
     */
    static TableProfile read(String type, List<InputFile> files, long rowsBefore) {
        var columns = new LinkedHashMap<String, ColumnProfile>();
        long[] rows = {0};
        for (InputFile file : files) {
            BiConsumer<ColumnProfile, @Nullable Object> add =
                    file.isTyped() ? ColumnProfile::addTyped : ColumnProfile::add;
            file.read(row -> {
                if (rowsBefore + ++rows[0] > InputFile.ROWS_MAX) {
                    throw HedgerowException.of(
                            Failure.LIMIT_EXCEEDED,
                            "The files have more than %,d rows: write a schema, and use 'hedgerow load'"
                                    .formatted(InputFile.ROWS_MAX));
                }
                row.values()
                        .forEach((name, value) ->
                                add.accept(
                                        columns.computeIfAbsent(name, ColumnProfile::new), value));
            });
            file.leftOut().forEach(columns::remove);
            file.declaredTypes()
                    .forEach((column, declared) ->
                            Optional.ofNullable(columns.get(column))
                                    .ifPresent(profile -> profile.setDeclaredType(declared)));
            file.choice()
                    .types()
                    .forEach((column, chosen) ->
                            Optional.ofNullable(columns.get(column))
                                    .ifPresent(profile -> profile.setType(chosen)));
        }
        files.getFirst()
                .dialect()
                .dayFirst()
                .ifPresent(order -> columns.values().forEach(column -> column.setDayFirst(order)));
        shareDecimalMark(columns.values(), files.getFirst().decimalMark());
        return new TableProfile(type, files, columns, rows[0]);
    }

    /** The given decimal mark, or else one that the columns agree on, decides what 1.000 is. */
    private static void shareDecimalMark(
            Collection<ColumnProfile> columns, Optional<Character> given) {
        Set<DecimalMark> marks = EnumSet.noneOf(DecimalMark.class);
        given.ifPresentOrElse(
                mark -> marks.add(mark == ',' ? DecimalMark.COMMA : DecimalMark.POINT),
                () -> columns.forEach(column -> column.decimalMark().ifPresent(marks::add)));
        if (marks.size() == 1) {
            marks.forEach(mark -> columns.forEach(column -> column.setFileMark(mark)));
        }
    }

    /** The nodes of a type that a graph has. Only their key is known. */
    static TableProfile known(String type, ColumnProfile key) {
        return new TableProfile(type, List.of(), Map.of(key.name(), key), key.values());
    }

    /** The same table for rows of another type. */
    TableProfile withType(String name) {
        return new TableProfile(name, files, columns, rows);
    }

    /** The name for the type of the rows. */
    String type() {
        return type;
    }

    /** The name for a new type: without what the names of most files have in common. */
    String shortType() {
        return shortType;
    }

    void setShortType(String name) {
        shortType = name;
    }

    List<InputFile> files() {
        return files;
    }

    /** What is decided about the rows. The files of a table share it. */
    TableChoice choice() {
        return files.isEmpty() ? TableChoice.NONE : files.getFirst().choice();
    }

    /** The names of the files, for people. */
    String name() {
        return String.join(", ", files.stream().map(InputFile::name).toList());
    }

    /** Passes all rows to the consumer. */
    void read(Consumer<Row.NodeRow> consumer) {
        files.forEach(file -> file.read(consumer));
    }

    long rows() {
        return rows;
    }

    List<ColumnProfile> columns() {
        return List.copyOf(columns.values());
    }

    Optional<ColumnProfile> column(String name) {
        return Optional.ofNullable(columns.get(name));
    }

    boolean hasNulls(ColumnProfile column) {
        return column.values() < rows;
    }

    /** The column whose values identify the rows, if there is one. */
    Optional<ColumnProfile> key() {
        return columns.values().stream()
                .filter(this::canBeKey)
                .filter(column -> score(column) > 0)
                .max(Comparator.comparingInt(this::score).thenComparing(this::isEarlier));
    }

    private int isEarlier(ColumnProfile one, ColumnProfile other) {
        List<ColumnProfile> order = columns();
        return order.indexOf(other) - order.indexOf(one);
    }

    private boolean canBeKey(ColumnProfile column) {
        boolean keyable =
                column.format()
                        .filter(f ->
                                f == ValueFormat.TEXT
                                        || f == ValueFormat.INTEGER
                                        || f == ValueFormat.DATE)
                        .isPresent();
        boolean isNumber = column.doubt().isPresent() && !isNamedAsKey(column);
        return keyable
                && !isNumber
                && !column.shapes().areLists()
                && column.distinct().isPresent()
                && !hasNulls(column);
    }

    private int score(ColumnProfile column) {
        List<String> words = WordNames.words(column.name());
        int score = isOwn(column) ? NAMED_AFTER_TYPE : 0;
        if (words.equals(List.of("id"))) {
            score += 2 * NAMED_AFTER_TYPE;
        } else if (!words.isEmpty() && KEY_WORDS.contains(words.getLast())) {
            score += words.size() == 1 ? NAMED_AFTER_TYPE : NAMED_KEY;
        }
        boolean first = columns().getFirst() == column;
        // repeated values are a mistake only where the name says that the column is a key
        return column.repeated() > 0 && score < NAMED_AFTER_TYPE
                ? 0
                : score + (first ? FIRST_COLUMN : 0);
    }

    /** Whether the name says that the column is a key of something. */
    boolean isNamedAsKey(ColumnProfile column) {
        return score(column) >= NAMED_KEY;
    }

    /** Whether the column's name is that of the table's type with a word such as id. */
    boolean isOwn(ColumnProfile column) {
        return ReferenceNames.names(column.name(), shortType)
                && ReferenceNames.endsAsKey(column.name());
    }
}
