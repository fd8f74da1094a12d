package dev.hedgerow.core.cypher;

import dev.hedgerow.api.Query;
import dev.hedgerow.api.Query.RunningQueries;
import dev.hedgerow.api.Query.SlowQueries;
import dev.hedgerow.api.QueryEndpoints;
import dev.hedgerow.api.QueryEndpoints.CheckQueryRequest;
import dev.hedgerow.api.QueryEndpoints.ListSlowQueriesRequest;
import dev.hedgerow.api.QueryEndpoints.OfQuery;
import dev.hedgerow.api.QueryEndpoints.QueryInGraph;
import dev.hedgerow.api.QueryResult;
import dev.hedgerow.api.QueryResult.QueryLine;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.MaskedCallers;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.core.route.RunningRequest;
import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.database.host.CheckedTransaction;
import dev.hedgerow.database.host.CheckedTransaction.Settings;
import dev.hedgerow.database.host.CheckedTransaction.Statement;
import dev.hedgerow.database.host.Dependencies;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.graph.ClonedGraphs;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.Comparison;
import dev.hedgerow.query.QueryAnswer;
import dev.hedgerow.query.QueryParameters;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.query.QueryStream;
import dev.hedgerow.query.RunningQueries.RunningQuery;
import dev.hedgerow.query.SlowQueryLog.Order;
import dev.hedgerow.query.SlowQueryLog.SlowQuery;
import dev.hedgerow.schema.LabelRule;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * Cypher over HTTP, and the lists of running and slow queries. A query is a serializable,
 * auto-commit {@link CheckedTransaction}, whose result is sent whole or as a stream of rows.
 */
public final class CypherResource {
    private static final String QUERY = "query";

    private static final long TIMEOUT_MAX_MS = 300_000;
    private static final int ROWS_MAX = 1_000_000;

    private final Engine engine;
    private final Authorizer authorizer;
    private final Databases databases;
    private final Staleness staleness;
    private final OpenTransactions transactions;
    private final Clock clock;

    public CypherResource(
            Engine engine,
            Authorizer authorizer,
            Databases databases,
            Staleness staleness,
            OpenTransactions transactions) {
        this.engine = engine;
        this.authorizer = authorizer;
        this.databases = databases;
        this.staleness = staleness;
        this.transactions = transactions;
        this.clock = engine.environment().clock();
    }

    public List<Route> routes() {
        return List.of(
                Route.replying(QueryEndpoints.QUERY, this::query)
                        .costs(Route.Cost.STATEMENT)
                        .needs(Privilege.READ, QUERY)
                        .unaudited("It commits, and its commands have the entries of their routes"),
                Route.of(QueryEndpoints.CHECK_QUERY, this::check),
                Route.of(QueryEndpoints.LIST_RUNNING_QUERIES, (call, _) -> running(call)),
                Route.of(QueryEndpoints.LIST_SLOW_QUERIES, this::slow),
                Route.of(QueryEndpoints.CANCEL_RUNNING_QUERY, this::cancel)
                        .needs(Privilege.READ, "cancel a query")
                        .unaudited("Nothing stored changes"));
    }

    /**
     * A query of a request, or a stored one.
     *
     * @param runner the caller, with the grants for a stored query
     * @param at a branch, a commit or a time
     * @param isReadOnly whether a write is rejected, whatever the rights of the runner
     * @param message of the commit, if the query writes
     */
    public record Execution(
            Principal runner,
            String graph,
            String at,
            QueryRequest query,
            boolean isReadOnly,
            boolean isStored,
            boolean staysOnBranch,
            Optional<String> message,
            boolean waitsForVectors,
            Optional<String> minSourcePosition) {}

    private Reply query(Call call, QueryInGraph request) {
        var form = CellViews.Form.of(request.form());
        Query body = request.body();
        if (body.cypher().isBlank()) {
            throw Call.invalid("The query is empty");
        }
        var query =
                new QueryRequest(
                                body.cypher(),
                                QueryParameters.of(
                                        body.parameters().orElse(Map.of()), form.typed()),
                                body.minCommit().map(Parameters::commit),
                                limits(call, body.timeoutMs(), body.maxRows()))
                        .afterMergeOf(body.merge())
                        .withId(Parameters.queryId(body.id()));
        boolean isReadOnly = body.readOnly().orElse(false) || body.merge().isPresent();
        return execute(
                call,
                form,
                new Execution(
                        call.principal(),
                        request.graph(),
                        Parameters.branch(body.at()),
                        query,
                        isReadOnly,
                        false,
                        body.stayOnBranch().orElse(false),
                        body.message(),
                        body.waitForVectors().orElse(false),
                        body.minSourcePosition()));
    }

    /** Rows that are sent while the query runs have no limit unless the request has one. */
    public static QueryRequest.Limits limits(
            Call call, Optional<Long> timeoutMs, Optional<Integer> maxRows) {
        boolean streamed = isStreamed(call);
        long timeout = timeoutMs.orElse(streamed ? TIMEOUT_MAX_MS : 10_000L);
        int rows = maxRows.orElse(streamed ? Integer.MAX_VALUE : 10_000);
        if (timeout < 1 || timeout > TIMEOUT_MAX_MS) {
            throw Call.invalid(
                    "'timeoutMs' must be between 1 and %d, got %d"
                            .formatted(TIMEOUT_MAX_MS, timeout));
        }
        if (maxRows.isPresent() && (rows < 1 || rows > ROWS_MAX)) {
            throw Call.invalid(
                    "'maxRows' must be between 1 and %d, got %d".formatted(ROWS_MAX, rows));
        }
        return QueryRequest.Limits.INTERACTIVE
                .withTimeout(Duration.ofMillis(timeout))
                .withMaxRows(rows);
    }

    static boolean isStreamed(Call call) {
        return call.accepts("application/x-ndjson");
    }

    /** Runs a query. Changes need the right to write to the branch. */
    public Reply execute(Call call, CellViews.Form form, Execution execution) {
        long begun = clock.nanos();
        Principal runner = execution.runner();
        ViewAddress at = ViewAddress.parse(execution.at());
        Optional<String> reached =
                execution.minSourcePosition().map(position -> awaitSource(execution, at, position));
        if (execution.waitsForVectors()) {
            awaitVectors(open(runner, execution.graph()), at, execution.query());
        }
        Graph graph = open(runner, execution.graph());
        QueryRequest query = withLocalCommit(graph, at, execution.query());
        var settings =
                Settings.of(
                        new CheckedTransaction.OfRequest(
                                runner.own(call.key()),
                                !execution.isStored(),
                                execution.staysOnBranch(),
                                Optional.empty()),
                        execution.isReadOnly(),
                        execution.message());
        RunningRequest.current().whenAbandoned(settings.cancellation()::request);
        Function<CommitTimestamp, QueryViews> views =
                commit ->
                        new QueryViews(
                                graph.entry().name(),
                                execution.at(),
                                staleness.of(runner, graph, at, commit).at(reached),
                                form,
                                () -> GraphSettings.captions(engine.store(), graph.id()),
                                () -> (clock.nanos() - begun) / 1e6);
        QueryAnswer answer;
        try (var transaction =
                new CheckedTransaction(
                        CommitPolicy.TRUSTED,
                        engine,
                        databases.access(runner),
                        graph,
                        engine.past(graph, at),
                        settings)) {
            if (isStreamed(call)) {
                Statement statement = transaction.run(query);
                QueryStream stream = statement.stream();
                if (stream.answer().isEmpty()) {
                    return stream(call, transaction, statement, views.apply(stream.commit()));
                }
                answer = transaction.withSchemaCommit(stream.answer().get());
            } else {
                answer = transaction.answer(query);
            }
        }
        return whole(answer, views.apply(answer.commit()), isStreamed(call));
    }

    /**
     * The commit of a statement that another resource has derived from a request.
     *
     * @param act the request, to which the client's idempotency key is bound
     * @param proposes whether a commit to a standing branch opens its review
     */
    public record Derived(
            String message,
            Optional<String> key,
            String act,
            boolean proposes,
            CommitPolicy policy) {}

    /**
     * Runs a statement that another resource has written, with the rights of the caller.
     *
     * @param commit empty for a statement that only reads
     */
    public QueryAnswer answer(
            Principal principal,
            Graph graph,
            ViewAddress at,
            QueryRequest query,
            Optional<Derived> commit) {
        var settings =
                Settings.of(
                        new CheckedTransaction.OfRequest(
                                principal.own(commit.flatMap(Derived::key)),
                                false,
                                true,
                                commit.map(Derived::act)),
                        commit.isEmpty(),
                        commit.map(Derived::message));
        try (var transaction =
                new CheckedTransaction(
                        commit.map(Derived::policy).orElse(CommitPolicy.READ_ONLY),
                        engine,
                        databases.access(principal, commit.filter(Derived::proposes).isPresent()),
                        graph,
                        engine.past(graph, at),
                        settings)) {
            return RunningRequest.current()
                    .whenAbandoned(
                            settings.cancellation()::request, () -> transaction.answer(query));
        }
    }

    /** Adds rules to a branch as one commit, with the rights of the caller. */
    public void declare(Principal principal, Graph graph, String branch, List<LabelRule> added) {

        engine.changeRule().declare(databases.access(principal), graph, branch, added);
    }

    private Graph open(Principal principal, String graph) {
        return authorizer.graph(principal, Privilege.READ, QUERY, graph);
    }

    private String awaitSource(Execution execution, ViewAddress at, String position) {
        var cancellation = new Cancellation();
        Graph graph = open(execution.runner(), execution.graph());
        return RunningRequest.current()
                .whenAbandoned(
                        cancellation::request,
                        () ->
                                staleness.await(
                                        execution.runner(),
                                        graph,
                                        at,
                                        position,
                                        execution.query().limits().timeout(),
                                        cancellation));
    }

    /** Waits until the texts that a query would read now have their computed vectors. */
    private void awaitVectors(Graph graph, ViewAddress at, QueryRequest query) {
        Duration timeout = query.limits().timeout();
        var _ = engine.queries().awaitVectors(graph, at, timeout, true);
        query.merged()
                .ifPresent(from ->
                        engine.queries()
                                .awaitVectors(
                                        graph, new ViewAddress.Head(from.branch()), timeout, true));
    }

    /** On the main of a clone, {@code minCommit} is a commit of the origin. */
    private QueryRequest withLocalCommit(Graph graph, ViewAddress at, QueryRequest query) {
        Optional<CommitTimestamp> pulled =
                query.minCommit()
                        .filter(_ -> at.equals(ViewAddress.MAIN))
                        .flatMap(commit ->
                                engine.store()
                                        .transact(
                                                tx -> ClonedGraphs.localCommit(tx, graph, commit)));
        pulled.or(query::minCommit).ifPresent(commit -> requireCommit(graph, commit));
        return pulled.map(query::withMinCommit).orElse(query);
    }

    /** Timestamps alone would take any later commit as proof that the graph has this one. */
    private static void requireCommit(Graph graph, CommitTimestamp commit) {
        if (!graph.hasCommit(commit)) {
            throw HedgerowException.of(
                    Failure.COMMIT_NOT_FOUND,
                    "Graph '%s' does not have the minCommit %s: a restore has lost it, its branch was deleted, or it belongs to another graph"
                            .formatted(graph.entry().name(), commit));
        }
    }

    static Reply whole(QueryAnswer answer, QueryViews views, boolean isStreamed) {
        Function<QueryAnswer, Reply> reply =
                each -> isStreamed ? views.lines(each) : Reply.ok(views.result(each));
        if (answer.committed().isEmpty() || answer.rows().isEmpty()) {
            return reply.apply(answer);
        }
        long held = isStreamed ? answer.rows().stream().mapToLong(ValueSizes::of).sum() : 0;
        return new Reply.Committed(reply.apply(answer), held, reply.apply(answer.withoutRows()));
    }

    /** Sends the rows while the query runs. */
    private static Reply stream(
            Call call, CheckedTransaction transaction, Statement statement, QueryViews views) {
        QueryStream stream = statement.stream();
        return Reply.lines(lines -> {
            var cells = views.cells(stream.version());
            var isFirst = new AtomicBoolean(true);
            QueryStream.Summary summary =
                    transaction.read(
                            statement,
                            rows -> {
                                if (isFirst.getAndSet(false)) {
                                    transaction.checkResult();
                                    lines.line(
                                            QueryLine.of(
                                                    views.header(
                                                            stream.commit(),
                                                            stream.columns(),
                                                            rows)));
                                } else {
                                    // A long result ends with its token.
                                    var _ = call.reauthenticate();
                                }
                                cells.write(rows, lines);
                                // The summary follows a page that is not full at once.
                                if (rows.size() >= QueryStream.PAGE_ROWS) {
                                    lines.flush();
                                }
                            });
            lines.line(QueryLine.of(views.summary(stream, summary)));
        });
    }

    /**
     * Fails if the caller has lost the graph, or an erasure has changed the versions of a
     * comparison.
     */
    public void checkResult(Principal principal, Graph graph, Comparison.Versions versions) {
        var dependencies =
                new Dependencies(engine, databases.access(principal), graph, ViewAddress.MAIN);
        dependencies.add(versions.epoch());
        dependencies.checkResult();
    }

    private QueryResult.Check check(Call call, CheckQueryRequest request) {
        ViewAddress at = ViewAddress.parse(Parameters.branch(request.body().at()));
        Graph graph = open(call.principal(), request.graph());
        return ScriptCheck.of(
                request.body().cypher(),
                statement ->
                        engine.queries()
                                .check(
                                        graph,
                                        engine.past(graph, at),
                                        statement,
                                        call.principal().account(),
                                        MaskedCallers.includes(call.principal(), graph.entry())
                                                ? Dbms.MASKED
                                                : Dbms.NONE));
    }

    private RunningQueries running(Call call) {
        return new RunningQueries(
                transactions.list(call.principal()).stream().map(this::view).toList());
    }

    private RunningQueries.RunningQuery view(RunningQuery query) {
        return new RunningQueries.RunningQuery(
                query.id(),
                authorizer.name(query.graph()),
                query.cypher(),
                ResponseFormats.time(query.since()),
                query.changes(),
                query.actor(),
                query.idle().toMillis(),
                query.locks(),
                query.waitsFor());
    }

    private SlowQueries slow(Call call, ListSlowQueriesRequest request) {
        int limit = request.page().limit();
        int from =
                Parameters.integer(
                        "after", request.page().after(), 0, Integer.MAX_VALUE - limit, 0);
        Principal principal = call.principal();
        Order order = order(request.sort());
        authorizer.check(principal, Privilege.READ, "list queries");
        List<SlowQuery> all =
                engine.queries().slow().list(principal.tenant(), order).stream()
                        .filter(query -> authorizer.includes(principal, query.graph()))
                        .toList();
        return new SlowQueries(
                all.stream().skip(from).limit(limit).map(this::view).toList(),
                all.size() > from + limit
                        ? Optional.of(String.valueOf(from + limit))
                        : Optional.empty());
    }

    private static Order order(Optional<String> word) {
        return switch (word.orElse("total")) {
            case "total" -> Order.TOTAL;
            case "p99" -> Order.SLOWEST;
            case "count" -> Order.COUNT;
            case "memory" -> Order.MEMORY;
            default ->
                    throw Call.invalid(
                            "Invalid value '%s' for 'sort': expected total, p99, count or memory"
                                    .formatted(word.orElseThrow()));
        };
    }

    private SlowQueries.SlowQuery view(SlowQuery query) {
        return new SlowQueries.SlowQuery(
                authorizer.name(query.graph()),
                query.cypher(),
                query.count(),
                query.failures(),
                rounded(query.median()),
                rounded(query.slowest()),
                rounded(query.total()),
                query.bytesMax(),
                ResponseFormats.time(query.last()),
                query.plan().stream()
                        .map(each -> new SlowQueries.PlanStep(each.step(), each.details()))
                        .toList());
    }

    private static double rounded(double milliseconds) {
        return Math.round(milliseconds * 100) / 100.0;
    }

    private Query.RunningQueries.RunningQuery cancel(Call call, OfQuery request) {
        return view(
                transactions
                        .cancel(call.principal(), request.id())
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.ENTITY_NOT_FOUND,
                                        "No query with the id '%s' is running. It may have finished."
                                                .formatted(request.id()))));
    }
}
