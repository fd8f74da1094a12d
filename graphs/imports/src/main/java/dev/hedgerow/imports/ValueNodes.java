package dev.hedgerow.imports;

import dev.hedgerow.files.RawVector;
import dev.hedgerow.imports.InputFile.TableColumn;
import dev.hedgerow.imports.column.Cells;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.ImportResources;
import dev.hedgerow.imports.column.ReferenceNames;
import dev.hedgerow.imports.column.ShapeProfile;
import dev.hedgerow.imports.column.WordNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Node types without a file, whose nodes the load creates from the values of columns. */
final class ValueNodes {
    private static final int SAMPLE_VALUES = 20_000;
    private static final int OFFERS_MAX = 5;
    private static final int COLUMNS_MAX = 30;
    private static final long HASH_BYTES = 56;

    private static final Set<String> NO_ENTITIES =
            Set.of("date", "time", "duration", "comment", "note", "description", "text");

    private final Map<String, ColumnProfile> keys = new LinkedHashMap<>();

    /** The drafts of the types that choices name, and that no table has. */
    static List<TableDraft> chosen(List<TableProfile> tables, Predicate<TableColumn> exists) {
        var nodes = new ValueNodes();
        for (TableProfile table : tables) {
            for (ColumnProfile column : table.columns()) {
                TableColumn target = table.choice().references().get(column.name());
                if (target != null
                        && !table.choice().isDeclared()
                        && target.canBeNew()
                        && !exists.test(target)) {
                    if (!column.isKeyable() && !column.shapes().areLists()) {
                        throw ReferenceSearch.invalid(
                                table,
                                column.name(),
                                target,
                                "values of the type %s cannot identify nodes"
                                        .formatted(column.type()));
                    }
                    boolean isName =
                            column.type().contains("String")
                                    && !ReferenceNames.isForeignKey(column.name());
                    nodes.add(target.table(), isName ? "name" : "id", table, column);
                }
            }
        }
        return nodes.drafts();
    }

    /**
     * @param key the name of the key, if this is the type's first column
     */
    void add(String type, String key, TableProfile table, ColumnProfile column) {
        ColumnProfile all = keys.computeIfAbsent(type, _ -> new ColumnProfile(key));
        table.read(
                ReferenceSearch.STEP,
                List.of(column.name()),
                batch -> {
                    RawVector cells = TableProfile.cells(batch, column.name());
                    var values = new RawVector(key);
                    for (int row = 0; column.shapes().areLists() && row < cells.size(); row++) {
                        CellValue.references(column, cells.raw(row)).forEach(values::add);
                    }
                    all.add(column.shapes().areLists() ? values : cells, column.hasStrings());
                });
    }

    List<TableDraft> drafts() {
        return keys.entrySet().stream()
                .map(each ->
                        TableDraft.known(
                                TableProfile.known(each.getKey(), each.getValue()),
                                each.getValue().name()))
                .toList();
    }

    /**
     * The values of a column in its first rows.
     *
     * @param isList whether they are the elements of its strings
     */
    private record Sample(String column, Set<Long> hashes, long values, boolean isList) {
        boolean repeats() {
            return hashes.size() > 2
                    && (isId() ? hashes.size() < values : 4L * hashes.size() <= 3 * values);
        }

        boolean isId() {
            return ReferenceNames.isForeignKey(column);
        }

        /** As home_team and away_team do. */
        boolean pairsWith(Sample other) {
            return !isList
                    && !other.isList
                    && WordNames.words(column).size() == WordNames.words(other.column).size()
                    && isId() == other.isId()
                    && 3 * other.hashes.stream().filter(hashes::contains).count() > hashes.size();
        }
    }

    /**
     * Offers the columns whose values are most likely entities: pairs that share their values, and
     * then ids, and those with the most different values.
     */
    static void offer(TableProfile table, RowProblems problems) {
        List<Sample> left =
                table.columns().stream()
                        .filter(column ->
                                column.isKeyable()
                                        && (column.type().matches("String|Uuid")
                                                || ReferenceNames.isForeignKey(column.name())))
                        .filter(column ->
                                WordNames.words(column.name()).stream()
                                        .map(WordNames::singular)
                                        .noneMatch(NO_ENTITIES::contains))
                        .filter(column -> !table.key().equals(Optional.of(column)))
                        .limit(COLUMNS_MAX)
                        .map(column -> sample(table, column))
                        .filter(Sample::repeats)
                        .collect(Collectors.toCollection(ArrayList::new));
        var offers = new ArrayList<List<Sample>>();
        while (!left.isEmpty()) {
            Sample first = left.removeFirst();
            List<Sample> others = left.stream().filter(first::pairsWith).limit(1).toList();
            left.removeAll(others);
            offers.add(Stream.concat(Stream.of(first), others.stream()).toList());
        }
        offers.sort(
                Comparator.comparing(
                        List<Sample>::getFirst,
                        Comparator.comparing(Sample::isId)
                                .thenComparingInt(each -> each.hashes().size())
                                .reversed()));
        // With one type for tourney_id and tourney_name, each row would connect them.
        var types = new HashSet<String>();
        offers.removeIf(each -> !types.add(targetOf(each, table)));
        Stream.concat(
                        offers.stream().filter(each -> each.size() > 1).limit(2),
                        offers.stream().filter(each -> each.size() == 1))
                .limit(OFFERS_MAX)
                .forEach(each ->
                        problems.addOffer(
                                table,
                                each.stream().map(Sample::column).toList(),
                                targetOf(each, table)));
    }

    /** The words that the columns have in common, or else {@code Node}. */
    private static String targetOf(List<Sample> columns, TableProfile table) {
        Function<Sample, List<String>> role =
                each -> WordNames.words(ReferenceNames.role(each.column().replaceAll("[0-9]", "")));
        var words = new ArrayList<>(role.apply(columns.getFirst()));
        words.retainAll(role.apply(columns.getLast()));
        String type = words.isEmpty() ? EdgeEnds.NODE : WordNames.capitals(words);
        return new TableColumn(
                        type.equals(table.shortType()) ? type + "Value" : type,
                        Optional.empty(),
                        Optional.of("").filter(_ -> columns.getFirst().isList()))
                .text();
    }

    private static Sample sample(TableProfile table, ColumnProfile column) {
        String separator = table.separator(column);
        var whole = new HashSet<Long>();
        var parts = new HashSet<Long>();
        var lengths = new IntSummaryStatistics();
        var _ =
                table.readWhile(
                        ReferenceSearch.STEP,
                        List.of(column.name()),
                        batch -> {
                            RawVector cells = TableProfile.cells(batch, column.name());
                            for (int row = 0;
                                    row < cells.size() && lengths.getSum() < SAMPLE_VALUES;
                                    row++) {
                                if (!cells.isNull(row) && !Cells.isNullWord(cells, row)) {
                                    String text = String.valueOf(cells.raw(row));
                                    List<String> elements = ShapeProfile.split(text, separator);
                                    whole.add(Cells.hash(text));
                                    elements.stream()
                                            .limit(SAMPLE_VALUES)
                                            .forEach(each -> parts.add(Cells.hash(each)));
                                    lengths.accept(elements.size());
                                }
                            }
                            return lengths.getSum() < SAMPLE_VALUES;
                        });
        ImportResources.account().reserve(HASH_BYTES * Math.max(whole.size(), parts.size()));
        // Names and addresses have a comma or two.
        return lengths.getMax() > (separator.equals(",") ? 3 : 1)
                        && lengths.getMin() < lengths.getMax()
                        && lengths.getAverage() > 1.05
                ? new Sample(column.name(), parts, lengths.getSum(), true)
                : new Sample(column.name(), whole, lengths.getCount(), false);
    }
}
