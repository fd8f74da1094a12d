package dev.hedgerow.graph.baseline;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The stored import mappings in one state of a branch, and its first import. Not thread-safe. */
public final class ImportMappings implements AutoCloseable {
    private static final int DATASETS_MAX = 100;
    private static final int MAPPINGS_BYTES_MAX = 4 << 20;

    /** Of the key of a mapping row, and of its objects in memory. */
    private static final int ROW_BYTES = 200;

    // The properties of SystemTypes.DATASET beside its key.
    private static final int KEY = 4;
    private static final int FILES = 5;
    private static final int DECLARATION = 6;
    private static final int OPTIONS = 7;
    private static final int TYPE = 8;
    static final int INITIAL = 9;
    private static final int PROPERTIES = 10;
    private static final int REFERENCES = 11;
    private static final int FORMATS = 12;
    private static final int REPEATED = 13;

    final GraphContext context;
    final BranchOverlay state;
    final RowMapper rows;
    private @Nullable BranchSnapshot initial;

    ImportMappings(GraphContext context, BranchOverlay state, RowMapper rows) {
        this.context = context;
        this.state = state;
        this.rows = rows;
    }

    /**
     * A mapping row without its digests of repeated keys, any of which can be that of an erased
     * row. Empty if it has none.
     */
    public static Optional<byte[]> withoutKeys(byte[] row) {
        return (row.length == 0
                        || OpenRow.names(new TypeRowCodec(Schema.DATASET).decode(row).get(REPEATED))
                                .isEmpty())
                ? Optional.empty()
                : TypeRowCodec.without(row, Set.of(REPEATED));
    }

    /** All datasets, ordered by name. */
    List<Dataset> list() {
        var tables = new TreeMap<String, List<Dataset.Table>>();
        for (Entry entry : state.scan(space -> space.rows(Schema.DATASET))) {
            Ref.NodeRef ref = GraphKeys.node(entry.key());
            List<Dataset.Table> own =
                    tables.computeIfAbsent(ref.key().string(0), _ -> new ArrayList<>());
            table(ref, rows.values(ref, entry.value())).ifPresent(own::add);
        }
        // A merge can bring tables of a dataset that this branch has deleted.
        return tables.entrySet().stream()
                .filter(each -> exists(each.getKey()))
                .map(each -> new Dataset(each.getKey(), each.getValue()))
                .toList();
    }

    /** A typed table follows the renames and key changes of its type. Empty if that was dropped. */
    Optional<Dataset.Table> table(Ref.NodeRef ref, Map<Integer, Object> values) {
        String stored = ref.key().string(2);
        Optional<String> name =
                values.get(TYPE) instanceof Long number
                        ? rows.schema()
                                .find(number.intValue())
                                .or(() ->
                                        type(stored)
                                                .filter(successor ->
                                                        successor
                                                                .shape()
                                                                .conversions()
                                                                .containsKey(RowDefinition.ROWS)))
                                .map(Dataset::nameOf)
                        : Optional.of(stored);
        return name.map(each ->
                new Dataset.Table(
                        ref.key().bool(1),
                        each,
                        OpenRow.names(values.get(KEY)),
                        OpenRow.names(values.get(FILES)),
                        (String) values.getOrDefault(DECLARATION, ""),
                        (String) values.getOrDefault(OPTIONS, ""),
                        columns(
                                values.get(PROPERTIES),
                                number ->
                                        type(each)
                                                .flatMap(type -> type.shape().find(number))
                                                .map(Property::name)),
                        columns(
                                values.get(REFERENCES),
                                number ->
                                        type(each)
                                                .flatMap(_ -> rows.schema().find(number))
                                                .filter(EdgeType.class::isInstance)
                                                .map(Dataset::nameOf)),
                        new Dataset.ParseRules(
                                columns(values.get(FORMATS), _ -> Optional.empty()),
                                columns(values.get(REPEATED), _ -> Optional.empty()))));
    }

    /** Decodes columns. Their targets are found by number, so that they can be renamed. */
    private static Map<String, String> columns(
            @Nullable Object stored, Function<Integer, Optional<String>> names) {
        var columns = new HashMap<String, String>();
        for (String each : OpenRow.names(stored)) {
            String[] parts = each.split("\n", 3);
            columns.put(parts[2], names.apply(Integer.valueOf(parts[0])).orElse(parts[1]));
        }
        return columns;
    }

    /** A set of strings, so that the new columns of two branches merge. */
    private static List<String> encoded(
            Map<String, String> columns, Function<String, Optional<Integer>> numbers) {
        return columns.entrySet().stream()
                .map(each ->
                        numbers.apply(each.getValue()).orElse(0)
                                + "\n"
                                + each.getValue()
                                + "\n"
                                + each.getKey())
                .toList();
    }

    private Optional<EntityType> type(String table) {
        Schema schema = rows.schema();
        return schema.isOpen()
                ? Optional.empty()
                : Optional.<EntityType>empty()
                        .or(() -> schema.node(table))
                        .or(() -> schema.edge(table));
    }

    private static Ref.NodeRef ref(String dataset, boolean isOfNodes, String table) {
        return new Ref.NodeRef(Schema.DATASET.number(), Tuple.of(dataset, isOfNodes, table));
    }

    Iterable<Entry> scan(NodeType hidden, Tuple prefix) {
        return state.scan(space -> KeyRange.below(space.rowPrefix(hidden).with(prefix)));
    }

    boolean exists(String dataset) {
        return state.has(ref(dataset, true, Dataset.GRAPH_FILES));
    }

    /** Whether the baseline of a dataset begins with the graph's first import. */
    boolean isInitial(String dataset) {
        Ref header = ref(dataset, true, Dataset.GRAPH_FILES);
        return state.get(space -> space.row(header))
                .filter(row -> rows.values(header, row.value()).containsKey(INITIAL))
                .isPresent();
    }

    /** The graph after the import that created it. */
    BranchSnapshot initial(String dataset) {
        if (initial == null) {
            try (var now = context.store().snapshot()) {
                CommitTimestamp commit =
                        now.get(GraphKeys.firstImport(context.id())).orElseThrow().stamp();
                initial =
                        BranchSnapshot.open(
                                context, BranchRecord.read(now, context.id(), Branch.MAIN), commit);
            } catch (HedgerowException e) {
                throw e.failure() != Failure.HISTORY_GONE
                        ? e
                        : HedgerowException.causedBy(
                                e,
                                Failure.HISTORY_GONE,
                                "Cannot compare with the first import of dataset '%s': that commit is older than the history retention period. Remove the import record with 'hedgerow graph dataset delete' (its rows stay), then import again"
                                        .formatted(dataset));
            }
        }
        return initial;
    }

    /** Deletes the rows of a dataset that have a hidden type. */
    public void clear(NodeType hidden, String dataset, PlannedRows out) {
        scan(hidden, Tuple.of(dataset)).forEach(row -> out.delete(GraphKeys.node(row.key())));
    }

    /**
     * Replaces the mapping of a dataset. Equal rows make no change.
     *
     * @param isInitial whether its baseline begins with the graph's first import
     * @throws HedgerowException LIMIT_EXCEEDED
     */
    public void write(Dataset dataset, boolean isInitial, PlannedRows out) {
        List<Dataset> all =
                Stream.concat(
                                list().stream().filter(each -> !each.name().equals(dataset.name())),
                                Stream.of(dataset))
                        .toList();
        long bytes =
                all.stream()
                        .flatMap(each -> each.tables().stream())
                        .mapToLong(table -> ROW_BYTES + table.toString().length())
                        .sum();
        if (all.size() > DATASETS_MAX || bytes > MAPPINGS_BYTES_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "A branch must have at most %d datasets with %,d bytes of mappings, got %d with %,d: remove some with 'hedgerow graph dataset delete'"
                            .formatted(DATASETS_MAX, MAPPINGS_BYTES_MAX, all.size(), bytes));
        }
        clear(Schema.DATASET, dataset.name(), out);
        for (Dataset.Table table : dataset.tables()) {
            var values =
                    new HashMap<Integer, Object>(
                            Map.of(
                                    KEY,
                                    table.key(),
                                    FILES,
                                    table.files(),
                                    DECLARATION,
                                    table.declaration(),
                                    OPTIONS,
                                    table.options()));
            type(table.name()).ifPresent(type -> values.put(TYPE, (long) type.number()));
            values.put(
                    PROPERTIES,
                    encoded(
                            table.properties(),
                            name ->
                                    type(table.name())
                                            .flatMap(type -> type.property(name))
                                            .map(Property::number)));
            values.put(
                    REFERENCES,
                    encoded(table.references(), name -> type(name).map(EntityType::number)));
            values.put(FORMATS, encoded(table.parseRules().formats(), _ -> Optional.empty()));
            values.put(REPEATED, encoded(table.parseRules().repeated(), _ -> Optional.empty()));
            if (isInitial && table.name().equals(Dataset.GRAPH_FILES)) {
                values.put(INITIAL, true);
            }
            Ref ref = ref(dataset.name(), table.isOfNodes(), table.name());
            out.put(ref, rows.encode(ref, values));
        }
    }

    @Override
    public void close() {
        if (initial != null) {
            initial.close();
        }
    }
}
