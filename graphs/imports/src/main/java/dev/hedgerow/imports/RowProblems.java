package dev.hedgerow.imports;

import dev.hedgerow.files.Parts;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.LongSet;
import dev.hedgerow.imports.column.NumberDoubt;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.ValueType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Counts problems, with the first examples of each. */
final class RowProblems {
    private static final int EXAMPLES_MAX = 3;

    private final Map<Subject, Entry> entries = new LinkedHashMap<>();

    private final Set<String> notes = new LinkedHashSet<>();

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
        if (isText
                && !isKey
                && column.hasQuotedNumbers()
                && column.oddValue().isEmpty()
                && !layout.table().isNamedAsKey(column)
                && !layout.table().choice().isDeclared()) {
            note(
                    "%s: %s stays a string, because its numbers are in quotes; to compare them as numbers, remove the quotes or change the type in the schema"
                            .formatted(
                                    layout.table().name(), layout.table().inFile(column.name())));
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

    /** Adds one of the {@link Proposal#notes}. */
    void note(String text) {
        notes.add(text);
    }

    /** Notes what the conversion of a column assumes about its dates and times. */
    void noteTimes(TableProfile table, Property property, ColumnProfile column) {
        if (table.choice().isDeclared()) {
            return;
        }
        String name = table.inFile(column.name());
        if (property.type() == ValueType.Scalar.DATE_TIME && column.assumesUtc()) {
            note(
                    "%s: %s has times without a zone, which are read as UTC; name their zone with --time-zone"
                            .formatted(table.name(), name));
        }
        if (property.type().isNumber() && column.looksLikeSerialDates()) {
            String target = Parts.table(table.files().getFirst().name()) + "." + name;
            note(
                    "%s: %s stays numbers, but may have Excel's serial dates; if so, read them with %s"
                            .formatted(
                                    table.name(),
                                    name,
                                    ShellWords.of(
                                            "--date-format",
                                            target
                                                    + (property.type() == ValueType.Scalar.I64
                                                            ? "=excel"
                                                            : "=excel-time"))));
        }
    }

    /** Notes the files with the same columns that only their directories tell apart. */
    void noteDirectories(List<TableProfile> tables) {
        var byColumns = new LinkedHashMap<Object, List<String>>();
        for (TableProfile table : tables) {
            List<String> names = table.files().stream().map(InputFile::name).toList();
            if (!table.choice().isDeclared()) {
                boolean hasParts =
                        names.stream().allMatch(name -> Parts.isPart(name) && name.contains("/"));
                Object columns =
                        hasParts
                                ? table.columns().stream()
                                        .map(ColumnProfile::name)
                                        .sorted()
                                        .toList()
                                : table;
                byColumns.computeIfAbsent(columns, _ -> new ArrayList<>()).addAll(names);
            }
        }
        for (List<String> names : byColumns.values()) {
            if (names.stream().distinct().count() < names.size()
                    || names.stream().map(Parts::otherDirectories).distinct().count() > 1) {
                note(Parts.partitionNote(Parts.tables(names)));
            }
        }
    }

    List<String> notes() {
        return List.copyOf(notes);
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
