package dev.hedgerow.imports;

import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.imports.ImportOptions.RepeatedKeys;
import dev.hedgerow.imports.RowIdentity.Keys;
import dev.hedgerow.imports.RowProblem.Kind;
import dev.hedgerow.imports.batch.BatchReader;
import dev.hedgerow.imports.batch.BatchWriter;
import dev.hedgerow.imports.column.Cells;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.CompositeKey;
import dev.hedgerow.imports.column.Hash;
import dev.hedgerow.imports.column.LongMap;
import dev.hedgerow.imports.column.LongSet;
import dev.hedgerow.imports.column.NumberDoubt;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.ValueType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts the batches of one table. Values are converted a column at a time. A loop over the rows
 * then selects those that are loaded, and counts the others as problems. Nodes, their references
 * and the nodes that these create all keep the file and line of their row.
 */
final class TableConversion {
    private final TableLayout layout;
    private final List<EndColumn> ends;
    private final RowIdentity identity;

    /** The properties that have a column, except those of the key. */
    private final List<CellValue> properties = new ArrayList<>();

    private final RowProblems problems;
    private final RowProblems losses;
    private final TargetGraph.ParseRules parseRules;
    private final List<BadCells> badCells;
    private final Set<String> repeatedKeys = new LinkedHashSet<>();

    /** For each repeated identity, the hash of the last row with it so far. */
    private final LongMap contents = new LongMap();

    private final List<Supplier<RowSource>> sources = new ArrayList<>();
    private @Nullable BatchWriter writer;

    TableConversion(
            TableLayout layout,
            List<EndColumn> ends,
            RowProblems problems,
            RowProblems losses,
            TargetGraph.ParseRules parseRules) {
        this.parseRules = parseRules;

        this.layout = layout;
        this.ends = ends;

        this.problems = problems;
        this.losses = losses;
        identity = new RowIdentity(layout, layout.isEdge() ? ends : List.of());
        layout.properties()
                .forEach((property, column) -> {
                    if (!layout.type().key().contains(property)) {
                        properties.add(new CellValue(property, column, false));
                    }
                });
        badCells =
                properties.stream()
                        .filter(each ->
                                each.canHaveBadCells() && !layout.table().choice().isDeclared())
                        .map(each -> new BadCells(each, Proposal.isInferred(layout.type())))
                        .toList();
    }

    Stream<Violation> badCells() {
        return badCells.stream()
                .flatMap(each -> each.violation(layout.table().files().getFirst()).stream());
    }

    /** See {@link Proposal#repeatedKeys}. */
    Set<String> repeatedKeys() {
        return repeatedKeys;
    }

    /** A mapping stores only 32 bits of a key's hash, so that a thousand of them stay small. */
    private static String digest(List<Object> key) {
        return HexFormat.of().toHexDigits((int) Hash.of(key));
    }

    /** Reads the keys, and adds them to the nodes of the table's type if the map has these. */
    void index(RepeatedKeys rule, Map<NodeType, LongSet> nodes) {
        identity.index(
                key -> parseRules.rule(digest(key)).orElse(rule),
                Optional.ofNullable(
                        layout.type() instanceof NodeType type ? nodes.get(type) : null));
    }

    /**
     * Writes the rows into a directory, and returns what opens them: a source for each name of a
     * file.
     */
    List<Supplier<RowSource>> write(Path folder) {
        problems.addNumbered(layout);
        problems.addNonFinite(layout);
        layout.properties()
                .forEach((property, column) -> {
                    if (layout.type().key().contains(property)) {
                        problems.addTrimmed(layout, property, column);
                    }
                });
        layout.ends()
                .forEach(end ->
                        end.forEachPart((key, part) -> problems.addTrimmed(layout, key, part)));
        layout.properties()
                .forEach((property, column) -> problems.addDoubt(layout, property, column));
        layout.forEachColumn(
                (property, column) -> problems.noteTimes(layout.table(), property, column));
        layout.properties().forEach(this::findGuess);
        layout.ends().forEach(end -> end.forEachPart(this::findGuess));
        List<String> columns =
                Stream.concat(properties.stream(), ends.stream().map(EndColumn::values))
                        .map(each -> each.column().name())
                        .toList();
        try {
            identity.read(
                    "values",
                    columns,
                    keys -> {
                        ConvertedBytes.check();
                        new Batch(keys, writer(folder, keys.batch().file())).convert();
                    });
        } finally {
            if (writer != null) {
                writer.close();
            }
        }
        return sources;
    }

    private BatchWriter writer(Path folder, String file) {
        if (writer != null && writer.name().equals(file)) {
            return writer;
        }
        if (writer != null) {
            writer.close();
        }
        Path path = folder.resolve(Integer.toString(sources.size()));
        sources.add(() -> new BatchReader(path, file, Optional.empty()));
        writer = ConvertedBytes.batches(path, file);
        return writer;
    }

    private void findGuess(Property property, ColumnProfile column) {
        if (property.type().isNumber()
                && column.doubt().equals(Optional.of(NumberDoubt.SEPARATOR))) {
            losses.addDoubt(layout, property, column);
        }
    }

    /** The values of one column that name nodes, with lists flattened. */
    private static final class References {
        private final EndColumn column;
        private final RawVector cells;
        private final RawVector keys;
        private final long[] hashes;

        /** For each row, the position of its first value; then the number of values. */
        private final int[] starts;

        private final BitSet kept = new BitSet();
        private final BitSet created = new BitSet();

        /** For the end of a relationship, which has one key in each row. */
        References(EndColumn column, RawVector keys) {
            this.column = column;
            this.cells = keys;
            this.keys = keys;
            hashes = column.hashes(keys);
            starts = IntStream.rangeClosed(0, keys.size()).toArray();
        }

        References(EndColumn column, RowBatch batch) {
            this.column = column;
            ColumnProfile profile = column.values().column();
            RawVector all = column.values().cells(batch);
            cells = new RawVector(all.name());
            starts = new int[all.size() + 1];
            for (int row = 0; row < all.size(); row++) {
                if (CellValue.isOneReference(profile, all, row)) {
                    cells.add(all, row);
                } else {
                    CellValue.references(profile, all.raw(row)).forEach(cells::add);
                }
                starts[row + 1] = cells.size();
            }
            keys = column.keys(cells);
            hashes = column.hashes(keys);
        }

        boolean resolve(int at) {
            return column.resolve(keys, at, hashes[at], created);
        }

        /** The selected keys, with one vector per key property. */
        List<RawVector> select(BitSet selected) {
            RawVector all = Cells.select(keys, selected);
            int parts = column.end().column().parts().size();
            return parts == 1
                    ? List.of(all)
                    : IntStream.range(0, parts).mapToObj(i -> CompositeKey.part(all, i)).toList();
        }

        /** For each selected value, its row. */
        int[] rows(BitSet selected) {
            var rows = new int[selected.cardinality()];
            int row = 0;
            for (int i = 0, at = selected.nextSetBit(0);
                    at >= 0;
                    at = selected.nextSetBit(at + 1)) {
                while (starts[row + 1] <= at) {
                    row++;
                }
                rows[i++] = row;
            }
            return rows;
        }
    }

    /** The conversion of one batch. */
    private final class Batch {
        private final Keys keys;
        private final RowBatch input;
        private final BatchWriter output;
        private final Map<String, RawVector> values = new LinkedHashMap<>();
        private final List<References> references = new ArrayList<>();
        private final BitSet kept = new BitSet();

        Batch(Keys keys, BatchWriter output) {
            this.keys = keys;
            this.input = keys.batch();
            this.output = output;
            Iterator<RawVector> parts = keys.parts().iterator();
            ends.forEach(end ->
                    references.add(
                            layout.isEdge()
                                    ? new References(end, parts.next())
                                    : new References(end, input)));
            references.forEach(each ->
                    each.column.observe(
                            () -> layout.isEdge() ? each.column.values().cells(input) : each.cells,
                            each.keys));
            var converted = new HashMap<Property, RawVector>();
            layout.type().key().forEach(property -> converted.put(property, parts.next()));
            properties.forEach(
                    each -> converted.put(each.property(), each.values(each.cells(input))));
            Stream.concat(
                            layout.type().key().stream()
                                    .filter(each -> !layout.properties().containsKey(each)),
                            layout.properties().keySet().stream())
                    .forEach(each ->
                            values.put(each.name(), Objects.requireNonNull(converted.get(each))));
        }

        void convert() {
            BitSet repeated = identity.repeated(keys);
            for (int row = 0; row < input.size(); row++) {
                if (!keys.isComplete(row)) {
                    reportIncomplete(row);
                } else if (!repeated.get(row) || counts(row)) {
                    if (layout.isEdge()) {
                        kept.set(row, addEdge(row));
                    } else {
                        kept.set(row);
                        addReferences(row);
                    }
                }
            }
            badCells.forEach(each ->
                    each.add(input, Objects.requireNonNull(values.get(each.property())), kept));
            write();
        }

        private void reportIncomplete(int row) {
            problems.of(
                            layout.isEdge() ? Kind.NO_END : Kind.NO_KEY,
                            layout,
                            identity.name(),
                            layout.type().name())
                    .add(() -> new SourceLocation(input.file(), input.lines()[row]));
            identity.columns().forEach(column -> findInvalidKey(column, row));
        }

        private void findInvalidKey(CellValue column, int row) {
            Object cell = column.cells(input).raw(row);
            if (column.isInvalidKey(cell)) {
                losses.of(
                                Kind.NO_KEY,
                                layout,
                                column.column().name(),
                                column.property().type().toString())
                        .add(() -> cell + " in line " + input.lines()[row]);
            }
        }

        /** Whether a row whose identity may repeat is loaded. */
        private boolean counts(int row) {
            List<Object> key = keys.of(row);
            Supplier<Object> example =
                    () ->
                            key.stream().map(Object::toString).collect(Collectors.joining(", "))
                                    + " in line "
                                    + input.lines()[row];
            long content = content(row);
            if (contents.put(Hash.of(key), content).orElse(content) != content
                    && parseRules.rule(digest(key)).isEmpty()) {
                if (repeatedKeys.size() < TargetGraph.ParseRules.REPEATED_MAX) {
                    repeatedKeys.add(digest(key));
                }
                losses.of(Kind.REPEATED_KEY, layout, identity.name(), layout.type().name())
                        .add(example);
            }
            if (identity.counts(keys, row)) {
                return true;
            }
            problems.of(Kind.REPEATED_KEY, layout, identity.name(), layout.type().name())
                    .add(example);
            return false;
        }

        /** The hash of all that a row writes: its values and its references. */
        private long content(int row) {
            var content = new ArrayList<@Nullable Object>();
            values.values().forEach(vector -> content.add(vector.raw(row)));
            for (References each : references) {
                content.add(
                        IntStream.range(each.starts[row], each.starts[row + 1])
                                .filter(at -> !each.keys.isNull(at))
                                .mapToObj(at -> Cells.value(each.keys, at))
                                .toList());
            }
            return Hash.ofValue(content);
        }

        /** Returns whether both nodes exist. */
        private boolean addEdge(int row) {

            // both ends are looked up, so that each one is reported
            boolean hasFrom = references.getFirst().resolve(row);
            boolean hasTo = references.getLast().resolve(row);

            return hasFrom && hasTo;
        }

        private void addReferences(int row) {
            for (References each : references) {
                // a list can name a node twice
                Set<Long> seen =
                        each.starts[row + 1] - each.starts[row] > 1 ? new HashSet<>() : null;
                for (int at = each.starts[row]; at < each.starts[row + 1]; at++) {
                    each.kept.set(
                            at,
                            hasTarget(each, row, at)
                                    && (seen == null || seen.add(each.hashes[at])));
                }
            }
        }

        /** Whether the node that a value names exists or is created. */
        private boolean hasTarget(References each, int row, int at) {
            // NA is Namibia, and only a file of the nodes could show that it is not.
            TableLayout.End end = each.column.end();
            boolean isName =
                    ColumnNames.hasOnlyValues(end.target())
                            && end.property().type() == ValueType.Scalar.STRING
                            && end.column().earlier().isEmpty()
                            && !each.keys.isNull(at);
            if (!isName
                    && Cells.isNullWord(each.cells, at)
                    && !each.column.hasNode(each.keys, at)) {
                return false;
            }
            if (each.keys.isNull(at)) {
                findInvalidKey(each.column.values(), row);
                each.column.addInvalid(Cells.value(each.cells, at));
                return false;
            }
            return each.resolve(at);
        }

        private void write() {
            var selected = new LinkedHashMap<>(values);
            selected.replaceAll((_, vector) -> Cells.select(vector, kept));

            write(
                    layout.type(),
                    kept.stream().toArray(),
                    selected,
                    layout.isEdge() ? references.getFirst().select(kept) : List.of(),
                    layout.isEdge() ? references.getLast().select(kept) : List.of());
            for (References each : references) {
                TableLayout.End end = each.column.end();
                if (!layout.isEdge()) {
                    int[] rows = each.rows(each.kept);
                    write(
                            end.edge(),
                            rows,
                            Map.of(),
                            keys.parts().stream().map(part -> gathered(part, rows)).toList(),
                            each.select(each.kept));
                }
                var key = new LinkedHashMap<String, RawVector>();
                Iterator<RawVector> parts = each.select(each.created).iterator();
                end.target().key().forEach(property -> key.put(property.name(), parts.next()));
                write(end.target(), each.rows(each.created), key, List.of(), List.of());
            }
        }

        private void write(
                EntityType type,
                int[] rows,
                Map<String, RawVector> columns,
                List<RawVector> from,
                List<RawVector> to) {
            var lines = new long[rows.length];
            Arrays.setAll(lines, i -> input.lines()[rows[i]]);
            output.write(
                    new RowBatch(
                            input.file(), lines, type.name(), columns, Optional.empty(), from, to));
        }

        private static RawVector gathered(RawVector cells, int[] rows) {
            var gathered = new RawVector(cells.name());
            for (int row : rows) {
                gathered.add(cells, row);
                Cells.checkRepeated(gathered);
            }
            return gathered;
        }
    }
}
