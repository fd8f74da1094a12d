package dev.hedgerow.graph.merge;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.load.LoadedRow;
import dev.hedgerow.graph.load.LoadedType;
import dev.hedgerow.graph.load.LoadedTypes;
import dev.hedgerow.graph.load.PeekingCursor;
import dev.hedgerow.graph.load.SortedRecords;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a large merge from leaving relationships without their nodes.
 *
 * <p>Theirs deletes a node with the relationships that it knows. If ours has added another one, no
 * row has changed on both sides, and yet the result is invalid. So each node that {@link
 * MergeDecisions} deletes is checked for <i>remaining</i> relationships: those that the target
 * stores or the merge writes, less those that the merge deletes. A remaining relationship is a
 * conflict of the node. With the resolution {@code theirs} these relationships are deleted too
 * ({@link #cascadedEdges}); otherwise the node stays ({@link #restoredNodes}).
 *
 * <p>The deleted nodes are merge-joined with the decided relationships, once for each end of each
 * relationship type. The stored relationships take one range scan for each deleted node and end.
 */
final class DeletedNodeConflicts implements AutoCloseable {
    private static final byte[] NOTHING = {};

    private final MergeInputs inputs;
    private final ThreeWayMerge threeWayMerge;
    private final MergeDecisions decisions;

    /**
     * From the key of a node that stays to that of a remaining relationship, which the conflict
     * names.
     */
    private final ExternalSorter blockedNodes;

    private final ExternalSorter cascadedEdges;
    private final SortedRecords restoredNodes;

    DeletedNodeConflicts(
            MergeInputs inputs,
            ThreeWayMerge threeWayMerge,
            MergeDecisions decisions,
            LoadRequest.Limits limits) {
        this.inputs = inputs;
        this.threeWayMerge = threeWayMerge;
        this.decisions = decisions;
        blockedNodes = new ExternalSorter(limits.folder(), limits.partBytes());
        cascadedEdges = new ExternalSorter(limits.folder(), limits.partBytes());
        restoredNodes = new SortedRecords(limits.folder());
    }

    /** Decides every deleted node. */
    void resolve(LoadedTypes types) {
        if (!decisions.deletesNodes()) {
            return;
        }
        for (LoadedType edges : types.edges()) {
            var type = (EdgeType) edges.type();
            for (LoadedType nodes : types.nodes()) {
                if (type.from().number() == nodes.type().number()) {
                    new EndJoin(edges, true).checkDeleted(nodes);
                }
                if (type.to().number() == nodes.type().number()) {
                    new EndJoin(edges, false).checkDeleted(nodes);
                }
            }
        }
        var sorted = new PeekingCursor(blockedNodes.sorted());
        for (LoadedType nodes : types.nodes()) {
            for (var next = sorted.peek(nodes.sortPrefix());
                    next != null;
                    next = sorted.peek(nodes.sortPrefix())) {
                sorted.skip();
                restore(LoadedRow.read(nodes, next), types, next.value());
            }
        }
    }

    /** Records the conflict, once for each node, and takes back its deletion. */
    private void restore(LoadedRow node, LoadedTypes types, byte[] edgeKey) {
        for (LoadedType edges : types.edges()) {
            if (edges.has(edgeKey)) {
                var edge = LoadedRow.read(edges, new KeyedBytes(edgeKey, NOTHING));
                String problem = MergePlan.heldBy(inputs.rows(), (EdgeRef) edge.ref());
                RowVersions row = inputs.states().versions(node.ref());
                var _ = threeWayMerge.settleWhole(row, problem);
                Map<Integer, Object> kept =
                        row.ours() == null ? null : threeWayMerge.checked(node.ref(), row.ours());
                restoredNodes.add(
                        node.type().type(),
                        node.key(),
                        kept != null && decisions.needsRewrite(node.type(), node.ref(), kept)
                                ? LoadedRow.value(
                                        Change.Kind.UPDATED, node.type().rows().encode(kept))
                                : NOTHING);
            }
        }
    }

    /**
     * The keys of nodes of the type that stay although the merge would delete them. Those that must
     * be rewritten have a value.
     */
    PeekingCursor restoredNodes(LoadedType type) {
        return new PeekingCursor(restoredNodes.of(type.type()));
    }

    /**
     * The relationships that are deleted with their nodes. Relationships can repeat. Can be read
     * once.
     */
    PeekingCursor cascadedEdges() {
        return new PeekingCursor(cascadedEdges.sorted());
    }

    /** Joins the deleted nodes with one end of the relationships of one type. */
    private final class EndJoin {
        private final LoadedType type;
        private final boolean outgoing;
        private final PeekingCursor decided;
        private final Key storedPrefix;

        /** Of this end in the sort key of a decided relationship. */
        private final int endOffset;

        EndJoin(LoadedType type, boolean outgoing) {
            this.type = type;
            this.outgoing = outgoing;
            decided = new PeekingCursor(outgoing ? decisions.of(type) : decisions.byTarget(type));
            storedPrefix = outgoing ? type.stored() : inputs.ours().space().incomingPrefix();
            endOffset = outgoing ? type.sortPrefix().length : type.number().length;
        }

        void checkDeleted(LoadedType nodes) {
            Iterator<KeyedBytes> all = decisions.of(nodes);
            while (all.hasNext()) {
                KeyedBytes next = all.next();
                if (LoadedRow.kind(next.value()) == Change.Kind.DELETED) {
                    checkDeleted(LoadedRow.read(nodes, next));
                }
            }
        }

        private void checkDeleted(LoadedRow node) {
            byte[] end = node.ownKey();
            for (KeyedBytes next = decided.peek();
                    next != null && compareEnd(next, end) < 0;
                    next = decided.peek()) {
                decided.skip();
            }
            var remaining = new RemainingEdges(end);
            EdgeRef edge = remaining.next();
            if (edge == null) {
                return;
            }
            if (!threeWayMerge.takesTheirs(
                    node.ref(), () -> inputs.states().versions(node.ref()))) {
                blockedNodes.add(node.key(), LoadedRow.key(edge));
                return;
            }
            for (; edge != null; edge = remaining.next()) {
                cascadedEdges.add(LoadedRow.key(edge), NOTHING);
            }
        }

        private int compareEnd(KeyedBytes edge, byte[] end) {
            byte[] key = edge.key();
            return Arrays.compareUnsigned(
                    key, endOffset + 1, Tuple.end(key, endOffset) - 1, end, 0, end.length);
        }

        /**
         * The remaining relationships of one deleted node. A decision replaces the stored
         * relationship with its key.
         */
        private final class RemainingEdges {
            private final byte[] end;
            private final Iterator<Entry> stored;
            private @Nullable Key storedKey;

            RemainingEdges(byte[] end) {
                this.end = end;
                int number = type.type().number();
                Tuple node = Tuple.decode(end);
                stored =
                        inputs.ours()
                                .scan(space ->
                                        outgoing
                                                ? space.outgoing(number, node)
                                                : space.incoming(number, node))
                                .iterator();
                advance();
            }

            private void advance() {
                BranchOverlay ours = inputs.ours();
                storedKey = null;
                if (stored.hasNext()) {
                    Key key = stored.next().key();
                    storedKey = ours.hasAncestors() ? ours.space().rebased(key) : key;
                }
            }

            @Nullable EdgeRef next() {
                while (true) {
                    Key current = storedKey;
                    KeyedBytes next = decided.peek();
                    if (next == null || compareEnd(next, end) != 0) {
                        advance();
                        return current == null ? null : edge(current);
                    }
                    Key key =
                            storedPrefix.with(
                                    next.key(), outgoing ? endOffset : 0, next.key().length);
                    int order = current == null ? -1 : key.compareTo(current);
                    if (order > 0 && current != null) {
                        advance();
                        return edge(current);
                    }
                    decided.skip();
                    if (order == 0) {
                        advance();
                    }
                    if (LoadedRow.kind(next.value()) != Change.Kind.DELETED) {
                        return edge(key);
                    }
                }
            }

            private EdgeRef edge(Key key) {
                return outgoing ? GraphKeys.edge(key) : GraphKeys.incoming(key);
            }
        }
    }

    @Override
    public void close() {
        try (blockedNodes;
                cascadedEdges) {
            restoredNodes.close();
        }
    }
}
