package dev.hedgerow.server.status;

import dev.hedgerow.api.ServerStatus.Check;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether the server needs a restart: its log has failed, or its requests make no progress.
 * Probes run on Jetty's own threads, so their answer alone proves nothing.
 *
 * <p>A restart does not help against overload, a full or hanging disk, or a lost quorum. Requests
 * can pile up behind those, so their progress is not judged meanwhile.
 */
public final class Liveness {
    static final Duration STALL_MAX = Duration.ofSeconds(15);

    private static final Duration LAG_MAX = Duration.ofSeconds(5);
    private static final Set<Failure> PASSING =
            Set.of(Failure.DISK_FULL, Failure.NOT_READY, Failure.SHUTTING_DOWN);

    private final Duration stallMax;
    private final Environment environment;
    private final Supplier<Vitals> vitals;

    /** When a probe started a thread like that of a request, until this thread runs. */
    private final AtomicReference<@Nullable Long> canary = new AtomicReference<>();

    /**
     * What a server knows about itself without waiting.
     *
     * @param queriesStalled for how long queries have waited without any of them getting a CPU slot
     * @param writeFailure see {@code Store.writeFailure}
     * @param lag of a member of a cluster: how long its reads wait for a leader
     */
    public record Vitals(
            Duration queriesStalled,
            Optional<HedgerowException> writeFailure,
            Optional<Duration> lag) {
        /** Of a server that is starting. */
        public static final Vitals NONE =
                new Vitals(Duration.ZERO, Optional.empty(), Optional.empty());

        /**
         * A member whose log fails ends its process, and its sequencer also fails with its term.
         */
        private Optional<HedgerowException> logFailure() {
            return writeFailure.filter(each -> lag.isEmpty() && !PASSING.contains(each.failure()));
        }

        private boolean isWaiting() {
            return writeFailure.isPresent()
                    || lag.filter(each -> each.compareTo(LAG_MAX) > 0).isPresent();
        }
    }

    public Liveness(Environment environment, Supplier<Vitals> vitals) {
        this(environment, vitals, STALL_MAX);
    }

    Liveness(Environment environment, Supplier<Vitals> vitals, Duration stallMax) {
        this.stallMax = stallMax;
        this.environment = environment;
        this.vitals = vitals;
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
        Vitals now = vitals.get();
        return List.of(
                check("requests", now.isWaiting() ? Duration.ZERO : threads),
                check("queries", now.isWaiting() ? Duration.ZERO : now.queriesStalled()),
                now.logFailure()
                        .map(failure ->
                                new Check("log", false, String.valueOf(failure.getMessage())))
                        .orElseGet(() -> Check.passed("log")));
    }

    private Check check(String name, Duration stalled) {
        return stalled.compareTo(stallMax) < 0
                ? Check.passed(name)
                : new Check(
                        name,
                        false,
                        "no task has started for %d s: take a thread dump and restart the server"
                                .formatted(stalled.toSeconds()));
    }
}
