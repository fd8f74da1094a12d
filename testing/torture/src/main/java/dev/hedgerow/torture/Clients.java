package dev.hedgerow.torture;

import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.torture.workload.Endpoint;
import dev.hedgerow.torture.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Threads that send the requests of workloads, each to one server, also while it does not answer.
 */
final class Clients {

    private static final Duration PAUSE = Duration.ofMillis(20);

    /** A cluster whose servers all run answers after this time. */
    private static final Duration RECOVERY_MAX = Duration.ofMinutes(1);

    private final Environment environment;
    private final Endpoints endpoints;
    private final int pauseMillis;
    private final List<Task<?>> running = new ArrayList<>();
    private volatile boolean stopped;
    private volatile Deadline idle;

    /**
     * @param pauseMillis the longest time between two requests of a client, so that the machine is
     *     not the bottleneck
     */
    Clients(Environment environment, Endpoints endpoints, int pauseMillis) {
        this.pauseMillis = pauseMillis;
        this.environment = environment;
        this.endpoints = endpoints;
        idle = environment.clock().deadline(Duration.ZERO);
    }

    void start(Workload workload, int writers, int readers) {
        for (int i = 0; i < writers + readers; i++) {
            int server = i % endpoints.size();
            boolean writes = i < writers;
            RandomGenerator random = new SplittableRandom(i);
            running.add(
                    Task.start(
                            environment.threads(),
                            "client-" + i,
                            () -> {
                                while (!stopped) {
                                    Endpoint endpoint = endpoints.get(server);
                                    if (writes && idle.passed(environment.clock())) {
                                        workload.write(endpoint, random);
                                    } else {
                                        var _ = workload.read(endpoint, random);
                                    }
                                    environment
                                            .clock()
                                            .sleep(Duration.ofMillis(random.nextInt(pauseMillis)));
                                }
                            }));
        }
    }

    /** Makes the writers only read for this time. Returns at once. */
    void suspendWrites(Duration time) {
        idle = environment.clock().deadline(time);
    }

    /** Ends all threads. */
    void stop() {
        stopped = true;
        running.forEach(Task::await);
    }

    /** Repeats a read at each server until it answers. */
    void readEverywhere(Predicate<Endpoint> read) {
        for (int server = 0; server < endpoints.size(); server++) {
            Deadline deadline = environment.clock().deadline(RECOVERY_MAX);
            while (!read.test(endpoints.get(server))) {
                InvariantViolation.unless(
                        !deadline.passed(environment.clock()),
                        "server %d has refused reads for %s, although all servers run",
                        server,
                        RECOVERY_MAX);
                environment.clock().sleep(PAUSE);
            }
        }
    }
}
