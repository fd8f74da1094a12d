package dev.hedgerow.columns.open;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.ChunkTarget;
import dev.hedgerow.columns.chunk.Paged;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Node;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

/**
 * Buffers the changes of an open graph, and chooses the cluster of each new entity. Used by one
 * thread, and not after a build.
 */
public final class OpenEditor {
    /** A label set with this many nodes gives its first label a cluster. */
    private static final int CLUSTER_MIN = 256;

    /**
     * The relationship types with own adjacency lists. A scan of the store meets frequent ones
     * first, since ids are random.
     */
    static final int TYPES_MAX = 32;

    private static final int BATCH = 4_096;

    /** The size is measured after so many bytes of rows, which also end a batch. */
    private static final int MEASURED_BYTES = 4 << 20;

    private final OpenTables old;
    private final OpenTableEditor nodes;
    private final OpenTableEditor relationships;
    private final OpenTableEditor retired;

    OpenEditor(OpenTables old) {
        this.old = old;
        nodes = new OpenTableEditor(old.nodes(), false);
        relationships = new OpenTableEditor(old.relationships(), true);
        retired = new OpenTableEditor(old.retired(), false);
    }

    OpenTableEditor table(boolean ofNodes) {
        return ofNodes ? nodes : relationships;
    }

    boolean isEmpty() {
        return nodes.changed().isEmpty()
                && relationships.changed().isEmpty()
                && retired.changed().isEmpty();
    }

    int addNode(OpenEntity node) {
        String first = node.labels().isEmpty() ? OpenTableEditor.SHARED : node.labels().getFirst();
        boolean isFrequent =
                nodes.clusters().contains(first) || nodes.count(node.labels()) >= CLUSTER_MIN;
        return nodes.add(node, isFrequent ? first : OpenTableEditor.SHARED);
    }

    int addRelationship(OpenEntity relationship) {
        String type = relationship.labels().getFirst();
        boolean hasOwn =
                relationships.clusters().contains(type)
                        || relationships.clusters().size() < TYPES_MAX;
        return relationships.add(relationship, hasOwn ? type : OpenTableEditor.SHARED);
    }

    boolean isRetired(UUID id) {
        return retired.find(id) >= 0;
    }

    void setRetired(UUID id, boolean isRetired) {
        int row = retired.find(id);
        if (isRetired && row < 0) {
            var _ = retired.add(OpenEntity.retired(id), OpenTableEditor.SHARED);
        } else if (!isRetired && row >= 0) {
            retired.set(row, OpenEntity.retired(id).deleted());
        }
    }

    /** See {@link Tables#with}. Nodes come first, because relationships name their rows. */
    void apply(List<Change> changes, Runnable check) {
        int steps = 0;
        for (boolean ofNodes : List.of(true, false)) {
            for (Change change : changes) {
                if (++steps % Chunk.ROWS == 0) {
                    check.run();
                }
                if (change instanceof Change.OfNode node && ofNodes) {
                    apply(node);
                } else if (change instanceof Change.OfEdge edge && !ofNodes) {
                    apply(edge);
                }
            }
        }
    }

    private void apply(Change.OfNode change) {
        if (change.key().type().equals(OpenRow.RETIRED)) {
            setRetired(id(change.key().key()), change.after().isPresent());
        } else if (change.key().type().equals(OpenRow.NODE)) {
            put(
                    true,
                    nodes.find(id(change.key().key())),
                    change.after().map(node -> OpenEntity.of(OpenRow.of(node.values()), -1, -1)));
        }
    }

    private void apply(Change.OfEdge change) {
        EntityKey.EdgeKey key = change.key();
        OpenTable stored = old.relationships();
        int row =
                stored.find(
                        id(key.key()),
                        each ->
                                stored.labels(each).contains((String) key.key().getFirst())
                                        && old.nodes()
                                                .id(stored.source(each))
                                                .equals(id(key.from()))
                                        && old.nodes()
                                                .id(stored.target(each))
                                                .equals(id(key.to())));
        put(false, row, change.after().map(this::entity));
    }

    private OpenEntity entity(Edge edge) {
        int source = nodes.find(id(edge.from()));
        int target = nodes.find(id(edge.to()));
        if (source < 0 || target < 0) {
            throw HedgerowException.of(
                    Failure.CORRUPT,
                    "The stored %s names a node that does not exist".formatted(edge.entity()));
        }
        return OpenEntity.of(OpenRow.of(edge.values()), source, target);
    }

    private static UUID id(List<Object> key) {
        return (UUID) key.getLast();
    }

    private void put(boolean isNode, int row, Optional<OpenEntity> after) {
        if (row >= 0) {
            table(isNode).set(row, after.orElseGet(() -> table(isNode).entity(row).deleted()));
        } else if (after.isPresent()) {
            var _ = isNode ? addNode(after.get()) : addRelationship(after.get());
        }
    }

    OpenTables build(Runnable check) {
        OpenTable allNodes = nodes.build(check);
        OpenTable allRelationships = relationships.build(check);
        var byCluster = new LinkedHashMap<String, Map<Integer, OpenEntity>>();
        relationships
                .changed()
                .forEach((row, entity) -> {
                    if (old.relationships().exists(row) == entity.isDeleted()) {
                        String type = entity.labels().getFirst();
                        byCluster
                                .computeIfAbsent(
                                        relationships.clusters().contains(type)
                                                ? type
                                                : OpenTableEditor.SHARED,
                                        _ -> new LinkedHashMap<>())
                                .put(row, entity);
                    }
                });
        var links = new LinkedHashMap<>(old.links());
        relationships.clusters().forEach(cluster -> links.putIfAbsent(cluster, Links.NONE));
        byCluster.forEach((cluster, changed) ->
                links.put(
                        cluster,
                        links.getOrDefault(cluster, Links.NONE).with(changed, allNodes, check)));
        for (int row : nodes.changed().keySet()) {
            if (old.nodes().exists(row)
                    && allNodes.exists(row)
                    && old.nodes().code(row) != allNodes.code(row)) {
                links.replaceAll((_, each) -> each.relabelled(row, allNodes.code(row)));
            }
        }
        return new OpenTables(
                old.schema(), allNodes, allRelationships, retired.build(check), links);
    }

    /**
     * Reads a view of an open graph into tables whose chunks are where the target puts them.
     *
     * @param resident is told the bytes that stay in memory, whenever the chunks have moved to the
     *     file; it can end the work with an exception
     */
    public static OpenTables read(GraphView view, ChunkTarget target, LongConsumer resident) {
        Schema schema = view.schema();
        UnaryOperator<OpenTables> fit =
                grown -> {
                    if (!target.overflows(grown.bytes())) {
                        return grown;
                    }
                    OpenTables stored = grown.in(target.file());
                    resident.accept(stored.bytes());
                    return stored;
                };
        OpenTables tables = OpenTables.empty(schema);
        tables =
                inBatches(
                        tables,
                        view.nodes(schema.node(OpenRow.NODE).orElseThrow()),
                        (editor, node) ->
                                editor.addNode(OpenEntity.of(OpenRow.of(node.values()), -1, -1)),
                        fit);
        tables =
                inBatches(
                        tables,
                        view.nodes(schema.node(OpenRow.RETIRED).orElseThrow()),
                        (editor, node) -> editor.setRetired(id(node.key()), true),
                        fit);
        tables =
                inBatches(
                        tables,
                        view.edges(schema.edges().getFirst()),
                        (editor, edge) -> editor.addRelationship(editor.entity(edge)),
                        fit);
        OpenTable relationships = tables.relationships();
        var links = new LinkedHashMap<String, Links>();
        for (Map.Entry<String, int[]> cluster : relationships.layout().chunks().entrySet()) {
            links.put(
                    cluster.getKey(),
                    Links.of(
                            only(relationships.fixed().sources(), cluster.getValue()),
                            only(relationships.fixed().targets(), cluster.getValue()),
                            tables.nodes(),
                            target));
        }
        return new OpenTables(schema, tables.nodes(), relationships, tables.retired(), links);
    }

    /**
     * Leaves the adjacency lists out: sorting them once costs less than changing most of their
     * blocks for each batch.
     */
    private static <T> OpenTables inBatches(
            OpenTables start,
            Iterable<T> rows,
            BiConsumer<OpenEditor, T> add,
            UnaryOperator<OpenTables> fit) {
        OpenTables tables = start;
        long unmeasured = 0;
        for (Iterator<T> left = rows.iterator(); left.hasNext(); ) {
            var editor = new OpenEditor(tables);
            for (int i = 0; i < BATCH && unmeasured < MEASURED_BYTES && left.hasNext(); i++) {
                T row = left.next();
                unmeasured +=
                        HeapSize.of(
                                row instanceof Node node ? node.values() : ((Edge) row).values());
                add.accept(editor, row);
            }
            tables =
                    new OpenTables(
                            tables.schema(),
                            editor.nodes.build(() -> {}),
                            editor.relationships.build(() -> {}),
                            editor.retired.build(() -> {}),
                            Map.of());
            if (unmeasured >= MEASURED_BYTES || !left.hasNext()) {
                unmeasured = 0;
                tables = fit.apply(tables);
            }
        }
        return tables;
    }

    private static Paged<int[]> only(RowIntegers ends, int[] chunks) {
        Paged.Editor<int[]> own = ends.chunks().edit();
        for (int chunk = 0; chunk < own.size(); chunk++) {
            if (Arrays.binarySearch(chunks, chunk) < 0) {
                own.set(chunk, new int[0]);
            }
        }
        return own.build();
    }
}
