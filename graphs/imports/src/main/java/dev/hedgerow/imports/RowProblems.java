package dev.hedgerow.imports;

import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.LongSet;
import dev.hedgerow.imports.column.NumberDoubt;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.ValueType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Counts problems, with the first examples of each. */
final class RowProblems {
    private static final int EXAMPLES_MAX = 3;

    private final Map<Subject, Entry> entries = new LinkedHashMap<>();

    private record Subject(RowProblem.Kind kind, String table, String column, String type) {}

    /** The rows with one problem. */
    static final class Entry {
        private long rows;
        private final LongSet created = new LongSet();
        private final List<String> examples = new ArrayList<>();

        /** Counts a row. Only the first examples are asked for. */
        void add(Supplier<Object> example) {
            rows++;
            if (examples.size() < EXAMPLES_MAX) {
                String text = example.get().toString();
                if (!examples.contains(text)) {
                    examples.add(text);
                }
            }
        }

        /** Counts a node that is created, by the hash of its key. */
        void addCreated(long hash) {
            created.add(hash);
        }
    }

    /** The entry for a problem that has occurred. */
    Entry of(RowProblem.Kind kind, TableLayout layout, String column, String type) {
        return entries.computeIfAbsent(
                new Subject(kind, layout.table().name(), layout.table().inFile(column), type),
                _ -> new Entry());
    }

    /** Counts a line of a file. */
    void add(RowProblem.Kind kind, InputFile file, long line) {
        entries.computeIfAbsent(new Subject(kind, file.name(), "", ""), _ -> new Entry())
                .add(() -> "line " + line);
    }

    /** Adds a doubt about a whole column. */
    void addColumn(
            RowProblem.Kind kind,
            TableProfile table,
            ColumnProfile column,
            String type,
            List<String> examples) {
        var entry = new Entry();
        entry.rows = column.values();
        examples.stream().limit(EXAMPLES_MAX).forEach(entry.examples::add);
        // One option serves both of station1 and station2.
        Optional<Subject> twin =
                entries.keySet().stream()
                        .filter(each ->
                                kind == RowProblem.Kind.POSSIBLE_REFERENCE
                                        && each.kind() == kind
                                        && each.table().equals(table.name()))
                        .filter(each ->
                                entries.getOrDefault(each, entry).examples.equals(entry.examples)
                                        && entry.examples.size() == 1)
                        .findFirst();
        twin.ifPresent(entries::remove);
        entries.put(
                new Subject(
                        kind,
                        table.name(),
                        twin.map(each -> each.column() + ",").orElse("")
                                + table.inFile(column.name()),
                        type),
                entry);
    }

    /** Offers to make nodes of the values of some columns. */
    void addOffer(TableProfile table, List<String> columns, String type) {
        var entry = new Entry();
        entry.rows = table.rows();
        entry.examples.add(type);
        entries.put(
                new Subject(
                        RowProblem.Kind.POSSIBLE_NODES,
                        table.name(),
                        String.join(",", columns),
                        type),
                entry);
    }

    /** Adds a column whose values look like numbers, but can be several ones. */
    void addDoubt(TableLayout layout, Property property, ColumnProfile column) {
        boolean isText = property.type() == ValueType.Scalar.STRING;
        boolean isKey = layout.type().key().contains(property);
        if (isText && column.hasUnclearDates() && !column.hasStrings()) {
            addColumn(RowProblem.Kind.UNCLEAR_DATE, layout.table(), column, "String", List.of());
        }
        column.oddValue()
                .filter(_ -> isText && !isKey)
                .ifPresent(value ->
                        addColumn(
                                column.looksLikeDates()
                                        ? RowProblem.Kind.ODD_DATE
                                        : RowProblem.Kind.ODD_NUMBER,
                                layout.table(),
                                column,
                                "String",
                                List.of(value)));
        column.doubt()
                .filter(_ -> isText ? !isKey : property.type().isNumber())
                .ifPresent(doubt -> {
                    var kind =
                            doubt == NumberDoubt.SEPARATOR
                                    ? RowProblem.Kind.UNCLEAR_NUMBER
                                    : RowProblem.Kind.MIXED_CURRENCIES;
                    String type = property.type().toString();
                    addColumn(kind, layout.table(), column, type, column.doubtful());
                });
    }

    /** Adds a column of a key or a reference whose strings lose the whitespace around them. */
    void addTrimmed(TableLayout layout, Property key, ColumnProfile column) {
        if (key.type() == ValueType.Scalar.STRING && !column.hasStrings() && column.padded() > 0) {
            var entry = new Entry();
            entry.rows = column.padded();
            entry.examples.add("'%.100s'".formatted(column.firstPadded()));
            entries.put(
                    new Subject(
                            RowProblem.Kind.TRIMMED_KEY,
                            layout.table().name(),
                            layout.table().inFile(column.name()),
                            layout.type().name()),
                    entry);
        }
    }

    /** Adds a table whose key is the number of the row. */
    void addNumbered(TableLayout layout) {
        if (layout.isKeyedBy(ColumnNames.ROW_NUMBER)) {
            of(RowProblem.Kind.NUMBERED_ROWS, layout, ColumnNames.ROW_NUMBER, layout.type().name())
                            .rows =
                    layout.table().rows();
        }
    }

    /** Adds the columns with NaN or infinities, also those that have no other value. */
    void addNonFinite(TableLayout layout) {
        for (ColumnProfile column : layout.table().columns()) {
            if (column.nonFinite() > 0) {
                var entry = new Entry();
                entry.rows = column.nonFinite();
                entry.examples.addAll(column.nonFiniteWords());
                entries.put(
                        new Subject(
                                RowProblem.Kind.NOT_FINITE,
                                layout.table().name(),
                                layout.table().inFile(column.name()),
                                layout.type().name()),
                        entry);
            }
        }
    }

    List<RowProblem> all() {
        return entries.entrySet().stream()
                .map(entry -> {
                    Subject subject = entry.getKey();
                    return new RowProblem(
                            subject.kind(),
                            subject.table(),
                            subject.column(),
                            subject.type(),
                            entry.getValue().rows,
                            entry.getValue().created.size(),
                            entry.getValue().examples);
                })
                .toList();
    }
}
