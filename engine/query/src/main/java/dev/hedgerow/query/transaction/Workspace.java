package dev.hedgerow.query.transaction;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.columns.GraphVersions;
import dev.hedgerow.columns.PrivateVersions;
import dev.hedgerow.columns.WritableVersion;
import dev.hedgerow.cypher.Assignments;
import dev.hedgerow.cypher.Writes;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Statement;
import dev.hedgerow.graph.Statement.ReadSet;
import dev.hedgerow.graph.UniqueClaims;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.WriteOutcome.Committed;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.query.Queries.WriteAttempt;
import dev.hedgerow.query.WriteAccess;
import dev.hedgerow.query.admission.WorkScheduler;
import dev.hedgerow.query.admission.WriteGroups;
import dev.hedgerow.query.admission.WriteTurns;
import dev.hedgerow.query.admission.WriteTurns.WaitLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The private version, the writes and the locks of one transaction on a branch. One thread uses it,
 * and it commits once. The package's overview has the protocol.
 *
 * <p>What a statement must lock is known only after it has executed, and by then its snapshot can
 * be stale. So there are two retry loops. The inner one, {@code executeAndLock}, repeats a
 * statement until it holds its locks and no commit under them is missing from its snapshot. The
 * outer one, {@link WriteRetries}, repeats a commit that fails validation: {@link #runAndCommit}
 * executes its statement again, while {@link #commit} can only rebase, because the client has seen
 * results.
 *
 * <p>Changes, locks, read sets and unread results are charged to the job's working memory.
 */
public final class Workspace implements AutoCloseable {
    /** Executions of one statement. Each follows a commit of another transaction. */
    private static final int EXECUTIONS_MAX = 1_000;

    /** Of a lock with its entry, and of an entry in a read set. */
    private static final int ENTRY_BYTES = 256;

    private static final Duration LOOKUP_MAX = Duration.ofSeconds(20);
    private static final Duration LOOKUP_PAUSE = Duration.ofMillis(100);

    private final Shared shared;
    private final Graph graph;
    private final WriteTurns.Branch branch;
    private final boolean isSerializable;
    private final LockTable.Owner locks;
    private final WorkScheduler.Lease memory;
    private final GraphVersions.Holder holder;

    /** One for each statement of a serializable transaction; empty at read committed. */
    private final List<ReadSet> reads = new ArrayList<>();

    private Assignments earlierAssignments = Assignments.NONE;

    private Assignments lastAssignments = Assignments.NONE;

    private WriteSet writes = new WriteSet();
    private UniqueClaims claims;
    private @Nullable GraphVersion version;
    private Runnable releaseVersion = () -> {};

    /** The commit that the private version is based on. */
    private @Nullable GraphVersion base;

    private Runnable releaseBase = () -> {};
    private @Nullable GraphVersion masked;
    private final Set<String> deletedTypes = new HashSet<>();

    /**
     * The locks that a statement did not get during its turn. It waits for them before the next.
     */
    private List<LockTable.Request> deferredLocks = List.of();

    /** The memory of the last execution, which is released if the statement runs again. */
    private long draftBytes;

    /**
     * The further memory that the rows of a large statement need once they are decoded from the
     * columns.
     */
    private long undecodedBytes;

    /** What statements have reserved for their changes, and kept keys have not used up. */
    private long prepaidBytes;

    private boolean wasRejected;

    /** The place of an auto-commit statement in a group, which only its first attempt uses. */
    private WriteGroups.Participant participant;

    /** Only the first execution of an auto-commit statement may become a batch. */
    private boolean mayBatch;

    /** The type that this execution has locked, in place of its rows. */
    private Optional<String> batch = Optional.empty();

    /** What all transactions of a server use. */
    public record Shared(
            GraphVersions versions,
            LockTable locks,
            WriteRetries retries,
            WriteGroups groups,
            WorkScheduler scheduler,
            Clock clock) {}

    /**
     * What a commit records besides its rows.
     *
     * @param text tells the request from others with the same idempotency key
     * @param resolvesOutcome whether a commit with an unknown outcome is repeated with its key,
     *     because the client cannot do that
     */
    public record Signature(WriteAccess.Author author, String text, boolean resolvesOutcome) {}

    /** A result with its commit; empty if there was nothing to commit. */
    public record Outcome<T>(T result, Optional<Committed> commit) {}

    /**
     * @param job whose working memory it uses
     */
    public Workspace(
            Shared shared,
            Graph graph,
            String branch,
            boolean isSerializable,
            WorkScheduler.Job job) {
        this.shared = shared;
        this.graph = graph;
        this.branch = new WriteTurns.Branch(graph.id(), branch);
        this.isSerializable = isSerializable;
        this.claims = graph.uniqueClaims();
        this.memory = shared.scheduler().lease(job);
        this.holder = job.holder();
        this.participant = shared.groups().alone(this.branch);
        this.locks = shared.locks().open(this.branch, job);
    }

    /**
     * Makes {@link #shown} omit the values that are hidden in the version that a statement sees.
     */
    public void showFailuresAs(GraphVersion visible) {
        masked = visible.hidden().isEmpty() ? null : visible;
    }

    /** A failure of a statement or commit, without the values that its caller may not read. */
    public HedgerowException shown(HedgerowException failure) {
        return masked == null ? failure : masked.masked(failure);
    }

    /** See {@code GraphVersion.masked}, which adds to it. */
    public Set<String> deletedTypes() {
        return deletedTypes;
    }

    public boolean isSerializable() {
        return isSerializable;
    }

    public String branch() {
        return branch.name();
    }

    /**
     * The version for the next execution of a statement.
     *
     * @throws HedgerowException TRANSACTION_CONFLICT if a writer that takes no locks has changed
     *     what the transaction has written
     */
    public GraphVersion snapshot(Deadline deadline, ResourceAccount account) {
        if (version != null && isSnapshotFixed()) {
            return version;
        }
        locks.beforeSnapshot();
        GraphVersion head = head(deadline, account);
        GraphVersion next = writes.touchesNothing() ? head : rebase(current(), head, account);
        if (writes.touchesNothing() || !next.equals(version)) {
            base = head;
            holdBase();
        }
        return switchTo(next);
    }

    /**
     * Keeps the present snapshot for all further statements of a serializable transaction that only
     * reads.
     */
    public void pin() {
        assert isSerializable : "read committed follows the head";
        if (!isSnapshotFixed()) {
            reads.add(writes.asReadSet(current().schema(), current().commit()));
        }
    }

    /** Whether the transaction has reads that a newer snapshot could contradict. */
    private boolean isSnapshotFixed() {
        return !reads.isEmpty();
    }

    private GraphVersion head(Deadline deadline, ResourceAccount account) {
        return shared.versions().get(graph, new ViewAddress.Head(branch.name()), deadline, account);
    }

    private GraphVersion current() {
        return Objects.requireNonNull(version);
    }

    /**
     * Counts the base against the memory of the version cache, once the changes are read from it.
     */
    private void holdBase() {
        if (writes.needsBase()) {
            Runnable release =
                    shared.versions().hold(graph.id(), Objects.requireNonNull(base), holder);
            releaseBase.run();
            releaseBase = release;
        }
    }

    private List<Change> rows() {
        return writes.rows(Objects.requireNonNull(base), current());
    }

    /** Makes a version the private one, and counts it against the memory of the version cache. */
    private GraphVersion switchTo(GraphVersion next) {
        if (!next.equals(version)) {
            Runnable release = shared.versions().hold(graph.id(), next, holder);
            releaseVersion.run();
            releaseVersion = release;
            version = next;
        }
        return next;
    }

    /**
     * Validates the writes against the commits up to the head, and returns a version with both. It
     * applies those commits to the private version if they are few, and otherwise the writes to the
     * head.
     */
    private GraphVersion rebase(GraphVersion own, GraphVersion head, ResourceAccount account) {
        assert !isSnapshotFixed() : "a transaction with recorded reads keeps its snapshot";
        requireAncestor(own, head.lineage());
        if (own.commit().equals(head.commit())) {
            return own;
        }
        boolean isSameSchema = own.schema().version() == head.schema().version();
        if (!isSameSchema && !writes.hasSameLayout(own.schema(), head.schema())) {
            throw conflict("the schema of the written data");
        }
        try (GraphView view = graph.view(new ViewAddress.AtCommit(head.commit()))) {
            Optional<EntityKey> changed =
                    view.findChangedSince(own.commit(), key -> writes.conflictsWith(key, view));
            if (changed.isPresent()) {
                throw conflict(changed.get());
            }
            if (!isSameSchema) {
                claims = graph.uniqueClaims();
                claims.add(head.schema(), rows());
            }
            return PrivateVersions.following(own, view, writes.size(), account::checkpoint)
                    .orElseGet(() -> {
                        memory.reserve(undecodedBytes);
                        undecodedBytes = 0;
                        return PrivateVersions.rebased(head, rows(), account::checkpoint);
                    });
        }
    }

    private static void requireAncestor(GraphVersion own, Commit.Lineage head) {
        if (!PrivateVersions.descends(head, own)) {
            throw conflict("the branch's history");
        }
    }

    private static HedgerowException conflict(Object what) {
        return HedgerowException.of(
                Failure.TRANSACTION_CONFLICT,
                "Another commit has changed %s during the transaction. Nothing was written. Run it again."
                        .formatted(what));
    }

    /**
     * Runs a statement of an explicit transaction until it has its locks and its snapshot is not
     * outdated. After a failure, the transaction must be closed.
     *
     * @param execution calls {@link #snapshot}, and holds a query slot only until it returns
     * @throws HedgerowException ROWS_INVALID for a unique value that is taken;
     *     TRANSACTION_CONFLICT; LOCKED; those of the execution
     */
    public <T> T run(Supplier<Draft<T>> execution, WaitLimit limit) {
        Draft<T> draft = executeAndLock(execution, limit, true).orElseThrow();
        beginAssignments(Assignments.NONE);
        if (draft instanceof Draft.Executed<T> executed) {
            claims.check(
                    branch.name(),
                    current().commit(),
                    current().schema(),
                    executed.changes().rows());
            accept(executed);
        }
        locks.endStatement();
        draftBytes = 0;
        return draft.result();
    }

    /**
     * Ends an execution. A bulk update becomes a batch if no other transaction has a lock in its
     * type.
     */
    public WritableVersion.Changes finish(WritableVersion statement, Writes written) {
        int rowsMin = mayBatch ? graph.batchRowsMin() : Integer.MAX_VALUE;
        mayBatch = false;
        return statement.finish(
                rowsMin,
                type -> {
                    batch =
                            type.filter(each ->
                                    locks.tryLock(List.of(LockRequests.ofType(each, false))));
                    if (batch.isEmpty()) {
                        reserveForDraft(written.deferred());
                    }
                    return batch.isPresent();
                });
    }

    private void reserveForDraft(long bytes) {
        memory.reserve(bytes);
        draftBytes += bytes;
    }

    private void beginAssignments(Assignments ofStatement) {
        earlierAssignments = earlierAssignments.and(lastAssignments);
        lastAssignments = ofStatement;
    }

    /** Corrects the assignments of the last statement by what its client had seen. */
    public void correctAssignments(Assignments overwritten) {
        lastAssignments = lastAssignments.correctedBy(overwritten);
    }

    /** Returns the memory of a result that the client has read. */
    public void release(long bytes) {
        memory.release(bytes);
    }

    /**
     * Executes a statement until it holds its locks on a snapshot that is current for them.
     *
     * @return empty if it would have to wait, and must not
     */
    private <T> Optional<Draft<T>> executeAndLock(
            Supplier<Draft<T>> execution, WaitLimit limit, boolean mayWait) {
        for (int executions = 0; executions < EXECUTIONS_MAX; executions++) {
            memory.release(draftBytes);
            draftBytes = 0;
            Draft<T> draft = execution.get();
            if (!(draft instanceof Draft.Executed<T> executed)) {
                return Optional.of(draft);
            }
            List<LockTable.Request> requests = reserveAndListLocks(executed);
            if (!locks.tryLock(requests)) {
                // End the turn first: the lock's holder can be in this group, and its commit waits
                // for that.
                participant.close();
                if (!mayWait) {
                    deferredLocks = requests;
                    return Optional.empty();
                }
                locks.lock(requests, limit);
            }
            // The lock of a type is too coarse to say that a batch is outdated; its commit does.
            if (batch.isPresent() || !locks.isOutdated(current().commit(), !isSnapshotFixed())) {
                return Optional.of(draft);
            }
            if (isSnapshotFixed()) {
                break;
            }
        }
        throw conflict("data that a statement writes");
    }

    private List<LockTable.Request> reserveAndListLocks(Draft.Executed<?> draft) {
        WritableVersion.Changes changes = draft.changes();
        List<LockTable.Request> requests =
                batch.isPresent()
                        ? List.of()
                        : LockRequests.of(
                                changes,
                                draft.writes().merged(),
                                claims.changedBy(current().schema(), changes.rows()));
        long bytes =
                draft.writes().bytes()
                        + draft.resultBytes()
                        + (long) ENTRY_BYTES
                                * (requests.size() + (isSerializable ? changes.reads().size() : 0));

        reserveForDraft(bytes);
        return requests;
    }

    /** Makes the last execution of a statement part of the transaction. */
    private void accept(Draft.Executed<?> draft) {
        assert draft.changes().version().commit().equals(current().commit())
                : "a draft has the base commit of the private version";
        beginAssignments(draft.writes().assignments());
        undecodedBytes += draft.writes().saved();
        prepaidBytes += draft.writes().bytes() + draft.writes().deferred();
        batch.ifPresentOrElse(
                type -> writes.addUpdate(draft.changes(), type),
                () -> writes.add(draft.changes(), this::reserveForKey));
        holdBase();
        if (isSerializable) {
            reads.add(draft.changes().reads());
        }
        var _ = switchTo(draft.changes().version());
    }

    private void reserveForKey(long bytes) {
        memory.reserve(Math.max(0, bytes - prepaidBytes));
        prepaidBytes = Math.max(0, prepaidBytes - bytes);
    }

    /**
     * Runs and commits a transaction of one statement. It also runs again after a conflict at the
     * commit.
     *
     * @param signature of the last execution
     * @param isSmall whether it can join a {@linkplain WriteGroups group}
     * @throws HedgerowException ROWS_INVALID with every violation of the schema; those of {@link
     *     #run} and {@link WriteRetries#run}
     */
    public <T> Outcome<T> runAndCommit(
            Supplier<Draft<T>> execution,
            Supplier<Signature> signature,
            WaitLimit limit,
            boolean isSmall) {
        mayBatch = true;
        if (isSmall) {
            participant = shared.groups().join(branch, limit);
        }
        try {
            return runWithRetries(execution, signature, limit);
        } finally {
            participant.close();
        }
    }

    private <T> Outcome<T> runWithRetries(
            Supplier<Draft<T>> execution, Supplier<Signature> signature, WaitLimit limit) {
        return shared.retries()
                .run(
                        branch,
                        limit,
                        new WriteRetries.Attempts<Outcome<T>>() {
                            @Override
                            public WriteAttempt<Outcome<T>> next(boolean isInTurn) {
                                writes = new WriteSet();
                                reads.clear();
                                return executeAndLock(execution, limit, !isInTurn)
                                        .map(draft -> autoCommitAttempt(draft, signature))
                                        .orElseGet(Workspace::failedAttempt);
                            }

                            @Override
                            public void beforeTurn() {
                                locks.lock(deferredLocks, limit);
                                deferredLocks = List.of();
                            }
                        });
    }

    /** After a conflict, the statement runs again with row locks, which guarantee its progress. */
    private void dropBatch() {
        if (batch.isPresent()) {
            batch = Optional.empty();
            locks.releaseStatementLocks();
        }
    }

    private <T> WriteAttempt<Outcome<T>> autoCommitAttempt(
            Draft<T> draft, Supplier<Signature> signature) {
        return switch (draft) {
            case Draft.Replayed<T>(T result, Committed commit) ->
                    WriteAttempt.done(new Outcome<>(result, Optional.of(commit)));
            case Draft.Executed<T> executed -> {
                accept(executed);
                yield writes.size() == 0 && !isSerializable
                        ? WriteAttempt.done(new Outcome<>(draft.result(), nothingToCommit()))
                        : commitAttempt(
                                signature.get(),
                                rows(),
                                commit -> new Outcome<>(draft.result(), Optional.of(commit)));
            }
        };
    }

    /** Counts as a conflict, which ends the turn. */
    private static <T> WriteAttempt<T> failedAttempt() {
        return new WriteAttempt<>(Set::of, Set.of(), Optional::empty);
    }

    private Optional<Committed> nothingToCommit() {
        locks.unlock(Optional.empty());
        return Optional.empty();
    }

    private <T> WriteAttempt<T> commitAttempt(
            Signature signature, List<Change> rows, Function<Committed, T> result) {
        assert isSerializable == isSnapshotFixed()
                : "exactly a serializable commit has recorded reads";
        ReadSet read =
                isSerializable
                        ? ReadSet.union(reads)
                        : writes.asReadSet(current().schema(), current().commit());
        return new WriteAttempt<>(
                read::touchedTypes,
                writes.types(),
                () -> {
                    Optional<Committed> commit = tryCommit(signature, rows, read);
                    dropBatch();
                    return commit.map(result);
                });
    }

    /**
     * Commits an explicit transaction.
     *
     * @return empty if it has changed nothing
     * @throws HedgerowException TRANSACTION_CONFLICT; ROWS_INVALID with every violation of the
     *     schema; OUTCOME_UNKNOWN
     */
    public Optional<Committed> commit(Supplier<Signature> signature, WaitLimit limit) {
        assert deferredLocks.isEmpty() : "an explicit transaction commits with all its locks";
        List<Change> first = writes.size() == 0 ? List.of() : rows();
        if (first.isEmpty()) {
            return nothingToCommit();
        }
        var isFirst = new AtomicBoolean(true);
        // Only after a new schema, or one of the store's coarser conflicts, can a retry succeed.
        return Optional.of(
                shared.retries()
                        .run(
                                branch,
                                limit,
                                _ -> {
                                    // It also ends the attempts of a transaction whose branch or
                                    // caller is gone.
                                    Signature signed = signature.get();
                                    boolean isRepeated = !isFirst.getAndSet(false);
                                    prepareCommit(!isRepeated, limit.deadline());
                                    return commitAttempt(
                                            signed, isRepeated ? rows() : first, commit -> commit);
                                }));
    }

    /**
     * The commit checks for conflicts itself, so its first attempt does not move the private
     * version to the head, which concurrent writers would all do in vain.
     */
    private void prepareCommit(boolean isFirst, Deadline deadline) {
        if (isFirst) {
            try (GraphView head = graph.view(new ViewAddress.Head(branch.name()))) {
                requireAncestor(current(), head.lineage());
            }
        } else if (isSerializable) {
            throw conflict("data that was read");
        } else {
            var _ = snapshot(deadline, ResourceAccount.UNLIMITED);
        }
    }

    /**
     * Writes the commit, and offers the private version as the new head. Empty after a conflict.
     */
    private Optional<Committed> tryCommit(Signature signature, List<Change> rows, ReadSet read) {
        WriteAccess.Author author = signature.author();
        var write =
                new Statement.Write(
                        new Statement(signature.text(), read),
                        branch.name(),
                        current().schema().version(),
                        current().epoch(),
                        rows,
                        writes.unchanged(current().schema(), rows),
                        author.message(),
                        author.actor(),
                        author.idempotencyKey());
        Assignments all = earlierAssignments.and(lastAssignments);
        CommitPolicy policy =
                author.policy()
                        .computing(
                                all.isMixed()
                                        ? Commit.Derivation.mixed(all.computed())
                                        : all.computed());
        WriteOutcome outcome;
        try {
            outcome = commitInGroup(policy, write);
        } catch (HedgerowException e) {
            if (e.failure() == Failure.TRANSACTION_CONFLICT) {
                return Optional.empty();
            }
            if (e.failure() != Failure.OUTCOME_UNKNOWN
                    || !signature.resolvesOutcome()
                    || author.idempotencyKey().isEmpty()) {
                throw e;
            }
            outcome = resolveUnknownOutcome(policy, write, e);
        }
        if (outcome instanceof WriteOutcome.Conflict || isRetryableRejection(outcome)) {
            return Optional.empty();
        }
        if (outcome instanceof WriteOutcome.Rejected) {
            claims.requireStillFree(branch.name());
        }
        Committed committed = outcome.orThrow();
        if (!participant.isShared()) {
            shared.versions().adopt(graph, branch.name(), current(), committed);
        }
        locks.unlock(
                committed.counts().total() == 0
                        ? Optional.empty()
                        : Optional.of(committed.commit()));
        return Optional.of(committed);
    }

    private WriteOutcome commitInGroup(CommitPolicy policy, Statement.Write write) {
        if (write.changes().size() > WriteGroups.ROWS_MAX) {
            participant.close();
        }
        try {
            return graph.commit(policy, write, participant::submit);
        } finally {
            participant.close();
        }
    }

    /**
     * A writer without locks can have caused a violation: it has deleted an end of a relationship,
     * or taken an id, or a unique value that a {@code MERGE} would now find.
     */
    private boolean isRetryableRejection(WriteOutcome outcome) {
        if (!(outcome instanceof WriteOutcome.Rejected)) {
            return false;
        }
        boolean isFirst = !wasRejected;
        wasRejected = true;
        try (GraphView head = graph.view(new ViewAddress.Head(branch.name()))) {
            return head.commit().isAfter(current().commit())
                    && ((isFirst && !isSerializable)
                            || batch.isPresent()
                            || head.findChangedSince(current().commit(), writes::reliesOn)
                                    .isPresent());
        }
    }

    /**
     * With its idempotency key, a commit is either replayed or made for the first time. A bulk load
     * checks its rows before its key, so it can be refused because of its own first commit.
     */
    private WriteOutcome resolveUnknownOutcome(
            CommitPolicy policy, Statement.Write write, HedgerowException unknown) {
        Deadline deadline = shared.clock().deadline(LOOKUP_MAX);
        while (!deadline.passed(shared.clock())) {
            try {
                WriteOutcome outcome = graph.commit(policy, write, Runnable::run);
                return outcome instanceof Committed
                        ? outcome
                        : graph.replay(
                                        write.idempotencyKey().orElseThrow(),
                                        write.branch(),
                                        write.statement().text())
                                .<WriteOutcome>map(first -> first)
                                .orElse(outcome);
            } catch (HedgerowException e) {
                shared.clock().sleep(LOOKUP_PAUSE);
            }
        }
        throw unknown;
    }

    /** Drops what is not committed, and returns the locks and the memory. */
    @Override
    public void close() {
        locks.close();
        releaseVersion.run();
        releaseBase.run();
        memory.close();
    }
}
