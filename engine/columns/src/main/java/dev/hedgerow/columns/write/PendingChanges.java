package dev.hedgerow.columns.write;

import dev.hedgerow.columns.read.TablesGraph;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.columns.table.TableEditor;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Node;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.NodeType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Changes that some tables do not have yet. A new entity has the number of the row that it will get
 * when the changes are applied.
 */
final class PendingChanges {
    private final GraphTables tables;
    private final Map<Long, PendingEntity> nodes = new LinkedHashMap<>();
    private final Map<Long, PendingEntity> relationships = new LinkedHashMap<>();
    private final Map<Long, long[]> ends = new HashMap<>();
    private final Map<EntityKey, Long> numbers = new HashMap<>();
    private final Set<Long> connected = new HashSet<>();
    private final int[] newNodes;
    private final int[] newRelationships;

    PendingChanges(GraphTables tables) {
        this.tables = tables;
        this.newNodes = new int[tables.nodes().size()];
        this.newRelationships = new int[tables.edges().size()];
    }

    boolean isEmpty() {
        return nodes.isEmpty() && relationships.isEmpty();
    }

    @Nullable PendingEntity node(long number) {
        return nodes.get(number);
    }

    @Nullable PendingEntity relationship(long number) {
        return relationships.get(number);
    }

    /** Both nodes of a new relationship; null for another one. */
    long @Nullable [] ends(long relationship) {
        return ends.get(relationship);
    }

    /**
     * The number of a new entity, or {@link GraphData#NONE} for a deleted one; null when the tables
     * know about it.
     */
    @Nullable Long number(EntityKey key) {
        return numbers.get(key);
    }

    /** Whether relationships of a node were created or deleted. */
    boolean isConnected(long node) {
        return connected.contains(node);
    }

    long createNode(PendingEntity node) {
        int place = tables.nodeType(node.type().name());
        int row = tables.nodes().get(place).rows().size() + newNodes[place]++;
        long number = TablesGraph.base(place) | row;
        nodes.put(number, node);
        numbers.put(node.key(), number);
        return number;
    }

    long createRelationship(PendingEntity relationship, long source, long target) {
        int place = tables.edgeType(relationship.type().name());
        int row = tables.edges().get(place).rows().size() + newRelationships[place]++;
        long number = TablesGraph.base(place) | row;
        relationships.put(number, relationship);
        numbers.put(relationship.key(), number);
        ends.put(number, new long[] {source, target});
        connected.add(source);
        connected.add(target);
        return number;
    }

    /** Sets the state of a node; a deleted one must be in the tables. */
    void putNode(long number, PendingEntity node) {
        nodes.put(number, node);
        if (node.isDeleted()) {
            numbers.put(node.key(), GraphData.NONE);
        }
    }

    /** Sets the state of a relationship; a deleted one must be in the tables. */
    void putRelationship(long number, PendingEntity relationship, long source, long target) {
        relationships.put(number, relationship);
        if (relationship.isDeleted()) {
            numbers.put(relationship.key(), GraphData.NONE);
            connected.add(source);
            connected.add(target);
        }
    }

    /**
     * The tables with all changes.
     *
     * @param check is called again and again
     */
    GraphTables apply(Runnable check) {
        var changes = new ArrayList<Change>();
        nodes.values().forEach(each -> changes.add(nodeChange(each)));
        relationships.values().forEach(each -> changes.add(edgeChange(each)));
        return TableEditor.apply(tables, changes, check);
    }

    private static Change.Kind kind(PendingEntity entity) {
        if (entity.isDeleted()) {
            return Change.Kind.DELETED;
        }
        return entity.isCreated() ? Change.Kind.INSERTED : Change.Kind.UPDATED;
    }

    private static Change nodeChange(PendingEntity entity) {
        var key = (EntityKey.NodeKey) entity.key();
        var node =
                new Node(
                        (NodeType) entity.type(), key.key(), entity.values(), CommitTimestamp.ZERO);
        return new Change.OfNode(
                kind(entity),
                key,
                Optional.empty(),
                entity.isDeleted() ? Optional.empty() : Optional.of(node));
    }

    private static Change edgeChange(PendingEntity entity) {
        var key = (EntityKey.EdgeKey) entity.key();
        var edge =
                new Edge(
                        (EdgeType) entity.type(),
                        key.from(),
                        key.to(),
                        key.key(),
                        entity.values(),
                        CommitTimestamp.ZERO);
        return new Change.OfEdge(
                kind(entity),
                key,
                Optional.empty(),
                entity.isDeleted() ? Optional.empty() : Optional.of(edge));
    }
}
