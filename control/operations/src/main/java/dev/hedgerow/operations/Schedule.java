package dev.hedgerow.operations;

import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.record.Limits;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Creates an operation at regular intervals. */
public record Schedule(String name, Job job, Plan plan, ScheduleState course) {
    /**
     * The operation that a schedule creates at each run.
     *
     * @param version of the request's form
     * @param request JSON
     * @param origin without an idempotency key
     */
    public record Job(String kind, int version, String request, Origin origin) {}

    /**
     * The times at which a schedule runs.
     *
     * @param every 1 s to 366 days, counted from the first run; missed runs are skipped
     * @param failuresMax consecutive failures after which the schedule pauses, 1 to 1,000
     */
    public record Plan(Duration every, Overlap overlap, int failuresMax) {
        static final Duration EVERY_MIN = Duration.ofSeconds(1);
        static final Duration EVERY_MAX = Duration.ofDays(366);

        public Plan {
            Limits.range(
                    "schedule's interval in ms",
                    every.toMillis(),
                    EVERY_MIN.toMillis(),
                    EVERY_MAX.toMillis());
            Limits.range("number of failures before a pause", failuresMax, 1, 1000);
        }
    }

    /** The behaviour if the previous operation of the schedule has not ended. */
    public enum Overlap {
        /** The run is skipped. */
        SKIP,
        /** Another operation is created, and waits for the previous one. */
        QUEUE
    }

    /**
     * The progress of a schedule.
     *
     * @param next the time of the next run; kept while paused
     * @param paused whether runs are suspended
     * @param failures the number of consecutive failures of the latest operations
     * @param last the operation of the latest run
     */
    public record ScheduleState(
            Instant next, boolean paused, int failures, Optional<OperationId> last) {
        public ScheduleState at(Instant turn) {
            return new ScheduleState(turn, paused, failures, last);
        }

        ScheduleState paused(boolean now) {
            return new ScheduleState(next, now, 0, last);
        }
    }

    public Schedule with(ScheduleState other) {
        return new Schedule(name, job, plan, other);
    }
}
