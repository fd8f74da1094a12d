package dev.hedgerow.operations.record;

import dev.hedgerow.operations.Lease;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Status;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Tuple;
import java.time.Instant;
import java.util.SequencedMap;
import java.util.TreeMap;

/** Computes all keys that follow from the record of an operation, with their values. */
public final class IndexKeys {
    private static final Tuple PRESENT = Tuple.of();

    private final Operation operation;
    private final SequencedMap<Key, Tuple> keys = new TreeMap<>();

    private IndexKeys(Operation operation) {
        this.operation = operation;
    }

    public static SequencedMap<Key, Tuple> of(Operation operation) {
        var index = new IndexKeys(operation);
        index.origin();
        index.tenant();
        index.targets();
        index.status();
        return index.keys;
    }

    private void origin() {
        Origin origin = operation.origin();
        origin.idempotencyKey()
                .ifPresent(key ->
                        keys.put(
                                Keys.token(origin.tenant(), key),
                                Tuple.of(operation.id().value())));
        origin.parent().ifPresent(parent -> keys.put(Keys.child(parent, operation.id()), PRESENT));
    }

    private void tenant() {
        String tenant = operation.origin().tenant();
        keys.put(Keys.tenant(tenant, operation.id()), PRESENT);
        if (!operation.state().ended()) {
            keys.put(Keys.tenantOpen(tenant, operation.id()), PRESENT);
        }
    }

    private void targets() {
        boolean waiting = operation.status() instanceof Status.Waiting;
        for (Operation.QueuePosition queuePosition : operation.work().places()) {
            keys.put(Keys.line(queuePosition, operation.id()), PRESENT);
            if (!operation.state().ended()) {
                keys.put(Keys.open(queuePosition, operation.id()), Tuple.of(waiting));
                if (operation.origin().isPreemptible()
                        && queuePosition.target().mode() == Target.Mode.EXCLUSIVE) {
                    keys.put(Keys.preemptible(queuePosition.target(), operation.id()), PRESENT);
                }
            }
        }
    }

    private void status() {
        Operation.Work work = operation.work();
        switch (operation.status()) {
            case Status.Waiting waiting -> {
                timer(work.deadline());
                waiting.until().ifPresent(this::timer);
                Dependencies.awaited(operation)
                        .forEach(id -> keys.put(Keys.dependent(id, operation.id()), PRESENT));
            }
            case Status.Ready ready -> {
                timer(work.deadline());
                long rank = ready.since().plus(work.lane().handicap()).toEpochMilli();
                keys.put(
                        Keys.queue(operation.origin().tenant(), rank, operation.id()),
                        operation.origin().isPreemptible()
                                ? Tuple.of(work.kind(), true)
                                : Tuple.of(work.kind()));
            }
            case Status.Running running ->
                    keys.put(Keys.lease(operation.id()), lease(running.lease()));
            case Status.Ended ended -> timer(ended.at().plus(work.retention()));
        }
    }

    private void timer(Instant at) {
        keys.put(Keys.timer(at.toEpochMilli(), operation.id()), PRESENT);
    }

    public static Tuple lease(Lease lease) {
        return Tuple.of(lease.instance().value(), lease.incarnation(), lease.epoch());
    }
}
