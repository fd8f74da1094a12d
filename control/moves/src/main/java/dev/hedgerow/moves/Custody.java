package dev.hedgerow.moves;

import dev.hedgerow.store.Tuple;
import java.time.Instant;
import java.util.List;

/**
 * The ownership row of a graph in one cell. A graph that has never moved has none.
 *
 * @param graphs the root, then its subgraphs
 * @param peer the other cell of the move
 * @param since the last change or sign of life, by the store's time
 * @param detail of the state
 */
public record Custody(
        List<String> graphs, long epoch, State state, int peer, Instant since, Tuple detail) {
    /** The role of a cell. */
    public enum State {
        /** The owner. After an abort the detail is {@code (failure, message)}. */
        ACTIVE,
        /** The owner sends pages: {@code (bytes)}. */
        COPYING,
        /** The owner rejects writes. */
        SEALED,
        /** The commit point has passed. The timestamp of the row is that of the release. */
        RELEASED,
        /** The destination has confirmed. Earlier readers still use the copy. */
        RETAINED,
        /** The copy is hidden, and its versions are being removed. */
        DROPPING,
        /** Only the fences remain, for requests that are very late. */
        DROPPED,
        /** Only this row remains. */
        ABSENT,
        /** The destination removes an earlier copy. */
        CLEARING,
        /** The destination stores pages: {@code (pages)}. */
        IMPORTING,
        /** The destination has everything, and waits for the decision. */
        STAGED;

        boolean isSending() {
            return this == COPYING || this == SEALED;
        }

        public boolean isOwner() {
            return this == ACTIVE || isSending();
        }

        boolean isReceiving() {
            return this == CLEARING || this == IMPORTING || this == STAGED;
        }
    }

    public String root() {
        return graphs.getFirst();
    }
}
