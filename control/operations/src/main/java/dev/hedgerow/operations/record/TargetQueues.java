package dev.hedgerow.operations.record;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Event;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.Status;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The FIFO lock queue of each target. Conflicting operations run in the order of their positions.
 * No operation can jump the queue, so one that is ready stays ready.
 */
public final class TargetQueues {
    /** The number of queue entries that are searched for waiting operations after one has left. */
    private static final int WINDOW = 256;

    /**
     * How many operations become ready at once. The next one that leaves the queue releases more.
     */
    private static final int PROMOTED_MAX = 64;

    private final Records records;

    TargetQueues(Records records) {
        this.records = records;
    }

    /** Assigns the next position in the queue of each target. */
    List<Operation.QueuePosition> enqueue(Transaction transaction, List<Target> targets) {
        var places = new ArrayList<Operation.QueuePosition>(targets.size());
        for (Target target : targets) {
            long number = placeOf(last(transaction, Keys.line(target))).orElse(0L) + 1;
            // operations that end meanwhile only make room, so they need not conflict
            long first = firstOpen(transaction.snapshot(), target).orElse(number);
            if (number - first >= Limits.LINE_MAX
                    && transaction
                                    .snapshot()
                                    .scan(Keys.open(target), Limits.LINE_MAX, Direction.ASCENDING)
                                    .size()
                            == Limits.LINE_MAX) {
                throw HedgerowException.of(
                        Failure.OVERLOADED,
                        "Too many operations (%d) are waiting for %s; try again later"
                                .formatted(Limits.LINE_MAX, target));
            }
            places.add(new Operation.QueuePosition(target, number));
        }
        return places;
    }

    /** Keeps preemptible operations from filling a queue, which would reject the others. */
    static void requireRoomForPreemptible(Reader reader, Target target) {
        if (preemptible(reader, target).size() == Limits.PREEMPTIBLE_MAX) {
            throw HedgerowException.of(
                    Failure.OVERLOADED,
                    "Cannot queue more than %d operations from callers with restricted permissions for %s: try again when some have finished"
                            .formatted(Limits.PREEMPTIBLE_MAX, target));
        }
    }

    /**
     * Moves the deadlines of the preemptible operations on a blocked operation's targets to the end
     * of the grace period.
     */
    public void preemptFor(Transaction transaction, Operation blocked) {
        if (blocked.origin().isPreemptible()) {
            return;
        }
        Instant latest = records.now().plus(Limits.PREEMPTION_GRACE);
        for (Target target : blocked.targets()) {
            for (Entry entry : preemptible(transaction, target)) {
                Operation other = Records.require(transaction, Keys.lastId(entry.key()));
                if (other.work().deadline().isAfter(latest)) {
                    records.saveQuietly(transaction, other, other.withDeadline(latest));
                }
            }
        }
    }

    private static List<Entry> preemptible(Reader reader, Target target) {
        return reader.scan(Keys.preemptible(target), Limits.PREEMPTIBLE_MAX, Direction.ASCENDING);
    }

    private static Optional<Long> firstOpen(Reader reader, Target target) {
        Optional<Long> first = Optional.empty();
        for (Target.Mode mode : Target.Mode.values()) {
            Optional<Long> place = placeOf(first(reader, Keys.open(target, mode)));
            if (first.isEmpty() || (place.isPresent() && place.get() < first.get())) {
                first = place;
            }
        }
        return first;
    }

    /** Whether an earlier operation on some target excludes this one. */
    public static boolean blocked(Reader reader, Operation operation) {
        return operation.work().places().stream()
                .flatMap(queuePosition -> inTheWay(queuePosition).stream())
                .anyMatch(range -> !reader.scan(range, 1, Direction.ASCENDING).isEmpty());
    }

    /** The first earlier operations that exclude this one. */
    static Set<OperationId> blockers(Reader reader, Operation operation, int limit) {
        Set<OperationId> blockers = new LinkedHashSet<>();
        for (Operation.QueuePosition queuePosition : operation.work().places()) {
            for (KeyRange range : inTheWay(queuePosition)) {
                int left = limit - blockers.size();
                if (left > 0) {
                    reader.scan(range, left, Direction.ASCENDING)
                            .forEach(entry -> blockers.add(Keys.lastId(entry.key())));
                }
            }
        }
        return blockers;
    }

    private static List<KeyRange> inTheWay(Operation.QueuePosition queuePosition) {
        Target target = queuePosition.target();
        return switch (target.mode()) {
            case EXCLUSIVE ->
                    List.of(
                            before(target, Target.Mode.EXCLUSIVE, queuePosition.number()),
                            before(target, Target.Mode.SHARED, queuePosition.number()));
            case SHARED -> List.of(before(target, Target.Mode.EXCLUSIVE, queuePosition.number()));
        };
    }

    private static KeyRange before(Target target, Target.Mode mode, long place) {
        return Keys.open(target, mode).before(Keys.openFrom(target, mode, place));
    }

    /** Makes the operations ready that waited only for this one, which has just left its queues. */
    void releaseNext(Transaction transaction, Operation leaver) {
        int promoted = 0;
        for (Operation.QueuePosition queuePosition : leaver.work().places()) {
            // reading the other shared entries would make all requests on a graph conflict
            if (leaver.work().attached() && holdsUpNobody(transaction, queuePosition.target())) {
                continue;
            }
            for (OperationId id : front(transaction, queuePosition.target())) {
                Operation waiting = Records.require(transaction, id);
                if (promoted < PROMOTED_MAX && free(transaction, waiting)) {
                    ready(transaction, waiting, leaver.id().value());
                    promoted++;
                }
            }
        }
    }

    private static boolean holdsUpNobody(Reader reader, Target target) {
        return target.mode() == Target.Mode.SHARED
                && first(reader, Keys.open(target, Target.Mode.EXCLUSIVE)).isEmpty();
    }

    private static boolean free(Reader reader, Operation operation) {
        return operation.status() instanceof Status.Waiting waiting
                && waiting.until().isEmpty()
                && !blocked(reader, operation);
    }

    public Operation ready(Transaction transaction, Operation waiting, String because) {
        Operation ready = waiting.become(new Status.Ready(records.now()));
        return records.save(
                transaction, waiting, ready, Records.Change.of(because, Event.EventType.READY));
    }

    /** The waiting operations that no earlier entry of this queue excludes. */
    private static List<OperationId> front(Transaction transaction, Target target) {
        Optional<Entry> exclusive = first(transaction, Keys.open(target, Target.Mode.EXCLUSIVE));
        KeyRange shared =
                placeOf(exclusive)
                        .map(place -> before(target, Target.Mode.SHARED, place))
                        .orElse(Keys.open(target, Target.Mode.SHARED));
        // A shared entry has held up no other shared one, so new ones must not keep it from
        // leaving.
        Reader reader =
                target.mode() == Target.Mode.SHARED && exclusive.isEmpty()
                        ? transaction.snapshot()
                        : transaction;
        List<Entry> sharing = reader.scan(shared, WINDOW, Direction.ASCENDING);
        List<Entry> front = sharing.isEmpty() ? exclusive.stream().toList() : sharing;
        return front.stream()
                .filter(entry -> entry.tuple().bool(0))
                .map(entry -> Keys.lastId(entry.key()))
                .toList();
    }

    private static Optional<Entry> first(Reader reader, KeyRange range) {
        return reader.scan(range, 1, Direction.ASCENDING).stream().findFirst();
    }

    private static Optional<Entry> last(Reader reader, KeyRange range) {
        return reader.scan(range, 1, Direction.DESCENDING).stream().findFirst();
    }

    private static Optional<Long> placeOf(Optional<Entry> entry) {
        return entry.map(Entry::key).map(TargetQueues::placeOf);
    }

    /** The position in a key of a target queue, which ends with position and operation. */
    static long placeOf(Key key) {
        var tuple = key.tuple();
        return tuple.number(tuple.size() - 2);
    }
}
