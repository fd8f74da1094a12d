package dev.hedgerow.torture;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.packagedserver.PackagedServer;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.torture.workload.Endpoint;
import dev.hedgerow.torture.workload.RegisterWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Stops the process of a leader, goes on sending it reads, and lets it continue after its successor
 * has written. A leader that trusts its lease without a look at the clock then returns old values.
 */
final class StoppedLeader {
    private static final Duration BETWEEN_READS = Duration.ofMillis(20);
    private static final Duration ELECTION_MIN = Duration.ofSeconds(1);
    private static final Duration ELECTION_MAX = Duration.ofSeconds(30);
    private static final long WRITES = 100;

    private final Environment environment;
    private final List<RegisterWorkload> registers;

    StoppedLeader(Environment environment, List<RegisterWorkload> registers) {
        this.environment = environment;
        this.registers = registers;
    }

    /**
     * Returns when the server has answered or refused all reads. Says how many.
     *
     * @param beforeItContinues runs while the process is still stopped
     */
    String run(PackagedServer leader, Endpoint endpoint, Runnable beforeItContinues) {
        Clock clock = environment.clock();
        var reads = new ArrayList<Task<Boolean>>();
        leader.pause();
        try {
            var elected = clock.deadline(ELECTION_MIN);
            var latest = clock.deadline(ELECTION_MAX);
            // some writes of the stopped leader are acknowledged after the signal
            long before = Long.MAX_VALUE;
            while (before == Long.MAX_VALUE || written() < before + WRITES) {
                if (before == Long.MAX_VALUE && elected.passed(clock)) {
                    before = written();
                }
                InvariantViolation.unless(
                        !latest.passed(clock),
                        "the other servers wrote nothing for %s after their leader was stopped",
                        ELECTION_MAX);
                RegisterWorkload workload = registers.get(reads.size() % registers.size());
                var random = new SplittableRandom(reads.size());
                reads.add(
                        Task.call(
                                environment.threads(),
                                "late-read",
                                () -> workload.read(endpoint, random)));
                clock.sleep(BETWEEN_READS);
            }
            beforeItContinues.run();
        } finally {
            leader.resume();
        }
        long answered = reads.stream().filter(Task::await).count();
        return "it answered %d of %d reads that it got while it was stopped"
                .formatted(answered, reads.size());
    }

    private long written() {
        return registers.stream().mapToLong(RegisterWorkload::written).sum();
    }
}
