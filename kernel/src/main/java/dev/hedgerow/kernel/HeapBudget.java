package dev.hedgerow.kernel;

/**
 * How a process divides its heap. Each pool has a limit of its own, and the limits add up to 85
 * percent. The rest is for the garbage collector, for the {@linkplain CacheBudget small caches},
 * and for the errors of estimates. Nothing else reads the size of the heap.
 */
public enum HeapBudget {
    /** Versions of graphs, their search indexes, and the results of merge previews. */
    GRAPHS(33),
    /** Which ancestors of deep branches have which keys. */
    LAYERS(1),
    /** The rows of queries, transactions, loads, merges and imports, and projections. */
    WORKING(25),
    /** The bodies and responses of REST and MCP, and the messages of Bolt. */
    BODIES(16),
    /** The groups of the reviews that were read last. */
    REVIEWS(3),
    /** The requests and responses of the DynamoDB API. */
    TABLES(4),
    /** The responses that tools of MCP select from. */
    TOOLS(2),
    /** The plans of recent queries. */
    PLANS(1);

    private final int percent;

    HeapBudget(int percent) {
        this.percent = percent;
    }

    public int percent() {
        return percent;
    }

    public long bytes() {
        return heap() / 100 * percent;
    }

    /** The maximum size of the heap. Only a host that divides it, or reports it, needs this. */
    public static long heap() {
        return Runtime.getRuntime().maxMemory();
    }

    /**
     * The end of a memory error: the heap with which a limit that is proportional to it would allow
     * so many bytes, with an eighth to spare.
     *
     * @param needed a lower bound, if the work has stopped before its end
     */
    public static String advice(long needed, long limit) {
        long megabytes = (long) Math.ceil(1.125 * heap() / (1 << 20) * needed / Math.max(1, limit));
        return "raise HEDGEROW_HEAP to %s or more (a lower bound: the whole work may need more)"
                .formatted(
                        megabytes > 960
                                ? Math.ceilDiv(megabytes, 1024) + "g"
                                : 64 * Math.ceilDiv(megabytes, 64) + "m");
    }

    /**
     * The size of one request's buffer, as a fraction of the {@link #WORKING} memory that it counts
     * against.
     */
    public static long buffer(int fraction) {
        return heap() / (100 / WORKING.percent) / fraction;
    }
}
