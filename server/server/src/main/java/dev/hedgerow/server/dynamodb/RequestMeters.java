package dev.hedgerow.server.dynamodb;

import dev.hedgerow.dynamodb.Observer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;

/**
 * {@code hedgerow_dynamodb_requests_seconds} by operation, status and error, and log messages for
 * failed and slow requests.
 */
final class RequestMeters implements Observer {
    private static final System.Logger LOG = System.getLogger("dev.hedgerow.requests");
    private static final Duration SLOW = Duration.ofSeconds(1);
    private static final String LINE = "DynamoDB %s %s %s %s ms, request %s";
    private static final int OURS = 500;
    private static final Duration[] BUCKETS = {
        Duration.ofNanos(250_000),
        Duration.ofMillis(1),
        Duration.ofMillis(2),
        Duration.ofMillis(5),
        Duration.ofMillis(10),
        Duration.ofMillis(25),
        Duration.ofMillis(100),
        Duration.ofMillis(500),
        Duration.ofSeconds(2)
    };

    private final MeterRegistry registry;
    private final ConcurrentHashMap<Kind, Timer> timers = new ConcurrentHashMap<>();

    /** The labels of a request. Unknown operations share one, so that their number is limited. */
    private record Kind(String operation, int status, String error) {}

    RequestMeters(MeterRegistry registry) {
        this.registry = registry;
    }

    @Override
    public void answered(
            String request, String operation, int status, String error, Duration took) {
        timers.computeIfAbsent(new Kind(operation, status, error), this::timer).record(took);
        if (status >= OURS) {
            LOG.log(
                    Level.WARNING,
                    LINE.formatted(operation, status, error, took.toMillis(), request));
        } else if (took.compareTo(SLOW) > 0) {
            LOG.log(Level.INFO, LINE.formatted(operation, status, error, took.toMillis(), request));
        } else if (LOG.isLoggable(Level.DEBUG)) {
            LOG.log(
                    Level.DEBUG,
                    LINE.formatted(operation, status, error, took.toMillis(), request));
        }
    }

    private Timer timer(Kind kind) {
        return Timer.builder("hedgerow.dynamodb.requests")
                .description("Duration of requests to the DynamoDB API")
                .tag("operation", kind.operation())
                .tag("status", Integer.toString(kind.status()))
                .tag("error", kind.error())
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
    }
}
