package dev.hedgerow.columns.write;

import dev.hedgerow.columns.read.TablesGraph;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.ValueRange;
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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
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
    private final Map<Long, List<Link>> outgoing = new HashMap<>();
    private final Map<Long, List<Link>> incoming = new HashMap<>();
    private final Set<Long> disconnected = new HashSet<>();
    private final List<ValueIndex> indexes = new ArrayList<>();
    private final int[] newNodes;
    private final int[] newRelationships;

    /**
     * The pending nodes of a type by the values that they have or had in one property.
     *
     * @param type its place
     */
    private record ValueIndex(int type, String property, NavigableMap<Object, Set<Long>> nodes) {
        void add(long number, PendingEntity node) {
            Object value =
                    TablesGraph.typeOrdinal(number) == type
                            ? node.properties().get(property)
                            : null;
            if (value != null) {
                nodes.computeIfAbsent(value, _ -> new LinkedHashSet<>()).add(number);
            }
        }
    }

    /** A new relationship of a node, with the node at its other end. */
    record Link(long relationship, long neighbour) {}

    PendingChanges(GraphTables tables) {
        this.tables = tables;
        this.newNodes = new int[tables.nodes().size()];
        this.newRelationships = new int[tables.edges().size()];
    }

    boolean isEmpty() {
        return nodes.isEmpty() && relationships.isEmpty();
    }

    Stream<PendingEntity> entities() {
        return Stream.concat(nodes.values().stream(), relationships.values().stream());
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

    /**
     * The new and changed nodes of a type with a value in a range. The first search by a property
     * indexes them, so that a {@code MERGE} of many rows need not apply the changes for each row.
     */
    long[] find(int type, String property, ValueRange range) {
        NavigableMap<Object, Set<Long>> index = index(type, property).nodes();
        Object lower = range.lower();
        var found = LongStream.builder();
        for (var entry :
                (lower == null ? index : index.tailMap(lower, range.includesLower())).entrySet()) {
            if (range.endsBefore(entry.getKey())) {
                break;
            }
            entry.getValue().removeIf(number -> !has(number, property, entry.getKey()));
            entry.getValue().forEach(found::add);
        }
        return found.build().toArray();
    }

    private boolean has(long number, String property, Object value) {
        PendingEntity node = Objects.requireNonNull(nodes.get(number));
        return !node.isDeleted() && ValueRange.order(node.properties().get(property), value) == 0;
    }

    private ValueIndex index(int type, String property) {
        for (ValueIndex each : indexes) {
            if (each.type() == type && each.property().equals(property)) {
                return each;
            }
        }
        var index = new ValueIndex(type, property, new TreeMap<>(ValueRange::order));
        nodes.forEach(index::add);
        indexes.add(index);
        return index;
    }

    /** Whether relationships of a node were deleted. */
    boolean isDisconnected(long node) {
        return disconnected.contains(node);
    }

    /** The new relationships of a node, of all types. Later ones are appended to the list. */
    List<Link> links(long node, boolean isOutgoing) {
        return (isOutgoing ? outgoing : incoming).getOrDefault(node, List.of());
    }

    long createNode(PendingEntity node) {
        int place = tables.nodeType(node.type().name());
        int row = tables.nodes().get(place).rows().size() + newNodes[place]++;
        long number = TablesGraph.base(place) | row;
        putNode(number, node);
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
        outgoing.computeIfAbsent(source, _ -> new ArrayList<>()).add(new Link(number, target));
        incoming.computeIfAbsent(target, _ -> new ArrayList<>()).add(new Link(number, source));
        return number;
    }

    /** Sets the state of a node; a deleted one must be in the tables. */
    void putNode(long number, PendingEntity node) {
        nodes.put(number, node);
        indexes.forEach(index -> index.add(number, node));
        if (node.isDeleted()) {
            numbers.put(node.key(), GraphData.NONE);
        }
    }

    /** Sets the state of a relationship; a deleted one must be in the tables. */
    void putRelationship(long number, PendingEntity relationship, long source, long target) {
        relationships.put(number, relationship);
        if (relationship.isDeleted()) {
            numbers.put(relationship.key(), GraphData.NONE);
            disconnected.add(source);
            disconnected.add(target);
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
        return tables.with(changes, check);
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
