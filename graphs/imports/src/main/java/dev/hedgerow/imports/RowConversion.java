package dev.hedgerow.imports;

import dev.hedgerow.files.RowSource;
import dev.hedgerow.imports.ImportOptions.MissingNodes;
import dev.hedgerow.imports.ProposedTable.Reference;
import dev.hedgerow.imports.TableLayout.End;
import dev.hedgerow.imports.column.LongSet;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Schema;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Converts tables to batches of nodes and relationships. It reads the keys of all tables first, to
 * know which rows repeat a key and which references have a node.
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
        this.current = options.current().map(rows -> new CurrentGraph(schema, rows));
    }

    /** Writes the converted rows. */
    ConvertedRows run() {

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
            tables.add(
                    new TableConversion(
                            layout,
                            own,
                            problems,
                            losses,
                            options.current().orElse(TargetGraph.NONE).parseRules(layout.type())));
        }
        Set<NodeType> synced = synced();
        var known = new LinkedHashMap<NodeType, LongSet>();
        targets.forEach((type, nodes) -> known.put(type, nodes.known()));
        current.ifPresent(graph -> graph.addNodes(targets, synced));

        ends.forEach(end -> end.readLookup(layouts, current));
        tables.forEach(table -> table.index(options.repeated(), known));
        List<Supplier<RowSource>> sources = new ArrayList<>();
        var repeatedKeys = new HashMap<String, Set<String>>();
        for (int i = 0; i < tables.size(); i++) {
            sources.addAll(tables.get(i).write(folder.resolve(Integer.toString(i))));
            repeatedKeys.put(layouts.get(i).type().name(), tables.get(i).repeatedKeys());
        }
        Map<End, Reference> references = new LinkedHashMap<>();
        ends.forEach(end -> references.put(end.end(), end.reference()));
        var refusals = new ArrayList<>(tables.stream().flatMap(TableConversion::badCells).toList());
        var notes = new ArrayList<>(problems.all());
        if (options.current().filter(TargetGraph::takesOptions).isPresent()) {
            // Here the property's type does not decide: the import asks for the decimal mark.
            notes.removeIf(each ->
                    each.kind() == RowProblem.Kind.UNCLEAR_NUMBER && losses.all().contains(each));
            if (options.sync()) {
                ends.forEach(end ->
                        end.lostTargets(options.current().orElseThrow()).ifPresent(refusals::add));
            }
        }
        return new ConvertedRows(
                opener(sources), notes, losses.all(), refusals, repeatedKeys, references);
    }

    private static Supplier<List<RowSource>> opener(List<Supplier<RowSource>> sources) {
        return () -> sources.stream().map(Supplier::get).toList();
    }

    private EndColumn.Targets targets(NodeType type) {
        List<TableLayout> tables =
                layouts.stream().filter(each -> each.type().equals(type)).toList();
        boolean creates =
                ColumnNames.hasOnlyValues(type) || options.missing() == MissingNodes.CREATE;
        return new EndColumn.Targets(
                new LongSet(tables.stream().mapToLong(each -> each.table().rows()).sum()),
                new LongSet(),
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
     * What a load needs, and what the conversion has found.
     *
     * @param sources see {@link Proposal#rows}
     * @param problems the rows that could not be converted as they are
     * @param losses see {@link Proposal#losses}
     * @param matches the references, with the numbers of their values
     */
    record ConvertedRows(
            Supplier<List<RowSource>> sources,
            List<RowProblem> problems,
            List<RowProblem> losses,
            List<Violation> badCells,
            Map<String, Set<String>> repeatedKeys,
            Map<End, Reference> matches) {
        ConvertedRows {
            problems = List.copyOf(problems);
            losses = List.copyOf(losses);
        }
    }
}
