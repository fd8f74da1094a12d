package dev.hedgerow.operations.record;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Event;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.OperationError;
import dev.hedgerow.operations.StoredJson;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads and writes the stored records of operations. Only this class changes them and their index
 * entries.
 */
public final class Records {
    private final Clock clock;

    Records(Clock clock) {
        this.clock = clock;
    }

    /** The wall time in whole milliseconds, as rows store it. */
    public Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }

    public static Optional<Operation> find(Reader reader, OperationId id) {
        return reader.get(Keys.record(id)).map(entry -> OperationCodec.decode(id, entry.value()));
    }

    public static Operation require(Reader reader, OperationId id) {
        return find(reader, id)
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.OPERATION_NOT_FOUND, "Unknown operation %s".formatted(id)));
    }

    /** Writes a new operation. */
    Operation create(Transaction transaction, Operation operation, Change change) {
        return write(transaction, new TreeMap<>(), operation, change);
    }

    /** Replaces the record of an operation and appends an event. */
    public Operation save(
            Transaction transaction, Operation before, Operation after, Change change) {
        return write(transaction, IndexKeys.of(before), after, change);
    }

    private Operation write(
            Transaction transaction, Map<Key, Tuple> old, Operation after, Change change) {
        Operation operation = after.withJournal(after.journal().appended());
        long number = operation.journal().events();
        put(transaction, old, operation);
        Event event =
                new Event(
                        number,
                        now(),
                        change.who(),
                        change.what(),
                        after.journal().attempt(),
                        change.step(),
                        change.note());
        transaction.put(Keys.event(operation.id(), number), Json.bytes(event));
        return operation;
    }

    /** Writes a change without an event. */
    public void saveQuietly(Transaction transaction, Operation before, Operation after) {
        put(transaction, IndexKeys.of(before), after);
    }

    private static void put(Transaction transaction, Map<Key, Tuple> old, Operation operation) {
        StoredJson.update(
                transaction,
                Keys.record(operation.id()),
                OperationCodec.encode(operation),
                stored -> OperationCodec.encode(OperationCodec.decode(operation.id(), stored)));
        Map<Key, Tuple> index = IndexKeys.of(operation);
        index.forEach((key, value) -> {
            if (!value.equals(old.get(key))) {
                transaction.put(key, value);
            }
        });
        old.keySet().stream().filter(key -> !index.containsKey(key)).forEach(transaction::delete);
    }

    /** Deletes an ended operation with all its keys. */
    public void purge(Transaction transaction, Operation operation) {
        IndexKeys.of(operation).keySet().forEach(transaction::delete);
        transaction.deleteRange(Keys.news(operation.id()));
        transaction.deleteRange(Keys.steps(operation.id()));
        transaction.delete(Keys.record(operation.id()));
    }

    /**
     * The reason of a change.
     *
     * @param who the actor or the worker
     */
    public record Change(
            String who, Event.EventType what, Optional<String> step, Optional<String> note) {
        public static Change of(String who, Event.EventType eventType) {
            return new Change(who, eventType, Optional.empty(), Optional.empty());
        }

        public static Change ofStep(String who, Event.EventType eventType, String step) {
            return new Change(who, eventType, Optional.of(step), Optional.empty());
        }

        static Change of(String who, Event.EventType eventType, OperationError operationError) {
            return new Change(
                    who, eventType, operationError.step(), Optional.of(operationError.sentence()));
        }
    }
}
