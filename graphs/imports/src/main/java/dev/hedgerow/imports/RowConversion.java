package dev.hedgerow.imports;

import dev.hedgerow.files.JsonLines;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.RowWriter;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.imports.ImportOptions.MissingNodes;
import dev.hedgerow.imports.ProposedTable.Reference;
import dev.hedgerow.imports.TableLayout.End;
import dev.hedgerow.imports.column.LongSet;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Schema;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Converts tables to batches of nodes and edges. It reads the keys of all tables first, to know
 * which rows repeat a key and which references have a node.
 */
final class RowConversion {
    private final List<TableLayout> layouts;
    private final ImportOptions options;
    private final Optional<CurrentGraph> current;
    private final Path folder;
    private final RowProblems problems;
    private final RowProblems losses = new RowProblems();
    private final Map<NodeType, EndColumn.Targets> targets = new LinkedHashMap<>();

    RowConversion(
            Schema schema,
            List<TableLayout> layouts,
            ImportOptions options,
            Path folder,
            RowProblems problems) {
        this.problems = problems;
        this.layouts = layouts;
        this.options = options;
        this.folder = folder.resolve("rows");
        this.current = options.current().map(export -> new CurrentGraph(schema, export));
    }

    /** Writes the converted rows. */
    ConvertedRows run() {
        // a sync deletes the edges of old references by itself
        Optional<CurrentGraph> changed = current.filter(_ -> !options.sync());
        List<EndColumn> ends = new ArrayList<>();
        List<TableConversion> tables = new ArrayList<>();
        for (TableLayout layout : layouts) {
            List<EndColumn> own =
                    layout.ends().stream()
                            .map(end ->
                                    new EndColumn(
                                            layout,
                                            end,
                                            targets.computeIfAbsent(end.target(), this::targets),
                                            problems))
                            .toList();
            ends.addAll(own);
            tables.add(new TableConversion(layout, own, changed, problems, losses));
        }
        Set<NodeType> synced = synced();
        var known = new LinkedHashMap<NodeType, LongSet>();
        targets.forEach((type, nodes) -> known.put(type, nodes.known()));
        current.ifPresent(graph -> graph.addNodes(known, synced));
        synced.forEach(
                type -> known.put(type, targets.computeIfAbsent(type, this::targets).known()));
        ends.forEach(end -> end.readLookup(layouts, current));
        tables.forEach(table -> table.index(options.repeated(), known));
        List<Supplier<RowSource>> sources = new ArrayList<>();
        for (int i = 0; i < tables.size(); i++) {
            sources.addAll(tables.get(i).write(folder.resolve(Integer.toString(i))));
        }
        changed.ifPresent(
                graph -> sources.add(written("changed references", graph::deleteChanged)));
        if (!synced.isEmpty() && options.missing() == MissingNodes.CREATE) {
            sources.add(written("kept nodes", output -> keep(synced, output)));
        }
        current.filter(_ -> options.sync())
                .ifPresent(graph ->
                        sources.add(
                                written("nodes of values", output -> keepValues(graph, output))));
        Map<End, Reference> references = new LinkedHashMap<>();
        ends.forEach(end -> references.put(end.end(), end.reference()));
        return new ConvertedRows(
                opener(sources), problems.all(), losses.all(), incomplete(), references);
    }

    private static Supplier<List<RowSource>> opener(List<Supplier<RowSource>> sources) {
        return () -> sources.stream().map(Supplier::get).toList();
    }

    private EndColumn.Targets targets(NodeType type) {
        List<TableLayout> tables =
                layouts.stream().filter(each -> each.type().equals(type)).toList();
        // a created node would make a sync delete all others of a type without a table
        boolean creates =
                ColumnNames.hasOnlyValues(type)
                        || (options.missing() == MissingNodes.CREATE
                                && (!tables.isEmpty() || !options.sync()));
        return new EndColumn.Targets(
                new LongSet(tables.stream().mapToLong(each -> each.table().rows()).sum()),
                new LongSet(),
                creates);
    }

    /** The types that a column can refer to, and whose other nodes the load deletes. */
    private Set<NodeType> synced() {
        var types = new LinkedHashSet<NodeType>();
        for (TableLayout layout : layouts) {
            if (options.sync()
                    && current.isPresent()
                    && layout.type() instanceof NodeType type
                    && !type.key().isEmpty()
                    && !layout.isKeyedBy(ColumnNames.SOURCE_FILE)) {
                types.add(type);
            }
        }
        return types;
    }

    /**
     * Writes the nodes that an earlier import has created for the references of other files. They
     * were never in these files, so a sync would delete them, and the edges of the others with
     * them.
     */
    private void keep(Set<NodeType> synced, Consumer<Row> output) {
        var written = new HashMap<NodeType, LongPredicate>();
        for (NodeType type : synced) {
            EndColumn.Targets nodes = Objects.requireNonNull(targets.get(type));
            written.put(
                    type, hash -> nodes.known().contains(hash) || nodes.created().contains(hash));
        }
        var replaced = new HashSet<String>();
        for (TableLayout layout : layouts) {
            replaced.add(layout.type().name());
            layout.ends().forEach(end -> replaced.add(end.edge().name()));
        }
        current.orElseThrow()
                .readReferenced(
                        written,
                        replaced,
                        (type, key) -> {
                            TableLayout layout =
                                    layouts.stream()
                                            .filter(each -> each.type().equals(type))
                                            .findFirst()
                                            .orElseThrow();
                            var values = new LinkedHashMap<String, @Nullable Object>();
                            type.key()
                                    .forEach(p ->
                                            values.put(
                                                    p.name(), key.get(values.size()).toString()));
                            String property = String.join("+", values.keySet());
                            problems.of(RowProblem.Kind.KEPT_NODE, layout, property, type.name())
                                    .add(() -> key.size() == 1 ? key.getFirst() : key);
                            output.accept(
                                    new Row.NodeRow(
                                            new SourceLocation(layout.table().name(), 0),
                                            RowOperation.DEFAULT,
                                            type.name(),
                                            Optional.empty(),
                                            Optional.empty(),
                                            values));
                        });
    }

    /** With a new node of a type without a file, a sync would delete the others. */
    private void keepValues(CurrentGraph graph, Consumer<Row> output) {
        List<String> types =
                targets.keySet().stream()
                        .filter(ColumnNames::hasOnlyValues)
                        .filter(type ->
                                layouts.stream().noneMatch(each -> each.type().equals(type)))
                        .map(NodeType::name)
                        .toList();
        if (!types.isEmpty()) {
            graph.read(row -> {
                if (row instanceof Row.NodeRow node && types.contains(node.type())) {
                    output.accept(node);
                }
            });
        }
    }

    /** Rows that come from the export, as JSONL. A batch could not have an operation. */
    private Supplier<RowSource> written(String name, Consumer<Consumer<Row>> rows) {
        Path file = folder.resolveSibling(name + ".jsonl");
        try (var stream = new BufferedOutputStream(ConvertedBytes.create(file));
                var writer = new RowWriter(stream, name)) {
            rows.accept(writer::write);
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "Cannot write the " + name);
        }
        return () ->
                JsonLines.of(RowSource.bytes(file), name, OptionalLong.of(file.toFile().length()));
    }

    /** The properties that created nodes lack. */
    private Set<String> incomplete() {
        Set<String> incomplete = new HashSet<>();
        targets.forEach((type, nodes) -> {
            if (nodes.created().size() > 0) {
                type.properties().forEach(p -> incomplete.add(type.name() + "." + p.name()));
            }
        });
        return incomplete;
    }

    /**
     * What a load needs, and what the conversion has found.
     *
     * @param sources see {@link Proposal#rows}
     * @param problems the rows that could not be converted as they are
     * @param losses see {@link Proposal#losses}
     * @param incomplete the properties that some new rows lack, as {@code Type.property}
     * @param matches the references, with the numbers of their values
     */
    record ConvertedRows(
            Supplier<List<RowSource>> sources,
            List<RowProblem> problems,
            List<RowProblem> losses,
            Set<String> incomplete,
            Map<End, Reference> matches) {
        ConvertedRows {
            problems = List.copyOf(problems);
            losses = List.copyOf(losses);
            incomplete = ValueMap.setOf(incomplete);
        }
    }
}
