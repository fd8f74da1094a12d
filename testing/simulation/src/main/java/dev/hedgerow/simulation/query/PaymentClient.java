package dev.hedgerow.simulation.query;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;

import dev.hedgerow.files.Row;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;

/** A client that moves money between two accounts, in one commit each. */
final class PaymentClient {
    private final History history;
    private final RandomGenerator random;

    PaymentClient(History history, RandomGenerator random) {
        this.history = history;
        this.random = random;
    }

    /**
     * Makes payments until its thread ends.
     *
     * @param turn clients take turns to read balances and write them
     */
    void work(Session session, ReentrantLock turn) {
        while (true) {
            session.environment().clock().sleep(Duration.ofNanos(random.nextLong(6_000_000)));
            turn.lock();
            try {
                pay(session);
            } catch (HedgerowException e) {
                history.counts().lose();
                settle(session);
            } finally {
                turn.unlock();
            }
        }
    }

    /**
     * Waits until the outcome of the last payment is certain, because the next one reads its
     * balances. After any successful write it is.
     */
    private void settle(Session session) {
        while (true) {
            session.environment().clock().sleep(Duration.ofMillis(1));
            try {
                write(session, List.of(Accounts.payment(0, 1, 0)));
                return;
            } catch (HedgerowException _) {
                // the disk is still full
            }
        }
    }

    private void pay(Session session) {
        long from = random.nextInt(Accounts.COUNT);
        long to = (from + random.nextInt(1, Accounts.COUNT)) % Accounts.COUNT;
        long amount = random.nextInt(1, 20);
        List<Row> rows = new ArrayList<>();
        try (var view = session.graph().view(ViewAddress.MAIN)) {
            rows.add(Accounts.account(from, Accounts.balance(view, from) - amount));
            rows.add(Accounts.account(to, Accounts.balance(view, to) + amount));
        }
        if (random.nextInt(3) == 0) {
            rows.add(Accounts.payment(from, to, amount));
        }
        write(session, rows);
    }

    private void write(Session session, List<Row> rows) {
        if (session.graph().write(TRUSTED, WriteRequest.of("main", rows, "payer"))
                instanceof WriteOutcome.Committed committed) {
            history.committed(committed.commit());
        }
    }
}
