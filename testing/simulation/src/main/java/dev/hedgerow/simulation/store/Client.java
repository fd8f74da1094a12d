package dev.hedgerow.simulation.store;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Store.Outcome;
import dev.hedgerow.store.TransactionOptions;
import dev.hedgerow.store.TransactionOptions.Token;
import dev.hedgerow.store.WouldBlockException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Runs one transaction after another, and repeats those without a response. It outlives the server:
 * each run of the server has a thread for the client.
 */
final class Client {
    private static final Duration PATIENCE = Duration.ofMillis(100);

    private final int number;
    private final History history;
    private final RandomGenerator random;
    private final boolean loads;
    private @Nullable ClientTransaction open;
    private String complaint = "";
    private int asked;

    /**
     * @param loads whether it runs bulk loads
     */
    Client(int number, History history, RandomGenerator random, boolean loads) {
        this.number = number;
        this.history = history;
        this.random = random;
        this.loads = loads;
    }

    int number() {
        return number;
    }

    /** Runs transactions until its thread ends. */
    void work(Store store, Environment environment) {
        giveUpWithoutToken();
        while (true) {
            environment.clock().sleep(Duration.ofNanos(random.nextLong(3_000_000)));
            var clientTransaction = open == null ? next(environment) : open;
            open = clientTransaction;
            if (clientTransaction.token().isPresent() && random.nextInt(10) == 0) {
                clientTransaction.asked();
                environment.threads().start("twin-" + number, () -> ask(clientTransaction, store));
            }
            boolean settled = ask(clientTransaction, store);
            // a lost reply: the transaction succeeded, and the client repeats it
            boolean lost =
                    clientTransaction.token().isPresent()
                            && clientTransaction.state() == ClientTransaction.State.ACKNOWLEDGED
                            && random.nextInt(8) == 0;
            open = settled && !lost ? null : clientTransaction;
        }
    }

    /** Runs one transaction, without faults. */
    void ask(RandomTransaction randomTransaction, Store store) {
        ask(history.begin(randomTransaction, Optional.empty()), store);
    }

    /** Repeats the last transaction until its outcome is known. There are no faults any more. */
    void settle(Store store, Environment environment) {
        giveUpWithoutToken();
        for (var clientTransaction = open; clientTransaction != null; clientTransaction = open) {
            if (ask(clientTransaction, store)) {
                open = null;
            } else {
                environment.clock().sleep(PATIENCE);
            }
        }
    }

    /**
     * Gives up a transaction without a token that the crash interrupted: a repetition could execute
     * it twice.
     */
    private void giveUpWithoutToken() {
        if (open != null && open.token().isEmpty()) {
            history.counts().lose();
            open = null;
        }
    }

    /** The reason for a repetition. */
    String complaint() {
        return "%s: %s".formatted(open, complaint);
    }

    boolean hasSettled() {
        return open == null;
    }

    private ClientTransaction next(Environment environment) {
        var randomTransaction = RandomTransaction.draw(random, history.earlier(random));
        while (randomTransaction instanceof BulkLoadStep && !loads) {
            randomTransaction = RandomTransaction.draw(random, history.earlier(random));
        }
        boolean careful =
                !(randomTransaction instanceof RandomTransaction.ReadOnly) && random.nextInt(4) > 0;
        String text = "client-%d-%d".formatted(number, asked++);
        Optional<Token> token =
                careful
                        ? Optional.of(
                                new Token(
                                        TestKeys.DATA.key("home", number % 2),
                                        text,
                                        environment.clock().instant()))
                        : Optional.empty();
        return history.begin(randomTransaction, token);
    }

    private static Throwable root(Throwable e) {
        var cause = e.getCause();
        return cause == null ? e : root(cause);
    }

    /** Runs the transaction. Returns whether the outcome is known. */
    private boolean ask(ClientTransaction clientTransaction, Store store) {
        clientTransaction.asked();
        var options =
                clientTransaction
                        .token()
                        .map(TransactionOptions.DEFAULT::withToken)
                        .orElse(TransactionOptions.DEFAULT);
        if (random.nextBoolean()) {
            options = options.withCheckedReads();
        }
        Outcome<ObservedReads> outcome;
        try {
            outcome = ask(clientTransaction, store, options);
        } catch (HedgerowException e) {
            complaint = "%s, because of %s".formatted(e.getMessage(), root(e));
            return failed(clientTransaction, e.failure());
        }
        history.acknowledged(clientTransaction, outcome);
        return true;
    }

    private Outcome<ObservedReads> ask(
            ClientTransaction clientTransaction, Store store, TransactionOptions options) {
        if (!(clientTransaction.program() instanceof BulkLoadStep bulkLoadStep)) {
            return options.token().isEmpty() && random.nextBoolean()
                    ? askWithCallback(clientTransaction, store)
                    : store.transact(options, clientTransaction::run);
        }
        try (var load = store.bulkLoad(List.of(BulkLoadStep.range(bulkLoadStep.area())))) {
            bulkLoadStep.fill(load);
            return store.transact(options, tx -> clientTransaction.publish(bulkLoadStep, load, tx));
        }
    }

    /** Tries the transaction without blocking first, as an event loop does. */
    private Outcome<ObservedReads> askWithCallback(
            ClientTransaction clientTransaction, Store store) {
        var verdict = new AtomicReference<Store.@Nullable AsyncOutcome<ObservedReads>>();
        var decided = new CountDownLatch(1);
        try {
            store.transactAsync(
                    clientTransaction::run,
                    asyncOutcome -> {
                        history.verdict(clientTransaction, verdict.getAndSet(asyncOutcome) == null);
                        decided.countDown();
                    });
            decided.await();
        } catch (WouldBlockException _) {
            return store.transact(TransactionOptions.DEFAULT, clientTransaction::run);
        } catch (InterruptedException e) {
            throw new IllegalStateException("a simulated client is not interrupted", e);
        }
        return switch (verdict.get()) {
            case Store.AsyncOutcome.Committed<ObservedReads>(
                            ObservedReads reads,
                            CommitTimestamp commitTimestamp) ->
                    new Outcome.Committed<>(reads, commitTimestamp);
            case Store.AsyncOutcome.Failed<ObservedReads>(HedgerowException failure) ->
                    throw failure;
            case null, default ->
                    store.transact(TransactionOptions.DEFAULT, clientTransaction::run);
        };
    }

    private boolean failed(ClientTransaction clientTransaction, Failure failure) {
        boolean unknown = failure == Failure.OUTCOME_UNKNOWN || !clientTransaction.askedOnce();
        if (!unknown) {
            history.refused(clientTransaction);
            return true;
        }
        boolean hopeless =
                clientTransaction.token().isEmpty()
                        || failure == Failure.TOKEN_EXPIRED
                        || failure == Failure.HISTORY_GONE;
        if (hopeless && clientTransaction.state() == ClientTransaction.State.OPEN) {
            history.counts().lose();
        }
        return hopeless;
    }
}
