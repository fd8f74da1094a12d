package dev.hedgerow.kernel;

/**
 * The limits of the caches that have no pool in {@link HeapBudget}, in thousandths of the heap. A
 * cache weighs its entries if a caller can choose their size, and otherwise derives their number
 * from {@link #entries}.
 */
public enum CacheBudget {
    /** Compiled schema versions with their row codecs. */
    SCHEMAS(30),
    /** The prediction tables of the Cypher parser. */
    GRAMMAR(15),
    /** The cells and names of graphs in a fleet. */
    ROUTES(10),
    /** Rows of tokens, users and policies, outside the control cell. */
    TOKENS(10),
    /** What tokens, the names of graphs, and branches resolve to: a third for each. */
    LOOKUPS(12),
    /** Parsed policies, and the grants of users. */
    POLICIES(8),
    /** Wrong passwords, and the addresses from which users have signed in. */
    THROTTLE(6),
    /** The sessions that Bolt connections share. */
    LOGONS(1),
    /** The branches that have no source and no pinned release. */
    FRESHNESS(2),
    /** What the merges of reviews would do. */
    EFFECTS(3),
    /**
     * The next pages of differences and previews, the names of nodes, and the ends of
     * relationships.
     */
    DERIVED(10),
    /** The sort keys of graph listings. */
    RANKINGS(3),
    /** Parsed expressions of the DynamoDB API. */
    EXPRESSIONS(3),
    /** The definitions of tables of the DynamoDB API. */
    TABLES(5);

    private final int permille;

    CacheBudget(int permille) {
        this.permille = permille;
    }

    public long bytes() {
        return HeapBudget.heap() / 1_000 * permille;
    }

    /** How many entries of this size fit, including their keys and the cache's own overhead. */
    public long entries(int bytesEach) {
        return bytes() / bytesEach;
    }

    /** The weight of an entry whose key and value take this many bytes. */
    public static int weight(long bytes) {
        return Math.clamp(bytes + 100, 0, Integer.MAX_VALUE);
    }
}
