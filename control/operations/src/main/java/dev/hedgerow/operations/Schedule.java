package dev.hedgerow.operations;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.record.Limits;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Creates an operation at regular intervals, or at the times of a cron expression. */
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
     * @param cron instead of {@code every}
     * @param failuresMax consecutive failures after which the schedule pauses, 1 to 1,000
     */
    public record Plan(
            Optional<Duration> every, Optional<Cron> cron, Overlap overlap, int failuresMax) {
        static final Duration EVERY_MIN = Duration.ofSeconds(1);
        static final Duration EVERY_MAX = Duration.ofDays(366);

        public Plan {
            if (every.isPresent() == cron.isPresent()) {
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "A schedule needs either an interval or a cron expression");
            }
            every.ifPresent(interval ->
                    Limits.range(
                            "schedule's interval in ms",
                            interval.toMillis(),
                            EVERY_MIN.toMillis(),
                            EVERY_MAX.toMillis()));
            Limits.range("number of failures before a pause", failuresMax, 1, 1000);
        }

        public Plan(Duration every, Overlap overlap, int failuresMax) {
            this(Optional.of(every), Optional.empty(), overlap, failuresMax);
        }

        /** The first run after {@code now}. Intervals count from {@code since}. */
        public Instant next(Instant since, Instant now) {
            return every.map(interval ->
                            since.plus(
                                    interval.multipliedBy(
                                            Duration.between(since, now).dividedBy(interval) + 1)))
                    .orElseGet(() -> cron.orElseThrow().next(now));
        }
    }

    /**
     * @param expression the five fields of crontab(5)
     * @param zone an id of the tz database
     */
    public record Cron(String expression, String zone) {
        Instant next(Instant now) {
            Limits.name("cron expression", expression, Limits.NAME_CHARS_MAX);
            try {
                var parser =
                        new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));
                return ExecutionTime.forCron(parser.parse(expression))
                        .nextExecution(now.truncatedTo(ChronoUnit.SECONDS).atZone(ZoneId.of(zone)))
                        .orElseThrow(() -> new IllegalArgumentException("no date matches it"))
                        .toInstant();
            } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException e) {
                throw HedgerowException.causedBy(
                        e,
                        Failure.INVALID_REQUEST,
                        "The cron expression '%s' in the zone '%.64s' is invalid: %.200s. Expected minute, hour, day, month and weekday, such as '0 3 * * *'"
                                .formatted(expression, zone, e.getMessage()));
            }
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
