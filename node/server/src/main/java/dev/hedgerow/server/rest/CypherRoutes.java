package dev.hedgerow.server.rest;

import dev.hedgerow.api.GraphQuery.RunGq;
import dev.hedgerow.api.GraphQuery.RunGraphQuery;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.Query.CheckQuery;
import dev.hedgerow.api.Query.RunningQueries;
import dev.hedgerow.api.Query.SlowQueries;
import dev.hedgerow.api.QueryResult.QueryLine;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.query.QueryParameters;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.query.QueryStream;
import dev.hedgerow.query.RunningQueries.RunningQuery;
import dev.hedgerow.query.SlowQueryLog.Order;
import dev.hedgerow.query.SlowQueryLog.SlowQuery;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.ResponseFormats;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.server.rest.view.CellViews;
import dev.hedgerow.server.rest.view.QueryViews;
import dev.hedgerow.service.CypherUseCases;
import dev.hedgerow.service.GraphQueryUseCases;
import dev.hedgerow.service.GraphQueryUseCases.SavedQuery;
import dev.hedgerow.service.GraphUseCases;
import dev.hedgerow.service.Principal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Routes for queries. */
final class CypherRoutes {
    private static final long TIMEOUT_MAX_MS = 300_000;
    private static final int ROWS_MAX = 1_000_000;
    private static final int ID_MAX = 64;

    private final RestContext restContext;

    CypherRoutes(RestContext restContext) {
        this.restContext = restContext;
    }

    List<Route> routes() {
        return List.of(
                Route.post("/v1/graphs/{graph}/query", this::query),
                Route.post("/v1/graphs/{graph}/query/check", this::check),
                Route.post("/v1/graphs/{graph}/queries/{name}/run", this::runStored),
                Route.post("/v1/graphs/{graph}/gq/run", this::runGq),
                Route.get("/v1/queries", this::running),
                Route.get("/v1/queries/slow", this::slow),
                Route.delete("/v1/queries/{id}", this::cancel));
    }

    private Reply check(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        CheckQuery body = call.body(CheckQuery.class);
        return Reply.ok(
                QueryViews.check(
                        restContext
                                .useCases()
                                .cypher()
                                .check(
                                        principal,
                                        RestContext.graph(call),
                                        RestContext.branch(body.at()),
                                        body.cypher())));
    }

    private Reply query(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters("numbers", "values"));
        var form = form(call);
        Query body = call.body(Query.class);
        if (body.cypher().isBlank()) {
            throw Call.invalid("The query is empty");
        }
        var query =
                new QueryRequest(
                                body.cypher(),
                                QueryParameters.of(
                                        body.parameters().orElse(Map.of()), form.typed()),
                                body.minCommit().map(GraphUseCases::commit),
                                limits(call, body.timeoutMs(), body.maxRows()))
                        .afterMergeOf(body.merge())
                        .withId(id(body.id()));
        var request =
                new CypherUseCases.Request(
                        RestContext.branch(body.at()),
                        query,
                        body.readOnly().orElse(false),
                        body.message(),
                        call.key());
        return answer(call, principal, RestContext.graph(call), request, body.waitForVectors());
    }

    private Reply runStored(Call call) {
        Principal principal = restContext.anyCaller(call.allowQueryParameters("numbers", "values"));
        RunGraphQuery body = call.body(RunGraphQuery.class);
        ViewAddress at = ViewAddress.parse(RestContext.branch(body.at()));
        return run(
                call,
                principal,
                restContext
                        .useCases()
                        .graphQueries()
                        .find(
                                principal,
                                RestContext.graph(call),
                                call.parameter("name"),
                                at,
                                body.definedAt().map(ViewAddress::parse)),
                body);
    }

    private Reply runGq(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters("numbers", "values"));
        RunGq body = call.body(RunGq.class);
        return run(
                call,
                principal,
                restContext
                        .useCases()
                        .graphQueries()
                        .find(
                                principal,
                                RestContext.graph(call),
                                body.file().text(),
                                body.file().edition(),
                                body.name()),
                new RunGraphQuery(
                        body.parameters(),
                        body.at(),
                        Optional.empty(),
                        body.minCommit(),
                        body.timeoutMs(),
                        body.maxRows(),
                        body.message(),
                        body.id(),
                        body.waitForVectors()));
    }

    /** Only a mutation may write, whatever its text is: clients trust the kind. */
    private Reply run(
            Call call, Principal principal, GraphQueryUseCases.Found found, RunGraphQuery run) {
        SavedQuery query = found.query();
        QueryRequest bound =
                query.request(
                        run.parameters().orElse(Map.of()),
                        form(call).typed(),
                        run.minCommit().map(GraphUseCases::commit),
                        limits(call, run.timeoutMs(), run.maxRows()));
        var request =
                new CypherUseCases.Request(
                        RestContext.branch(run.at()),
                        bound.withId(id(run.id())),
                        query.kind() != GraphQueryUseCases.Kind.MUTATION,
                        run.message()
                                .or(() ->
                                        Optional.of(
                                                "Run the query '%.100s'".formatted(query.name()))),
                        call.key());
        return answer(call, principal, found.graph().value(), request, run.waitForVectors());
    }

    private static Optional<String> id(Optional<String> given) {
        if (given.filter(id -> id.isBlank() || id.length() > ID_MAX).isPresent()) {
            throw Call.invalid("'id' has 1 to %d characters".formatted(ID_MAX));
        }
        return given;
    }

    private static boolean isStreamed(Call call) {
        return call.accepts("application/x-ndjson");
    }

    private Reply answer(
            Call call,
            Principal principal,
            String graph,
            CypherUseCases.Request request,
            Optional<Boolean> waitForVectors) {
        var form = form(call);
        boolean streamed = isStreamed(call);
        long begun = restContext.clock().nanos();
        CypherUseCases useCases = restContext.useCases().cypher();
        if (waitForVectors.orElse(false)) {
            useCases.awaitVectors(principal, graph, request);
        }
        Optional<CypherUseCases.QueryRows> rows =
                streamed ? useCases.stream(principal, graph, request) : Optional.empty();
        if (rows.isPresent()) {
            return stream(call, rows.get(), form, begun);
        }
        CypherUseCases.QueryResponse response = useCases.query(principal, graph, request);
        return streamed
                ? lines(response, form, milliseconds(begun))
                : Reply.ok(QueryViews.result(response, form, milliseconds(begun)));
    }

    /** The form of the values that the request asks for. */
    static CellViews.Form form(Call call) {
        String values = call.query("values").orElse("plain");
        if (!values.equals("plain") && !values.equals("typed")) {
            throw Call.invalid(
                    "'%s' is not a value of 'values': expected plain or typed".formatted(values));
        }
        return new CellViews.Form(RestContext.safeNumbers(call), values.equals("typed"));
    }

    private double milliseconds(long begun) {
        return (restContext.clock().nanos() - begun) / 1e6;
    }

    /** Rows that are sent while the query runs have no limit unless the request has one. */
    private static QueryRequest.Limits limits(
            Call call, Optional<Long> timeoutMs, Optional<Integer> maxRows) {
        boolean streamed = isStreamed(call);
        long timeout = timeoutMs.orElse(streamed ? TIMEOUT_MAX_MS : 10_000L);
        int rows = maxRows.orElse(streamed ? Integer.MAX_VALUE : 10_000);
        if (timeout < 1 || timeout > TIMEOUT_MAX_MS) {
            throw Call.invalid("'timeoutMs' is 1 to %d, not %d".formatted(TIMEOUT_MAX_MS, timeout));
        }
        if (maxRows.isPresent() && (rows < 1 || rows > ROWS_MAX)) {
            throw Call.invalid("'maxRows' is 1 to %d, not %d".formatted(ROWS_MAX, rows));
        }
        return QueryRequest.Limits.INTERACTIVE
                .withTimeout(Duration.ofMillis(timeout))
                .withMaxRows(rows);
    }

    /** Sends the rows while the query runs. */
    private Reply stream(
            Call call, CypherUseCases.QueryRows result, CellViews.Form form, long begun) {
        return Reply.lines(lines -> {
            var cells = new CellViews(result.stream().version(), form);
            var header = new AtomicBoolean();
            QueryStream.Summary summary =
                    result.stream()
                            .run(rows -> {
                                if (header.compareAndSet(false, true)) {
                                    lines.line(QueryLine.of(QueryViews.header(result, rows)));
                                } else {
                                    // a long result ends with its token
                                    var _ = restContext.anyAuthenticated(call);
                                }
                                for (List<@Nullable Object> row : rows) {
                                    lines.line(cells.row(row));
                                }
                                lines.flush();
                            });
            lines.line(QueryLine.of(QueryViews.summary(result, summary, milliseconds(begun))));
        });
    }

    private static Reply lines(
            CypherUseCases.QueryResponse response, CellViews.Form form, double millis) {
        return Reply.lines(lines -> {
            lines.line(QueryLine.of(QueryViews.header(response)));
            var cells = new CellViews(response.answer().version(), form);
            for (List<@Nullable Object> row : response.answer().rows()) {
                lines.line(cells.row(row));
            }
            lines.line(QueryLine.of(QueryViews.summary(response, millis)));
        });
    }

    private Reply running(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        return Reply.ok(
                new RunningQueries(
                        restContext.useCases().cypher().running(principal).stream()
                                .map(this::view)
                                .toList()));
    }

    private RunningQueries.RunningQuery view(RunningQuery query) {
        return new RunningQueries.RunningQuery(
                query.id(),
                restContext.useCases().cypher().name(query.graph()),
                query.cypher(),
                ResponseFormats.time(query.since()),
                query.changes());
    }

    private Reply slow(Call call) {
        Principal principal =
                restContext.caller(call.allowQueryParameters("sort", "limit", "after"));
        int limit = RestContext.limit(call);
        int from = call.intParameter("after", 0, Integer.MAX_VALUE - limit, 0);
        List<SlowQuery> all =
                restContext.useCases().cypher().slow(principal, order(call.given("sort")));
        return Reply.ok(
                new SlowQueries(
                        all.stream().skip(from).limit(limit).map(this::view).toList(),
                        all.size() > from + limit
                                ? Optional.of(String.valueOf(from + limit))
                                : Optional.empty()));
    }

    private static Order order(Optional<String> word) {
        return switch (word.orElse("total")) {
            case "total" -> Order.TOTAL;
            case "p99" -> Order.SLOWEST;
            case "count" -> Order.COUNT;
            case "memory" -> Order.MEMORY;
            default ->
                    throw Call.invalid(
                            "'%s' is not a value of 'sort': expected total, p99, count or memory"
                                    .formatted(word.orElseThrow()));
        };
    }

    private SlowQueries.SlowQuery view(SlowQuery query) {
        return new SlowQueries.SlowQuery(
                restContext.useCases().cypher().name(query.graph()),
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

    private Reply cancel(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        return Reply.ok(
                view(restContext.useCases().cypher().cancel(principal, call.parameter("id"))));
    }
}
