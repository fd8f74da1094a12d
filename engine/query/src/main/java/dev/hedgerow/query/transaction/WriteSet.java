package dev.hedgerow.query.transaction;

import dev.hedgerow.columns.WritableVersion;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.Statement.ReadSet;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the statements of a transaction have written, and which commits of others conflict with that
 * at read committed.
 *
 * <p>It keeps the net change of each entity for the commit, and the keys for validation. The two
 * differ: a write without effect, or one that a later statement undoes, commits nothing, but still
 * conflicts. Another commit conflicts if it
 *
 * <ul>
 *   <li>changes an entity that the transaction has touched,
 *   <li>deletes an endpoint of one of its new relationships, or
 *   <li>changes a relationship of a node that it has deleted.
 * </ul>
 *
 * <p>{@link #conflictsWith} applies these rules to the log for a rebase, and {@link #asReadSet}
 * states them for the commit.
 */
final class WriteSet {
    /** One change for each entity, from its committed state to its last one. */
    private final Map<EntityKey, Change> netChanges = new LinkedHashMap<>();

    /**
     * Replaces {@code netChanges} while only one statement has changes. They can be millions, and
     * are a view of its columns.
     */
    private List<Change> undecoded = List.of();

    private final Set<String> types = new LinkedHashSet<>();
    private final Set<EntityKey.NodeKey> deletedNodes = new LinkedHashSet<>();

    /** The keys of the only statement so far that were written without effect. */
    private List<EntityKey> unchanged = List.of();

    /** The keys of all statements. A transaction of one statement usually commits without them. */
    private @Nullable Keys keys;

    private static final class Keys {

        final Set<EntityKey> touched = new LinkedHashSet<>();

        /** The ends of new relationships. */
        final Set<EntityKey.NodeKey> newEndpoints = new HashSet<>();

        void add(List<Change> changes, List<EntityKey> unchanged) {
            touched.addAll(unchanged);
            for (Change change : changes) {

                if (!hasRandomId(change)) {
                    touched.add(change.key());
                }
                newEndpoints.addAll(newEnds(change));
            }
        }
    }

    private Keys keys() {
        if (keys == null) {
            keys = new Keys();
            keys.add(undecoded, unchanged);
            unchanged = List.of();
        }
        return keys;
    }

    /** The nodes of a relationship that a change inserts. */
    static List<EntityKey.NodeKey> newEnds(Change change) {
        return change instanceof Change.OfEdge edge && edge.kind() == Change.Kind.INSERTED
                ? ends(edge.after().orElseThrow().type(), edge.key())
                : List.of();
    }

    private static List<EntityKey.NodeKey> ends(EdgeType type, EntityKey.EdgeKey edge) {
        return List.of(
                new EntityKey.NodeKey(type.from().name(), edge.from()),
                new EntityKey.NodeKey(type.to().name(), edge.to()));
    }

    /**
     * Adds the changes of a statement. Those of several statements are decoded, because each would
     * keep its version of the graph.
     *
     * @param memory is told the bytes of each decoded change
     */
    void add(WritableVersion.Changes changes, LongConsumer memory) {
        if (keys == null && touchesNothing()) {
            unchanged = changes.unchanged();
        } else {
            keys().add(changes.rows(), changes.unchanged());
        }
        if (size() == 0) {
            undecoded = changes.rows();
        } else if (!changes.rows().isEmpty()) {
            for (List<Change> all : List.of(undecoded, changes.rows())) {
                for (Change each : all) {
                    Change decoded = each.decoded();
                    memory.accept(decoded.heapBytes());
                    netChanges.merge(each.key(), decoded, WriteSet::netChange);
                }
            }
            undecoded = List.of();
        }
        assert netChanges.isEmpty() || undecoded.isEmpty() : "the changes are in one of two forms";
        for (Change change : changes.rows()) {
            types.add(change.key().type());
            if (change instanceof Change.OfNode node && node.kind() == Change.Kind.DELETED) {
                deletedNodes.add(node.key());
            }
        }
    }

    /** Adds the only statement, which has updated rows of one type, without reading them. */
    void addUpdate(WritableVersion.Changes changes, String type) {
        assert touchesNothing() : "a batch is the first statement of its transaction";
        undecoded = changes.rows();
        unchanged = changes.unchanged();
        types.add(type);
    }

    /** Whether it creates an entity of an open graph that no other transaction can name. */
    static boolean hasRandomId(Change change) {
        return change.kind() == Change.Kind.INSERTED
                && switch (change) {
                    case Change.OfNode node ->
                            node.after()
                                    .filter(each -> isAnonymous(each.type(), each.values()))
                                    .isPresent();
                    case Change.OfEdge edge ->
                            edge.after()
                                    .filter(each -> isAnonymous(each.type(), each.values()))
                                    .isPresent();
                };
    }

    private static boolean isAnonymous(EntityType type, Map<Integer, Object> values) {
        return OpenRow.isOpen(type) && !values.containsKey(OpenRow.IDENTITY);
    }

    /** Null if the second change undoes the first. */
    private static @Nullable Change netChange(Change first, Change second) {
        if (first instanceof Change.OfNode old && second instanceof Change.OfNode now) {
            return old.before().map(Node::values).equals(now.after().map(Node::values))
                    ? null
                    : new Change.OfNode(
                            kind(old.before(), now.after()), now.key(), old.before(), now.after());
        }
        var old = (Change.OfEdge) first;
        var now = (Change.OfEdge) second;
        return old.before().map(Edge::values).equals(now.after().map(Edge::values))
                ? null
                : new Change.OfEdge(
                        kind(old.before(), now.after()), now.key(), old.before(), now.after());
    }

    private static Change.Kind kind(Optional<?> before, Optional<?> after) {
        return before.isEmpty()
                ? Change.Kind.INSERTED
                : after.isEmpty() ? Change.Kind.DELETED : Change.Kind.UPDATED;
    }

    /**
     * Whether nothing can conflict. A write without effect counts here, but not in {@link #size}.
     */
    boolean touchesNothing() {
        return types.isEmpty() && unchanged.isEmpty() && (keys == null || keys.touched.isEmpty());
    }

    int size() {
        return netChanges.size() + undecoded.size();
    }

    List<Change> rows() {
        return netChanges.isEmpty() ? undecoded : List.copyOf(netChanges.values());
    }

    /** The entities of a schema that were written, and are as they were. */
    List<EntityKey> unchanged(Schema schema) {
        if (keys == null) {
            return unchanged;
        }
        Set<EntityKey> changed =
                netChanges.isEmpty()
                        ? undecoded.stream().map(Change::key).collect(Collectors.toSet())
                        : netChanges.keySet();
        return keys.touched.stream()
                .filter(key ->
                        !changed.contains(key)
                                && (schema.node(key.type()).isPresent()
                                        || schema.edge(key.type()).isPresent()))
                .toList();
    }

    /** The names of the types that change. */
    Set<String> types() {
        return ValueMap.setOf(types);
    }

    /**
     * Whether the rows mean the same in another version of the schema, for example one with a
     * further index.
     */
    boolean hasSameLayout(Schema own, Schema other) {
        // From now on, the unchanged entities are filtered by the schema.
        var _ = keys();
        return types().stream().allMatch(name -> layout(own, name).equals(layout(other, name)));
    }

    private static Optional<List<Object>> layout(Schema schema, String name) {
        return schema.node(name)
                .<EntityType>map(type -> type)
                .or(() -> schema.edge(name))
                .map(type -> List.of(type.number(), type.properties(), type.key()));
    }

    /** Whether it has written an entity, or a relationship at it. */
    boolean reliesOn(EntityKey entity) {
        return keys().touched.contains(entity)
                || (entity instanceof EntityKey.NodeKey node && keys().newEndpoints.contains(node));
    }

    /** Whether a commit that changed an entity conflicts. The view is one after that commit. */
    boolean conflictsWith(EntityKey changed, GraphView view) {
        return keys().touched.contains(changed)
                || switch (changed) {
                    case EntityKey.NodeKey node ->
                            keys().newEndpoints.contains(node) && view.node(node).isEmpty();
                    case EntityKey.EdgeKey edge ->
                            !deletedNodes.isEmpty()
                                    && ends(view.schema().edge(edge.type()).orElseThrow(), edge)
                                            .stream()
                                            .anyMatch(deletedNodes::contains);
                };
    }

    /**
     * The same conflicts for the commit, which itself checks the written entities, and that new
     * relationships have their nodes.
     */
    ReadSet asReadSet(Schema schema, CommitTimestamp at) {
        var adjacencies = new ArrayList<ReadSet.Adjacency>();
        for (EntityKey.NodeKey node : deletedNodes) {
            for (EdgeType type : schema.edges()) {
                for (boolean outgoing : List.of(true, false)) {
                    if (type.end(outgoing).name().equals(node.type())) {
                        adjacencies.add(new ReadSet.Adjacency(type.name(), node.key(), outgoing));
                    }
                }
            }
        }
        return new ReadSet(at, Set.of(), List.of(), adjacencies, List.of());
    }
}
