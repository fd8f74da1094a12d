package dev.hedgerow.operations.runner;

import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Schedule;
import dev.hedgerow.operations.record.Enqueue;
import dev.hedgerow.operations.record.Keys;
import dev.hedgerow.operations.record.OperationsContext;
import dev.hedgerow.operations.record.Records;
import dev.hedgerow.operations.record.ScheduleRows;
import dev.hedgerow.operations.record.Types;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Creates the operations of schedules that are due. If several servers try, one succeeds. */
public final class DueSchedules {
    private static final int BATCH = 256;

    private final OperationsContext operationsContext;
    private final Enqueue enqueue;
    private final Types types;

    public DueSchedules(OperationsContext operationsContext, Enqueue enqueue, Types types) {
        this.operationsContext = operationsContext;
        this.enqueue = enqueue;
        this.types = types;
    }

    /**
     * Creates the operations that are due.
     *
     * @return the time of the next run, if there is one
     */
    Optional<Instant> take() {
        Instant now = operationsContext.records().now();
        Key later = Keys.turn(now.toEpochMilli() + 1, "");
        KeyRange due = Keys.turns().before(later);
        List<Entry> batch = first(due, BATCH);
        while (!batch.isEmpty()) {
            batch.forEach(entry ->
                    operationsContext.runIsolated(
                            "Turn " + entry.key(),
                            () -> operationsContext.store().transact(tx -> take(tx, entry, now))));
            due = due.after(batch.getLast().key());
            batch = first(due, BATCH);
        }
        return first(Keys.turns().startingAt(later), 1).stream()
                .map(entry -> Instant.ofEpochMilli(entry.key().tuple().number(1)))
                .findFirst();
    }

    private List<Entry> first(KeyRange range, int limit) {
        try (Store.Snapshot snapshot = operationsContext.store().snapshot()) {
            return snapshot.scan(range, limit, Direction.ASCENDING);
        }
    }

    private boolean take(Transaction transaction, Entry turn, Instant now) {
        if (transaction.get(turn.key()).isEmpty()) {
            return false;
        }
        Schedule schedule = ScheduleRows.require(transaction, turn.key().tuple().string(2));
        Optional<OperationType<?>> type = types.find(schedule.job().kind());
        if (type.isEmpty()) {
            // another server knows the kind
            return false;
        }
        Optional<Operation> last = last(transaction, schedule);
        Schedule.ScheduleState scheduleState =
                afterResult(schedule.course(), last)
                        .at(schedule.plan().next(schedule.course().next(), now));
        boolean left = schedule.plan().overlap() == Schedule.Overlap.SKIP && open(last);
        if (scheduleState.failures() >= schedule.plan().failuresMax()) {
            scheduleState =
                    new Schedule.ScheduleState(
                            scheduleState.next(),
                            true,
                            scheduleState.failures(),
                            scheduleState.last());
        } else if (!left) {
            OperationId made = create(transaction, type.get(), schedule.job());
            scheduleState =
                    new Schedule.ScheduleState(
                            scheduleState.next(),
                            false,
                            scheduleState.failures(),
                            Optional.of(made));
        }
        ScheduleRows.save(transaction, schedule.with(scheduleState));
        return true;
    }

    private static Optional<Operation> last(Reader reader, Schedule schedule) {
        return schedule.course().last().flatMap(id -> Records.find(reader, id));
    }

    private static boolean open(Optional<Operation> operation) {
        return operation.filter(found -> !found.state().ended()).isPresent();
    }

    /** The state of the schedule after the result of its latest operation. */
    private static Schedule.ScheduleState afterResult(
            Schedule.ScheduleState scheduleState, Optional<Operation> last) {
        int failures =
                last.map(operation ->
                                switch (operation.state()) {
                                    case SUCCEEDED -> 0;
                                    case FAILED, EXPIRED -> scheduleState.failures() + 1;
                                    case WAITING, READY, RUNNING, CANCELLED ->
                                            scheduleState.failures();
                                })
                        .orElse(scheduleState.failures());
        return new Schedule.ScheduleState(
                scheduleState.next(), scheduleState.paused(), failures, scheduleState.last());
    }

    private <Q> OperationId create(
            Transaction transaction, OperationType<Q> type, Schedule.Job job) {
        Q request = Types.request(type, job.version(), job.request());
        return enqueue.enqueue(transaction, type, request, job.origin());
    }
}
