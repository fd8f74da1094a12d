package dev.hedgerow.cells;

import java.util.List;
import java.util.Optional;

/**
 * What a server knows about its fleet.
 *
 * @param cells how many were ever created
 * @param tier of its own cell
 * @param peers all cells that are not removed, with its own
 */
public record Topology(long version, int cells, Tier tier, List<Peer> peers) {
    /**
     * The way to a cell.
     *
     * @param ticket proves this server's cell to that one, and to no other
     */
    public record Peer(
            int number, String name, List<Cell.Member> members, String authority, String ticket) {
        /** Without the ticket, so that it is in no message or log. */
        @Override
        public String toString() {
            return name;
        }
    }

    public Optional<Peer> peer(int number) {
        return peers.stream().filter(peer -> peer.number() == number).findFirst();
    }

    public boolean isDistributed() {
        return cells > 1;
    }
}
