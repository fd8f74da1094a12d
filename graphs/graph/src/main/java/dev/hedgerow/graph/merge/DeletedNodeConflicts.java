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
 * Finds conflicts of deleted nodes in a large merge: the target branch added edges to a node that
 * the source branch deleted. The node stays, or its edges are deleted too if the merge takes the
 * source side. The check reads nodes, merged edges and stored edges together, once for each end of
 * each edge type.
 */
final class DeletedNodeConflicts implements AutoCloseable {
    private static final byte[] NOTHING = {};

    private final MergeInputs sides;
    private final ThreeWayMerge threeWayMerge;
    private final MergeDecisions decisions;
    private final ExternalSorter holding;
    private final ExternalSorter removed;
    private final SortedRecords restored;

    DeletedNodeConflicts(
            MergeInputs sides,
            ThreeWayMerge threeWayMerge,
            MergeDecisions decisions,
            LoadRequest.Limits limits) {
        this.sides = sides;
        this.threeWayMerge = threeWayMerge;
        this.decisions = decisions;
        holding = new ExternalSorter(limits.folder(), limits.partBytes());
        removed = new ExternalSorter(limits.folder(), limits.partBytes());
        restored = new SortedRecords(limits.folder());
    }

    /** Decides every deleted node. */
    void settle(LoadedTypes types) {
        if (!decisions.deletesNodes()) {
            return;
        }
        for (LoadedType edges : types.edges()) {
            var type = (EdgeType) edges.type();
            for (LoadedType nodes : types.nodes()) {
                if (type.from().number() == nodes.type().number()) {
                    new Side(edges, true).look(nodes);
                }
                if (type.to().number() == nodes.type().number()) {
                    new Side(edges, false).look(nodes);
                }
            }
        }
        var sorted = new PeekingCursor(holding.sorted());
        for (LoadedType nodes : types.nodes()) {
            for (var next = sorted.peek(nodes.head());
                    next != null;
                    next = sorted.peek(nodes.head())) {
                sorted.skip();
                restore(LoadedRow.read(nodes, next), types, next.value());
            }
        }
    }

    private void restore(LoadedRow node, LoadedTypes types, byte[] edgeKey) {
        for (LoadedType edges : types.edges()) {
            if (edges.has(edgeKey)) {
                var edge = LoadedRow.read(edges, new KeyedBytes(edgeKey, NOTHING));
                String problem = MergePlan.heldBy(sides.rows(), (EdgeRef) edge.ref());
                RowVersions row = sides.states().versions(node.ref());
                var _ = threeWayMerge.settleWhole(row, problem);
                Map<Integer, Object> kept =
                        row.ours() == null ? null : threeWayMerge.checked(node.ref(), row.ours());
                restored.add(
                        node.type().type(),
                        node.key(),
                        kept != null && sides.states().schemas().isRewritten(node.ref().type())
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
    PeekingCursor restored(LoadedType type) {
        return new PeekingCursor(restored.of(type.type()));
    }

    /** The edges that are deleted with their nodes. Edges can repeat. Can be read once. */
    PeekingCursor removed() {
        return new PeekingCursor(removed.sorted());
    }

    /** One end of all edges of a type. */
    private final class Side {
        private final LoadedType type;
        private final boolean outgoing;
        private final PeekingCursor decided;
        private final Key prefix;
        private final int begin;

        Side(LoadedType type, boolean outgoing) {
            this.type = type;
            this.outgoing = outgoing;
            decided = new PeekingCursor(outgoing ? decisions.of(type) : decisions.byTarget(type));
            prefix = outgoing ? type.stored() : sides.ours().space().incomingPrefix();
            begin = outgoing ? type.head().length : type.number().length;
        }

        void look(LoadedType nodes) {
            Iterator<KeyedBytes> all = decisions.of(nodes);
            while (all.hasNext()) {
                KeyedBytes next = all.next();
                if (LoadedRow.kind(next.value()) == Change.Kind.DELETED) {
                    look(LoadedRow.read(nodes, next));
                }
            }
        }

        private void look(LoadedRow node) {
            byte[] end = node.ownKey();
            for (KeyedBytes next = decided.peek();
                    next != null && compare(next, end) < 0;
                    next = decided.peek()) {
                decided.skip();
            }
            var left = new Left(end);
            EdgeRef edge = left.next();
            if (edge == null) {
                return;
            }
            if (!threeWayMerge.takesTheirs(node.ref(), () -> sides.states().versions(node.ref()))) {
                holding.add(node.key(), LoadedRow.key(edge));
                return;
            }
            for (; edge != null; edge = left.next()) {
                removed.add(LoadedRow.key(edge), NOTHING);
            }
        }

        private int compare(KeyedBytes edge, byte[] end) {
            byte[] key = edge.key();
            return Arrays.compareUnsigned(
                    key, begin + 1, Tuple.end(key, begin) - 1, end, 0, end.length);
        }

        /** The remaining edges of a deleted node: stored ones and merged ones. */
        private final class Left {
            private final byte[] end;
            private final Iterator<Entry> stored;
            private @Nullable Key at;

            Left(byte[] end) {
                this.end = end;
                int number = type.type().number();
                Tuple node = Tuple.decode(end);
                stored =
                        sides.ours()
                                .scan(space ->
                                        outgoing
                                                ? space.outgoing(number, node)
                                                : space.incoming(number, node))
                                .iterator();
                advance();
            }

            private void advance() {
                BranchOverlay ours = sides.ours();
                at = null;
                if (stored.hasNext()) {
                    Key key = stored.next().key();
                    at = ours.hasAncestors() ? ours.space().rebased(key) : key;
                }
            }

            @Nullable EdgeRef next() {
                while (true) {
                    Key here = at;
                    KeyedBytes next = decided.peek();
                    if (next == null || compare(next, end) != 0) {
                        advance();
                        return here == null ? null : edge(here);
                    }
                    Key key = prefix.with(next.key(), outgoing ? begin : 0, next.key().length);
                    int order = here == null ? -1 : key.compareTo(here);
                    if (order > 0 && here != null) {
                        advance();
                        return edge(here);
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
        try (holding;
                removed) {
            restored.close();
        }
    }
}
