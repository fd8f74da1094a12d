package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The records of dependent operations, schedules and webhooks. */
public final class Automation {
    private Automation() {}

    /** Tasks that are queued together, or not at all. */
    public record StartOperations(@Constraint(min = 1, max = 100) List<Task> tasks) {}

    /**
     * An action that runs as an operation.
     *
     * @param name the name by which other tasks of the request refer to it; default: the action
     * @param runsAfter tasks, or ids of operations, that must end first
     * @param dependsOn tasks, or ids of operations, that must succeed first
     * @param maxWaitMs how long it waits for these before it fails
     */
    public record Task(
            Optional<String> name,
            @Constraint(examples = {"promote", "warm", "compact"}) String action,
            String graph,
            Optional<String> branch,
            Optional<List<String>> runsAfter,
            Optional<List<String>> dependsOn,
            @Constraint(min = 1, max = 604_800_000, byDefault = "86400000")
                    Optional<Long> maxWaitMs) {}

    /**
     * A request to run an action regularly, with either an interval or a cron expression.
     *
     * @param cron minute, hour, day, month and weekday, as in crontab
     * @param timeZone the time zone of {@code cron}; default: UTC
     */
    public record PutSchedule(
            String action,
            Optional<String> branch,
            @Constraint(min = 1000) Optional<Long> everyMs,
            @Constraint(examples = "0 3 * * *") Optional<String> cron,
            Optional<String> timeZone) {}

    /**
     * An action that runs regularly.
     *
     * @param nextAt the time of the next run; absent while it is paused
     * @param failures the number of consecutive failures; ten pause the schedule
     */
    public record Schedule(
            String graph,
            String name,
            String action,
            Optional<String> branch,
            Optional<Long> everyMs,
            Optional<String> cron,
            Optional<String> timeZone,
            boolean paused,
            Optional<Instant> nextAt,
            int failures,
            String actor,
            Optional<Operation> lastOperation) {}

    /** The schedules of a graph. */
    public record Schedules(List<Schedule> schedules) {}

    /**
     * A request to post events to a URL.
     *
     * @param graph the graph whose events are sent; default: all graphs; {@code branch.committed}
     *     needs one
     * @param branch the branch for {@code branch.committed}; default: {@code main}
     */
    public record PutWebhook(
            @Constraint(max = 2000) String url,
            @Constraint(
                            oneOf = {
                                "operation.failed",
                                "source.failed",
                                "instance.replaced",
                                "cell.silent",
                                "cell.recovered",
                                "cell.unwritable",
                                "cell.unstable",
                                "replacement.blocked",
                                "backup.overdue",
                                "disk.low",
                                "fleet.differs",
                                "graph.stale",
                                "graph.restored",
                                "review.opened",
                                "review.commented",
                                "review.changes_requested",
                                "review.trimmed",
                                "review.merged",
                                "review.closed",
                                "branch.committed"
                            })
                    List<String> events,
            Optional<String> graph,
            Optional<String> branch) {}

    /**
     * A receiver of events.
     *
     * @param origin the scheme, host and port of the URL. The rest is hidden because it can contain
     *     a credential.
     * @param secret the key that verifies signatures; returned only when the webhook is created
     * @param lastOperation the newest delivery
     */
    public record Webhook(
            String name,
            String origin,
            List<String> events,
            Optional<String> graph,
            Optional<String> branch,
            Optional<String> secret,
            Optional<Operation> lastOperation) {}

    /**
     * The webhooks of a tenant.
     *
     * @param silentCells the cells that did not answer, so their webhooks are missing
     */
    public record Webhooks(List<Webhook> webhooks, Optional<List<String>> silentCells) {}
}
