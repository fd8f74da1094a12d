package dev.hedgerow.dynamodb.schema;

/**
 * The capacity settings of a table or an index. They are stored and reported, and limit nothing.
 *
 * @param reads and {@code writes}: per second; 0 on demand
 * @param maxReads and {@code maxWrites}: of {@code OnDemandThroughput}; 0 if never set, -1 if
 *     removed
 */
public record Throughput(long reads, long writes, long maxReads, long maxWrites) {
    public static final Throughput ON_DEMAND = new Throughput(0, 0);

    public Throughput(long reads, long writes) {
        this(reads, writes, 0, 0);
    }

    public boolean isOnDemand() {
        return reads == 0;
    }
}
