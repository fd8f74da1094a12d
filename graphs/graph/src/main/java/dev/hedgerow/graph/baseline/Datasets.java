package dev.hedgerow.graph.baseline;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.load.LoadedRow;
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
import org.jspecify.annotations.Nullable;

/** The datasets in one state of a branch. Not thread-safe. */
public final class Datasets implements AutoCloseable {
    public final GraphContext context;
    public final BranchOverlay state;
    public final RowMapper rows;
    public final ImportMappings mappings;
    private final Map<String, Baseline> baselines = new HashMap<>();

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
                                    emit(LoadedRow.ref(key), values, imported, names, out);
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

    @Override
    public void close() {
        mappings.close();
    }
}
