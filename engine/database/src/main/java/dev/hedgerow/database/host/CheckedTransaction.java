package dev.hedgerow.database.host;

import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.SchemaRule.Command;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InlineThread;
import dev.hedgerow.kernel.SchemaAdvice;
import dev.hedgerow.query.GraphTransaction;
import dev.hedgerow.query.GraphTransaction.Behavior;
import dev.hedgerow.query.QueryAnswer;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.query.QueryStream;
import dev.hedgerow.query.WriteAccess;
import dev.hedgerow.schema.Schema;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The entry path for the Cypher of all callers, over REST, MCP and Bolt and in a program: a {@link
 * GraphTransaction} with authorization and with commands. The overview of {@code
 * dev.hedgerow.query.transaction} has versions, locks and validation.
 *
 * <p><b>Liveness.</b> A transaction can outlast its token, its branch or its graph, and an erasure
 * can overtake what it has read. So it checks its {@link Dependencies} at each statement of an
 * explicit transaction, before each write, and between the pages of a result. The {@link Watchdog}
 * polls them while it is idle, waits or runs. These checks race with the commit, so a commit of
 * rows checks the branch and the {@link Access} again in its own transaction of the store.
 *
 * <p><b>Commands.</b> Only rows have a private version, so an explicit transaction is of one kind:
 *
 * <ul>
 *   <li>writes of rows, which become one commit;
 *   <li>commands for indexes and constraints, which edit a pending schema that its statements see,
 *       and become one commit;
 *   <li>one command for a database, which is checked at once and executed by the commit;
 *   <li>one call of a procedure that changes branches, which takes effect at once.
 * </ul>
 *
 * <p>After a failure, a transaction can only be closed. One thread at a time runs it; the watchdog
 * only sets the reason of its end and cancels it.
 */
public final class CheckedTransaction implements AutoCloseable {

    private static final int COMMANDS_MAX = 1_000;

    /** No erasure, with its commits and rewritten files, begins and succeeds within this time. */
    private static final Duration ERASURE_DURATION_MIN = Duration.ofMillis(1);

    private static final String ROWS_OR_SCHEMA =
            "Cannot change both data and indexes or constraints in one transaction.";
    private static final String ONLY_STATEMENT =
            "A database command, or a procedure that changes branches, must be the only statement in"
                    + " its transaction.";

    private final CommitPolicy policy;
    private final Engine engine;
    private final Access access;
    private final Commands commands;
    private final Graph graph;
    private final ViewAddress at;
    private final Settings settings;
    private final Dependencies dependencies;
    private final GraphTransaction transaction;
    private final List<RuleEdit> edits = new ArrayList<>();
    private Optional<Schema> pendingSchema = Optional.empty();
    private volatile Optional<CommitTimestamp> schemaCommit = Optional.empty();
    private Command.@Nullable OfDatabase databaseCommand;
    private boolean hasStatement;

    /** Whether a procedure has changed branches, which nothing undoes or denies any more. */
    private volatile boolean hasChangedBranches;

    private volatile @Nullable HedgerowException endReason;

    private boolean hasWritten;

    /**
     * The settings of a transaction.
     *
     * @param message of its commit
     * @param minCommit a commit of the branch that it must see. If a release hides it, it reads the
     *     head.
     * @param cancellation ends its running statement, and all later ones
     * @param request empty for a session
     */
    public record Settings(
            boolean isAutoCommit,
            boolean isReadOnly,
            boolean isSerializable,
            Optional<String> message,
            Optional<CommitTimestamp> minCommit,
            Cancellation cancellation,
            Optional<OfRequest> request) {
        /** The settings of a session's transaction. */
        public Settings(
                boolean isAutoCommit,
                boolean isReadOnly,
                boolean isSerializable,
                Optional<String> message,
                Optional<CommitTimestamp> minCommit,
                Cancellation cancellation) {
            this(
                    isAutoCommit,
                    isReadOnly,
                    isSerializable,
                    message,
                    minCommit,
                    cancellation,
                    Optional.empty());
        }

        /** The settings of a request over HTTP, which is serializable and commits itself. */
        public static Settings of(OfRequest request, boolean isReadOnly, Optional<String> message) {
            return new Settings(
                    true,
                    isReadOnly,
                    true,
                    message,
                    Optional.empty(),
                    new Cancellation(),
                    Optional.of(request));
        }

        private GraphTransaction.Kind kind() {
            if (isAutoCommit) {
                return GraphTransaction.Kind.AUTO_COMMIT;
            }
            return isReadOnly ? GraphTransaction.Kind.READ_ONLY : GraphTransaction.Kind.EXPLICIT;
        }

        private Set<Behavior> behaviors() {
            if (request.isEmpty()) {
                return Set.of();
            }
            return isAutoCommit ? Behavior.OF_REQUEST : Set.of(Behavior.PLAN_AS_ROWS);
        }

        private boolean allowsCommands() {
            return request.map(OfRequest::allowsCommands).orElse(true);
        }
    }

    /**
     * The settings that only a request over HTTP has. Its {@link QueryRequest} has the limits of
     * the result and the preview of a merge, and {@link GraphTransaction.Behavior} lists how else
     * it differs.
     *
     * @param key the client's idempotency key
     * @param allowsCommands false for a stored query, whose author must not administer with the
     *     rights of whoever runs it, and for a transaction of several requests, whose key would not
     *     cover them
     * @param staysOnBranch whether the commands and procedures for branches, databases and users
     *     are rejected
     * @param act what the key is bound to, if a repeated request can have another statement
     */
    public record OfRequest(
            Optional<String> key,
            boolean allowsCommands,
            boolean staysOnBranch,
            Optional<String> act) {}

    /**
     * A statement of a transaction.
     *
     * @param applied its command, if that changes anything
     */
    public record Statement(QueryStream stream, Optional<Command> applied) {}

    /**
     * @param policy for its commits of rows, to which it adds the checks of the branch and the
     *     access
     */
    public CheckedTransaction(
            CommitPolicy policy,
            Engine engine,
            Access access,
            Graph graph,
            ViewAddress at,
            Settings settings) {
        this.dependencies = new Dependencies(engine, access, graph, at);
        this.policy =
                policy.and(dependencies::checkBranch)
                        .and(tx -> access.confirmCommit(tx, graph, at.toString()));
        this.access = access;
        this.engine = engine;
        this.commands = new Commands(engine.changeRule(), engine.queries());
        this.graph = graph;
        this.at = at;
        this.settings = settings;
        var dbms =
                new Administration(
                        engine,
                        commandContext(),
                        this::changeSchema,
                        engine.projections().of(commandContext(), dependencies));
        this.transaction =
                engine.queries()
                        .begin(
                                graph,
                                at,
                                new GraphTransaction.Options(
                                        settings.kind(),
                                        settings.isSerializable(),
                                        access.account(),
                                        settings.cancellation(),
                                        settings.allowsCommands()
                                                ? dbms
                                                : dbms.withinGraph(settings.isAutoCommit()),
                                        settings.behaviors()));
        if (!isRequest()) {
            engine.watchdog().add(this);
        }
    }

    /** Whether it lasts for one request only. */
    private boolean isRequest() {
        return settings.request().isPresent() && settings.isAutoCommit();
    }

    /**
     * Begins a statement whose result has no limit.
     *
     * @param timeout at most a day, until its last row is read
     */
    public Statement run(
            String cypher, Map<String, @Nullable Object> parameters, Duration timeout) {
        var limits = new QueryRequest.Limits(timeout, Integer.MAX_VALUE, Long.MAX_VALUE);
        return run(new QueryRequest(cypher, parameters, settings.minCommit(), limits));
    }

    /**
     * Begins a statement. A command in an explicit transaction is checked now, and executed by the
     * commit.
     */
    public Statement run(QueryRequest request) {
        if (!settings.isAutoCommit()) {
            requireAlive();
            // A statement keeps its graph from hibernating.
            var _ = engine.graphs().open(graph.entry());
        }
        if (databaseCommand != null || hasChangedBranches) {
            throw forbidden(ONLY_STATEMENT);
        }
        QueryStream stream = guarded(() -> transaction.run(request, writeAccess()));
        dependencies.add(stream.version().epoch());
        if (stream.command().orElse(null) instanceof Command.Call procedure) {
            return new Statement(
                    stream.with(callProcedure(procedure, stream.answer().orElseThrow())),
                    Optional.empty());
        }
        Optional<Command> applied = stream.command().filter(this::executeOrDefer);
        hasStatement = true;
        return new Statement(stream, applied);
    }

    /** Runs the statement of an auto-commit transaction, and buffers its rows. */
    public QueryAnswer answer(QueryRequest request) {
        long begun = engine.environment().clock().nanos();
        QueryAnswer answer = guarded(() -> transaction.answer(request, writeAccess()));
        if (answer.command().orElse(null) instanceof Command.Call procedure) {
            return callProcedure(procedure, answer);
        }
        var _ = answer.command().map(this::executeOrDefer);
        if (engine.environment().clock().nanos() - begun > ERASURE_DURATION_MIN.toNanos()
                && answer.committed().isEmpty()
                && answer.command().isEmpty()) {
            // An erasure can have overtaken a long read. A point read does not pay for this check.
            dependencies.add(answer.version().epoch());
            checkResult();
        }
        return withSchemaCommit(answer);
    }

    /** The answer of a command is made before its execution, and so lacks its commit. */
    public QueryAnswer withSchemaCommit(QueryAnswer answer) {
        return schemaCommit
                .filter(_ -> answer.committed().isEmpty())
                .map(commit ->
                        answer.committedAs(new WriteOutcome.Committed(commit, Counts.NONE, false)))
                .orElse(answer);
    }

    private WriteAccess writeAccess() {
        return branch -> {
            if (pendingSchema.isPresent()) {
                throw forbidden(ROWS_OR_SCHEMA);
            }
            hasWritten = true;
            return authorizeWrite(branch);
        };
    }

    private static HedgerowException forbidden(String sentence) {
        return HedgerowException.of(
                Failure.INVALID_REQUEST,
                sentence + " Use two transactions.",
                Map.of("detail", "ForbiddenDueToTransactionType"));
    }

    private Commands.Call commandContext() {
        return new Commands.Call(access, graph, at, !settings.isReadOnly());
    }

    /**
     * The call takes effect at once, also in an explicit transaction, because its row tells the
     * outcome.
     */
    private QueryAnswer callProcedure(Command.Call procedure, QueryAnswer planned) {
        requireAllowed(procedure);
        if (hasStatement) {
            throw forbidden(ONLY_STATEMENT);
        }

        List<@Nullable Object> row =
                new VersionCommand(engine, commandContext(), procedure)
                        .execute(_ -> requireAlive());
        // A merge can delete the session's own branch.
        hasChangedBranches = true;
        engine.watchdog().remove(this);
        return planned.with(List.copyOf(procedure.columns().keySet()), row);
    }

    private void requireAllowed(Command command) {
        if (!settings.allowsCommands()) {
            // Of stored queries, only a row that was written past the checks of saving has such a
            // text.
            throw settings.isAutoCommit()
                    ? HedgerowException.of(
                            Failure.FORBIDDEN,
                            "A stored query cannot change indexes, constraints, branches or databases")
                    : HedgerowException.of(
                            Failure.INVALID_REQUEST,
                            "This transaction cannot change indexes, constraints, branches or databases. Run the statement as a query of its own.");
        }
        if ((command instanceof Command.Call || command instanceof Command.OfDatabase)
                && settings.request().filter(OfRequest::staysOnBranch).isPresent()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    ("Cannot use %s: this request may change only the rows, indexes and constraints of its"
                                    + " branch. Use the dedicated route or tool, such as start_branch, merge or revert")
                            .formatted(command.title()));
        }
        access.checkCall(graph, command.title());
        // The body of a request can have been held back until its token has ended.
        requireAlive();
    }

    /**
     * Executes a command at auto-commit, and otherwise leaves it to the commit. Returns whether it
     * changes anything.
     */
    private boolean executeOrDefer(Command command) {
        requireAllowed(command);
        if (command instanceof Command.OfDatabase change) {
            if (settings.isAutoCommit()) {
                return commands.execute(commandContext(), change);
            }
            if (hasStatement) {
                throw forbidden(ONLY_STATEMENT);
            }
            databaseCommand = change;
            return commands.check(commandContext(), change);
        }
        return changeSchema(List.of(command));
    }

    private boolean changeSchema(List<Command> all) {
        if (!settings.isAutoCommit()) {
            return editPendingSchema(all);
        }
        Optional<CommitTimestamp> commit = commands.execute(commandContext(), all);
        schemaCommit = commit.or(() -> schemaCommit);
        return commit.isPresent();
    }

    private boolean editPendingSchema(List<Command> all) {
        if (edits.size() >= COMMANDS_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "The transaction exceeds the limit of %,d commands. Split it into several transactions."
                            .formatted(COMMANDS_MAX));
        }
        List<RuleEdit> added = all.stream().map(RuleEdit::of).toList();
        Optional<Schema> edited = commands.check(commandContext(), added, pendingSchema);
        if (edited.isEmpty()) {
            return false;
        }
        if (hasWritten) {
            throw forbidden(ROWS_OR_SCHEMA);
        }
        edits.addAll(added);
        pendingSchema = edited;
        transaction.useSchema(edited.get());
        return true;
    }

    /** {@link QueryStream#run} with a {@link #checkResult} before each page after the first. */
    public QueryStream.Summary read(
            Statement statement, Consumer<List<List<@Nullable Object>>> sink) {
        var isFirst = new AtomicBoolean(true);
        return guarded(() ->
                statement.stream()
                        .run(rows -> {
                            if (!isFirst.getAndSet(false)) {
                                checkResult();
                            }
                            sink.accept(rows);
                        }));
    }

    /** See {@link Dependencies#checkResult}. */
    public void checkResult() {
        if (hasChangedBranches) {
            return;
        }
        try {
            dependencies.checkResult();
        } catch (HedgerowException e) {
            throw reported(e);
        }
    }

    private void requireAlive() {
        noteTermination();
        HedgerowException reason = endReason;
        if (reason != null) {
            throw reason;
        }
        dependencies.check();
    }

    /**
     * Returns the failure for the client. Of all codes, only that of an unknown outcome allows that
     * the transaction has committed. A driver must still learn that its token has ended.
     */
    public HedgerowException reported(HedgerowException failure) {
        return committed().isEmpty()
                        || failure.failure() == Failure.UNAUTHENTICATED
                        || failure.failure() == Failure.OUTCOME_UNKNOWN
                ? failure
                : HedgerowException.causedBy(
                        failure,
                        Failure.OUTCOME_UNKNOWN,
                        "The statement is committed, but the rest of its result cannot be read: %s. Do not repeat it."
                                .formatted(
                                        failure.failure() == Failure.TRANSACTION_CONFLICT
                                                ? "The server evicted its graph version to free memory"
                                                : failure.failure().sentence()));
    }

    /**
     * The watchdog calls this. An outage or a move ends nothing here: the next request meets it.
     */
    void watch() {

        noteTermination();
        try {
            dependencies.check();
        } catch (HedgerowException e) {
            if (!e.failure().kind().ours()) {
                end(e);
            }
        }
    }

    private void noteTermination() {
        if (endReason == null && settings.cancellation().isRequested()) {
            endReason =
                    settings.cancellation()
                            .reason()
                            .orElseGet(() ->
                                    HedgerowException.of(
                                            Failure.CANCELLED,
                                            settings.isAutoCommit()
                                                    ? "The statement was terminated."
                                                    : "The transaction was terminated and rolled back."));
        }
    }

    void end(HedgerowException reason) {
        endReason = reason;
        settings.cancellation().request();
    }

    /**
     * Returns why the {@link Watchdog} has ended the transaction, which keeps its locks until it is
     * closed.
     */
    public Optional<HedgerowException> ended() {
        return Optional.ofNullable(endReason).filter(_ -> !hasChangedBranches).map(this::reported);
    }

    /** Watches the work, and reports the watchdog's reason in place of its cancellation. */
    private <T> T guarded(Supplier<T> work) {
        // Nobody may ever read the rows of a request, so it is watched only while it runs.
        if (isRequest()) {
            engine.watchdog().add(this);
        }
        try {
            return work.get();
        } catch (HedgerowException e) {
            throw e.failure() == Failure.CANCELLED
                    ? ended().or(() -> settings.cancellation().reason().map(this::reported))
                            .map(reason -> withCancellationReason(e, reason))
                            .orElse(e)
                    : SchemaAdvice.addressed(e, graph.entry().name(), at.toString());
        } finally {
            if (isRequest()) {
                engine.watchdog().remove(this);
            }
        }
    }

    /**
     * The batches of an auto-commit statement are not rolled back, and its own error counts them.
     */
    private HedgerowException withCancellationReason(
            HedgerowException cancelled, HedgerowException reason) {
        if (!settings.isAutoCommit()) {
            return reason;
        }
        var context = new LinkedHashMap<>(cancelled.context());
        context.putAll(reason.context());
        return reason.failure() == Failure.CANCELLED
                ? cancelled
                : HedgerowException.of(
                        reason.failure(),
                        "%s (%s)".formatted(reason.getMessage(), cancelled.getMessage()),
                        context);
    }

    /**
     * Runs before each execution of a write and each attempt to commit. A session gets an
     * idempotency key of its own, because the outcome of a commit in a cluster can be unknown.
     */
    private WriteAccess.Author authorizeWrite(String branch) {
        if (settings.isReadOnly()) {
            throw Commands.readOnly();
        }
        requireAlive();
        access.checkCommit(graph.id(), branch);
        Optional<IdempotencyKey> key =
                settings.request()
                        .map(OfRequest::key)
                        .orElseGet(access::commitKey)
                        .map(text ->
                                new IdempotencyKey(text, engine.environment().clock().instant()));
        return new WriteAccess.Author(
                policy,
                access.origin().actor(),
                settings.message().orElse(""),
                key,
                settings.request().flatMap(OfRequest::act));
    }

    /** Commits an explicit transaction. */
    public void commit(Duration timeout) {
        assert edits.isEmpty() || !hasWritten : "a commit of the schema would drop written rows";
        assert edits.isEmpty() || databaseCommand == null
                : "a command for a database would drop edits of the schema";
        if (databaseCommand != null || !edits.isEmpty()) {
            InlineThread.offload();
            requireAlive();
            if (databaseCommand != null) {
                var _ = commands.execute(commandContext(), databaseCommand);
            } else {
                schemaCommit = commands.commit(commandContext(), List.copyOf(edits));
            }
            return;
        }
        var _ =
                guarded(() -> {
                    transaction.commit(this::authorizeWrite, timeout);
                    return true;
                });
    }

    /** Returns the commit of the transaction, if it has changed rows, indexes or constraints. */
    public Optional<CommitTimestamp> committed() {
        return transaction.committed().or(() -> schemaCommit);
    }

    @Override
    public void close() {
        engine.watchdog().remove(this);
        transaction.close();
    }
}
