package dev.hedgerow.graph.storage;

import dev.hedgerow.kernel.ResourceAccount;
import java.util.function.LongConsumer;

/**
 * The stored rows that one attempt of a commit or merge holds, as working memory of the current
 * request. Each step is also a checkpoint.
 */
public final class RowMemory implements LongConsumer, AutoCloseable {
    /** Most commits read less, and need no reservation. */
    private static final int STEP = 256 << 10;

    private final ResourceAccount account = ResourceAccount.current();
    private long reserved;
    private long unreserved;

    @Override
    public void accept(long bytes) {
        unreserved += bytes;
        if (unreserved > STEP) {
            account.checkpoint();
            account.reserve(unreserved);
            reserved += unreserved;
            unreserved = 0;
        }
    }

    @Override
    public void close() {
        if (reserved > 0) {
            account.release(reserved);
        }
    }
}
