package dev.hedgerow.query.slow;

/**
 * Histogram of durations, whose quantiles are at most an eighth too large. It has a fixed size.
 *
 * <p>Used with a lock of the caller.
 */
public final class Durations {
    /** The limit of the first bucket, in nanoseconds. */
    private static final double FIRST = 50_000;

    private static final double FACTOR = 1.125;

    /** The last bucket begins at about ten minutes. */
    private static final int BUCKETS = 140;

    private final int[] counts = new int[BUCKETS];
    private long count;
    private long total;
    private long max;

    public void add(long nanos) {
        double steps = Math.log(Math.max(1.0, nanos / FIRST)) / Math.log(FACTOR);
        counts[(int) Math.min(BUCKETS - 1.0, Math.ceil(steps))]++;
        count++;
        total += nanos;
        max = Math.max(max, nanos);
    }

    public long count() {
        return count;
    }

    /** The sum in milliseconds. */
    public double total() {
        return total / 1e6;
    }

    /**
     * The milliseconds that a share of the durations do not exceed.
     *
     * @param share between 0 and 1
     */
    public double quantile(double share) {
        long wanted = (long) Math.ceil(share * count);
        long seen = 0;
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            seen += counts[bucket];
            if (seen >= wanted) {
                return Math.min((double) max, FIRST * Math.pow(FACTOR, bucket)) / 1e6;
            }
        }
        return 0;
    }
}
