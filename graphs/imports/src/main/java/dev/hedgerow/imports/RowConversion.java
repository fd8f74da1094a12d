package dev.hedgerow.imports;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.imports.ImportOptions.MissingNodes;
import dev.hedgerow.imports.KeyIndex.RowPosition;
import dev.hedgerow.imports.ProposedTable.Reference;
import dev.hedgerow.imports.TableLayout.End;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.Hash;
import dev.hedgerow.imports.column.LongMap;
import dev.hedgerow.imports.column.LongSet;
import dev.hedgerow.imports.column.NumberDoubt;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Converts the rows of tables to nodes and edges. It reads the keys of all tables first, to know
 * which rows repeat a key and which references have a node.
 */
final class RowConversion {
    private static final SourceLocation CREATED = new SourceLocation("created nodes", 0);

    private final List<TableLayout> layouts;
    private final ImportOptions options;
    private final KeyIndex index;
    private final Optional<CurrentGraph> current;
    private final RowProblems problems;
    private final RowProblems losses = new RowProblems();
    private final Map<NodeType, LongSet> created = new LinkedHashMap<>();
    private final Map<End, long[]> matches = new LinkedHashMap<>();
    private final RowFiles output;
    private final RowFiles more;

    RowConversion(
            Schema schema,
            List<TableLayout> layouts,
            ImportOptions options,
            Path folder,
            RowProblems problems) {
        this.problems = problems;
        this.layouts = layouts;
        this.options = options;
        this.index = new KeyIndex(options.repeated());
        this.current = options.current().map(export -> new CurrentGraph(schema, export));
        this.output = new RowFiles(folder.resolve("rows"));
        this.more = new RowFiles(folder.resolve("more"));
    }

    /** Writes the converted rows. */
    ConvertedRows run() {
        current.ifPresent(graph -> graph.addNodes(index));
        layouts.stream()
                .flatMap(layout -> layout.ends().stream())
                .forEach(end ->
                        end.by().ifPresent(by -> index.addLookup(end, by, layouts, current)));
        layouts.forEach(index::add);
        try (output;
                more) {
            for (TableLayout layout : layouts) {
                problems.addNonFinite(layout);
                layout.properties()
                        .forEach((property, column) -> problems.addDoubt(layout, property, column));
                findGuesses(layout);
                var contents = new LongMap();
                RowPosition.read(
                        layout.table(),
                        (row, position) -> convert(layout, row, position, contents),
                        output::close);
            }
            current.filter(_ -> !options.sync())
                    .ifPresent(graph ->
                            graph.deleteChanged(row -> more.write("changed references", row)));
        }
        var files = new ArrayList<>(output.files());
        files.addAll(more.files());
        return new ConvertedRows(files, problems.all(), losses.all(), incomplete(), references());
    }

    /** The properties that new rows lack: of created nodes, and without a column in a file. */
    private Set<String> incomplete() {
        Set<String> incomplete = new HashSet<>();
        for (NodeType type : created.keySet()) {
            type.properties().forEach(p -> incomplete.add(type.name() + "." + p.name()));
        }
        for (TableLayout layout : layouts) {
            EntityType type = layout.type();
            if (index.grown().contains(type)) {
                type.properties().stream()
                        .filter(property -> !layout.properties().containsKey(property))
                        .forEach(p -> incomplete.add(type.name() + "." + p.name()));
            }
        }
        return incomplete;
    }

    private void findGuesses(TableLayout layout) {
        BiConsumer<Property, ColumnProfile> check =
                (property, column) -> {
                    if (property.type().isNumber()
                            && column.doubt().equals(Optional.of(NumberDoubt.SEPARATOR))) {
                        losses.addDoubt(layout, property, column);
                    }
                };
        layout.properties().forEach(check);
        layout.ends().forEach(end -> check.accept(end.property(), end.column()));
    }

    /** Checks the key of a row that is left out, and the ends of its edge. */
    private void findInvalidKeys(TableLayout layout, Row.NodeRow row) {
        for (Property property : layout.type().key()) {
            ColumnProfile column = layout.properties().get(property);
            if (column != null) {
                findInvalidKey(layout, property, column, row);
            }
        }
        if (layout.isEdge()) {
            layout.ends().forEach(end -> findInvalidKey(layout, end.property(), end.column(), row));
        }
    }

    private void findInvalidKey(
            TableLayout layout, Property key, ColumnProfile column, Row.NodeRow row) {
        Object cell = row.values().get(column.name());
        if (CellValue.isInvalidKey(key, column, cell)) {
            losses.add(
                    RowProblem.Kind.NO_KEY,
                    layout,
                    column.name(),
                    key.type().toString(),
                    example(cell, row));
        }
    }

    private static String example(@Nullable Object value, Row.NodeRow row) {
        return "%s in line %d".formatted(value, row.place().line());
    }

    /** The hash of all that a row writes: its values and its references. */
    private long content(TableLayout layout, Row.NodeRow row, RowPosition position) {
        List<List<Optional<Object>>> ends =
                layout.ends().stream()
                        .map(end ->
                                cells(end, row).stream()
                                        .map(cell -> index.key(end, cell))
                                        .filter(Optional::isPresent)
                                        .toList())
                        .toList();
        return Hash.ofValue(List.of(values(layout, row, position), ends));
    }

    /**
     * @param contents for each repeated key, the hash of the last row with it so far
     */
    private void convert(
            TableLayout layout, Row.NodeRow row, RowPosition position, LongMap contents) {
        Optional<List<Object>> identity = index.identity(layout, row, position);
        if (identity.isEmpty()) {
            RowProblem.Kind kind =
                    layout.isEdge() ? RowProblem.Kind.NO_END : RowProblem.Kind.NO_KEY;
            problems.add(kind, layout, keyColumns(layout), row.place());
            findInvalidKeys(layout, row);
            return;
        }
        List<Object> key = identity.get();
        if (index.isRepeated(layout, key)) {
            long content = content(layout, row, position);
            if (contents.put(Hash.of(key), content).orElse(content) != content) {
                losses.add(
                        RowProblem.Kind.REPEATED_KEY,
                        layout,
                        keyColumns(layout),
                        example(text(key), row));
            }
        }
        if (!index.counts(layout, key, position.inTable())) {
            String example = example(text(key), row);
            problems.add(RowProblem.Kind.REPEATED_KEY, layout, keyColumns(layout), example);
            return;
        }
        if (layout.isEdge()) {
            edge(layout, row, key, values(layout, row, position));
        } else {
            node(layout, row, key, values(layout, row, position));
        }
    }

    private static String text(List<Object> key) {
        return key.stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    /** The columns that identify a row. */
    private static String keyColumns(TableLayout layout) {
        var columns = new LinkedHashSet<String>();
        if (layout.isEdge()) {
            layout.ends().forEach(end -> columns.add(end.column().name()));
        }
        for (Property property : layout.type().key()) {
            var column = layout.properties().get(property);
            columns.add(column == null ? property.name() : column.name());
        }
        return String.join(", ", columns);
    }

    private static Map<String, @Nullable Object> values(
            TableLayout layout, Row.NodeRow row, RowPosition position) {
        var values = new LinkedHashMap<String, @Nullable Object>();
        layout.type().key().stream()
                .filter(property -> !layout.properties().containsKey(property))
                .forEach(property ->
                        position.value(layout, property)
                                .ifPresent(value -> values.put(property.name(), value)));
        layout.properties()
                .forEach((property, column) -> {
                    Object cell = row.values().get(column.name());
                    boolean isKey = layout.type().key().contains(property);
                    values.put(
                            property.name(),
                            isKey
                                    ? CellValue.key(property, column, cell)
                                    : CellValue.of(property, column, cell));
                });
        return values;
    }

    private void node(
            TableLayout layout,
            Row.NodeRow row,
            List<Object> key,
            Map<String, @Nullable Object> values) {
        String file = file(row);
        output.write(file, node(row.place(), layout.type().name(), values));
        for (End end : layout.ends()) {
            var targets = new LinkedHashSet<Object>();
            cells(end, row).forEach(cell -> target(layout, end, row, cell).ifPresent(targets::add));
            current.ifPresent(graph -> graph.expect(end.edge(), key, List.of()));
            for (Object to : targets) {
                current.ifPresent(graph -> graph.expect(end.edge(), key, with(key, to)));
                output.write(
                        "%s (%s)".formatted(file, end.edge().name()),
                        edge(row, end.edge(), key, to, Map.of()));
            }
        }
    }

    private static List<?> cells(End end, Row.NodeRow row) {
        return CellValue.references(end.column(), row.values().get(end.column().name()));
    }

    /** The key of the referenced node, if it exists or is created. */
    private Optional<Object> target(TableLayout layout, End end, Row.NodeRow row, Object cell) {
        Optional<Object> key = index.key(end, cell);
        boolean known = key.isPresent() && index.hasNode(end.target(), List.of(key.get()));
        if (!known && ColumnProfile.isNullWord(cell)) {
            return Optional.empty();
        }
        if (key.isEmpty()) {
            findInvalidKey(layout, end.property(), end.column(), row);
            matches.computeIfAbsent(end, _ -> new long[2])[0]++;
            problems.add(
                    RowProblem.Kind.NO_NODE,
                    layout,
                    end.column().name(),
                    end.target().name(),
                    cell);
        }
        return key.filter(to -> exists(layout, end, to));
    }

    private static List<Object> with(List<Object> key, Object target) {
        var nodes = new ArrayList<>(key);
        nodes.add(target);
        return nodes;
    }

    private void edge(
            TableLayout layout,
            Row.NodeRow row,
            List<Object> identity,
            Map<String, @Nullable Object> values) {
        Object from = identity.get(0);
        Object to = identity.get(1);
        // both ends are looked up, so that each one is reported
        boolean hasFrom = exists(layout, layout.ends().getFirst(), from);
        boolean hasTo = exists(layout, layout.ends().getLast(), to);
        if (hasFrom && hasTo) {
            EdgeType type = (EdgeType) layout.type();
            output.write(file(row), edge(row, type, List.of(from), to, values));
            if (identity.size() > 2 && !layout.table().choice().isDeclared()) {
                List<Object> key = identity.subList(2, identity.size());
                current.ifPresent(graph -> graph.expect(type, key, List.of(from, to)));
            }
        }
    }

    /** Whether the node of a reference exists, or is created now. */
    private boolean exists(TableLayout layout, End end, Object key) {
        long[] counts = matches.computeIfAbsent(end, _ -> new long[2]);
        counts[0]++;
        boolean known = index.hasNode(end.target(), List.of(key));
        LongSet added = created.get(end.target());
        if (known && (added == null || !added.contains(Hash.of(List.of(key))))) {
            counts[1]++;
            return true;
        }
        // a created node would make the load delete all others of a type without a table
        boolean hasTable = layouts.stream().anyMatch(m -> m.type().equals(end.target()));
        boolean creates = options.missing() == MissingNodes.CREATE && (hasTable || !options.sync());
        RowProblem.Kind kind = creates ? RowProblem.Kind.CREATED_NODE : RowProblem.Kind.NO_NODE;
        problems.add(kind, layout, end.column().name(), end.target().name(), key);
        if (creates && !known) {
            create(end.target(), key);
        }
        return creates;
    }

    private void create(NodeType type, Object key) {
        index.addNode(type, List.of(key));
        created.computeIfAbsent(type, _ -> new LongSet()).add(Hash.of(List.of(key)));
        var values = new LinkedHashMap<String, @Nullable Object>();
        values.put(type.key().getFirst().name(), key);
        more.write(CREATED.file(), node(CREATED, type.name(), values));
    }

    private Map<End, Reference> references() {
        Map<End, Reference> references = new LinkedHashMap<>();
        layouts.forEach(layout ->
                layout.ends()
                        .forEach(end -> {
                            long[] counts = matches.getOrDefault(end, new long[2]);
                            references.put(
                                    end,
                                    new Reference(
                                            end.column().name(),
                                            end.edge().name(),
                                            end.target().name()
                                                    + end.by()
                                                            .map(by -> "." + by.name())
                                                            .orElse(""),
                                            counts[0],
                                            counts[1]));
                        }));
        return references;
    }

    private static String file(Row.NodeRow row) {
        return String.valueOf(Path.of(row.place().file()).getFileName());
    }

    private static Row node(
            SourceLocation place, String type, Map<String, @Nullable Object> values) {
        return new Row.NodeRow(
                place, RowOperation.DEFAULT, type, Optional.empty(), Optional.empty(), values);
    }

    private static Row edge(
            Row.NodeRow row,
            EdgeType type,
            List<Object> from,
            Object to,
            Map<String, @Nullable Object> values) {
        return new Row.EdgeRow(
                row.place(),
                RowOperation.DEFAULT,
                type.name(),
                Optional.empty(),
                from,
                List.of(to),
                Optional.empty(),
                values);
    }

    /**
     * Files that {@code load} accepts, made from the input files.
     *
     * @param files JSONL files; a row has the same line as in its input file
     * @param problems the rows that could not be converted as they are
     * @param losses see {@link Proposal#losses}
     * @param incomplete the properties that some new rows lack, as {@code Type.property}
     * @param matches the references, with the numbers of their values
     */
    record ConvertedRows(
            List<Path> files,
            List<RowProblem> problems,
            List<RowProblem> losses,
            Set<String> incomplete,
            Map<TableLayout.End, ProposedTable.Reference> matches) {
        ConvertedRows {
            files = List.copyOf(files);
            problems = List.copyOf(problems);
            losses = List.copyOf(losses);
            incomplete = Set.copyOf(incomplete);
        }
    }
}
