package dev.hedgerow.http;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * {@code hedgerow_http_requests_seconds} by method, route and status, and the number of running
 * calls.
 */
final class Meters {
    private static final Duration[] BUCKETS = {
        Duration.ofMillis(1),
        Duration.ofMillis(2),
        Duration.ofMillis(5),
        Duration.ofMillis(10),
        Duration.ofMillis(25),
        Duration.ofMillis(100),
        Duration.ofMillis(500),
        Duration.ofSeconds(2),
        Duration.ofSeconds(10)
    };

    private final MeterRegistry registry;
    private final ConcurrentHashMap<Kind, Timer> timers = new ConcurrentHashMap<>();

    private record Kind(String method, String route, int status) {}

    Meters(
            MeterRegistry registry,
            IntSupplier running,
            IntSupplier connections,
            LongSupplier bytes) {
        this.registry = registry;
        gauge("hedgerow.http.requests.running", "Running requests", running::getAsInt)
                .register(registry);
        gauge("hedgerow.http.connections", "Open connections", connections::getAsInt)
                .register(registry);
        gauge("hedgerow.http.bodies.bytes", "Memory for request bodies", bytes::getAsLong)
                .baseUnit("bytes")
                .register(registry);
    }

    /** Registers a gauge. Micrometer has only weak references to the objects that gauges read. */
    private static Gauge.Builder<?> gauge(String name, String description, Supplier<Number> value) {
        return Gauge.builder(name, value).description(description).strongReference(true);
    }

    /**
     * Records a request. The label is the route and not the path, so that the number of labels is
     * limited.
     */
    void count(String method, String route, int status, Duration took) {
        String known = route.equals("none") ? "other" : method;
        timers.computeIfAbsent(new Kind(known, route, status), this::timer).record(took);
    }

    private Timer timer(Kind kind) {
        return Timer.builder("hedgerow.http.requests")
                .description("Duration of requests")
                .tag("method", kind.method())
                .tag("route", kind.route())
                .tag("status", Integer.toString(kind.status()))
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
    }
}
