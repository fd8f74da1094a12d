package dev.hedgerow.graph;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Key;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One changed node or relationship of a commit. */
public sealed interface Change {
    Kind kind();

    EntityKey key();

    /** The type of the changed entity. The change must have its old or its new state. */
    default EntityType type() {
        return switch (this) {
            case OfNode node -> node.after().or(node::before).orElseThrow().type();
            case OfEdge edge -> edge.after().or(edge::before).orElseThrow().type();
        };
    }

    /** The old values by property number; empty for an insert, and in the feed. */
    default Optional<Map<Integer, Object>> oldValues() {
        return switch (this) {
            case OfNode node -> node.before().map(Node::values);
            case OfEdge edge -> edge.before().map(Edge::values);
        };
    }

    /** The new values by property number; empty for a deletion. */
    default Optional<Map<Integer, Object>> newValues() {
        return switch (this) {
            case OfNode node -> node.after().map(Node::values);
            case OfEdge edge -> edge.after().map(Edge::values);
        };
    }

    /**
     * Whether a merge makes one node of two that its branches created separately. Only the visible
     * changes of a preview report this. They list it as an update, even if the target's node stays
     * as it is.
     */
    default boolean isJoined() {
        return false;
    }

    /** Whether an open graph's entity was deleted, and another one has got its id. */
    default boolean isReplaced() {
        return kind() == Kind.UPDATED
                && OpenRow.isOpen(type())
                && openRows().stream()
                                .map(row -> OpenRow.incarnation(row.identity()))
                                .filter(each -> !each.isEmpty())
                                .distinct()
                                .count()
                        > 1;
    }

    /** Whether the entity {@link #isReplaced} by one that differs only in its incarnation. */
    default boolean isRecreated() {
        if (!isReplaced()) {
            return false;
        }
        List<OpenRow> rows = openRows();
        OpenRow old = rows.getFirst();
        OpenRow now = rows.getLast();
        return old.labels().equals(now.labels())
                && old.properties().equals(now.properties())
                && OpenRow.incarnated(old.identity(), "")
                        .equals(OpenRow.incarnated(now.identity(), ""));
    }

    /** The states before and after the change, as far as they are rows of an open graph. */
    private List<OpenRow> openRows() {
        return switch (this) {
            case OfNode node ->
                    Stream.concat(node.before().stream(), node.after().stream())
                            .filter(each -> OpenRow.isOpen(each.type()))
                            .map(each -> OpenRow.of(each.values()))
                            .toList();
            case OfEdge edge ->
                    Stream.concat(edge.before().stream(), edge.after().stream())
                            .filter(each -> OpenRow.isOpen(each.type()))
                            .map(each -> OpenRow.of(each.values()))
                            .toList();
        };
    }

    /** Approximate bytes in memory: the key, the objects around the values, and both states. */
    default long heapBytes() {
        return 400 + HeapSize.of(oldValues().orElse(null)) + HeapSize.of(newValues().orElse(null));
    }

    /**
     * The change between two states of a {@link Node} or an {@link Edge}, which can have different
     * schemas. At least one state must exist, and the later state gives the key.
     */
    static Change between(@Nullable Object before, @Nullable Object after) {
        Kind kind = before == null ? Kind.INSERTED : after == null ? Kind.DELETED : Kind.UPDATED;
        return switch (after == null ? before : after) {
            case Node node ->
                    new OfNode(
                            kind,
                            node.entity(),
                            Optional.ofNullable((Node) before),
                            Optional.ofNullable((Node) after));
            case Edge edge ->
                    new OfEdge(
                            kind,
                            edge.entity(),
                            Optional.ofNullable((Edge) before),
                            Optional.ofNullable((Edge) after));
            case null, default ->
                    throw new IllegalArgumentException(
                            "Internal error: a change has neither a node nor a relationship; report this as a bug");
        };
    }

    /**
     * The change between two states of an entity, given as values by property number. At least one
     * state must exist.
     */
    static Change of(
            Schema schema,
            EntityKey key,
            Optional<Map<Integer, Object>> before,
            Optional<Map<Integer, Object>> after) {
        Kind kind =
                before.isEmpty() ? Kind.INSERTED : after.isEmpty() ? Kind.DELETED : Kind.UPDATED;
        return switch (key) {
            case EntityKey.NodeKey node -> {
                Function<Map<Integer, Object>, Node> entity =
                        values ->
                                new Node(
                                        schema.node(key.type()).orElseThrow(),
                                        node.key(),
                                        values,
                                        CommitTimestamp.ZERO);
                yield new OfNode(kind, node, before.map(entity), after.map(entity));
            }
            case EntityKey.EdgeKey edge -> {
                Function<Map<Integer, Object>, Edge> entity =
                        values ->
                                new Edge(
                                        schema.edge(key.type()).orElseThrow(),
                                        edge.from(),
                                        edge.to(),
                                        edge.key(),
                                        values,
                                        CommitTimestamp.ZERO);
                yield new OfEdge(kind, edge, before.map(entity), after.map(entity));
            }
        };
    }

    /** Changes that are read on demand from open snapshots. Not thread-safe. */
    interface Cursor extends AutoCloseable {
        /**
         * The next change; null at the end.
         *
         * @param step gets about the bytes that the cursor keeps for each key that it meets, before
         *     the row is read; it can throw
         */
        @Nullable Change next(LongConsumer step);

        /** Identifies the row of the last change, in every cursor over the same two states. */
        Key position();

        /** The change of the row with a {@link #position}; null if an erasure has removed it. */
        @Nullable Change at(Key position);

        @Override
        void close();
    }

    /** The kind of a change of a node or relationship. */
    enum Kind {
        INSERTED,
        UPDATED,
        DELETED
    }

    /**
     * A changed node.
     *
     * @param before the old node; empty for an insert, and in the feed
     * @param after the new node; empty for a deletion
     * @param isJoined see {@link Change#isJoined}
     */
    record OfNode(
            Kind kind,
            EntityKey.NodeKey key,
            Optional<Node> before,
            Optional<Node> after,
            boolean isJoined)
            implements Change {
        /** A change that joins no nodes. */
        public OfNode(
                Kind kind, EntityKey.NodeKey key, Optional<Node> before, Optional<Node> after) {
            this(kind, key, before, after, false);
        }
    }

    /**
     * A changed relationship.
     *
     * @param before the old relationship; empty for an insert, and in the feed
     * @param after the new relationship; empty for a deletion
     */
    record OfEdge(Kind kind, EntityKey.EdgeKey key, Optional<Edge> before, Optional<Edge> after)
            implements Change {}

    /** The change without the old entity, which is enough to apply it. */
    default Change withoutBefore() {
        return switch (this) {
            case OfNode node -> new OfNode(node.kind(), node.key(), Optional.empty(), node.after());
            case OfEdge edge -> new OfEdge(edge.kind(), edge.key(), Optional.empty(), edge.after());
        };
    }
}
