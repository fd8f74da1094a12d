package dev.hedgerow.imports;

import dev.hedgerow.files.Parts;
import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.imports.InputFile.TableChoice;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.CompositeKey;
import dev.hedgerow.imports.column.DecimalMark;
import dev.hedgerow.imports.column.ImportResources;
import dev.hedgerow.imports.column.ReferenceNames;
import dev.hedgerow.imports.column.ValueFormat;
import dev.hedgerow.imports.column.WordNames;
import dev.hedgerow.imports.format.FileFormat;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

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
    private final List<Spool> spools;
    private final List<InputFile> files;
    private final TableChoice sharedChoice;
    private final Map<String, ColumnProfile> columns;
    private final Map<String, ColumnProfile> composites = new HashMap<>();
    private final long rows;
    private String shortType;

    private TableProfile(
            String type, List<Spool> spools, Map<String, ColumnProfile> columns, long rows) {
        this.type = type;
        this.shortType = type;
        this.spools = List.copyOf(spools);
        this.files = spools.stream().map(Spool::file).toList();
        this.sharedChoice =
                files.stream()
                        .map(InputFile::choice)
                        .filter(each -> each.type().isPresent())
                        .findFirst()
                        .orElse(files.isEmpty() ? TableChoice.NONE : files.getFirst().choice());
        this.columns = columns;
        this.rows = rows;
    }

    /** Profiles the columns of the files. */
    static TableProfile of(String type, List<Spool> spools) {
        var columns = new LinkedHashMap<String, ColumnProfile>();
        long[] rows = {0};
        for (Spool spool : spools) {
            InputFile file = spool.file();
            boolean isTyped = file.isTyped();
            var _ =
                    spool.read(
                            "types",
                            Optional.empty(),
                            batch -> {
                                rows[0] += batch.size();
                                batch.values()
                                        .forEach((name, cells) ->
                                                columns.computeIfAbsent(name, ColumnProfile::new)
                                                        .add(cells, isTyped));
                                return true;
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
        InputFile first = spools.getFirst().file();
        first.dialect()
                .dayFirst()
                .ifPresent(order -> columns.values().forEach(column -> column.setDayFirst(order)));
        if (hasSemicolons(first, columns.keySet())) {
            columns.values().forEach(ColumnProfile::expectComma);
        }
        shareDecimalMark(columns.values(), first.decimalMark());
        var table = new TableProfile(type, spools, columns, rows[0]);
        first.dialect()
                .timeZone()
                .ifPresent(zone ->
                        columns.values().forEach(column -> column.setZone(zone, table.name())));
        first.choice()
                .references()
                .forEach((name, target) ->
                        table.column(name)
                                .filter(_ -> target.isList())
                                .ifPresent(column ->
                                        column.shapes()
                                                .splitAt(
                                                        target.separator()
                                                                .filter(each -> !each.isEmpty())
                                                                .orElseGet(() ->
                                                                        table.separator(column)))));
        return table;
    }

    /**
     * The separator of a column's lists. Their elements can have commas, so a rarer semicolon wins.
     */
    String separator(ColumnProfile column) {
        var counts = new long[Byte.MAX_VALUE + 1];
        read(
                ReferenceSearch.STEP,
                List.of(column.name()),
                batch -> {
                    RawVector cells = cells(batch, column.name());
                    for (int row = 0; row < cells.size(); row++) {
                        if (cells.kind(row) == RawVector.Kind.TEXT) {
                            for (int at = cells.textFrom(row); at < cells.textTo(row); at++) {
                                counts[Math.max(0, cells.text()[at])]++;
                            }
                        }
                    }
                });
        return counts['|'] > 0 ? "|" : 3 * counts[';'] > counts[','] ? ";" : ",";
    }

    private static boolean hasSemicolons(InputFile file, Set<String> columns) {
        return !file.isTyped()
                && file.dialect()
                        .separator()
                        .map(each -> each == ';')
                        .orElseGet(() ->
                                FileFormat.head(file.path())
                                                .lines()
                                                .skip(file.dialect().skipLines().orElse(0))
                                                .dropWhile(String::isBlank)
                                                .limit(1)
                                                .anyMatch(line -> line.contains(";"))
                                        && columns.stream().noneMatch(name -> name.contains(";")));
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

    /** Whether the strings of a column are exact, unlike those of CSV. */
    boolean hasStrings(String name) {
        ColumnProfile column = columns.get(name);
        return column != null && column.hasStrings();
    }

    /** The same table for rows of another type. */
    TableProfile withType(String name) {
        return new TableProfile(name, spools, columns, rows);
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
        return sharedChoice;
    }

    private void requireSame(String what, Stream<?> chosen) {
        List<?> all = chosen.distinct().toList();
        if (all.size() > 1 && !sharedChoice.isDeclared()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Cannot import %s with different %s %s: files with the same columns and similar names form one table. Give the files unrelated names, or use 'hedgerow load'"
                            .formatted(name(), what, all));
        }
    }

    /**
     * Fails unless the files agree, and the chosen key and ends are columns with values, or
     * composite references.
     */
    void checkChoice() {
        requireSame("types", files.stream().flatMap(file -> file.choice().type().stream()));
        requireSame(
                "time zones",
                files.stream()
                        .map(file ->
                                file.dialect().timeZone().map(Object::toString).orElse("none")));
        requireSame(
                "endpoints",
                files.stream().map(file -> file.choice().ends()).filter(ends -> !ends.isEmpty()));
        TableChoice choice = choice();
        choice.references()
                .forEach((name, target) -> {
                    if ((target.isList() || target.column().isPresent())
                            && referring(name).filter(ColumnProfile::isComposite).isPresent()) {
                        throw ReferenceSearch.invalid(
                                this,
                                name,
                                target,
                                "a composite reference (a+b) must name only a file or type, without a column or brackets, got "
                                        + target.text());
                    }
                });
        List<String> names =
                columns().stream()
                        .filter(each -> each.format().isPresent())
                        .map(ColumnProfile::name)
                        .toList();
        for (String name : Stream.concat(choice.key().stream(), choice.ends().stream()).toList()) {
            boolean isCompositeEnd =
                    !choice.key().contains(name)
                            && choice.references().containsKey(name)
                            && referring(name).filter(ColumnProfile::isComposite).isPresent();
            if (!names.contains(name) && !isCompositeEnd && rows > 0 && !choice.isDeclared()) {
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "%s has no column '%s' with values for its key or its endpoints: choose among %s"
                                .formatted(name(), name, names));
            }
        }
    }

    /**
     * Whether a user has named a property for a column, so that it has one even if it is a
     * reference.
     */
    boolean isMapped(String column) {
        // Mapping a renamed column to its first name only answers the rename.
        return files.stream()
                .anyMatch(file ->
                        file.targets().containsValue(column)
                                && !(column.equals(file.targets().get(column))
                                        && file.header().renamed().containsValue(column)));
    }

    /** What the first file calls a column, for messages. */
    String inFile(String column) {
        return files.isEmpty() ? column : files.getFirst().header().inFile(column);
    }

    /** The names of the files, for people. */
    String name() {
        return Parts.tables(files.stream().map(InputFile::name).toList());
    }

    /**
     * Passes some columns of all rows to the consumer.
     *
     * @param step names the pass in the progress
     */
    void read(String step, Collection<String> names, Consumer<RowBatch> consumer) {
        var _ =
                readWhile(
                        step,
                        names,
                        batch -> {
                            consumer.accept(batch);
                            return true;
                        });
    }

    /** Like {@link #read} while the consumer returns true. Returns whether it always has. */
    boolean readWhile(String step, Collection<String> names, Predicate<RowBatch> consumer) {
        Set<String> wanted = new LinkedHashSet<>(names);
        List<ColumnProfile> joined =
                wanted.stream().filter(composites::containsKey).map(composites::get).toList();
        joined.forEach(each -> each.parts().forEach(part -> wanted.add(part.name())));
        Predicate<RowBatch> reader =
                joined.isEmpty() ? consumer : batch -> passJoined(batch, joined, consumer);
        return spools.stream().allMatch(spool -> spool.read(step, Optional.of(wanted), reader));
    }

    /** Each composite column copies its parts, which many can share, so it is charged itself. */
    private static boolean passJoined(
            RowBatch batch, List<ColumnProfile> joined, Predicate<RowBatch> consumer) {
        long bytes =
                joined.stream()
                        .flatMap(each -> each.parts().stream())
                        .mapToLong(part -> InputFile.ROW_COPIES * cells(batch, part.name()).bytes())
                        .sum();
        ImportResources.account().reserve(bytes);
        try {
            return consumer.test(withComposites(batch, joined));
        } finally {
            ImportResources.account().release(bytes);
        }
    }

    private static RowBatch withComposites(RowBatch batch, List<ColumnProfile> joined) {
        var values = new LinkedHashMap<>(batch.values());
        for (ColumnProfile column : joined) {
            var parts = column.parts().stream().map(part -> cells(batch, part.name())).toList();
            values.put(column.name(), CompositeKey.join(column.name(), parts));
        }
        return batch.with(values);
    }

    /** A column that was {@linkplain #read read}. */
    static RawVector cells(RowBatch batch, String column) {
        return Objects.requireNonNull(batch.values().get(column));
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

    /** The column of a reference. Unless a header has that name, {@code a+b} is composite. */
    Optional<ColumnProfile> referring(String name) {
        List<String> names = List.of(name.split("\\+", columns.size() + 1));
        List<ColumnProfile> parts =
                names.stream().distinct().flatMap(each -> column(each).stream()).toList();
        return columns.containsKey(name) || parts.size() < names.size()
                ? column(name)
                : Optional.of(
                        composites.computeIfAbsent(
                                name, _ -> ColumnProfile.composite(name, parts)));
    }

    boolean hasNulls(ColumnProfile column) {
        return column.values() < rows;
    }

    /** The column whose values identify the rows, if there is one. */
    Optional<ColumnProfile> key() {
        boolean isFirstUnique =
                columns.values().stream()
                        .limit(1)
                        .anyMatch(first -> canBeKey(first) && first.repeated() == 0);
        return columns.values().stream()
                .filter(this::canBeKey)
                // If the first column is unique, a repeated sku or code refers to another table.
                .filter(column ->
                        !isFirstUnique
                                || column.repeated() == 0
                                || isOwn(column)
                                || WordNames.words(column.name()).equals(List.of("id")))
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
        return ReferenceNames.isKeyOf(column.name(), shortType);
    }
}
