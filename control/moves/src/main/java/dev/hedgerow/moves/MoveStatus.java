package dev.hedgerow.moves;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;

/** The source's answer about a move. */
public sealed interface MoveStatus {
    /** Not decided yet. */
    record Undecided(long bytes) implements MoveStatus {}

    /** The destination will own the graph, but has not confirmed it. */
    record Released(CommitTimestamp at) implements MoveStatus {}

    /** The destination serves the graph. */
    record Completed() implements MoveStatus {}

    /** The source keeps the graph, and this epoch can never commit. */
    record Aborted(Failure failure, String message) implements MoveStatus {}
}
