package dev.hedgerow.moves;

/** Delivers a message to {@link Moves#handle} on any server of a cell. */
@FunctionalInterface
public interface CellCalls {
    byte[] call(int cell, byte[] message);

    /** Whether the operator has removed a cell for good. It must never be a guess. */
    default boolean isRemoved(int cell) {
        return false;
    }
}
