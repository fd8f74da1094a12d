package dev.hedgerow.server.status;

import dev.hedgerow.api.NodeStatus.Check;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether requests make progress. Probes run on Jetty's own threads, so their answer alone
 * proves nothing. Overload passes these checks; only a stall that needs a restart fails them.
 */
public final class Liveness {
    static final Duration STALL_MAX = Duration.ofSeconds(15);

    private final Duration stallMax;
    private final Environment environment;
    private final Supplier<Duration> queriesStalled;

    /** When a probe started a thread like that of a request, until this thread runs. */
    private final AtomicReference<@Nullable Long> canary = new AtomicReference<>();

    /**
     * @param queriesStalled for how long queries have waited without any of them getting a CPU slot
     */
    public Liveness(Environment environment, Supplier<Duration> queriesStalled) {
        this(environment, queriesStalled, STALL_MAX);
    }

    Liveness(Environment environment, Supplier<Duration> queriesStalled, Duration stallMax) {
        this.stallMax = stallMax;
        this.environment = environment;
        this.queriesStalled = queriesStalled;
    }

    /** Does not block. */
    List<Check> checks() {
        Clock clock = environment.clock();
        Long started = canary.get();
        if (started == null && canary.compareAndSet(null, clock.nanos())) {
            var _ = environment.threads().start("canary", () -> canary.set(null));
        }
        Duration threads =
                started == null ? Duration.ZERO : Duration.ofNanos(clock.nanos() - started);
        return List.of(check("requests", threads), check("queries", queriesStalled.get()));
    }

    private Check check(String name, Duration stalled) {
        return stalled.compareTo(stallMax) < 0
                ? Check.passed(name)
                : new Check(
                        name,
                        false,
                        "none has started for %d s: take a thread dump, and restart the node"
                                .formatted(stalled.toSeconds()));
    }
}
