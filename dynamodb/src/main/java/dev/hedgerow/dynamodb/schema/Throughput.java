package dev.hedgerow.dynamodb.schema;

/**
 * The provisioned capacity units of a table or an index.
 *
 * @param reads and {@code writes}: per second; 0 on demand
 */
public record Throughput(long reads, long writes) {
    public static final Throughput ON_DEMAND = new Throughput(0, 0);
}
