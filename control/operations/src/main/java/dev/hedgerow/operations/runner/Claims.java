package dev.hedgerow.operations.runner;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.operations.Event;
import dev.hedgerow.operations.Lease;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.Status;
import dev.hedgerow.operations.record.IndexKeys;
import dev.hedgerow.operations.record.Keys;
import dev.hedgerow.operations.record.OperationsContext;
import dev.hedgerow.operations.record.Records;
import dev.hedgerow.operations.record.Types;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Claims operations from the queue for one runner, and verifies and renews the claims. */
public final class Claims {
    /** The maximum number of queue entries of a tenant that a search for a known kind reads. */
    private static final int LOOK_MAX = 4096;

    private final OperationsContext operationsContext;
    private final InstanceId instance;
    private final long incarnation;
    private final Types types;
    private final WorkerSlots slots;

    /** The tenant of the last claim. */
    private volatile String served = "";

    public Claims(
            OperationsContext operationsContext,
            InstanceId instance,
            long incarnation,
            Types types,
            WorkerSlots slots) {
        this.slots = slots;
        this.operationsContext = operationsContext;
        this.instance = instance;
        this.incarnation = incarnation;
        this.types = types;
    }

    /** A running operation with the slot that its worker must {@link #release}. */
    record Claimed(Operation operation, WorkerSlots.Slot slot) {}

    void release(Claimed claimed) {
        slots.release(claimed.slot());
    }

    /**
     * Claims an operation that this server can run: round-robin across tenants, and by rank within
     * one.
     */
    Optional<Claimed> claim() {
        if (!slots.hasRoom()) {
            return Optional.empty();
        }
        try (Store.Snapshot snapshot = operationsContext.store().snapshot()) {
            Key next = Keys.queue(served).to();
            return claimAmong(snapshot, Keys.queue().startingAt(next))
                    .or(() -> claimAmong(snapshot, Keys.queue().before(next)));
        }
    }

    /** A skip scan over the tenants of the range. */
    private Optional<Claimed> claimAmong(Reader snapshot, KeyRange tenants) {
        List<Entry> first = snapshot.scan(tenants, 1, Reader.Direction.ASCENDING);
        while (!first.isEmpty()) {
            String tenant = first.getFirst().key().tuple().string(1);
            Optional<Claimed> claimed = claimFor(snapshot, tenant);
            if (claimed.isPresent()) {
                served = tenant;
                return claimed;
            }
            first =
                    snapshot.scan(
                            tenants.startingAt(Keys.queue(tenant).to()),
                            1,
                            Reader.Direction.ASCENDING);
        }
        return Optional.empty();
    }

    private Optional<Claimed> claimFor(Reader snapshot, String tenant) {
        int looked = 0;
        for (Entry entry : snapshot.stream(Keys.queue(tenant))) {
            if (looked++ == LOOK_MAX) {
                break;
            }
            if (types.kinds().contains(entry.tuple().string(0))) {
                boolean isPreemptible = entry.tuple().size() > 1;
                Optional<Claimed> claimed =
                        slots.reserve(new WorkerSlots.Share(tenant, isPreemptible))
                                .flatMap(slot -> claimIn(slot, entry.key()));
                if (claimed.isPresent()) {
                    return claimed;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Claimed> claimIn(WorkerSlots.Slot slot, Key queued) {
        Optional<Operation> claimed = Optional.empty();
        try {
            claimed =
                    operationsContext
                            .runIsolated(
                                    "Queue entry " + queued,
                                    () ->
                                            operationsContext
                                                    .store()
                                                    .transact(tx -> claim(tx, Keys.lastId(queued))))
                            .flatMap(operation -> operation);
            return claimed.map(operation -> new Claimed(operation, slot));
        } finally {
            if (claimed.isEmpty()) {
                slots.release(slot);
            }
        }
    }

    private Optional<Operation> claim(Transaction transaction, OperationId id) {
        return Records.find(transaction, id)
                .filter(operation -> operation.status() instanceof Status.Ready)
                .filter(types::canRun)
                // A preempted one is left to its timer, and needs no worker to expire.
                .filter(ready ->
                        !ready.origin().isPreemptible()
                                || ready.work()
                                        .deadline()
                                        .isAfter(operationsContext.records().now()))
                .map(ready -> claim(transaction, ready));
    }

    Operation claim(Transaction transaction, Operation ready) {
        var now = operationsContext.records().now();
        Operation.Journal journal = ready.journal().claimed(now);
        var lease = new Lease(instance, incarnation, journal.epoch());
        Operation running =
                ready.become(new Status.Running(lease, now, Optional.empty())).withJournal(journal);
        var change = Records.Change.of(lease.worker(), Event.EventType.CLAIMED);
        return operationsContext.records().save(transaction, ready, running, change);
    }

    /**
     * The operation, if the claim is still valid; the transaction then depends on the claim.
     *
     * @throws HedgerowException STALE_EPOCH if it is not
     */
    static Operation guard(Transaction transaction, Claim claim) {
        Optional<Operation> operation = Records.find(transaction, claim.id());
        if (operation.filter(found -> holds(found, claim.lease())).isEmpty()) {
            claim.lost();
            throw stale(claim);
        }
        claim.follow(operation.get());
        return operation.get();
    }

    static HedgerowException stale(Claim claim) {
        return HedgerowException.of(
                Failure.STALE_EPOCH,
                "Operation %s was taken over: worker %s no longer holds its lease (number %d) and has stopped working on it. See its state with %s"
                        .formatted(
                                claim.id(),
                                claim.lease().worker(),
                                claim.lease().epoch(),
                                ShellWords.cited("hedgerow operation show", claim.id())),
                Map.of("operation", claim.id().value(), "epoch", claim.lease().epoch()));
    }

    private static boolean holds(Operation operation, Lease lease) {
        return operation.status() instanceof Status.Running running
                && running.lease().equals(lease);
    }

    /** Renews the leases in one transaction, and marks the claims that are lost. */
    void renew(Collection<Claim> claims) {
        long nanos = operationsContext.environment().clock().nanos();
        operationsContext
                .store()
                .transact(tx -> {
                    claims.forEach(claim -> renew(tx, claim));
                    return claims.size();
                });
        claims.forEach(claim -> claim.renewed(nanos));
    }

    private static void renew(Transaction transaction, Claim claim) {
        Optional<Operation> operation =
                Records.find(transaction, claim.id()).filter(found -> holds(found, claim.lease()));
        if (operation.isEmpty()) {
            claim.lost();
        } else {
            transaction.put(Keys.lease(claim.id()), IndexKeys.lease(claim.lease()));
            claim.follow(operation.get());
            operation.get().cancelRequest().ifPresent(_ -> claim.cancelRequested());
        }
    }
}
