package dev.hedgerow.query;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.columns.WritableVersion;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.query.GraphTransaction.Behavior;
import dev.hedgerow.query.admission.ResultRows;
import dev.hedgerow.query.transaction.Draft;
import dev.hedgerow.query.transaction.SeenValues;
import dev.hedgerow.query.transaction.Workspace;
import dev.hedgerow.schema.Values;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** A statement that runs on the private version of a transaction, and again after a conflict. */
final class Update {
    private final QueryExecutor executor;
    private final Call call;
    private final Workspace workspace;
    private final Set<String> deletedEarlier;
    private final WriteAccess access;
    private final BiFunction<Call, GraphVersion, PreparedQuery> planner;
    private WriteAccess.@Nullable Author author;
    private @Nullable String text;
    private @Nullable SeenValues seen;
    private SeenValues.@Nullable Execution observed;

    /**
     * The result of the last execution.
     *
     * @param bytes the memory of its rows
     */
    record Result(QueryAnswer answer, PreparedQuery.Summary summary, long bytes) {}

    Update(QueryExecutor executor, Call call, Workspace workspace, WriteAccess access) {
        this(executor, call, workspace, access, executor::prepare);
    }

    /**
     * @param planner gives the query for the version of each execution
     */
    Update(
            QueryExecutor executor,
            Call call,
            Workspace workspace,
            WriteAccess access,
            BiFunction<Call, GraphVersion, PreparedQuery> planner) {
        this.planner = planner;
        this.executor = executor;
        this.call = call;
        this.workspace = workspace;
        this.deletedEarlier = new HashSet<>(workspace.deletedTypes());
        this.access = access;
    }

    /**
     * Returns the branch that a statement changes.
     *
     * @throws HedgerowException INVALID_REQUEST if the address is no branch, or is a merge preview
     */
    static String branch(Call call) {
        if (!(call.at() instanceof ViewAddress.Head(String branch))) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The query changes the graph, but '%s' is not a branch. Run it on a branch."
                            .formatted(call.at()),
                    Reason.READ_ONLY.with(true));
        }
        if (call.request().merged().isPresent()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST, "Cannot write to a merge preview: it is read-only.");
        }
        return branch;
    }

    /** Runs the statement in an explicit transaction, whose client has seen some values. */
    Result run(SeenValues values) {
        seen = values;
        try (Dbms.Savepoint savepoint = call.request().dbms().savepoint()) {
            Result result = workspace.run(() -> attempt(savepoint), call.waitLimit());
            if (observed != null) {
                workspace.correctAssignments(observed.accept());
            }
            return result;
        } catch (HedgerowException e) {
            throw workspace.shown(e);
        }
    }

    /** Runs a statement that commits itself, once or in batches. */
    Result autoCommit(PreparedQuery query) {
        return query.isBatched()
                ? new Batches(executor, call, workspace, access).run()
                : runAndCommit();
    }

    /** Runs and commits the statement as a transaction of its own. */
    Result runAndCommit() {
        Workspace.Outcome<Result> outcome;
        try (Dbms.Savepoint savepoint = call.request().dbms().savepoint()) {
            outcome =
                    workspace.runAndCommit(
                            () -> attempt(savepoint), this::signature, call.waitLimit(), isSmall());
        } catch (HedgerowException e) {
            throw workspace.shown(e);
        }
        long rows = outcome.commit().map(commit -> commit.counts().total()).orElse(0L);
        call.log().plan().ifPresent(plan -> plan.usage().recordCommit(rows));
        Result result = outcome.result();
        return outcome.commit()
                .map(commit ->
                        new Result(
                                result.answer().committedAs(commit),
                                result.summary(),
                                result.bytes()))
                .orElse(result);
    }

    /**
     * Whether the plan's last execution was a small write. A statement with procedures is never
     * small, because they can block.
     */
    private boolean isSmall() {
        return call.log()
                .plan()
                .filter(plan -> plan.usage().wasSmallWrite() && !plan.query().callsProcedures())
                .isPresent();
    }

    private Workspace.Signature signature() {
        WriteAccess.Author signer = Objects.requireNonNull(author);
        return new Workspace.Signature(
                signer,
                isReplayable(signer) ? text() : call.request().text(),
                !call.has(Behavior.CLIENT_KEYS));
    }

    /** Only a client that has chosen the key can send it again. */
    private boolean isReplayable(WriteAccess.Author signer) {
        return signer.idempotencyKey().isPresent() && call.has(Behavior.CLIENT_KEYS);
    }

    /** Returns what an idempotency key is bound to: by default, the query with its parameters. */
    private String text() {
        if (text == null) {
            text =
                    Objects.requireNonNull(author)
                            .act()
                            .orElseGet(() ->
                                    call.request().text()
                                            + "\n"
                                            + printable(call.request().parameters()));
        }
        return text;
    }

    /** Converts a value so that only equal values of equal types print the same. */
    private static @Nullable Object printable(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case Long _, Double _, Boolean _ -> value;
            case Blob blob -> "blob" + printable(Values.toJson(blob, false));
            case ColumnRows rows -> "rows" + printable(rows.json());
            case List<?> list -> list.stream().<@Nullable Object>map(Update::printable).toList();
            case Map<?, ?> map -> {
                var sorted = new TreeMap<String, @Nullable Object>();
                map.forEach((name, each) ->
                        sorted.put(String.valueOf(printable(name)), printable(each)));
                yield sorted;
            }
            default -> {
                String text = value.toString();
                yield value.getClass().getSimpleName() + text.length() + ":" + text;
            }
        };
    }

    private Draft<Result> attempt(Dbms.Savepoint savepoint) {
        savepoint.restore();
        return executor.admitted(call, this::execute);
    }

    private Draft<Result> execute(Call admitted) {
        WriteAccess.Author signer = access.allow(workspace.branch());
        author = signer;
        GraphVersion whole =
                executor.stage(
                        "snapshot", () -> workspace.snapshot(call.deadline(), admitted.account()));
        GraphVersion version = executor.visible(call, whole);
        workspace.showFailuresAs(version);
        QueryExecutor.requireCommit(version, call);
        PreparedQuery query = planner.apply(admitted, version);
        var rows = new ResultRows(call.request().limits(), true, admitted.account());
        Optional<WriteOutcome.Committed> earlier =
                signer.idempotencyKey()
                        .filter(_ -> isReplayable(signer))
                        .flatMap(key -> call.graph().replay(key, workspace.branch(), text()));
        if (earlier.isPresent()) {
            return new Draft.Replayed<>(
                    new Result(
                            QueryAnswer.of(version, call, query, rows, 0),
                            PreparedQuery.Summary.EMPTY,
                            0),
                    earlier.get());
        }
        Clock clock = executor.environment().clock();
        long begun = clock.nanos();
        var writable = new WritableVersion(whole, executor.environment());
        if (!workspace.isSerializable()) {
            writable.skipReadSet();
        }
        var deleted = new HashSet<>(deletedEarlier);
        GraphData data = version.masked(writable.data(), deleted);
        observed = seen == null ? null : seen.observe(query.flow(), version, data);
        PreparedQuery.Summary summary =
                observed == null
                        ? executor.execute(admitted, query, version, data, rows)
                        : executor.execute(
                                admitted, query, version, observed.data(), observed.sending(rows));
        WritableVersion.Changes changes = workspace.finish(writable, summary.writes());
        workspace.deletedTypes().addAll(deleted);
        rows.settle();
        var answer =
                QueryAnswer.of(
                        changes.version().masked(version.hidden()),
                        call,
                        query,
                        rows,
                        (clock.nanos() - begun) / 1e6);
        if (!answer.warnings().isEmpty()) {
            answer =
                    answer.withWarningsAlsoIn(
                            query.warnings(
                                    version.data().vocabulary(), call.request().parameters()));
        }
        return new Draft.Executed<>(
                new Result(answer, summary, rows.bytes()), changes, summary.writes(), rows.bytes());
    }
}
