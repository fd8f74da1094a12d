package dev.hedgerow.query;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.cypher.Notification;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.RowSink;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.WriteOutcome.Committed;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.query.GraphTransaction.Behavior;
import dev.hedgerow.query.transaction.Workspace;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Runs a query with {@code CALL { … } IN TRANSACTIONS} as one {@link Update} for each batch, and
 * one for the clauses after the last batch. The query holds a slot only while one of its parts
 * runs.
 */
final class Batches implements PreparedQuery.Transactions {
    private final QueryExecutor executor;
    private final Call call;
    private final Workspace workspace;
    private final WriteAccess access;
    private final QueryExecutor.Plan plan;
    private Optional<Committed> committed = Optional.empty();

    /**
     * @param workspace runs the clauses after the last batch; the batches inherit its isolation
     */
    Batches(QueryExecutor executor, Call call, Workspace workspace, WriteAccess access) {
        this.executor = executor;
        this.call = call;
        this.workspace = workspace;
        this.access = access;
        var _ = access.allow(workspace.branch());
        this.plan =
                executor.admitted(
                        call,
                        each -> {
                            GraphVersion head =
                                    executor.visible(each, executor.version(each, call.at()));
                            return new QueryExecutor.Plan(head, executor.prepare(each, head));
                        });
    }

    /** Runs all parts. The result has the last commit, and the summed counts of all commits. */
    Update.Result run() {
        try {
            return runAll();
        } catch (HedgerowException e) {
            if (committed.isEmpty()) {
                throw e;
            }
            // MOVED would make a router or a driver repeat the committed batches.
            HedgerowException shown =
                    e.failure() == Failure.MOVED
                            ? HedgerowException.of(
                                    Failure.WRONG_STATE,
                                    "The graph has moved or was hibernated between two batches. Run the query for the remaining rows.")
                            : e;
            var context = new LinkedHashMap<>(shown.context());
            context.put(Reason.LAST_COMMIT.key(), committed.get().commit().toString());
            var partial =
                    HedgerowException.refused(
                            shown.failure(),
                            Objects.requireNonNull(shown.getMessage()),
                            context,
                            shown.violations());
            partial.initCause(e);
            throw partial;
        }
    }

    private List<Notification> warnings(GraphVersion version) {
        return plan.query().warnings(version.data().vocabulary(), call.request().parameters());
    }

    private Update.Result runAll() {
        List<Notification> before = warnings(plan.version());
        Clock clock = executor.environment().clock();
        long begun = clock.nanos();
        return executor.transactions()
                .scheduler()
                .runBorrowing(
                        call.control().job(),
                        account -> {
                            PreparedQuery.Remainder rest =
                                    plan.query()
                                            .runBatches(
                                                    this,
                                                    QueryParameters.forGraph(
                                                            plan.version().data(),
                                                            call.request().parameters()),
                                                    executor.limits(call.with(account)));
                            Update.Result last =
                                    commit(
                                            rest.query(),
                                            part(rest.parameters(), call.request().limits()),
                                            workspace);
                            QueryAnswer answer = last.answer();
                            PreparedQuery.Summary own = last.summary();
                            return new Update.Result(
                                    new QueryAnswer(
                                                    answer.version(),
                                                    answer.columns(),
                                                    answer.rows(),
                                                    answer.truncated(),
                                                    committed,
                                                    (clock.nanos() - begun) / 1e6,
                                                    Optional.empty(),
                                                    warnings(answer.version()))
                                            .withWarningsAlsoIn(before),
                                    new PreparedQuery.Summary(
                                            own.peakBytes(),
                                            rest.counters().plus(own.counters()),
                                            own.plan(),
                                            own.writes()),
                                    last.bytes());
                        });
    }

    @Override
    public void read(PreparedQuery query, Map<String, @Nullable Object> parameters, RowSink sink) {
        var _ =
                executor.admitted(
                        part(parameters, unlimited()),
                        admitted -> {
                            GraphVersion head =
                                    executor.visible(
                                            admitted, executor.version(admitted, call.at()));
                            requireSchema(head);
                            var isWanted = new AtomicBoolean(true);
                            var rows =
                                    new StreamedRows(
                                            admitted.account(),
                                            Long.MAX_VALUE,
                                            page ->
                                                    isWanted.set(
                                                            isWanted.get() && send(page, sink)));
                            PreparedQuery.Summary summary =
                                    executor.execute(
                                            admitted,
                                            query,
                                            head,
                                            head.data(),
                                            row -> rows.accept(row) && isWanted.get());
                            rows.finish();
                            return summary;
                        });
    }

    /** Returns whether more rows are wanted. */
    private static boolean send(QueryStream.Page page, RowSink sink) {
        for (List<@Nullable Object> row : page.rows()) {
            if (!sink.accept(row)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public Outcome commit(PreparedQuery query, Map<String, @Nullable Object> parameters) {
        try (Workspace own =
                executor.workspace(
                        call.graph(),
                        workspace.branch(),
                        workspace.isSerializable(),
                        call.control().job())) {
            Update.Result result = commit(query, part(parameters, unlimited()), own);
            return new Outcome(
                    result.answer().rows(),
                    result.summary().counters(),
                    result.answer().commit().toString());
        }
    }

    private Update.Result commit(PreparedQuery query, Call part, Workspace own) {
        Update.Result result =
                new Update(
                                executor,
                                part,
                                own,
                                this::author,
                                (_, version) -> {
                                    requireSchema(version);
                                    return query;
                                })
                        .runAndCommit();
        result.answer().committed().ifPresent(this::add);
        return result;
    }

    /**
     * A client's idempotency key belongs to the first commit, so that a second request fails there.
     */
    private WriteAccess.Author author(String branch) {
        WriteAccess.Author author = access.allow(branch);
        return !call.has(Behavior.CLIENT_KEYS) || committed.isEmpty()
                ? author
                : new WriteAccess.Author(
                        author.policy(), author.actor(), author.message(), Optional.empty());
    }

    private void add(Committed next) {
        if (next.replayed() && call.has(Behavior.CLIENT_KEYS)) {
            throw HedgerowException.of(
                    Failure.TOKEN_REUSED,
                    "An earlier request with this idempotency key has committed at least one batch. Check the branch's commit log, then send the remaining rows with a new key.",
                    Reason.LAST_COMMIT.with(next.commit().toString()));
        }
        committed =
                Optional.of(
                        new Committed(
                                next.commit(),
                                committed
                                        .map(Committed::counts)
                                        .orElse(Counts.NONE)
                                        .plus(next.counts()),
                                false));
    }

    /**
     * Fails after a schema change, on which the plans of a typed graph depend, and after an
     * erasure, which may have removed the rows of earlier parts.
     */
    private void requireSchema(GraphVersion version) {
        if (version.epoch() != plan.version().epoch()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "An erasure has changed the graph between two batches of IN TRANSACTIONS. The earlier batches are committed, so run the query only for the remaining rows.");
        }
        if (version.schema().version() != plan.version().schema().version()
                && version.data().vocabulary().isClosed()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "The schema has changed between two batches. Run the query for the remaining rows.");
        }
    }

    /** Returns no limit of rows or bytes: the token's memory bounds the rows between the parts. */
    private QueryRequest.Limits unlimited() {
        return new QueryRequest.Limits(
                call.request().limits().timeout(), Integer.MAX_VALUE, Long.MAX_VALUE);
    }

    private Call part(Map<String, @Nullable Object> parameters, QueryRequest.Limits limits) {
        QueryRequest whole = call.request();
        var request =
                new QueryRequest(
                        whole.text(),
                        whole.language(),
                        parameters,
                        whole.minCommit(),
                        limits,
                        whole.merged(),
                        whole.id(),
                        whole.owner(),
                        whole.dbms(),
                        whole.isStored());
        return new Call(
                call.graph(),
                call.at(),
                request,
                call.control(),
                call.log(),
                call.account(),
                call.pair());
    }
}
