package dev.hedgerow.database.host;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.kernel.AdmissionControl;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.FairShare;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.QueryAnswer;
import dev.hedgerow.query.QueryRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Transactions that outlast a request, because their clients have no connection that could own
 * them. Each has a lease (Gray and Cheriton, SOSP 1989), so a dead client frees its locks.
 * Thread-safe.
 */
public final class LeasedTransactions {
    private static final int OPEN_MAX = 512;

    /**
     * Half of a token's default requests, so that those which wait for a lock leave room for the
     * commit of its holder.
     */
    private static final int OF_ACCOUNT_MAX = 128;

    /** So many outcomes are remembered for late requests. */
    private static final int ENDED_MAX = 4_096;

    /** A message can quote a whole statement, and outcomes count against nobody's memory. */
    private static final int SENTENCE_MAX = 1_000;

    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final Duration COMMIT_MAX = Duration.ofMinutes(5);

    private final Environment environment;
    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private final Map<String, Lease> open = new HashMap<>();

    @GuardedBy("lock")
    private final SequencedMap<String, Outcome> ended = new LinkedHashMap<>();

    private final FairShare pool = new FairShare(OPEN_MAX, OF_ACCOUNT_MAX);

    @GuardedBy("lock")
    private boolean isExpiring;

    private final AdmissionControl admission;

    public LeasedTransactions(Environment environment) {
        this.environment = environment;
        // The pool sets the limits.
        admission = new AdmissionControl(environment.clock(), Integer.MAX_VALUE);
    }

    /** How a transaction has ended. */
    public sealed interface Outcome {
        /** It has committed; without a commit if it has changed nothing. */
        record Committed(Optional<CommitTimestamp> commit) implements Outcome {}

        /** Later requests get this failure. */
        record Failed(Failure failure, String sentence) implements Outcome {
            public Failed {
                sentence =
                        sentence.length() <= SENTENCE_MAX
                                ? sentence
                                : sentence.substring(0, SENTENCE_MAX) + "…";
            }

            /**
             * The context tells it from a failure of the request, which says nothing about an
             * earlier commit.
             */
            HedgerowException exception() {
                return HedgerowException.of(
                        failure,
                        sentence,
                        failure == Failure.OUTCOME_UNKNOWN ? Map.of() : Map.of("rolledBack", true));
            }
        }
    }

    /**
     * Begins a lease.
     *
     * @param key names the transaction and its owner
     * @throws HedgerowException OVERLOADED if the account, its tenant or the server has too many
     */
    public void begin(
            String key,
            String owner,
            Duration length,
            Function<Cancellation, CheckedTransaction> begin) {
        var cancellation = new Cancellation();
        var lease = new Lease(key, owner, length, cancellation, begin.apply(cancellation));
        pool.take(owner, 1)
                .ifPresent(refusal -> {
                    lease.transaction.close();
                    throw HedgerowException.of(
                            Failure.OVERLOADED,
                            ("Cannot begin a transaction: the limit of %,d open transactions for %s is reached."
                                            + " Commit or roll back some, or try again.")
                                    .formatted(refusal.limit(), refusal.whose()));
                });
        if (!admission.tryAcquire()) {
            pool.give(owner, 1);
            lease.transaction.close();
            admission.checkOpen();
        }
        lock.lock();
        try {
            if (!isExpiring) {
                var _ = environment.threads().start("transaction-leases", this::expire);
                isExpiring = true;
            }
            open.put(key, lease);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Runs a statement. Any failure rolls the transaction back.
     *
     * @param number 1 for the first
     * @throws HedgerowException TRANSACTION_CONFLICT for another number than the next one, and for
     *     a lost transaction; those of {@link CheckedTransaction#run}
     */
    public QueryAnswer run(String key, int number, QueryRequest request) {
        return required(key).run(number, request);
    }

    /** Cancels the running statement, and with it the transaction. It does not wait. */
    public void cancel(String key) {
        find(key).ifPresent(lease -> lease.cancellation.request());
    }

    /** Refuses new transactions with SHUTTING_DOWN, and waits for the open ones to end. */
    public void drain(Duration max) {
        var _ = admission.drain(max);
    }

    /** Renews a lease, or fails like {@link #run}. */
    public void renew(String key) {
        required(key).renew();
    }

    /** Commits, or repeats the outcome. Empty if this process does not know the transaction. */
    public Optional<Outcome.Committed> commit(String key) {
        find(key).ifPresent(Lease::commit);
        return outcome(key)
                .map(outcome ->
                        switch (outcome) {
                            case Outcome.Committed committed -> committed;
                            case Outcome.Failed failed -> throw failed.exception();
                        });
    }

    /** Rolls back, unless the transaction has ended. Returns its commit, if it has one. */
    public Optional<CommitTimestamp> rollBack(String key) {
        find(key)
                .ifPresent(lease ->
                        lease.stop(
                                new Outcome.Failed(
                                        Failure.WRONG_STATE,
                                        "The transaction was rolled back. Begin another one."),
                                true));
        return outcome(key)
                .flatMap(outcome ->
                        outcome instanceof Outcome.Committed(var commit)
                                ? commit
                                : Optional.empty());
    }

    /** The failure for a transaction that no process has any more. */
    public static HedgerowException lost() {
        return again("its server has restarted or is unreachable, or its lease expired long ago")
                .exception();
    }

    private static Outcome.Failed again(String reason) {
        return new Outcome.Failed(
                Failure.TRANSACTION_CONFLICT,
                "The transaction was rolled back: %s. Nothing was written. Run it again."
                        .formatted(reason));
    }

    private Optional<Lease> find(String key) {
        lock.lock();
        try {
            return Optional.ofNullable(open.get(key));
        } finally {
            lock.unlock();
        }
    }

    private Optional<Outcome> outcome(String key) {
        lock.lock();
        try {
            return Optional.ofNullable(ended.get(key));
        } finally {
            lock.unlock();
        }
    }

    private Lease required(String key) {
        return find(key).orElseThrow(() -> refusal(key));
    }

    private HedgerowException refusal(String key) {
        return switch (outcome(key).orElse(null)) {
            case Outcome.Failed failed -> failed.exception();
            case Outcome.Committed _ ->
                    HedgerowException.of(
                            Failure.WRONG_STATE,
                            "The transaction has committed. Begin another one.");
            case null -> lost();
        };
    }

    /** Runs while there are leases. */
    private void expire() {
        List<Lease> all;
        do {
            environment.clock().sleep(INTERVAL);
            lock.lock();
            try {
                isExpiring = !open.isEmpty();
                all = List.copyOf(open.values());
            } finally {
                lock.unlock();
            }
            all.forEach(Lease::expire);
        } while (!all.isEmpty());
    }

    private final class Lease {
        private final String key;
        private final String owner;
        private final Duration length;
        private final Cancellation cancellation;
        private final CheckedTransaction transaction;

        /** One request at a time uses the transaction. */
        private final ReentrantLock turn = new ReentrantLock();

        private final AtomicReference<Outcome.@Nullable Failed> stopped = new AtomicReference<>();
        private volatile Deadline deadline;
        private volatile boolean isCommitting;

        @GuardedBy("turn")
        private CheckedTransaction.@Nullable Statement last;

        @GuardedBy("turn")
        private int statements;

        @GuardedBy("turn")
        private boolean hasEnded;

        Lease(
                String key,
                String owner,
                Duration length,
                Cancellation cancellation,
                CheckedTransaction transaction) {
            this.key = key;
            this.owner = owner;
            this.length = length;
            this.cancellation = cancellation;
            this.transaction = transaction;
            deadline = environment.clock().deadline(length);
        }

        void renew() {
            deadline = environment.clock().deadline(length);
        }

        @SuppressWarnings("GuardedBy") // inTurn runs the lambda under the lock
        QueryAnswer run(int number, QueryRequest request) {
            return inTurn(
                            () -> {
                                if (number != ++statements) {
                                    throw again(
                                                    "received statement %d, expected statement %d"
                                                            .formatted(number, statements))
                                            .exception();
                                }
                                if (last != null) {
                                    // The rows of a statement count against its token until the
                                    // client asks for the next one.
                                    var _ = last.stream().run(_ -> {});
                                }
                                last = transaction.run(request);
                                // An erasure can have overtaken the statement.
                                transaction.checkResult();
                                return last.stream().answer().orElseThrow();
                            })
                    .orElseThrow(() -> refusal(key));
        }

        @SuppressWarnings("GuardedBy") // inTurn runs the lambda under the lock
        void commit() {
            var _ =
                    inTurn(() -> {
                        isCommitting = true;
                        transaction.commit(COMMIT_MAX);
                        end(new Outcome.Committed(transaction.committed()));
                        return true;
                    });
        }

        /** Empty if the transaction has ended. */
        private <T> Optional<T> inTurn(Supplier<T> work) {
            renew();
            turn.lock();
            try {
                endIfStopped();
                return hasEnded ? Optional.empty() : Optional.of(work.get());
            } catch (HedgerowException e) {
                Outcome.Failed reason = e.failure() == Failure.CANCELLED ? stopped.get() : null;
                end(reason == null ? after(e) : reason);
                throw reason == null ? e : reason.exception();
            } catch (RuntimeException | Error e) {
                end(
                        after(
                                HedgerowException.of(
                                        isCommitting ? Failure.OUTCOME_UNKNOWN : Failure.INTERNAL,
                                        "The transaction failed with an unexpected error, which is a bug; the server log has the cause")));
                throw e;
            } finally {
                renew();
                turn.unlock();
            }
        }

        /**
         * A client repeats a request after an outage or an overload, and must then repeat all of
         * them.
         */
        private Outcome.Failed after(HedgerowException e) {
            String message = String.valueOf(e.getMessage());
            if (e.failure() == Failure.OUTCOME_UNKNOWN
                    || e.failure() == Failure.TRANSACTION_CONFLICT) {
                return new Outcome.Failed(e.failure(), message);
            }
            return e.failure().kind() == Failure.Kind.UNAVAILABLE
                    ? again(message.replaceFirst("\\.$", ""))
                    : new Outcome.Failed(
                            Failure.WRONG_STATE, "The transaction was rolled back: " + message);
        }

        void expire() {
            Optional<HedgerowException> reason = transaction.ended();
            if (isCommitting) {
                return;
            }
            if (stopped.get() == null && reason.isPresent()) {
                stop(
                        new Outcome.Failed(
                                reason.get().failure(), String.valueOf(reason.get().getMessage())),
                        false);
            } else if (stopped.get() != null || deadline.passed(environment.clock())) {
                stop(
                        again(
                                "its lease expired after %,d ms without a request"
                                        .formatted(length.toMillis())),
                        false);
            }
        }

        /**
         * @param waits for the end of the running request; otherwise a later call ends the
         *     transaction
         */
        void stop(Outcome.Failed reason, boolean waits) {
            stopped.compareAndSet(null, reason);
            cancellation.request();
            if (waits) {
                turn.lock();
            } else if (!turn.tryLock()) {
                return;
            }
            try {
                endIfStopped();
            } finally {
                turn.unlock();
            }
        }

        @GuardedBy("turn")
        private void endIfStopped() {
            Outcome.Failed reason = stopped.get();
            if (reason != null) {
                end(reason);
            }
        }

        @GuardedBy("turn")
        private void end(Outcome outcome) {
            if (hasEnded) {
                return;
            }
            hasEnded = true;
            // A failure after the commit must not hide it.
            Outcome known =
                    transaction.committed().isPresent()
                            ? new Outcome.Committed(transaction.committed())
                            : outcome;
            lock.lock();
            try {
                ended.put(key, known);
                if (ended.size() > ENDED_MAX) {
                    var _ = ended.pollFirstEntry();
                }
                pool.give(owner, 1);
                admission.release();
                open.remove(key, this);
            } finally {
                lock.unlock();
            }
            transaction.close();
        }
    }
}
