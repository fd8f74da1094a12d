package dev.hedgerow.query;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.columns.PrivateVersions;
import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InlineThread;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.query.admission.WorkScheduler;
import dev.hedgerow.query.admission.WriteTurns;
import dev.hedgerow.query.transaction.SeenValues;
import dev.hedgerow.query.transaction.Workspace;
import dev.hedgerow.schema.Schema;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A transaction on one branch, commit or time. Its statements see its own changes, which become one
 * commit. After a failure or a commit, the transaction can only be closed. Not thread-safe.
 *
 * <p>At read committed, each statement sees all earlier commits. Until the first write, a branch
 * with a release is read at that release. A statement that writes waits for the locks of other
 * transactions, and runs again if they changed what it writes. It fails if it overwrites a value
 * that has changed since the client saw it. A serializable transaction reads the head as it was at
 * its first statement, and fails if a commit has changed what it read before it commits changes.
 *
 * <p>The overview of {@link dev.hedgerow.query.transaction} has the protocol.
 */
public final class GraphTransaction implements AutoCloseable {
    private static final WriteAccess.Author READER =
            new WriteAccess.Author(CommitPolicy.READ_ONLY, "", "", Optional.empty());

    private final QueryExecutor executor;
    private final Graph graph;
    private final ViewAddress at;
    private final Options options;
    private final WorkScheduler.Job job;
    private final Optional<RunningQueries.Entry> entry;

    /** Release the versions of the results that the client has not read yet. */
    private final Set<Runnable> unread = new LinkedHashSet<>();

    /** The memory of the plans of statements that run, or whose rows are not read yet. */
    private final WorkScheduler.Lease plans;

    private final SeenValues seen;

    private @Nullable Workspace workspace;
    private @Nullable Schema pending;
    private Optional<CommitTimestamp> committed = Optional.empty();

    /** How many statements a transaction has. */
    public enum Kind {
        /** The transaction has one statement, which commits itself. */
        AUTO_COMMIT,
        EXPLICIT,
        /** The transaction has any number of statements, and the caller rejects writes. */
        READ_ONLY
    }

    /** Where a request over HTTP differs from a statement of a session, which has none of these. */
    public enum Behavior {
        /**
         * The client has chosen the idempotency key, so a repeated request gets the first commit.
         * Otherwise the key only lets the transaction look up an unknown outcome.
         */
        CLIENT_KEYS,

        /**
         * A statement fails with BEHIND if readers do not see its {@code minCommit}. Otherwise it
         * reads the head, because a session's bookmark can be of a deleted branch with the same
         * name.
         */
        FAILS_IF_BEHIND,

        /**
         * {@code EXPLAIN} and {@code PROFILE} return the plan instead of the rows, not beside them.
         */
        PLAN_AS_ROWS,

        /**
         * The statement is in {@link RunningQueries} only while it runs, under the id of its
         * request. So the rows of a read can be fetched after the transaction is closed, or never.
         */
        LISTED_WHILE_RUNNING;

        /** The behaviors of a request over HTTP, and of the server's own queries. */
        public static final Set<Behavior> OF_REQUEST = Set.of(values());
    }

    /**
     * The settings of a transaction.
     *
     * @param owner the token whose share of memory and CPU it uses
     * @param cancellation ends the running statement and all later ones
     */
    public record Options(
            Kind kind,
            boolean isSerializable,
            String owner,
            Cancellation cancellation,
            Dbms dbms,
            Set<Behavior> behaviors) {
        /** The settings of a session's transaction. */
        public Options(
                Kind kind,
                boolean isSerializable,
                String owner,
                Cancellation cancellation,
                Dbms dbms) {
            this(kind, isSerializable, owner, cancellation, dbms, Set.of());
        }

        /** The settings of a serializable transaction that consists of one request. */
        public static Options of(QueryRequest request) {
            return new Options(
                    Kind.AUTO_COMMIT,
                    true,
                    request.owner(),
                    new Cancellation(),
                    request.dbms(),
                    Behavior.OF_REQUEST);
        }
    }

    GraphTransaction(QueryExecutor executor, Graph graph, ViewAddress at, Options options) {
        this.executor = executor;
        this.graph = graph;
        this.at = at;
        this.options = options;
        this.job = new WorkScheduler.Job(options.owner(), options.cancellation());
        this.plans = executor.transactions().scheduler().lease(job);
        this.seen =
                new SeenValues(version ->
                        executor.transactions().versions().hold(graph.id(), version, job.holder()));
        this.entry =
                options.behaviors().contains(Behavior.LISTED_WHILE_RUNNING)
                        ? Optional.empty()
                        : Optional.of(
                                executor.running()
                                        .open(
                                                Optional.empty(),
                                                graph,
                                                job,
                                                options.dbms().user(),
                                                options.cancellation()));
    }

    private Call call(QueryRequest request) {
        var control =
                new Call.Control(
                        executor.deadline(request),
                        options.cancellation(),
                        job,
                        entry,
                        options.behaviors());
        return executor.call(
                graph, at, request.chargedTo(options.owner()).from(options.dbms()), control);
    }

    /**
     * Runs the statement of an auto-commit transaction to its end, and buffers its rows within the
     * limits of the request. A read needs one admission, where {@link #run} needs two. A
     * {@linkplain QueryAnswer#command command} is left to the caller.
     *
     * @param access decides about changes, which always begin at the head of the branch
     * @throws HedgerowException those of {@link Queries#run}; FORBIDDEN; ROWS_INVALID;
     *     TRANSACTION_CONFLICT
     */
    public QueryAnswer answer(QueryRequest request, WriteAccess access) {
        if (options.kind() != Kind.AUTO_COMMIT) {
            throw new IllegalStateException("only an auto-commit transaction buffers its result");
        }
        plans.reserve(Cypher.planBytes(request.text()));
        return noted(
                executor.tracked(
                        call(request),
                        access,
                        (call, allowed) -> {
                            QueryExecutor.Read read = executor.admitted(call, executor::read);
                            QueryAnswer answer =
                                    read.answer()
                                            .orElseGet(() ->
                                                    new Update(
                                                                    executor,
                                                                    call,
                                                                    workspace(Update.branch(call)),
                                                                    allowed)
                                                            .autoCommit(read.query())
                                                            .answer());
                            call.log().ended(answer);
                            return answer;
                        }));
    }

    /** Remembers the commit of a statement. */
    private QueryAnswer noted(QueryAnswer answer) {
        committed = answer.committed().map(WriteOutcome.Committed::commit).or(() -> committed);
        return answer;
    }

    /**
     * Begins a statement. A write has ended, and holds its locks, when this method returns. A read
     * runs when its rows are requested, on the version of this call. A {@linkplain
     * QueryStream#command command} is left to the caller.
     *
     * @throws HedgerowException those of {@link #answer}; LOCKED after a minute's wait for a lock
     */
    public QueryStream run(QueryRequest request, WriteAccess access) {
        long planBytes = Cypher.planBytes(request.text());
        plans.reserve(planBytes);
        QueryStream stream;
        try {
            stream = begin(request, access);
        } catch (RuntimeException e) {
            plans.release(planBytes);
            throw e;
        }

        // The rows of a request are sent at once, and its execution holds the version.
        Runnable hold =
                entry.isEmpty()
                        ? () -> {}
                        : executor.transactions()
                                .versions()
                                .hold(graph.id(), stream.version(), job.holder());
        Runnable release =
                () -> {
                    hold.run();
                    plans.release(planBytes);
                };
        unread.add(release);
        return stream.then(() -> {
            if (unread.remove(release)) {
                release.run();
            }
        });
    }

    private QueryStream begin(QueryRequest request, WriteAccess access) {
        if (entry.isPresent()) {
            executor.transactions().versions().requireRoom(job.owner());
        }
        Call call = call(request);
        QueryExecutor.Plan plan =
                executor.admitAndPlan(call, each -> withPending(version(each), each.account()));
        PreparedQuery query = plan.query();
        Optional<SchemaRule.Command> command = query.command(request.parameters());
        if (command.isPresent()) {
            return QueryStream.of(plan, command.get());
        }
        boolean recordsReads = isSerializable() && !onlyReads() && options.kind() == Kind.EXPLICIT;
        if (!query.isUpdate() && !recordsReads) {
            QueryExecutor.requireCommit(plan.version(), call);
            return executor.stream(
                    call, plan, Optional.of(seen).filter(_ -> options.kind() == Kind.EXPLICIT));
        }
        if (options.kind() != Kind.AUTO_COMMIT && query.commitsApart() && workspace == null) {
            // The transaction holds no locks for which the batches could wait.
            try (Workspace apart = executor.workspace(graph, Update.branch(call), false, job)) {
                return QueryStream.of(query, update(call, query, apart, access, true), () -> {});
            }
        }
        Workspace own = workspace(Update.branch(call));
        Update.Result result =
                update(
                        call,
                        query,
                        own,
                        query.isUpdate() ? access : _ -> READER,
                        options.kind() == Kind.AUTO_COMMIT);
        return QueryStream.of(query, result, () -> own.release(result.bytes()));
    }

    private Update.Result update(
            Call call, PreparedQuery query, Workspace own, WriteAccess access, boolean commits) {
        Update.Result result =
                executor.tracked(
                        call,
                        access,
                        (tracked, allowed) -> {
                            var update = new Update(executor, tracked, own, allowed);
                            Update.Result last =
                                    commits ? update.autoCommit(query) : update.run(seen);
                            tracked.log().ended(last.answer());
                            return last;
                        });
        var _ = noted(result.answer());
        return result;
    }

    /**
     * Shows later statements an uncommitted schema of an open graph. The caller commits that
     * schema, and rejects statements that write.
     */
    public void useSchema(Schema schema) {
        pending = schema;
    }

    private GraphVersion withPending(GraphVersion version, ResourceAccount account) {
        return pending == null ? version : PrivateVersions.withSchema(version, pending, account);
    }

    private boolean onlyReads() {
        return options.kind() == Kind.READ_ONLY || pending != null;
    }

    private boolean isSerializable() {
        return options.isSerializable() && at instanceof ViewAddress.Head;
    }

    private Workspace workspace(String branch) {
        if (workspace == null) {
            workspace = executor.workspace(graph, branch, options.isSerializable(), job);
        }
        return workspace;
    }

    private GraphVersion version(Call call) {
        if (workspace != null || (isSerializable() && options.kind() != Kind.AUTO_COMMIT)) {
            InlineThread.offload();
            Workspace own = workspace(Update.branch(call));
            GraphVersion version =
                    executor.stage("snapshot", () -> own.snapshot(call.deadline(), call.account()));
            if (isSerializable() && onlyReads()) {
                own.pin();
            }
            return version;
        }
        GraphVersion released = executor.version(call);
        return call.request()
                        .minCommit()
                        .filter(wanted ->
                                wanted.isAfter(released.commit())
                                        && !call.has(Behavior.FAILS_IF_BEHIND))
                        .isPresent()
                ? executor.version(call, at)
                : released;
    }

    /**
     * Commits the changes of an explicit transaction. An unknown outcome is looked up if the author
     * has an idempotency key.
     *
     * @param access is asked again, because rights can have changed
     * @throws HedgerowException TRANSACTION_CONFLICT; ROWS_INVALID; OUTCOME_UNKNOWN
     */
    public void commit(WriteAccess access, Duration timeout) {
        Workspace own = workspace;
        if (own != null && options.kind() != Kind.AUTO_COMMIT) {
            InlineThread.offload();
            var limit =
                    new WriteTurns.WaitLimit(
                            executor.environment().clock().deadline(timeout),
                            options.cancellation()::isRequested);
            try {
                committed =
                        own.commit(
                                        () ->
                                                new Workspace.Signature(
                                                        access.allow(own.branch()), "", true),
                                        limit)
                                .map(WriteOutcome.Committed::commit)
                                .or(() -> committed);
            } catch (HedgerowException e) {
                throw own.shown(e);
            }
        }
    }

    /** The commit of the transaction; empty before the commit, and if nothing has changed. */
    public Optional<CommitTimestamp> committed() {
        return committed;
    }

    /** Discards the uncommitted changes, and releases all locks. */
    @Override
    public void close() {
        entry.ifPresent(RunningQueries.Entry::end);
        unread.forEach(Runnable::run);
        unread.clear();
        plans.close();
        seen.close();
        if (workspace != null) {
            workspace.close();
            workspace = null;
        }
    }
}
