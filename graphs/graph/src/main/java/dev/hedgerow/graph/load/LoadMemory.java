package dev.hedgerow.graph.load;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;

/**
 * The memory with which a first load avoids external sorts. The load can do without it, so a
 * refusal is no failure. It leaves as much in the caller's account as it takes, for work that has
 * no such choice.
 */
public final class LoadMemory implements AutoCloseable {
    private final ResourceAccount account = ResourceAccount.current();
    private final long max;
    private long held;

    public LoadMemory(long max) {
        this.max = max;
    }

    /** Whether the bytes may be allocated. */
    public boolean take(long bytes) {
        long total = held + bytes;
        if (total > max) {
            return false;
        }
        try {
            account.reserve(bytes + total);
        } catch (HedgerowException e) {
            if (e.failure() != Failure.LIMIT_EXCEEDED && e.failure() != Failure.OVERLOADED) {
                throw e;
            }
            return false;
        }
        account.release(total);
        held = total;
        return true;
    }

    /** Releases all that was taken. */
    @Override
    public void close() {
        if (held > 0) {
            account.release(held);
            held = 0;
        }
    }
}
