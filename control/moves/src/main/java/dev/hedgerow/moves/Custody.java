package dev.hedgerow.moves;

import java.time.Instant;
import java.util.List;

/**
 * The ownership row of a graph in one cell. A graph that has never moved has none.
 *
 * @param graphs the root, then its subgraphs
 * @param peer the other cell of the move
 * @param since the last change or sign of life, by the store's time
 * @param detail what the state records besides its name
 */
public record Custody(
        List<String> graphs, long epoch, State state, int peer, Instant since, Detail detail) {
    /** The role of a cell. */
    public enum State {
        /** The owner. After an abort it has a {@link Detail.AbortReason}. */
        ACTIVE,
        /** The owner sends pages, and accepts writes. */
        COPYING,
        /** The owner rejects writes. */
        SEALED,
        /** The commit point has passed. The timestamp of the row is that of the release. */
        RELEASED,
        /**
         * The destination has confirmed, and earlier readers still use the copy. Or this is the
         * staged copy of a lost source.
         */
        RETAINED,
        /** The copy is hidden, and its versions are being removed. */
        DROPPING,
        /** Only the fences remain, for requests that are very late. */
        DROPPED,
        /** Only this row remains. */
        ABSENT,
        /** The destination removes an earlier copy. */
        CLEARING,
        /** The destination stores pages. */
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

    /** The part of a row that depends on its state. */
    public sealed interface Detail {
        Detail NONE = new None();

        /** The state says everything. */
        record None() implements Detail {}

        /** In COPYING and SEALED: the bytes of the pages that were sent, as last reported. */
        record Sent(long bytes) implements Detail {}

        /**
         * In IMPORTING and STAGED.
         *
         * @param pages how many are stored, which is also the number of the next one
         * @param manifestNumber of the staged manifest, or {@link #NO_MANIFEST}
         */
        record Received(long pages, long manifestNumber) implements Detail {
            static final long NO_MANIFEST = -1;
        }

        /**
         * In ACTIVE, if the move of this epoch was aborted.
         *
         * @param failure the name of a {@code Failure}
         */
        record AbortReason(String failure, String message) implements Detail {}
    }

    /** Returns the detail, whose type the caller knows from the state. */
    <T extends Detail> T detail(Class<T> type) {
        return type.cast(detail);
    }

    public String root() {
        return graphs.getFirst();
    }
}
