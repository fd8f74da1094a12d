package dev.hedgerow.store.commit;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InlineThread;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Store.AsyncOutcome;
import dev.hedgerow.store.Store.Outcome;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import dev.hedgerow.store.WouldBlockException;
import dev.hedgerow.store.version.PinnedTimestamps;
import dev.hedgerow.store.version.StoreReaders;
import dev.hedgerow.store.version.VersionedReader;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The retry loop of transactions: runs a function on a snapshot, submits its read and write sets,
 * and backs off after a conflict.
 */
public final class TransactionRunner {
    private static final Duration BACKOFF_MAX = Duration.ofMillis(50);

    private final Environment environment;
    private final StoreReaders readers;
    private final PinnedTimestamps open;
    private final TransactionCoordinator coordinator;
    private final IdempotencyTokens idempotencyTokens;
    private final ConflictQueues queues;

    /**
     * @param open pins the timestamp of a transaction until its verdict
     */
    public TransactionRunner(
            Environment environment,
            StoreReaders readers,
            PinnedTimestamps open,
            TransactionCoordinator coordinator) {
        this.environment = environment;
        this.readers = readers;
        this.open = open;
        this.coordinator = coordinator;
        idempotencyTokens = new IdempotencyTokens(environment.clock());
        queues = new ConflictQueues(environment.clock());
    }

    public <T extends @Nullable Object> Outcome<T> transact(
            TransactionOptions options, Function<Transaction, T> function) {
        InlineThread.offload();
        Deadline deadline = environment.clock().deadline(options.timeout());
        if (options.areReadsChecked()) {
            Optional<Outcome<T>> early = attemptOnApplied(options, function, deadline);
            if (early.isPresent()) {
                return early.get();
            }
        }

        try (var ticket = queues.ticket(deadline)) {
            for (int attempt = 1; attempt <= options.attempts(); attempt++) {
                if (attempt > 1) {
                    pause(attempt, deadline);
                    ticket.awaitTurn();
                }
                boolean isLast = attempt == options.attempts();
                if (attempt(options, function, deadline, ticket, isLast)
                        instanceof Attempt.Done<T>(var outcome)) {
                    return outcome;
                }
            }
        }
        throw conflict(options);
    }

    /** Starts an attempt at a pinned timestamp, so that its reads can be validated. */
    private TransactionAttempt startAttempt(Supplier<VersionedReader> now, Deadline deadline) {
        while (true) {
            VersionedReader reader = now.get();
            if (open.tryPin(reader.stamp())) {
                return new TransactionAttempt(readers, reader, true, deadline);
            }
            // other transactions were committed meanwhile
            reader.close();
        }
    }

    public <T extends @Nullable Object> void begin(
            Function<Transaction, T> function, Consumer<AsyncOutcome<T>> callback) {
        Deadline deadline = environment.clock().deadline(TransactionOptions.DEFAULT.timeout());
        Optional<TransactionAttempt> early =
                startOnApplied(coordinator.readAppliedInMemory(), deadline);
        var transaction = early.orElseGet(() -> startAttempt(coordinator::readInMemory, deadline));
        CommitTimestamp read = transaction.stamp();
        boolean proposed = false;
        try (transaction) {
            T value =
                    early.isPresent()
                            ? applyToOldData(function, transaction)
                            : function.apply(transaction);
            if (transaction.writesNothing()) {
                callback.accept(new AsyncOutcome.Committed<>(value, read));
                return;
            }
            if (queues.hasQueue(transaction::updates)) {
                throw new WouldBlockException();
            }
            Proposal proposal =
                    transaction.proposal(verdict -> {
                        open.unpin(read);
                        callback.accept(begun(value, verdict));
                    });
            proposed = true;
            coordinator.submit(proposal, deadline);
        } finally {
            if (!proposed) {
                open.unpin(read);
            }
        }
    }

    private Optional<TransactionAttempt> startOnApplied(
            Optional<VersionedReader> applied, Deadline deadline) {
        if (applied.isPresent() && !open.tryPin(applied.get().stamp())) {
            applied.get().close();
            return Optional.empty();
        }
        return applied.map(reader -> new TransactionAttempt(readers, reader, false, deadline));
    }

    /**
     * Only a commit checks the reads. So a failure, or a result without writes, needs a timestamp
     * of the leader.
     */
    private static <T extends @Nullable Object> T applyToOldData(
            Function<Transaction, T> function, TransactionAttempt transaction) {
        T value;
        try {
            value = function.apply(transaction);
        } catch (RuntimeException _) {
            throw new WouldBlockException();
        }
        if (transaction.writesNothing()) {
            throw new WouldBlockException();
        }
        return value;
    }

    private static <T extends @Nullable Object> AsyncOutcome<T> begun(
            T value, Proposal.Verdict verdict) {
        return switch (verdict) {
            case Proposal.Verdict.Accepted(CommitTimestamp commitTimestamp) ->
                    new AsyncOutcome.Committed<>(value, commitTimestamp);
            case Proposal.Verdict.Conflicted _, Proposal.Verdict.RangeMoved _ ->
                    new AsyncOutcome.Refused<>();
            case Proposal.Verdict.Failed(var failure) -> new AsyncOutcome.Failed<>(failed(failure));
        };
    }

    private sealed interface Attempt<T extends @Nullable Object> {
        record Done<T extends @Nullable Object>(Outcome<T> outcome) implements Attempt<T> {}

        record Again<T extends @Nullable Object>(@Nullable Key contended) implements Attempt<T> {}
    }

    /**
     * Runs the function on what this server has applied. The data can be old, so only a commit
     * counts, for which the leader has checked the reads.
     */
    private <T extends @Nullable Object> Optional<Outcome<T>> attemptOnApplied(
            TransactionOptions options, Function<Transaction, T> function, Deadline deadline) {
        TransactionAttempt transaction =
                startOnApplied(coordinator.readApplied(), deadline).orElse(null);
        if (transaction == null) {
            return Optional.empty();
        }
        try (transaction) {
            T value;
            try {
                var token = options.token();
                if (token.isPresent()
                        && idempotencyTokens.find(transaction, token.get()).isPresent()) {
                    return Optional.empty();
                }
                value = function.apply(transaction);
                token.ifPresent(each -> idempotencyTokens.write(transaction, each));
            } catch (RuntimeException _) {
                // a function can fail because its data is old
                return Optional.empty();
            }
            return !transaction.writesNothing()
                            && !queues.hasQueue(transaction::updates)
                            && commit(options, transaction, value)
                                    instanceof Attempt.Done<T>(var outcome)
                    ? Optional.of(outcome)
                    : Optional.empty();
        } finally {
            open.unpin(transaction.stamp());
        }
    }

    private <T extends @Nullable Object> Attempt<T> attempt(
            TransactionOptions options,
            Function<Transaction, T> function,
            Deadline deadline,
            ConflictQueues.Ticket ticket,
            boolean isLast) {
        if (deadline.passed(environment.clock())) {
            throw HedgerowException.of(
                    Failure.DEADLINE_EXCEEDED,
                    "The transaction was not committed within %s; nothing was written, try again"
                            .formatted(options.timeout()));
        }
        var transaction = startAttempt(() -> coordinator.read(deadline), deadline);
        try (transaction) {
            if (options.token().isPresent()) {
                Optional<Outcome<T>> earlier =
                        idempotencyTokens.find(transaction, options.token().get());
                if (earlier.isPresent()) {
                    return new Attempt.Done<>(earlier.get());
                }
            }
            T value = function.apply(transaction);
            options.token().ifPresent(token -> idempotencyTokens.write(transaction, token));
            // only a real conflict makes a transaction fail
            Optional<Key> queued = isLast ? Optional.empty() : ticket.giveWay(transaction::updates);
            if (queued.isPresent()) {
                return new Attempt.Again<>(queued.get());
            }
            Attempt<T> result = commit(options, transaction, value);
            if (result instanceof Attempt.Again<T>(var key)
                    && key != null
                    && transaction.updates(key)) {
                ticket.recordConflict(key);
            }
            return result;
        } finally {
            open.unpin(transaction.stamp());
        }
    }

    private <T extends @Nullable Object> Attempt<T> commit(
            TransactionOptions options, TransactionAttempt transaction, T value) {
        if (transaction.writesNothing()) {
            return new Attempt.Done<>(new Outcome.Committed<>(value, transaction.stamp()));
        }
        return environment
                .tracer()
                .stage("commit", () -> propose(options.submitter(), transaction, value));
    }

    private <T extends @Nullable Object> Attempt<T> propose(
            Executor submitter, TransactionAttempt transaction, T value) {
        var verdict = new CompletableFuture<Proposal.Verdict>();
        ResourceAccount.current().pause();
        Proposal proposal = transaction.proposal(verdict::complete);
        submitter.execute(() -> {
            try {
                coordinator.submit(proposal, transaction.deadline());
            } catch (RuntimeException | Error e) {
                verdict.completeExceptionally(e);
            }
        });
        // not interruptible: the outcome of a write that may have succeeded must be awaited
        return switch (await(verdict)) {
            case Proposal.Verdict.Accepted(CommitTimestamp commitTimestamp) ->
                    new Attempt.Done<>(new Outcome.Committed<>(value, commitTimestamp));
            case Proposal.Verdict.Conflicted(var key) -> new Attempt.Again<>(key);
            case Proposal.Verdict.RangeMoved _ -> new Attempt.Again<>(null);
            case Proposal.Verdict.Failed(var failure) -> throw failed(failure);
        };
    }

    /** Throws what the submission has thrown, perhaps on another thread. */
    private static Proposal.Verdict await(CompletableFuture<Proposal.Verdict> verdict) {
        try {
            return verdict.join();
        } catch (CompletionException e) {
            switch (e.getCause()) {
                case RuntimeException cause -> throw cause;
                case Error cause -> throw cause;
                case null, default -> throw e;
            }
        }
    }

    /**
     * The exception for one caller. The sequencer has one exception for all waiting callers, and
     * each throws a copy.
     */
    private static HedgerowException failed(HedgerowException shared) {
        return HedgerowException.causedBy(
                shared, shared.failure(), String.valueOf(shared.getMessage()));
    }

    private void pause(int attempt, Deadline deadline) {
        long max = Math.min(BACKOFF_MAX.toNanos(), 100_000L << Math.min(attempt - 2, 20));
        long left = deadline.left(environment.clock()).toNanos();
        environment
                .clock()
                .sleep(Duration.ofNanos(Math.min(left, environment.random().nextLong(max + 1))));
    }

    private static HedgerowException conflict(TransactionOptions options) {
        return HedgerowException.of(
                Failure.TRANSACTION_CONFLICT,
                "The transaction conflicted with concurrent writes in each of %d attempts; try again"
                        .formatted(options.attempts()));
    }
}
