package dev.hedgerow.simulation.operations;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Subspace;
import java.time.Duration;
import java.util.List;

/** The operation type of all jobs. Some steps count themselves in the store, and some take time. */
final class TestOperation implements OperationType<Job> {
    static final Subspace EFFECTS = new Subspace(1002, "simulation effects");
    private static final int LINE = 1000;

    private final ClientHistory clientHistory;
    private final Operations operations;
    private final Environment environment;

    TestOperation(ClientHistory clientHistory, Operations operations, Environment environment) {
        this.clientHistory = clientHistory;
        this.operations = operations;
        this.environment = environment;
    }

    static String commit(int step) {
        return "commit-" + step;
    }

    static Key effect(String job, int step) {
        return EFFECTS.key("effect", job, step);
    }

    /** A row that is written by the transaction that creates the operation. */
    static Key joined(String job) {
        return EFFECTS.key("joined", job);
    }

    @Override
    public String kind() {
        return "job";
    }

    @Override
    public Class<Job> request() {
        return Job.class;
    }

    @Override
    public List<Target> targets(Job job) {
        return job.all();
    }

    @Override
    public void run(Job job, Steps steps) {
        checkTurn(job, steps);
        for (int step = 0; step < job.steps(); step++) {
            int number = step;
            if (step % 2 == 0) {
                steps.commit(commit(step), tx -> tx.add(effect(job.name(), number), 1));
            } else {
                steps.run("work-" + step, Boolean.class, () -> work(job));
            }
            if (step == job.steps() / 2) {
                trouble(job, steps);
            }
        }
        steps.output(job.steps());
    }

    private boolean work(Job job) {
        clientHistory.enter(job);
        try {
            boolean slow = job.trouble() == Job.InjectedFault.SLOW;
            long nanos = environment.random().nextLong(slow ? 40_000_000_000L : 1_000_000_000L);
            environment.clock().sleep(Duration.ofNanos(nanos));
        } finally {
            clientHistory.leave(job);
        }
        return true;
    }

    private static void trouble(Job job, Steps steps) {
        if (job.trouble() == Job.InjectedFault.ONCE && steps.attempt() == 1) {
            throw HedgerowException.of(Failure.UNAVAILABLE, "not now");
        }
        if (job.trouble() == Job.InjectedFault.ALWAYS) {
            throw HedgerowException.of(Failure.ROWS_INVALID, "never");
        }
    }

    /** Checks that no earlier operation in a queue excludes this one. */
    private void checkTurn(Job job, Steps steps) {
        for (Target target : job.all()) {
            for (Operation other : operations.pending(target, Page.Request.first(LINE)).items()) {
                if (other.id().equals(steps.id())) {
                    break;
                }
                boolean excludes =
                        target.mode() == Target.Mode.EXCLUSIVE
                                || other.targets().contains(Target.exclusive("thing", target.id()));
                InvariantViolation.unless(
                        !excludes, "%s began before %s, which is before it", job, other);
            }
        }
    }
}
