package dev.hedgerow.query.transaction;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.columns.PrivateVersions;
import dev.hedgerow.columns.WritableVersion;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Statement.ReadSet;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the statements of a transaction have written, and which commits of others conflict with that
 * at read committed.
 *
 * <p>It keeps keys, and the values stay in the columns of the private version. A write without
 * effect, or one that a later statement undoes, commits nothing, but still conflicts. Another
 * commit conflicts if it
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
    /** The memory of a key with its set entries, and of its row's objects in a rebase or commit. */
    private static final int KEY_BYTES = 512;

    /** The changes while only one statement has any. They can be millions, and need no keys. */
    private List<Change> ofOneStatement = List.of();

    /**
     * The changed entities. Replaces {@link #ofOneStatement} once several statements have changes.
     */
    private final Set<EntityKey> changedKeys = new LinkedHashSet<>();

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
            keys.add(ofOneStatement, unchanged);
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
     * Adds the changes of a statement. Of several statements only the keys remain, because the
     * changes of each would keep its version of the graph.
     *
     * @param memory is told the bytes of each such key
     */
    void add(WritableVersion.Changes changes, LongConsumer memory) {
        if (keys == null && touchesNothing()) {
            unchanged = changes.unchanged();
        } else {
            keys().add(changes.rows(), changes.unchanged());
        }
        if (size() == 0) {
            ofOneStatement = changes.rows();
        } else if (!changes.rows().isEmpty()) {
            for (List<Change> all : List.of(ofOneStatement, changes.rows())) {
                for (Change each : all) {
                    if (changedKeys.add(each.key())) {
                        memory.accept(KEY_BYTES + keyBytes(each.key()));
                    }
                }
            }
            ofOneStatement = List.of();
        }
        for (Change change : changes.rows()) {
            types.add(change.key().type());
            if (change instanceof Change.OfNode node && node.kind() == Change.Kind.DELETED) {
                deletedNodes.add(node.key());
            }
        }
    }

    private static long keyBytes(EntityKey key) {
        return switch (key) {
            case EntityKey.NodeKey node -> HeapSize.of(node.key());
            case EntityKey.EdgeKey edge -> HeapSize.of(List.of(edge.from(), edge.to(), edge.key()));
        };
    }

    /** Adds the only statement, which has updated rows of one type, without reading them. */
    void addUpdate(WritableVersion.Changes changes, String type) {
        assert touchesNothing() : "a batch is the first statement of its transaction";
        ofOneStatement = changes.rows();
        unchanged = changes.unchanged();
        types.add(type);
    }

    /** Whether it creates an entity of an open graph that no other transaction can name. */
    static boolean hasRandomId(Change change) {
        return change.kind() == Change.Kind.INSERTED
                && OpenRow.isOpen(change.type())
                && !change.newValues().orElseThrow().containsKey(OpenRow.IDENTITY);
    }

    /**
     * Whether nothing can conflict. A write without effect counts here, but not in {@link #size}.
     */
    boolean touchesNothing() {
        return types.isEmpty() && unchanged.isEmpty() && (keys == null || keys.touched.isEmpty());
    }

    /** The number of changed entities, including those that a later statement has changed back. */
    int size() {
        return changedKeys.size() + ofOneStatement.size();
    }

    /** Whether {@link #rows} reads the two versions. */
    boolean needsBase() {
        return !changedKeys.isEmpty();
    }

    /**
     * One change for each entity that differs.
     *
     * @param base the commit that the private version is based on
     */
    List<Change> rows(GraphVersion base, GraphVersion own) {
        return needsBase() ? PrivateVersions.changes(base, own, changedKeys) : ofOneStatement;
    }

    /**
     * The entities of a schema that were written, and are as they were.
     *
     * @param rows see {@link #rows}
     */
    List<EntityKey> unchanged(Schema schema, List<Change> rows) {
        if (keys == null) {
            return unchanged;
        }
        Set<EntityKey> changed = rows.stream().map(Change::key).collect(Collectors.toSet());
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
