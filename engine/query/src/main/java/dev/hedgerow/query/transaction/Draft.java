package dev.hedgerow.query.transaction;

import dev.hedgerow.columns.WritableVersion;
import dev.hedgerow.graph.WriteOutcome;
import java.util.List;

/** One execution of a statement, before it has its locks. */
public sealed interface Draft<T> {
    /** What the client gets if this execution is the last one. */
    T result();

    /**
     * The statement has run on the private version.
     *
     * @param merged the patterns that it has created with {@code MERGE}
     * @param bytes the memory of its changes and its result
     * @param saved the further bytes that its changes would need with an object for each row
     */
    record Executed<T>(
            T result, WritableVersion.Changes changes, List<Object> merged, long bytes, long saved)
            implements Draft<T> {}

    /** An earlier request with the same idempotency key has committed the statement. */
    record Replayed<T>(T result, WriteOutcome.Committed commit) implements Draft<T> {}
}
