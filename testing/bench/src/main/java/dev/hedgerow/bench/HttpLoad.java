package dev.hedgerow.bench;

import dev.hedgerow.client.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Load on the REST API from several connections, each with one request at a time.
 *
 * @param latencies of the single requests
 * @param perSecond of all connections together
 * @param serverMillis of processors that the server used for a request, all its threads together
 */
public record HttpLoad(LatencySamples latencies, double perSecond, double serverMillis) {
    /** One request. */
    @FunctionalInterface
    public interface Request {
        /**
         * @param number of the request, from 1
         */
        void send(HttpConnection httpConnection, long number);
    }

    /** Sends requests until the time has passed or the count is reached. */
    static HttpLoad of(
            MeasuredServer server, int connections, long nanos, long max, Request request)
            throws InterruptedException {
        return of(
                List.of(server.address()),
                server::processorNanos,
                connections,
                nanos,
                max,
                request);
    }

    /**
     * The same with connections that are spread evenly over several servers.
     *
     * @param processorNanos the processor time that all servers together have used
     */
    public static HttpLoad of(
            List<Address> servers,
            LongSupplier processorNanos,
            int connections,
            long nanos,
            long max,
            Request request)
            throws InterruptedException {
        var numbers = new AtomicLong();
        Queue<List<Long>> all = new ConcurrentLinkedQueue<>();
        Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
        var threads = new ArrayList<Thread>();
        long processors = processorNanos.getAsLong();
        long begin = System.nanoTime();
        for (int i = 0; i < connections; i++) {
            Address address = servers.get(i % servers.size());
            Runnable one =
                    () -> {
                        try (var httpConnection = new HttpConnection(address)) {
                            var ownNanos = new ArrayList<Long>();
                            long from = System.nanoTime();
                            for (long n = numbers.incrementAndGet();
                                    n <= max && from - begin < nanos;
                                    n = numbers.incrementAndGet()) {
                                request.send(httpConnection, n);
                                long until = System.nanoTime();
                                ownNanos.add(until - from);
                                from = until;
                            }
                            all.add(ownNanos);
                        } catch (RuntimeException | Error e) {
                            failures.add(e);
                        }
                    };
            threads.add(Thread.ofPlatform().start(one));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        double seconds = (System.nanoTime() - begin) / 1e9;
        double used = (processorNanos.getAsLong() - processors) / 1e6;
        if (!failures.isEmpty()) {
            throw new IllegalStateException("A request failed", failures.element());
        }
        long[] each = all.stream().flatMap(List::stream).mapToLong(Long::longValue).toArray();
        return new HttpLoad(new LatencySamples(each), each.length / seconds, used / each.length);
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%s, %.0f/s, %.3f ms of the server's processors",
                latencies,
                perSecond,
                serverMillis);
    }
}
