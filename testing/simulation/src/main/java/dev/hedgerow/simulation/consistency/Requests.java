package dev.hedgerow.simulation.consistency;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.simulation.RegisterOperation;
import dev.hedgerow.simulation.WorkloadStatistics;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import dev.hedgerow.store.WouldBlockException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** Sends requests in all ways that the store offers, and numbers their calls and returns. */
final class Requests {
    private final RandomGenerator random;
    private final WorkloadStatistics.Counts counts;
    private long events;

    /** A write. Its outcome is unknown until it returns, and stays so if its server crashes. */
    static final class Write {
        private final long begin;
        private long end = RegisterOperation.NEVER;
        private boolean isRefused;

        private Write(long begin) {
            this.begin = begin;
        }

        /** The number of its call, which is also a value that no other write has. */
        long begin() {
            return begin;
        }

        long end() {
            return end;
        }

        /** Whether it certainly had no effect. */
        boolean isRefused() {
            return isRefused;
        }
    }

    /** A read with the numbers of its call and its return. */
    record Read<T>(T value, long begin, long end) {}

    Requests(RandomGenerator random, WorkloadStatistics.Counts counts) {
        this.random = random;
        this.counts = counts;
    }

    Write begin() {
        return new Write(++events);
    }

    /** Commits the changes. With a token, the request is sent twice. */
    void send(Write write, Store store, Consumer<Transaction> changes) {
        Function<Transaction, Boolean> function =
                tx -> {
                    changes.accept(tx);
                    return true;
                };
        TransactionOptions options = options();
        boolean hasToken = random.nextInt(3) == 0;
        if (hasToken) {
            options =
                    options.withToken(
                            new TransactionOptions.Token(
                                    ConsistencyWorkload.ROWS.key("home"),
                                    "write-" + write.begin,
                                    store.time()));
        }
        boolean isInDoubt = false;
        for (int left = hasToken ? 2 : 1; left > 0; left--) {
            try {
                if (transact(store, options, function) instanceof Store.Outcome.Replayed) {
                    counts.replay();
                }
                write.end = Math.min(write.end, ++events);
            } catch (HedgerowException e) {
                isInDoubt |= e.failure() == Failure.OUTCOME_UNKNOWN;
            }
        }
        if (write.end != RegisterOperation.NEVER) {
            counts.acknowledge();
        } else if (isInDoubt) {
            counts.lose();
        } else {
            write.isRefused = true;
            counts.refuse();
        }
    }

    /** Empty if the store refuses. */
    <T> Optional<Read<T>> read(Store store, Function<Reader, T> function) {
        long begin = ++events;
        T value;
        try {
            if (random.nextBoolean()) {
                value = this.<T>transact(store, options(), function::apply).committed().value();
            } else {
                try (var snapshot = store.snapshot()) {
                    value = function.apply(snapshot);
                }
            }
        } catch (HedgerowException _) {
            return Optional.empty();
        }
        counts.recover(1);
        return Optional.of(new Read<>(value, begin, ++events));
    }

    private TransactionOptions options() {
        return random.nextBoolean()
                ? TransactionOptions.DEFAULT
                : TransactionOptions.DEFAULT.withCheckedReads();
    }

    private <T> Store.Outcome<T> transact(
            Store store, TransactionOptions options, Function<Transaction, T> function) {
        if (options.token().isPresent() || random.nextBoolean()) {
            return store.transact(options, function);
        }
        var outcome = new CompletableFuture<Store.AsyncOutcome<T>>();
        try {
            store.transactAsync(function, outcome::complete);
        } catch (WouldBlockException _) {
            return store.transact(options, function);
        }
        return switch (outcome.join()) {
            case Store.AsyncOutcome.Committed<T>(T value, var stamp) ->
                    new Store.Outcome.Committed<>(value, stamp);
            case Store.AsyncOutcome.Refused<T> _ -> store.transact(options, function);
            case Store.AsyncOutcome.Failed<T>(var failure) -> throw failure;
        };
    }
}
