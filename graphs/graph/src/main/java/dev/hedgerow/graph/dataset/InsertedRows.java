package dev.hedgerow.graph.dataset;

import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.baseline.Datasets;
import dev.hedgerow.graph.baseline.PlannedRows;
import dev.hedgerow.graph.commit.SourceLocations;
import dev.hedgerow.graph.load.rows.LoadSorter;
import dev.hedgerow.graph.load.rows.LoadedRow;
import dev.hedgerow.graph.load.tables.HashKeyJoin;
import dev.hedgerow.graph.load.tables.HeldBatches;
import dev.hedgerow.graph.load.tables.JoinedRows;
import dev.hedgerow.graph.load.tables.OpenRecords;
import dev.hedgerow.graph.open.NewEntities;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The rows that a first import inserts into an empty open graph. */
final class InsertedRows implements AutoCloseable {
    final LoadSorter sorter;
    final Counts.Tally counts = new Counts.Tally();

    private final Datasets datasets;
    private final NewEntities created;
    private final OpenRecords records;
    private final Violations violations;

    InsertedRows(
            Datasets datasets,
            NewEntities created,
            SourceLocations locations,
            Violations violations,
            PlannedRows hidden) {
        this.datasets = datasets;
        this.created = created;
        records = new OpenRecords(datasets.rows, locations, violations);
        this.violations = violations;
        sorter = new LoadSorter(datasets.rows.schema(), _ -> true, datasets.context);
        hidden.sorted().forEachRemaining(row -> sorter.add(row.key(), row.value()));
    }

    /**
     * @param isValid whether no rule applies to the entity, so that the writer need not decode it
     */
    void add(OpenRow entity, List<UUID> ends, byte[] location, boolean isValid) {
        byte[] stored = records.row(entity, ends.isEmpty(), location);
        sorter.add(
                records.key(entity, ends),
                isValid
                        ? LoadedRow.validated(location, Tuple.of(), stored)
                        : LoadedRow.value(RowOperation.INSERT, location, false, false, stored));
        counts.add(JoinedRows.countedAs(entity), Change.Kind.INSERTED);
    }

    /**
     * Adds tables by a {@link HashKeyJoin}; false if that has given up.
     *
     * @param keys gives the handle of a node for its label and values
     */
    boolean addTables(
            HeldBatches batches,
            Schema tables,
            BiFunction<String, Map<String, Object>, Tuple> keys) {
        return HashKeyJoin.run(
                batches,
                datasets.context,
                (batch, file, join) -> addTable(batch, file, tables, keys, join));
    }

    private boolean addTable(
            RowBatch batch,
            int file,
            Schema tables,
            BiFunction<String, Map<String, Object>, Tuple> keys,
            HashKeyJoin join) {
        EntityType type = OpenCells.typeOf(batch, tables);
        List<String> labels = List.of(type.declaredName());
        List<String> names = type.key().stream().map(Property::name).toList();
        Schema open = datasets.rows.schema();
        TypeRowCodec nodes = datasets.rows.of(open.nodes().getFirst());
        TypeRowCodec stored = batch.isOfEdges() ? datasets.rows.of(open.edges().getFirst()) : nodes;
        boolean hasRules =
                stored.constraints().stream().anyMatch(rule -> labels.contains(rule.label()));
        // Only an id that follows from ends and key shows that a relationship is repeated.
        if (!batch.values().keySet().containsAll(names)
                || (batch.isOfEdges() && (hasRules || hasKeyless(tables, type)))) {
            return false;
        }
        List<RawVector> key = names.stream().map(batch.values()::get).toList();
        if (!Stream.of(key, batch.from(), batch.to())
                .flatMap(List::stream)
                .allMatch(HashKeyJoin::isPlain)) {
            return false;
        }
        boolean isValid =
                !hasRules && OpenRow.problemOfNames(labels, batch.values().keySet()).isEmpty();
        List<String> identity = OpenRow.identity(labels, names);
        var cells = new OpenCells(nodes, violations);
        List<Property> columns = OpenCells.columnsOf(batch, type);
        List<RawVector> vectors = List.copyOf(batch.values().values());
        for (int i = 0; i < batch.size() && violations.isEmpty(); i++) {
            List<UUID> ends =
                    type instanceof EdgeType edge
                            ? join.ends(edge.from().number(), edge.to().number(), batch, i)
                            : List.of();
            if (ends.isEmpty() == batch.isOfEdges()) {
                return false;
            }
            Map<String, Object> values = cells.of(batch, i, columns, vectors);
            OpenRow row =
                    created.create(
                            labels, identity, OpenValues.ByName.of(values), ends, _ -> false);
            add(row, ends, SourceLocations.encode(file, batch.lines()[i]), isValid);
            if (!(ends.isEmpty()
                    ? join.addNode(
                            type.number(),
                            key,
                            i,
                            keys.apply(type.name(), values).encode(),
                            row.id())
                    : join.addRelationship(row.id()))) {
                return false;
            }
        }
        return violations.isEmpty();
    }

    private static boolean hasKeyless(Schema tables, EntityType type) {
        return tables.edges().stream()
                .anyMatch(each ->
                        each.declaredName().equals(type.declaredName())
                                && each.isMulti()
                                && each.key().isEmpty());
    }

    @Override
    public void close() {
        sorter.close();
    }
}
