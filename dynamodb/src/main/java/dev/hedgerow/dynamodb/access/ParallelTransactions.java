package dev.hedgerow.dynamodb.access;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.store.Store.AsyncOutcome;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.WouldBlockException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Runs several bounded transactions in parallel and waits for all. The thread of the request starts
 * them one after the other without waiting. Only a transaction that must wait for the disk, or had
 * a conflict, gets its own thread.
 */
public final class ParallelTransactions {
    private static final Duration LOOK = Duration.ofSeconds(1);

    private final WriteExecutor writeExecutor;
    private final Environment environment;

    public ParallelTransactions(WriteExecutor writeExecutor, Environment environment) {
        this.writeExecutor = writeExecutor;
        this.environment = environment;
    }

    /** The result of one transaction: a value or a failure. */
    public record Result<T>(Optional<T> value, Optional<RuntimeException> failure) {
        static <T> Result<T> of(Supplier<T> run) {
            try {
                return new Result<>(Optional.of(run.get()), Optional.empty());
            } catch (RuntimeException e) {
                return failed(e);
            }
        }

        static <T> Result<T> failed(RuntimeException failure) {
            return new Result<>(Optional.empty(), Optional.of(failure));
        }
    }

    /** The results, in the order of the functions. */
    public <T> List<Result<T>> transact(List<BiFunction<Transaction, TableResolver, T>> functions) {
        var pendingBatch = new PendingBatch<T>(functions.size());
        for (int i = 0; i < functions.size(); i++) {
            begin(functions.get(i), i, pendingBatch);
        }
        return pendingBatch.await(environment);
    }

    private <T> void begin(
            BiFunction<Transaction, TableResolver, T> function,
            int place,
            PendingBatch<T> pendingBatch) {
        Supplier<T> waiting = RequestContext.propagate(() -> writeExecutor.changeItems(function));
        try {
            writeExecutor.begin(
                    function,
                    asyncOutcome -> {
                        switch (asyncOutcome) {
                            case AsyncOutcome.Committed<T>(T value, _) ->
                                    pendingBatch.done(
                                            place,
                                            new Result<>(Optional.of(value), Optional.empty()));
                            case AsyncOutcome.Refused<T> _ -> start(waiting, place, pendingBatch);
                            case AsyncOutcome.Failed<T>(var failure) ->
                                    pendingBatch.done(place, Result.failed(failure));
                        }
                    });
        } catch (WouldBlockException _) {
            start(waiting, place, pendingBatch);
        } catch (RuntimeException e) {
            pendingBatch.done(place, Result.failed(e));
        }
    }

    private <T> void start(Supplier<T> run, int place, PendingBatch<T> pendingBatch) {
        environment.threads().start("batch", () -> pendingBatch.done(place, Result.of(run)));
    }

    /** Transactions in progress. */
    private static final class PendingBatch<T> {
        private final ReentrantLock lock = new ReentrantLock();
        private final Condition whole = lock.newCondition();
        private final List<Optional<Result<T>>> results = new ArrayList<>();
        private int open;

        PendingBatch(int count) {
            open = count;
            for (int i = 0; i < count; i++) {
                results.add(Optional.empty());
            }
        }

        void done(int place, Result<T> result) {
            lock.lock();
            try {
                results.set(place, Optional.of(result));
                open--;
                if (open == 0) {
                    whole.signalAll();
                }
            } finally {
                lock.unlock();
            }
        }

        List<Result<T>> await(Environment environment) {
            lock.lock();
            try {
                while (open > 0) {
                    environment.clock().await(lock, whole, LOOK);
                }
                return results.stream().map(Optional::orElseThrow).toList();
            } finally {
                lock.unlock();
            }
        }
    }
}
