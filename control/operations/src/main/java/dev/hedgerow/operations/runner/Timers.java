package dev.hedgerow.operations.runner;

import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.Status;
import dev.hedgerow.operations.record.Dependencies;
import dev.hedgerow.operations.record.Keys;
import dev.hedgerow.operations.record.OperationsContext;
import dev.hedgerow.operations.record.Records;
import dev.hedgerow.operations.record.TargetQueues;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Handles due timers: retries, prerequisites, deadlines and retention. */
public final class Timers {
    private static final int BATCH = 256;

    /** Longer than a transaction can take to commit a timer that is due at once. */
    private static final Duration OVERLAP = Duration.ofMinutes(1);

    private static final OperationId FIRST = new OperationId("op_" + "0".repeat(26));

    private final OperationsContext operationsContext;

    /**
     * Up to this time, all timers have been looked at once. Only the dispatcher's thread uses it.
     */
    private Instant seen = Instant.EPOCH;

    public Timers(OperationsContext operationsContext) {
        this.operationsContext = operationsContext;
    }

    /**
     * Handles all due timers.
     *
     * @return the time of the next timer, if there is one
     */
    Optional<Instant> fire() {
        Instant now = operationsContext.records().now();
        Key later = Keys.timer(now.toEpochMilli() + 1, FIRST);
        Instant expiry = operationsContext.store().expiryTime();
        Instant recent = seen.minus(OVERLAP);
        KeyRange due = Keys.timers().before(later);
        if (expiry.isBefore(recent)) {
            // the timers in between belong to ended operations that must not be purged yet
            fire(due.before(Keys.timer(expiry.toEpochMilli() + 1, FIRST)), now);
            due = due.startingAt(Keys.timer(recent.toEpochMilli(), FIRST));
        }
        fire(due, now);
        seen = now;
        return first(Keys.timers().startingAt(later), 1).stream()
                .map(entry -> Instant.ofEpochMilli(entry.key().tuple().number(1)))
                .findFirst();
    }

    private void fire(KeyRange due, Instant now) {
        List<Entry> batch = first(due, BATCH);
        while (!batch.isEmpty()) {
            batch.forEach(entry ->
                    operationsContext.runIsolated(
                            "Timer " + entry.key(),
                            () -> operationsContext.store().transact(tx -> look(tx, entry, now))));
            batch = first(due.after(batch.getLast().key()), BATCH);
        }
    }

    private List<Entry> first(KeyRange range, int limit) {
        try (Store.Snapshot snapshot = operationsContext.store().snapshot()) {
            return snapshot.scan(range, limit, Direction.ASCENDING);
        }
    }

    private boolean look(Transaction transaction, Entry timer, Instant now) {
        if (transaction.get(timer.key()).isEmpty()) {
            return false;
        }
        Operation operation = Records.require(transaction, Keys.lastId(timer.key()));
        boolean late = !operation.work().deadline().isAfter(now);
        switch (operation.status()) {
            case Status.Ended _ -> {
                if (timer.key().tuple().number(1)
                                <= operationsContext.store().expiryTime().toEpochMilli()
                        && Dependencies.dependents(transaction, operation.id()).isEmpty()) {
                    operationsContext.records().purge(transaction, operation);
                }
            }
            case Status.Waiting _, Status.Ready _ when late ->
                    operationsContext.endings().expired(transaction, operation, "deadline");
            case Status.Waiting _ -> waitIsOver(transaction, operation);
            case Status.Ready _, Status.Running _ ->
                    throw new IllegalStateException("no timer belongs to " + operation.status());
        }
        return true;
    }

    private void waitIsOver(Transaction transaction, Operation operation) {
        if (!Dependencies.pass(transaction, operationsContext, operation)) {
            return;
        }
        if (TargetQueues.blocked(transaction, operation)) {
            operationsContext.lines().preemptFor(transaction, operation);
            var forTargets = new Status.Waiting(Optional.empty());
            operationsContext
                    .records()
                    .saveQuietly(transaction, operation, operation.withStatus(forTargets));
        } else {
            operationsContext.lines().ready(transaction, operation, "timer");
        }
    }
}
