package dev.hedgerow.graph.load;

import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.SortedLookup;
import dev.hedgerow.schema.NodeType;
import java.util.Iterator;

/**
 * Checks that the nodes at one end of the relationships of one type exist after a load or a large
 * merge. The relationships are sorted by this end and are read together with the changed nodes.
 */
final class EndpointCheck {
    private final Iterator<LoadedNodes.NodeState> nodes;
    private final SortedLookup stored;
    private LoadedNodes.NodeState node = LoadedNodes.NodeState.END;

    public EndpointCheck(BranchOverlay branchOverlay, NodeType end, LoadedNodes loaded) {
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
            advance();
        }
        return node.is(end) ? !node.isGone() : stored.get(end, 0, end.length).isPresent();
    }
}
