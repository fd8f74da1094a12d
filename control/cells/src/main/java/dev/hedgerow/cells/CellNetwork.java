package dev.hedgerow.cells;

import java.time.Duration;
import java.util.List;

/** Carries requests to the servers of other cells, which pass them to {@link CellLink#receive}. */
public interface CellNetwork {
    /**
     * Sends one request with the ticket of the peer, and returns the answer.
     *
     * @throws dev.hedgerow.kernel.HedgerowException if none arrives in time. The server may still
     *     act on the request.
     */
    byte[] send(
            Topology.Peer peer,
            Cell.Member member,
            String method,
            byte[] request,
            Duration timeout);

    /** The members of a cell in the order in which to try them. */
    default List<Cell.Member> preferred(Topology.Peer peer) {
        return peer.members();
    }
}
