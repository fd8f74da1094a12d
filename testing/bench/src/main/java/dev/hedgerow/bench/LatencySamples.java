package dev.hedgerow.bench;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.LongConsumer;

/** Durations in nanoseconds with their percentiles. */
public final class LatencySamples {
    private final long[] sorted;

    public LatencySamples(long[] nanos) {
        sorted = nanos.clone();
        Arrays.sort(sorted);
    }

    LatencySamples(List<Long> nanos) {
        this(nanos.stream().mapToLong(Long::longValue).toArray());
    }

    /** Runs the task this many times, numbered from 1. */
    static LatencySamples of(int times, LongConsumer work) {
        var nanos = new long[times];
        for (int i = 0; i < times; i++) {
            long begin = System.nanoTime();
            work.accept(i + 1L);
            nanos[i] = System.nanoTime() - begin;
        }
        return new LatencySamples(nanos);
    }

    /** Runs the task until the time has passed or the count is reached. */
    public static LatencySamples during(long nanos, int max, LongConsumer work) {
        var taken = new ArrayList<Long>();
        long begin = System.nanoTime();
        for (long from = begin; taken.size() < max && from - begin < nanos; ) {
            work.accept(taken.size() + 1L);
            long until = System.nanoTime();
            taken.add(until - from);
            from = until;
        }
        return new LatencySamples(taken);
    }

    public int count() {
        return sorted.length;
    }

    /** The latency in milliseconds below which this share of the samples lies. */
    public double millis(double share) {
        int index = (int) Math.min(sorted.length - 1L, Math.round(share * sorted.length));
        return sorted[index] / 1e6;
    }

    public double median() {
        return millis(0.5);
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "p50 %.3f ms, p99 %.3f ms", millis(0.5), millis(0.99));
    }
}
