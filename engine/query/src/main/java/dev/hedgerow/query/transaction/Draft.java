package dev.hedgerow.query.transaction;

import dev.hedgerow.columns.WritableVersion;
import dev.hedgerow.cypher.Writes;
import dev.hedgerow.graph.WriteOutcome;

/** One execution of a statement, before it has its locks. */
public sealed interface Draft<T> {
    /** What the client gets if this execution is the last one. */
    T result();

    /**
     * The statement has run on the private version.
     *
     * @param resultBytes the memory of its result
     */
    record Executed<T>(T result, WritableVersion.Changes changes, Writes writes, long resultBytes)
            implements Draft<T> {}

    /** An earlier request with the same idempotency key has committed the statement. */
    record Replayed<T>(T result, WriteOutcome.Committed commit) implements Draft<T> {}
}
