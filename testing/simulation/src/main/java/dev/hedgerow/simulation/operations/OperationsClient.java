package dev.hedgerow.simulation.operations;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A client that enqueues jobs, repeats requests without a response, and cancels some jobs. */
final class OperationsClient {
    static final List<String> THINGS = List.of("a", "b", "c");

    private final int number;
    private final ClientHistory clientHistory;
    private final RandomGenerator random;
    private ClientHistory.@Nullable Order open;
    private int asked;

    OperationsClient(int number, ClientHistory clientHistory, RandomGenerator random) {
        this.number = number;
        this.clientHistory = clientHistory;
        this.random = random;
    }

    /** The components of the current run of the server. */
    record Session(
            Store store, Operations operations, Environment environment, TestOperation craft) {}

    /** Sends requests until its thread ends. */
    void work(Session session) {
        giveUpWithoutKey();
        while (true) {
            long pause = random.nextInt(5) < 3 ? 3_000_000L : 4_000_000_000L;
            session.environment().clock().sleep(Duration.ofNanos(random.nextLong(pause)));
            if (open == null && random.nextInt(8) == 0) {
                callOff(session);
            } else {
                var order = open == null ? next() : open;
                open = order;
                boolean settled = ask(order, session);
                boolean lost =
                        order.keyed() && order.acknowledged().isPresent() && random.nextInt(6) == 0;
                open = settled && !lost ? null : order;
            }
        }
    }

    /** Repeats requests without a response. There are no faults any more. */
    void settle(Session session) {
        giveUpWithoutKey();
        var order = open;
        if (order != null && ask(order, session)) {
            open = null;
        }
    }

    boolean hasSettled() {
        return open == null;
    }

    private void giveUpWithoutKey() {
        if (open != null && !open.keyed()) {
            clientHistory.counts().lose();
            open = null;
        }
    }

    private ClientHistory.Order next() {
        var targets = new ArrayList<String>();
        for (int left = random.nextInt(1, 3); left > 0; left--) {
            String thing = THINGS.get(random.nextInt(THINGS.size()));
            if (!targets.contains(thing) && !targets.contains("~" + thing)) {
                targets.add(random.nextBoolean() ? thing : "~" + thing);
            }
        }
        var troubles = Job.InjectedFault.values();
        var injectedFault =
                random.nextInt(3) > 0
                        ? Job.InjectedFault.NONE
                        : troubles[random.nextInt(troubles.length)];
        String name = "job-%d-%d".formatted(number, asked++);
        return clientHistory.order(
                new Job(name, List.copyOf(targets), random.nextInt(1, 5), injectedFault),
                random.nextInt(4) > 0);
    }

    /** Sends the request. Returns whether the outcome is known. */
    private boolean ask(ClientHistory.Order order, Session session) {
        try {
            clientHistory.acknowledged(order, make(order, session));
            return true;
        } catch (HedgerowException e) {
            if (!order.keyed() && e.failure() == Failure.OUTCOME_UNKNOWN) {
                clientHistory.counts().lose();
            } else if (!order.keyed()) {
                order.refuse();
                clientHistory.counts().refuse();
            }
            return !order.keyed();
        }
    }

    private OperationId make(ClientHistory.Order order, Session session) {
        var plain = Origin.of("foreman-" + number, "tenant");
        var origin = order.keyed() ? plain.withIdempotencyKey(order.job().name()) : plain;
        return session.store()
                .transact(tx -> {
                    var id = session.operations().enqueue(tx, session.craft(), order.job(), origin);
                    tx.put(TestOperation.joined(order.job().name()), new byte[] {1});
                    return id;
                });
    }

    private void callOff(Session session) {
        var known =
                clientHistory.orders().values().stream()
                        .filter(o -> o.acknowledged().isPresent())
                        .toList();
        if (known.isEmpty()) {
            return;
        }
        var order = known.get(random.nextInt(known.size()));
        order.cancel();
        try {
            session.operations().cancel(order.acknowledged().orElseThrow(), "foreman-" + number);
        } catch (HedgerowException e) {
            // the cancellation may succeed or fail
            clientHistory.counts().lose();
        }
    }
}
