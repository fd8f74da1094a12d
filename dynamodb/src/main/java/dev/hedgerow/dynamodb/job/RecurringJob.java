package dev.hedgerow.dynamodb.job;

import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.RetryPolicy;
import dev.hedgerow.operations.Schedule;
import dev.hedgerow.operations.Schedules;
import dev.hedgerow.operations.Target;
import java.time.Duration;
import java.util.List;

/** A background operation without parameters that runs repeatedly for all tables. */
public abstract class RecurringJob implements OperationType<RecurringJob.Request> {
    /** The maximum number of consecutive failures before the schedule pauses. */
    private static final int FAILURES_MAX = 1000;

    private final String kind;
    private final Duration every;

    RecurringJob(String kind, Duration every) {
        this.kind = kind;
        this.every = every;
    }

    /** The stored request, which is empty. */
    public record Request() {}

    /** Creates the schedule if it does not exist. */
    public final void schedule(Operations operations) {
        var plan = new Schedule.Plan(every, Schedule.Overlap.SKIP, FAILURES_MAX);
        var _ =
                new Schedules(operations)
                        .put(kind, this, new Request(), plan, TableLifecycleJob.ORIGIN);
    }

    @Override
    public final String kind() {
        return kind;
    }

    @Override
    public final Class<Request> request() {
        return Request.class;
    }

    @Override
    public final List<Target> targets(Request request) {
        return List.of(Target.exclusive("tables", kind));
    }

    /** There are no retries: the next run of the schedule follows soon. */
    @Override
    public final RetryPolicy retry() {
        return RetryPolicy.NONE;
    }

    @Override
    public final Duration retention() {
        return Duration.ofHours(1);
    }
}
