package dev.hedgerow.columns.open;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Buffers the changes of an open graph, and chooses the cluster of each new entity. Used by one
 * thread, and not after a build.
 */
final class OpenEditor {
    /** A label set with this many nodes gives its first label a cluster. */
    private static final int CLUSTER_MIN = 256;

    /**
     * The relationship types with own adjacency lists. A scan of the store meets frequent ones
     * first, since ids are random.
     */
    static final int TYPES_MAX = 32;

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
        return nodes.isEmpty() && relationships.isEmpty() && retired.isEmpty();
    }

    int addNode(OpenEntity node) {
        return nodes.add(
                node, clusterOfNode(node.labels(), nodes.clusters(), nodes.count(node.labels())));
    }

    int addRelationship(OpenEntity relationship) {
        return relationships.add(
                relationship,
                clusterOfRelationship(relationship.labels().getFirst(), relationships.clusters()));
    }

    /**
     * @param count the nodes that have exactly these labels so far
     */
    static String clusterOfNode(Collection<String> labels, Set<String> clusters, int count) {
        String first = labels.isEmpty() ? OpenTableEditor.SHARED : labels.iterator().next();
        return count >= CLUSTER_MIN || clusters.contains(first) ? first : OpenTableEditor.SHARED;
    }

    static String clusterOfRelationship(String type, Set<String> clusters) {
        return clusters.size() < TYPES_MAX || clusters.contains(type)
                ? type
                : OpenTableEditor.SHARED;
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
            put(true, nodes.find(id(change.key().key())), change, -1, -1);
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
        if (change.after().isEmpty()) {
            put(false, row, change, -1, -1);
            return;
        }
        Edge edge = change.after().get();
        int source = nodes.find(id(edge.from()));
        int target = nodes.find(id(edge.to()));
        if (source < 0 || target < 0) {
            throw HedgerowException.corrupt(
                    "The stored %s refers to a node that does not exist. The graph's data is inconsistent: please report this internal error"
                            .formatted(edge.entity()));
        }
        put(false, row, change, source, target);
    }

    private static UUID id(List<Object> key) {
        return (UUID) key.getLast();
    }

    /**
     * @param row -1 if the table lacks the entity
     */
    private void put(boolean isNode, int row, Change change, int source, int target) {
        OpenTableEditor table = table(isNode);
        OpenRow after = change.newValues().map(OpenRow::of).orElse(null);
        if (after == null) {
            if (row >= 0) {
                table.set(row, table.entity(row).deleted());
            }
            return;
        }
        var entity =
                new OpenEntity(after.id(), after.labels(), after.identity(), source, target, false);
        OpenValues.ByName properties = after.properties().decoded();
        if (row < 0) {
            table.properties().add(isNode ? addNode(entity) : addRelationship(entity), properties);
        } else {
            table.set(row, entity);
            table.properties().replace(row, properties);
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
}
