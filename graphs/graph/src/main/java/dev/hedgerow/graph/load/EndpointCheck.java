package dev.hedgerow.graph.load;

import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.write.Constraints;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Cardinality;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.util.Iterator;
import java.util.function.Consumer;

/**
 * Checks one end of the edges of one type in a load or a large merge: the nodes exist, and the
 * number of their edges is allowed. The edges are sorted by this end and are read together with the
 * changed nodes.
 */
public final class EndpointCheck {
    private final BranchOverlay branchOverlay;
    private final RowMapper rowMapper;
    private final EdgeType type;
    private final boolean outgoing;
    private final Cardinality allowed;
    private final Consumer<Violation> violations;
    private final Iterator<LoadedNodes.NodeState> nodes;
    private final SortedLookup stored;
    private LoadedNodes.NodeState node = LoadedNodes.NodeState.END;

    public EndpointCheck(
            BranchOverlay branchOverlay,
            RowMapper rowMapper,
            EdgeType type,
            boolean outgoing,
            LoadedNodes loaded,
            Consumer<Violation> violations) {
        this.branchOverlay = branchOverlay;
        this.rowMapper = rowMapper;
        this.type = type;
        this.outgoing = outgoing;
        this.violations = violations;
        allowed = outgoing ? type.outgoing() : type.incoming();
        NodeType end = outgoing ? type.from() : type.to();
        nodes = loaded.of(end);
        stored = new SortedLookup(branchOverlay, space -> space.rowPrefix(end));
        advance();
    }

    private void advance() {
        node = nodes.hasNext() ? nodes.next() : LoadedNodes.NodeState.END;
    }

    /**
     * Whether the node exists after the load. Ends must be requested in ascending order.
     *
     * @param end the node's key, encoded
     */
    public boolean exists(byte[] end) {
        while (node.isBefore(end)) {
            lacks(node, 0);
            advance();
        }
        return node.is(end) ? !node.isGone() : stored.get(end, 0, end.length).isPresent();
    }

    private NodeRef ref(byte[] end) {
        return rowMapper.endOf(type.number(), Tuple.decode(end), outgoing);
    }

    /**
     * Called after all edges of an existing end.
     *
     * @param fresh the number of new edges
     * @param deleted the number of deleted stored edges
     */
    public void counted(byte[] end, long fresh, long deleted, String place) {
        boolean isNew = node.is(end) && node.isNew();
        if (node.is(end)) {
            lacks(node, fresh);
            advance();
        }
        if (allowed.isLimited() && fresh + deleted > 0) {
            int enough = allowed.isBounded() ? allowed.max() + 1 : allowed.min();
            long count =
                    Math.min(
                            enough,
                            fresh - deleted + existing(Tuple.decode(end), enough + deleted));
            if (count > allowed.max() || (!isNew && count < allowed.min())) {
                violations.accept(
                        Constraints.miscounted(
                                place, rowMapper.key(ref(end)), type, outgoing, count));
            }
        }
    }

    /** The number of existing edges, counted as far as the limits need it. */
    private long existing(Tuple end, long enough) {
        Iterator<Entry> edges =
                branchOverlay
                        .scan(
                                space ->
                                        outgoing
                                                ? space.outgoing(type.number(), end)
                                                : space.incoming(type.number(), end),
                                (int) Math.min(enough, 256))
                        .iterator();
        long count = 0;
        while (count < enough && edges.hasNext()) {
            edges.next();
            count++;
        }
        return count;
    }

    /** Checks a new node without edges in the load. */
    private void lacks(LoadedNodes.NodeState nodeState, long edges) {
        if (nodeState.isNew() && edges < allowed.min()) {
            violations.accept(
                    Constraints.miscounted(
                            nodeState.place(),
                            rowMapper.key(ref(nodeState.key())),
                            type,
                            outgoing,
                            edges));
        }
    }

    /** Called after the last edge. */
    public void finish() {
        while (allowed.min() > 0 && !node.isEnd()) {
            lacks(node, 0);
            advance();
        }
    }
}
