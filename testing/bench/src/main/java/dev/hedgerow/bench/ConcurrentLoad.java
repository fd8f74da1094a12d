package dev.hedgerow.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/**
 * Runs a task repeatedly on many virtual threads, and measures latency and throughput.
 *
 * @param latencies of the single calls
 * @param perSecond of all threads together
 */
public record ConcurrentLoad(LatencySamples latencies, double perSecond) {
    /** Runs the task until the time has passed. Each call has a number, from 1. */
    public static ConcurrentLoad during(long nanos, int threads, LongConsumer work)
            throws InterruptedException {
        long end = System.nanoTime() + nanos;
        return run(threads, work, _ -> System.nanoTime() < end);
    }

    /** Runs the task this many times. */
    public static ConcurrentLoad times(long times, int threads, LongConsumer work)
            throws InterruptedException {
        return run(threads, work, number -> number <= times);
    }

    private static ConcurrentLoad run(int threads, LongConsumer work, More more)
            throws InterruptedException {
        var numbers = new AtomicLong();
        Queue<List<Long>> all = new ConcurrentLinkedQueue<>();
        Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
        long begin = System.nanoTime();
        var started = new ArrayList<Thread>();
        for (int i = 0; i < threads; i++) {
            started.add(
                    Thread.ofVirtual()
                            .start(() -> {
                                try {
                                    all.add(one(numbers, work, more));
                                } catch (RuntimeException | Error e) {
                                    failures.add(e);
                                }
                            }));
        }
        for (Thread thread : started) {
            thread.join();
        }
        double seconds = (System.nanoTime() - begin) / 1e9;
        if (!failures.isEmpty()) {
            throw new IllegalStateException("A worker failed", failures.element());
        }
        long[] nanos = all.stream().flatMap(List::stream).mapToLong(Long::longValue).toArray();
        return new ConcurrentLoad(new LatencySamples(nanos), nanos.length / seconds);
    }

    private static List<Long> one(AtomicLong numbers, LongConsumer work, More more) {
        var ownNanos = new ArrayList<Long>();
        for (long n = numbers.incrementAndGet(); more.after(n); n = numbers.incrementAndGet()) {
            long begin = System.nanoTime();
            work.accept(n);
            ownNanos.add(System.nanoTime() - begin);
        }
        return ownNanos;
    }

    private interface More {
        boolean after(long number);
    }
}
