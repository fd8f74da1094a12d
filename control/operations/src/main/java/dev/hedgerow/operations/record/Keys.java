package dev.hedgerow.operations.record;

import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Tuple;

/**
 * Builds the store keys of operations, schedules and leases, which the package page of {@code
 * dev.hedgerow.operations} lists.
 */
public final class Keys {
    public static final Subspace SPACE = new Subspace(16, "operations");

    private static final int RECORD = 1;
    private static final int NEWS = 2;
    private static final int STEP = 3;
    private static final int OPEN = 4;
    private static final int LINE = 5;
    private static final int QUEUE = 6;
    private static final int TIMER = 7;
    private static final int TURN = 8;
    private static final int LEASE = 9;
    private static final int TOKEN = 10;
    private static final int CHILD = 11;
    private static final int SCHEDULE = 12;
    private static final int TENANT = 13;
    private static final int TENANT_OPEN = 14;
    private static final int DEPENDENT = 15;
    private static final int PREEMPTIBLE = 16;

    private static final int EVENT = 0;
    private static final int PROGRESS = 1;
    private static final int INPUT = 2;

    private Keys() {}

    static Key record(OperationId id) {
        return SPACE.key(RECORD, id.value());
    }

    public static KeyRange records() {
        return below(RECORD);
    }

    /** All keys that change when the operation changes. */
    public static KeyRange news(OperationId id) {
        return below(NEWS, id.value());
    }

    public static KeyRange news() {
        return below(NEWS);
    }

    static Key event(OperationId id, long number) {
        return SPACE.key(NEWS, id.value(), EVENT, number);
    }

    static KeyRange events(OperationId id) {
        return below(NEWS, id.value(), EVENT);
    }

    public static Key progress(OperationId id) {
        return SPACE.key(NEWS, id.value(), PROGRESS);
    }

    public static Key input(OperationId id, int offset) {
        return SPACE.key(NEWS, id.value(), INPUT, offset);
    }

    public static KeyRange input(OperationId id) {
        return below(NEWS, id.value(), INPUT);
    }

    public static Key step(OperationId id, String name) {
        return SPACE.key(STEP, id.value(), name);
    }

    static KeyRange steps(OperationId id) {
        return below(STEP, id.value());
    }

    static Key open(Operation.QueuePosition queuePosition, OperationId id) {
        Target target = queuePosition.target();
        return SPACE.key(
                OPEN,
                target.kind(),
                target.id(),
                target.mode().number(),
                queuePosition.number(),
                id.value());
    }

    /** The operations on the target that have not ended. */
    public static KeyRange open(Target target) {
        return below(OPEN, target.kind(), target.id());
    }

    static KeyRange open(Target target, Target.Mode mode) {
        return below(OPEN, target.kind(), target.id(), mode.number());
    }

    /** The start of the range of open operations with this mode, from this position on. */
    static Key openFrom(Target target, Target.Mode mode, long place) {
        return SPACE.key(OPEN, target.kind(), target.id(), mode.number(), place);
    }

    static Key line(Operation.QueuePosition queuePosition, OperationId id) {
        Target target = queuePosition.target();
        return SPACE.key(LINE, target.kind(), target.id(), queuePosition.number(), id.value());
    }

    static KeyRange line(Target target) {
        return below(LINE, target.kind(), target.id());
    }

    static Key lineFrom(Target target, long place) {
        return SPACE.key(LINE, target.kind(), target.id(), place);
    }

    static Key preemptible(Target target, OperationId id) {
        return SPACE.key(PREEMPTIBLE, target.kind(), target.id(), id.value());
    }

    /** The preemptible operations in flight that need the target exclusively. */
    static KeyRange preemptible(Target target) {
        return below(PREEMPTIBLE, target.kind(), target.id());
    }

    static Key dependent(OperationId prerequisite, OperationId id) {
        return SPACE.key(DEPENDENT, prerequisite.value(), id.value());
    }

    static KeyRange dependents(OperationId prerequisite) {
        return below(DEPENDENT, prerequisite.value());
    }

    static Key queue(String tenant, long rank, OperationId id) {
        return SPACE.key(QUEUE, tenant, rank, id.value());
    }

    public static KeyRange queue(String tenant) {
        return below(QUEUE, tenant);
    }

    public static KeyRange queue() {
        return below(QUEUE);
    }

    public static Key timer(long millis, OperationId id) {
        return SPACE.key(TIMER, millis, id.value());
    }

    public static KeyRange timers() {
        return below(TIMER);
    }

    public static Key turn(long millis, String schedule) {
        return SPACE.key(TURN, millis, schedule);
    }

    public static KeyRange turns() {
        return below(TURN);
    }

    /**
     * Keys whose changes can give work to an idle runner: the queue, the timers and the schedules.
     */
    public static KeyRange wakes() {
        return new KeyRange(SPACE.key(QUEUE), SPACE.key(LEASE));
    }

    public static Key lease(OperationId id) {
        return SPACE.key(LEASE, id.value());
    }

    public static KeyRange leases() {
        return below(LEASE);
    }

    static Key token(String tenant, String key) {
        return SPACE.key(TOKEN, tenant, key);
    }

    static Key child(OperationId parent, OperationId child) {
        return SPACE.key(CHILD, parent.value(), child.value());
    }

    static KeyRange children(OperationId parent) {
        return below(CHILD, parent.value());
    }

    public static Key schedule(String name) {
        return SPACE.key(SCHEDULE, name);
    }

    public static KeyRange schedules() {
        return below(SCHEDULE);
    }

    static Key tenant(String tenant, OperationId id) {
        return SPACE.key(TENANT, tenant, id.value());
    }

    /** All operations of the tenant. */
    static KeyRange tenant(String tenant) {
        return below(TENANT, tenant);
    }

    static Key tenantOpen(String tenant, OperationId id) {
        return SPACE.key(TENANT_OPEN, tenant, id.value());
    }

    static KeyRange tenantOpen() {
        return below(TENANT_OPEN);
    }

    /** The operations of the tenant that have not ended. */
    static KeyRange tenantOpen(String tenant) {
        return below(TENANT_OPEN, tenant);
    }

    /**
     * The operation id at the end of a key of the queue, a timer, a lease, a target queue or a
     * child.
     */
    public static OperationId lastId(Key key) {
        Tuple tuple = key.tuple();
        return new OperationId(tuple.string(tuple.size() - 1));
    }

    private static KeyRange below(Object... prefix) {
        return KeyRange.below(SPACE, Tuple.of(prefix));
    }
}
