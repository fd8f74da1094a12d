package dev.hedgerow.graph.load.rows;

import dev.hedgerow.graph.FirstLoad;
import dev.hedgerow.graph.storage.GraphContext;

/**
 * The memory with which one step of a first load avoids an external sort. The load can do without
 * it, so a refusal is no failure. It is not working memory, of which others would then have too
 * little.
 */
public final class LoadMemory implements AutoCloseable {
    /** The most for one step, in sort buffers: 1 GiB by default. */
    private static final int BUFFERS_MAX = 32;

    private final FirstLoad.Host host;
    private final long max;
    private long held;

    public LoadMemory(FirstLoad.Host host, long max) {
        this.host = host;
        this.max = max;
    }

    public LoadMemory(GraphContext context) {
        this(context.firstLoads(), (long) BUFFERS_MAX * context.loads().partBytes());
    }

    /** Whether the bytes may be allocated. */
    public boolean take(long bytes) {
        boolean isFree = held + bytes <= max && host.take(bytes);
        held += isFree ? bytes : 0;
        return isFree;
    }

    /** Returns all that was taken. */
    @Override
    public void close() {
        if (held > 0) {
            var _ = host.take(-held);
            held = 0;
        }
    }
}
