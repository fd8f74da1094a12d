package dev.hedgerow.simulation.fleet;

import dev.hedgerow.fleet.Fleet;
import dev.hedgerow.fleet.Instance;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.random.RandomGenerator;

/** A client at one instance: it places and removes graphs, and renews its heartbeat. */
final class FleetClient {

    /** Errors after which the outcome is unknown, or the request can be repeated. */
    private static final Set<Failure> VAGUE =
            EnumSet.of(
                    Failure.UNAVAILABLE,
                    Failure.OUTCOME_UNKNOWN,
                    Failure.SHUTTING_DOWN,
                    Failure.DISK_FULL,
                    Failure.INPUT_OUTPUT,
                    Failure.DEADLINE_EXCEEDED,
                    Failure.TRANSACTION_CONFLICT,
                    Failure.OVERLOADED);

    /** Errors for requests to volumes and servers in the wrong state. */
    private static final Set<Failure> POLITE =
            EnumSet.of(
                    Failure.LOCKED,
                    Failure.STALE_EPOCH,
                    Failure.WRONG_STATE,
                    Failure.VOLUME_NOT_FOUND,
                    Failure.INSTANCE_NOT_FOUND);

    private final String name;
    private final ClientHistory clientHistory;
    private final ReadChecker readChecker;
    private final RandomGenerator random;

    FleetClient(
            String name,
            ClientHistory clientHistory,
            ReadChecker readChecker,
            RandomGenerator random) {
        this.name = name;
        this.clientHistory = clientHistory;
        this.readChecker = readChecker;
        this.random = random;
    }

    /** The current process of an instance. */
    record Session(Fleet fleet, RemoteStore store, Instance me, Environment environment) {}

    String name() {
        return name;
    }

    /** Sends requests until its thread ends. */
    void work(Session session) {
        while (true) {
            // Requests come in bursts, so that they are concurrent.
            long pause = random.nextInt(4) > 0 ? 4_000_000L : 6_000_000_000L;
            session.environment().clock().sleep(Duration.ofNanos(random.nextLong(pause)));
            attempt(() -> act(session));
        }
    }

    /** Sends a request. It can only fail for a possible reason. */
    private static void attempt(Runnable act) {
        try {
            act.run();
        } catch (HedgerowException e) {
            if (!VAGUE.contains(e.failure()) && !POLITE.contains(e.failure())) {
                throw e;
            }
        }
    }

    private void act(Session session) {
        switch (random.nextInt(20)) {
            case 7, 8, 9 -> readChecker.heartbeat(session);
            case 13 -> readChecker.volumesOf(session);
            default -> {
                var client =
                        new PlacementClient(
                                session.store(), session.environment(), clientHistory, random);
                client.found();
                client.act();
            }
        }
    }
}
