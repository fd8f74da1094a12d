package dev.hedgerow.operations.runner;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.Status;
import dev.hedgerow.operations.record.Keys;
import dev.hedgerow.operations.record.OperationsContext;
import dev.hedgerow.operations.record.Records;
import dev.hedgerow.operations.record.RunOutcome;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds operations whose worker is gone, and queues them again. A lease has expired if this server
 * saw no renewal for its whole duration on the monotonic clock, or if it belongs to an earlier
 * incarnation of this server.
 */
public final class ExpiredLeases {
    private final OperationsContext operationsContext;
    private final InstanceId instance;
    private final long incarnation;
    private final Duration leaseTime;
    private Map<OperationId, LeaseObservation> observations = Map.of();

    public ExpiredLeases(
            OperationsContext operationsContext,
            InstanceId instance,
            long incarnation,
            Duration leaseTime) {
        this.operationsContext = operationsContext;
        this.instance = instance;
        this.incarnation = incarnation;
        this.leaseTime = leaseTime;
    }

    /** Checks all leases. Must run more often than a lease lasts. */
    void check() {
        List<Entry> expired = new ArrayList<>();
        Map<OperationId, LeaseObservation> seen = new LinkedHashMap<>();
        try (Store.Snapshot snapshot = operationsContext.store().snapshot()) {
            for (Entry entry : snapshot.stream(Keys.leases())) {
                OperationId id = Keys.lastId(entry.key());
                LeaseObservation leaseObservation = observe(id, entry.stamp());
                seen.put(id, leaseObservation);
                if (own(entry.tuple()) || leaseObservation.olderThan(leaseTime, nanos())) {
                    expired.add(entry);
                }
            }
        }
        observations = seen;
        expired.forEach(entry ->
                operationsContext.runIsolated(
                        "Lease " + entry.key(),
                        () -> operationsContext.store().transact(tx -> requeue(tx, entry))));
    }

    private LeaseObservation observe(OperationId id, CommitTimestamp renewal) {
        LeaseObservation before = observations.get(id);
        return before != null && before.renewal.equals(renewal)
                ? before
                : new LeaseObservation(renewal, nanos());
    }

    private long nanos() {
        return operationsContext.environment().clock().nanos();
    }

    private boolean own(Tuple lease) {
        return lease.string(0).equals(instance.value()) && lease.number(1) < incarnation;
    }

    /** Queues the operation again unless the lease was renewed or the operation was claimed. */
    private Optional<Operation> requeue(Transaction transaction, Entry expired) {
        boolean unchanged =
                transaction
                        .get(expired.key())
                        .filter(entry -> entry.stamp().equals(expired.stamp()))
                        .isPresent();
        if (!unchanged) {
            return Optional.empty();
        }
        Operation running = Records.require(transaction, Keys.lastId(expired.key()));
        String worker = ((Status.Running) running.status()).lease().worker();
        return Optional.of(
                operationsContext
                        .endings()
                        .apply(transaction, running, new RunOutcome.Lost(), worker));
    }

    /**
     * @param renewal the commit of the last renewal
     * @param sinceNanos when this server first saw this renewal
     */
    private record LeaseObservation(CommitTimestamp renewal, long sinceNanos) {
        boolean olderThan(Duration time, long nanos) {
            return nanos - sinceNanos >= time.toNanos();
        }
    }
}
