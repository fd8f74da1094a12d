package dev.hedgerow.operations;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.operations.record.Cancellation;
import dev.hedgerow.operations.record.Enqueue;
import dev.hedgerow.operations.record.Json;
import dev.hedgerow.operations.record.Keys;
import dev.hedgerow.operations.record.Limits;
import dev.hedgerow.operations.record.OperationQueries;
import dev.hedgerow.operations.record.OperationsContext;
import dev.hedgerow.operations.record.RecordEraser;
import dev.hedgerow.operations.record.Records;
import dev.hedgerow.operations.record.Types;
import dev.hedgerow.operations.runner.AttachedRuns;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Enqueues and queries durable operations. A query fails if the store cannot answer it; a caller
 * that checks before it acts must fail closed, and treat this as "in flight". Queries ignore the
 * lock mode of a {@link Target}.
 *
 * <p>Methods with a {@link Transaction} or {@link Reader} join the caller's transaction. The others
 * use their own.
 */
public final class Operations {
    private static final int CHAIN_MAX = 100;

    private final OperationsContext operationsContext;
    private final Enqueue enqueue;
    private final Cancellation cancellation;
    private volatile Optional<AttachedRuns> attachedRuns = Optional.empty();

    public Operations(Store store, Environment environment) {
        this(store, 0, environment);
    }

    /**
     * @param cell the number of the store in its fleet, which the ids carry
     */
    public Operations(Store store, int cell, Environment environment) {
        this.operationsContext = OperationsContext.of(store, environment);
        this.enqueue =
                new Enqueue(
                        cell, environment, operationsContext.records(), operationsContext.lines());
        this.cancellation =
                new Cancellation(operationsContext.records(), operationsContext.endings());
    }

    OperationsContext core() {
        return operationsContext;
    }

    Enqueue enqueue() {
        return enqueue;
    }

    void runAttachedBy(AttachedRuns runs) {
        attachedRuns = Optional.of(runs);
    }

    /**
     * Starts an operation that the calling thread runs. The runner of this server must have
     * started.
     *
     * @throws HedgerowException LOCKED if other operations exclude it for 30 seconds
     */
    public AttachedOperation attach(
            String kind, Object request, List<Target> targets, Origin origin) {
        return attachedRuns
                .orElseThrow()
                .start(
                        targets.getFirst(),
                        tx -> enqueue.attach(tx, kind, request, targets, origin));
    }

    /**
     * Calls the listener in each transaction of this server in which an operation fails or expires.
     */
    public void onFailure(BiConsumer<Transaction, Operation> listener) {
        operationsContext.endings().onFailure(listener);
    }

    /**
     * Creates an operation.
     *
     * @return the new operation, or the earlier one with the same idempotency key
     * @throws dev.hedgerow.kernel.HedgerowException TOKEN_REUSED if the key belongs to another
     *     request; OVERLOADED if too many operations wait for one of its targets
     */
    public <Q> OperationId enqueue(OperationType<Q> type, Q request, Origin origin) {
        return operationsContext.store().transact(tx -> enqueue(tx, type, request, origin));
    }

    /** The same, in the caller's transaction. */
    public <Q> OperationId enqueue(
            Transaction transaction, OperationType<Q> type, Q request, Origin origin) {
        return enqueue.enqueue(transaction, type, request, origin);
    }

    /**
     * The same for work that fits into the caller's transaction. Unless the operation has to wait
     * for another one, the work is done at once, and the operation is recorded as succeeded.
     *
     * @param work has the effect of running the operation, and returns its output
     */
    public <Q> OperationId runOrEnqueue(
            Transaction transaction,
            OperationType<Q> type,
            Q request,
            Origin origin,
            Supplier<?> work) {
        return enqueue.enqueue(transaction, type, request, origin, Optional.of(work));
    }

    /**
     * Creates an operation with the request of one that has ended without success.
     *
     * @throws dev.hedgerow.kernel.HedgerowException OPERATION_NOT_FOUND; WRONG_STATE if it has not
     *     ended, or has succeeded; OVERLOADED
     */
    public OperationId retry(Transaction transaction, OperationId id, Origin origin) {
        Operation earlier = Records.require(transaction, id);
        if (!earlier.state().ended() || earlier.state() == State.SUCCEEDED) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Cannot retry operation %s in state %s: only an operation that finished unsuccessfully can be retried"
                            .formatted(id, earlier.state().name().toLowerCase(Locale.ROOT)));
        }
        if (earlier.work().attached()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Cannot retry operation %s, because it ran as part of a request; send that request again"
                            .formatted(id));
        }
        return enqueue.repeat(transaction, earlier, origin);
    }

    public Optional<Operation> find(OperationId id) {
        return read(reader -> Records.find(reader, id));
    }

    public Optional<Operation> find(Reader reader, OperationId id) {
        return Records.find(reader, id);
    }

    /** The operation; fails with OPERATION_NOT_FOUND. */
    public Operation require(OperationId id) {
        return read(reader -> Records.require(reader, id));
    }

    /** All operations, newest first. */
    public Page<Operation> list(Page.Request page) {
        return read(reader -> OperationQueries.all(reader, page));
    }

    /**
     * The operations of a tenant, newest first. A page can have fewer than the requested number
     * even if it is not the last one, because the number of rows read is limited; {@code next} then
     * continues.
     *
     * @param requested filters the operations of the selection
     */
    public Page<Operation> list(
            String tenant, Selection selection, Predicate<Operation> requested, Page.Request page) {
        return read(
                reader -> OperationQueries.ofTenant(reader, tenant, selection, requested, page));
    }

    /** The same for all tenants. */
    public Page<Operation> list(Selection selection, Page.Request page) {
        return read(reader -> OperationQueries.ofAllTenants(reader, selection, page));
    }

    /** Operations after the given one, oldest first, at the reader's timestamp. */
    public List<Operation> oldest(Reader reader, Optional<OperationId> after, int limit) {
        return OperationQueries.oldest(reader, after, limit);
    }

    /** Whether an operation on the target has not ended. */
    public boolean inFlight(Target target) {
        return read(reader -> OperationQueries.inFlight(reader, target));
    }

    /** The same. In a transaction, the answer holds until the commit, or the commit is refused. */
    public boolean inFlight(Reader reader, Target target) {
        return OperationQueries.inFlight(reader, target);
    }

    /** The operations on the target that have not ended, in the order of creation. */
    public Page<Operation> pending(Target target, Page.Request page) {
        return read(reader -> OperationQueries.pending(reader, target, page));
    }

    /** The newest operation on the target, in any state. */
    public Optional<Operation> latest(Target target) {
        return history(target, Page.Request.first(1)).items().stream().findFirst();
    }

    /** All operations on the target, newest first. */
    public Page<Operation> history(Target target, Page.Request page) {
        return history(target, Selection.ALL, _ -> true, page);
    }

    /** The matching operations on the target, newest first, in pages like {@code list}. */
    public Page<Operation> history(
            Target target, Selection selection, Predicate<Operation> requested, Page.Request page) {
        return read(reader -> OperationQueries.history(reader, target, selection, requested, page));
    }

    /** The same at the reader's timestamp. */
    public Page<Operation> history(Reader reader, Target target, Page.Request page) {
        return OperationQueries.history(reader, target, Selection.ALL, _ -> true, page);
    }

    /** The first operations for which a waiting one waits. */
    public List<Operation> blockedBy(OperationId id) {
        return read(reader -> OperationQueries.blockedBy(reader, id, CHAIN_MAX));
    }

    /** The operation's parent, its parent and so on, as far as they are kept. */
    public List<Operation> ancestors(OperationId id) {
        return read(reader -> OperationQueries.ancestors(reader, id, CHAIN_MAX));
    }

    /** The operations that have this one as parent, oldest first. */
    public Page<Operation> children(OperationId id, Page.Request page) {
        return read(reader -> OperationQueries.children(reader, id, page));
    }

    /**
     * The operation's events, oldest first.
     *
     * @param after the number of the last known event; 0 to begin
     * @param limit 1 to 1,000
     */
    public List<Event> events(OperationId id, long after, int limit) {
        Limits.range("event number", after, 0, Long.MAX_VALUE);
        Limits.range("limit", limit, 1, Page.Request.LIMIT_MAX);
        return read(reader -> OperationQueries.events(reader, id, after, limit));
    }

    /** The recorded steps, in order. */
    public List<RecordedStep> steps(OperationId id) {
        return read(reader -> OperationQueries.steps(reader, id));
    }

    public Optional<ProgressReport> progress(OperationId id) {
        return read(reader -> OperationQueries.progress(reader, id));
    }

    /**
     * Signals each event and each progress report of the operation. The caller closes the watch.
     */
    public Store.Watch watch(OperationId id) {
        return operationsContext.store().watch(Keys.news(id));
    }

    /**
     * Signals each event and each progress report of every operation. The caller closes the watch.
     */
    public Store.Watch watch() {
        return operationsContext.store().watch(changes());
    }

    /** The range that every event and every progress report writes, for a watch. */
    public KeyRange changes() {
        return Keys.news();
    }

    /** Waits for the end of the operation or of the time limit. Returns its state then. */
    public Operation await(OperationId id, Duration max) {
        Deadline deadline = operationsContext.environment().clock().deadline(max);
        try (Store.Watch watch = watch(id)) {
            Operation operation = require(id);
            while (!operation.state().ended()
                    && watch.await(deadline.left(operationsContext.environment().clock()))) {
                operation = require(id);
            }
            return operation;
        }
    }

    /** The result of a completed step. */
    public static <T> T result(RecordedStep step, Class<T> type) {
        return Json.read("result of " + step.name(), step.result(), type);
    }

    /** The result of an operation that has succeeded with one. */
    public static <T> Optional<T> output(Operation operation, Class<T> type) {
        return operation.output().map(json -> Json.read("result of " + operation.id(), json, type));
    }

    /**
     * Erases ended operations with all versions of their records, events and steps, also those
     * whose retention is over. It reads the records of all operations.
     *
     * @param isErased receives the newest version of a record, and each earlier one that has an
     *     error or has ended; one match is enough
     * @param upTo from {@link Store.Versions#settle}
     * @return the number of erased operations
     */
    public int erase(Predicate<Operation> isErased, CommitTimestamp upTo) {
        return new RecordEraser(operationsContext.store(), upTo).erase(isErased);
    }

    /** The keys that {@link #erase} changes, for {@link Store.Versions#purge}. */
    public static KeyRange keys() {
        return KeyRange.all(Keys.SPACE);
    }

    /**
     * Stores what is too large or too private for the request, in the transaction that enqueues the
     * operation. It is deleted with the operation, and {@link #retry} does not copy it.
     *
     * @param input a record of at most 5 MiB as JSON
     */
    public void putInput(Transaction transaction, OperationId id, Object input) {
        byte[] json = Json.bytes(input);
        Limits.range("size of the input in bytes", json.length, 0, Limits.INPUT_BYTES_MAX);
        for (int at = 0; at < json.length; at += Limits.INPUT_PART_BYTES) {
            transaction.put(
                    Keys.input(id, at),
                    Arrays.copyOfRange(
                            json, at, Math.min(json.length, at + Limits.INPUT_PART_BYTES)));
        }
    }

    /** Reads what {@link #putInput} has stored; empty if it has stored nothing. */
    public <T> Optional<T> input(OperationId id, Class<T> type) {
        return read(reader -> {
            var json = new ByteArrayOutputStream();
            reader.stream(Keys.input(id)).forEach(part -> json.writeBytes(part.value()));
            return json.size() == 0
                    ? Optional.<T>empty()
                    : Optional.of(Json.read("input of " + id, json.toByteArray(), type));
        });
    }

    /** The request of the operation; empty if it has another type. */
    public static <Q> Optional<Q> request(Operation operation, OperationType<Q> type) {
        Operation.Work work = operation.work();
        return type.kind().equals(work.kind())
                ? Optional.of(Types.request(type, work.version(), work.request()))
                : Optional.empty();
    }

    /**
     * Ends an operation that does not run. An operation that runs stops at its next step or
     * progress report. An ended operation does not change.
     */
    public Operation cancel(OperationId id, String actor) {
        return operationsContext.store().transact(tx -> cancel(tx, id, actor));
    }

    /** The same, in the caller's transaction. */
    public Operation cancel(Transaction transaction, OperationId id, String actor) {
        return cancellation.cancel(transaction, id, actor);
    }

    /**
     * Cancels every operation on the target that has not ended.
     *
     * @return the running ones, which stop at their next step
     */
    public List<OperationId> cancelAll(Transaction transaction, Target target, String actor) {
        return cancellation.cancelAll(transaction, target, actor);
    }

    private <T> T read(Function<Reader, T> question) {
        try (Store.Snapshot snapshot = operationsContext.store().snapshot()) {
            return question.apply(snapshot);
        }
    }

    /** The operations on a target that have not ended, a row each. Sealing it rejects new ones. */
    public static KeyRange queue(Target target) {
        return Keys.open(target);
    }
}
