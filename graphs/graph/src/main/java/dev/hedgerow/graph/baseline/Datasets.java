package dev.hedgerow.graph.baseline;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.load.Loader;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The datasets in one state of a branch. Not thread-safe. */
public final class Datasets implements AutoCloseable {
    public final GraphContext context;
    public final BranchOverlay state;
    public final RowMapper rows;
    public final ImportMappings mappings;
    private final Map<String, Baseline> baselines = new HashMap<>();
    private final Map<Integer, Map<String, String>> propertyNames = new HashMap<>();

    /**
     * @param rows has the schema to which baselines are converted
     */
    public Datasets(GraphContext context, BranchOverlay state, RowMapper rows) {
        this.context = context;
        this.state = state;
        this.rows = rows;
        mappings = new ImportMappings(context, state, rows);
    }

    /** All datasets, ordered by name. */
    public List<Dataset> list() {
        return mappings.list();
    }

    /** Creates a loader whose tables find nodes by the keys of the branch's datasets. */
    public static Loader loader(GraphContext context) {
        return new Loader(context, branch -> at(context, branch));
    }

    private static List<Dataset> at(GraphContext context, String branch) {
        try (var head = BranchSnapshot.open(context, new ViewAddress.Head(branch));
                var datasets = new Datasets(context, head.layers(), context.rows(head.branch()))) {
            return datasets.list();
        }
    }

    /** The baseline of a dataset, which is empty if there is no such dataset. */
    public Baseline baseline(String dataset) {
        return baselines.computeIfAbsent(dataset, _ -> new Baseline(mappings, dataset));
    }

    /**
     * Passes all hidden rows for a new graph without history, so initial baselines are written out.
     *
     * @param target has the same types under another version
     */
    public void copy(RowMapper target, BiConsumer<Ref, Map<Integer, Object>> out) {
        for (Dataset dataset : list()) {
            for (Entry entry : mappings.scan(Schema.DATASET, Tuple.of(dataset.name()))) {
                Ref ref = GraphKeys.node(entry.key());
                var values = new HashMap<>(rows.values(ref, entry.value()));
                values.remove(ImportMappings.INITIAL);
                out.accept(ref, values);
            }
            Baseline baseline = baseline(dataset.name());
            for (TypeRowCodec type : rows.all()) {
                baseline.scan(type.type())
                        .forEachRemaining(row ->
                                out.accept(
                                        baseline.hidden(row.key()),
                                        row.with(
                                                        row.key(),
                                                        target.of(type.type())
                                                                .encode(type.decode(row.values())))
                                                .stored(target)));
            }
        }
    }

    /** See {@code GraphView.eachImportTarget}. */
    public void eachTarget(String dataset, Set<String> names, BiConsumer<Row, Boolean> out) {
        for (TypeRowCodec type : rows.all()) {
            boolean isRead =
                    rows.schema().isOpen()
                            ? type.isOpen() && type.type() instanceof NodeType && !names.isEmpty()
                            : names.contains(type.type().name());
            if (isRead) {
                baseline(dataset)
                        .join(
                                type.type(),
                                names,
                                (key, known, stored) -> {
                                    Baseline.Imported imported =
                                            known == null || known.decisions().isAbsent()
                                                    ? null
                                                    : known;
                                    if (imported == null && stored == null) {
                                        return;
                                    }
                                    var parts = new LinkedHashMap<Object, Object>();
                                    if (stored != null
                                            && (imported == null
                                                    || !RowParts.areEqual(
                                                            type, stored, imported.values()))) {
                                        parts.putAll(RowParts.of(type, type.decode(stored)));
                                    }
                                    Map<Integer, Object> values =
                                            type.decode(
                                                    imported == null
                                                            ? Objects.requireNonNull(stored)
                                                            : imported.values());
                                    if (imported != null && !parts.isEmpty()) {
                                        parts.putAll(RowParts.of(type, values));
                                        values = RowParts.row(type, parts, values);
                                    }
                                    emit(SortKeys.ref(key), values, imported, names, out);
                                });
            }
        }
    }

    private void emit(
            Ref ref,
            Map<Integer, Object> values,
            Baseline.@Nullable Imported imported,
            Set<String> names,
            BiConsumer<Row, Boolean> out) {
        if (!rows.schema().isOpen()) {
            Object entity = Objects.requireNonNull(rows.entity(ref, values));
            out.accept(
                    entity instanceof Node node ? rows.row(node) : rows.row((Edge) entity),
                    imported != null && imported.isOwned());
            return;
        }
        OpenRow node = OpenRow.of(values);
        for (String label : node.labels()) {
            if (names.contains(label)) {
                var texts =
                        new HashMap<String, @Nullable Object>(
                                node.properties()
                                        .map((_, value) ->
                                                value instanceof Long
                                                        ? value
                                                        : Dataset.text(value)));
                out.accept(
                        new Row.NodeRow(
                                new SourceLocation("graph", 1),
                                RowOperation.DEFAULT,
                                label,
                                Optional.empty(),
                                Optional.empty(),
                                texts),
                        imported != null && imported.isOwned() && imported.table().equals(label));
            }
        }
    }

    /** See {@code GraphView.eachTableRow}. */
    public void eachRow(
            String dataset, Set<String> tables, BiConsumer<String, Map<String, Object>> out) {
        for (TypeRowCodec type : rows.all()) {
            String name = Dataset.nameOf(type.type());
            boolean isOfNodes = type.type() instanceof NodeType;
            // Only the names of relationship tables have colons.
            if (type.isOpen()
                    ? tables.stream().allMatch(each -> each.contains(":") == isOfNodes)
                    : !tables.contains(name)) {
                continue;
            }
            Baseline.Pairs action =
                    (key, imported, stored) -> {
                        List<String> own =
                                List.of(
                                        !type.isOpen() || imported == null
                                                ? name
                                                : imported.table());
                        if (type.isOpen() && isOfNodes) {
                            byte[] row = imported != null ? imported.values() : stored;
                            own = OpenRow.of(type.decode(Objects.requireNonNull(row))).labels();
                        }
                        for (String table : own.stream().filter(tables::contains).toList()) {
                            out.accept(table, values(SortKeys.ref(key), imported, stored));
                        }
                    };
            baseline(dataset).join(type.type(), isOfNodes ? tables : Set.of(), action);
        }
    }

    private Map<String, Object> values(
            Ref ref, Baseline.@Nullable Imported imported, byte @Nullable [] stored) {
        var values = new HashMap<String, Object>();
        if (stored != null) {
            putValues(ref, stored, "", values);
        }
        if (imported != null) {
            putValues(ref, imported.values(), "", values);
            imported.decisions()
                    .parts()
                    .forEach(part -> values.putIfAbsent(names(ref).getOrDefault(part, part), ""));
        }
        if (ref instanceof Ref.EdgeRef edge) {
            putEnd(rows.endOf(edge.type(), edge.from(), true), Dataset.FROM, values);
            putEnd(rows.endOf(edge.type(), edge.to(), false), Dataset.TO, values);
        }
        return values;
    }

    private void putEnd(Ref end, String prefix, Map<String, Object> out) {
        state.get(space -> space.row(end))
                .ifPresent(row -> putValues(end, row.value(), prefix, out));
    }

    private void putValues(Ref ref, byte[] row, String prefix, Map<String, Object> out) {
        Map<?, Object> parts = RowParts.of(rows.of(ref), rows.values(ref, row));
        parts.forEach((part, value) ->
                out.put(prefix + names(ref).getOrDefault(part.toString(), part.toString()), value));
    }

    /** The parts of a typed row are the numbers of its properties. */
    private Map<String, String> names(Ref ref) {
        return propertyNames.computeIfAbsent(
                ref.type(),
                _ ->
                        rows.of(ref).type().properties().stream()
                                .filter(_ -> !rows.schema().isOpen())
                                .collect(
                                        Collectors.toMap(
                                                each -> String.valueOf(each.number()),
                                                Property::name)));
    }

    @Override
    public void close() {
        mappings.close();
    }
}
