package dev.hedgerow.cells;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import java.util.Optional;

/**
 * The registry's row of a graph. It is a hint for routing: the cell decides whether it serves the
 * graph.
 *
 * @param actor who created it, for quotas
 * @param parent set exactly for a subgraph, which stays in the cell of its parent
 * @param cell that stores it
 * @param epoch grows with each attempt to move it
 * @param destination the cell that receives it now
 * @param claim a change of name or state whose outcome the registry does not know yet
 * @param changed milliseconds since 1970; grows with each change of the row
 */
public record Placement(
        GraphId graph,
        String tenant,
        String actor,
        String name,
        Optional<GraphId> parent,
        int cell,
        State state,
        long epoch,
        Optional<Integer> destination,
        Optional<Claim> claim,
        long changed) {
    /** The lifecycle of a graph. */
    public enum State {
        /** Name and slot are taken, and the cell may have created it. */
        RESERVED,
        ACTIVE,
        MOVING,
        /** Its name is free, and its cell can still undelete it. */
        DELETED,
        /**
         * No cell was known to have it. Nobody has asked to erase it, and a backup can bring it
         * back.
         */
        FREED,
        /** Its id is never used again. */
        PURGED;

        /** Whether a graph in this state has its name. */
        public boolean isLive() {
            return isStored() && this != DELETED;
        }

        /** Whether a graph in this state has its slot. */
        public boolean isStored() {
            return this != FREED && this != PURGED;
        }
    }

    /**
     * A prepared change. While it is open, the graph holds both names and cannot move.
     *
     * @param nonce recognizes a repeated request
     * @param successor see {@link Intent}; it has no row until the change has committed
     */
    public record Claim(long nonce, State state, String name, Optional<GraphId> successor) {}

    Placement with(State next, String nextName, Optional<Claim> open, long now) {
        return new Placement(
                graph,
                tenant,
                actor,
                nextName,
                parent,
                cell,
                next,
                epoch,
                destination,
                open,
                Math.max(now, changed + 1));
    }

    Placement at(int nextCell, State next, long nextEpoch, Optional<Integer> to, long now) {
        return new Placement(
                graph,
                tenant,
                actor,
                name,
                parent,
                nextCell,
                next,
                nextEpoch,
                to,
                claim,
                Math.max(now, changed + 1));
    }

    /** The row of a new graph that takes the place of this one. */
    Placement succeededBy(GraphId successor) {
        return new Placement(
                successor,
                tenant,
                actor,
                name,
                parent,
                cell,
                State.ACTIVE,
                1,
                Optional.empty(),
                Optional.empty(),
                changed);
    }

    Placement withParent(Optional<GraphId> next) {
        return new Placement(
                graph, tenant, actor, name, next, cell, state, epoch, destination, claim, changed);
    }

    void requireIn(int expected) {
        if (cell() != expected) {
            throw HedgerowException.of(
                    Failure.MOVED,
                    "The graph '%s' is in another cell now; try again".formatted(name()));
        }
    }

    void requireSettled() {
        if (claim().isPresent()) {
            throw HedgerowException.of(
                    Failure.TRANSACTION_CONFLICT,
                    "The graph '%s' is being created, renamed or deleted; try again"
                            .formatted(name()));
        }
    }

    void requireAtRest() {
        requireSettled();
        if (state() == State.MOVING) {
            throw HedgerowException.of(
                    Failure.LOCKED,
                    "The graph '%s' is %s; try again when it is active"
                            .formatted(name(), Rows.word(state())));
        }
    }
}
