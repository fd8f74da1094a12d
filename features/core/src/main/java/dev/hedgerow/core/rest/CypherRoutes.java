package dev.hedgerow.core.rest;

import dev.hedgerow.api.Query;
import dev.hedgerow.api.Query.CheckQuery;
import dev.hedgerow.api.Query.RunningQueries;
import dev.hedgerow.api.Query.SlowQueries;
import dev.hedgerow.api.QueryEndpoints;
import dev.hedgerow.api.QueryEndpoints.CheckQueryRequest;
import dev.hedgerow.api.QueryEndpoints.OfQuery;
import dev.hedgerow.api.QueryEndpoints.QueryInGraph;
import dev.hedgerow.api.QueryEndpoints.SlowQueriesRequest;
import dev.hedgerow.api.QueryResult;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.CypherUseCases;
import dev.hedgerow.core.GraphUseCases;
import dev.hedgerow.core.OpenTransactions;
import dev.hedgerow.core.Parameters;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.Reply;
import dev.hedgerow.core.ResponseFormats;
import dev.hedgerow.core.Route;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.QueryParameters;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.query.RunningQueries.RunningQuery;
import dev.hedgerow.query.SlowQueryLog.Order;
import dev.hedgerow.query.SlowQueryLog.SlowQuery;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Routes for queries. */
final class CypherRoutes {

    private final CypherUseCases cypher;

    private final QueryReplies replies;

    private final OpenTransactions transactions;

    CypherRoutes(CypherUseCases cypher, OpenTransactions transactions, Clock clock) {
        this.transactions = transactions;
        this.cypher = cypher;

        this.replies = new QueryReplies(cypher, clock);
    }

    public List<Route> routes() {
        return List.of(
                Route.replying(QueryEndpoints.QUERY, this::query)
                        .needs(Privilege.READ, "query")
                        .unaudited("It commits, and its commands have the entries of their routes"),
                Route.of(QueryEndpoints.CHECK_QUERY, this::check),
                Route.of(QueryEndpoints.LIST_QUERIES, (call, _) -> running(call)),
                Route.of(QueryEndpoints.SLOW_QUERIES, this::slow),
                Route.of(QueryEndpoints.CANCEL_QUERY, this::cancel)
                        .needs(Privilege.READ, "cancel a query")
                        .unaudited("Nothing stored changes"));
    }

    private QueryResult.Check check(Call call, CheckQueryRequest request) {
        CheckQuery body = request.body();
        return QueryViews.check(
                cypher.check(
                        call.principal(),
                        request.graph(),
                        Parameters.branch(body.at()),
                        body.cypher()));
    }

    private Reply query(Call call, QueryInGraph request) {
        var form = QueryReplies.form(request.form());
        Query body = request.body();
        if (body.cypher().isBlank()) {
            throw Call.invalid("The query is empty");
        }
        var query =
                new QueryRequest(
                                body.cypher(),
                                QueryParameters.of(
                                        body.parameters().orElse(Map.of()), form.typed()),
                                body.minCommit().map(GraphUseCases::commit),
                                QueryReplies.limits(call, body.timeoutMs(), body.maxRows()))
                        .afterMergeOf(body.merge())
                        .withId(QueryReplies.id(body.id()));
        var wanted =
                new CypherUseCases.Request(
                        Parameters.branch(body.at()),
                        query,
                        body.readOnly().orElse(false),
                        body.message(),
                        call.key(),
                        true);
        return replies.answer(
                call, call.principal(), request.graph(), form, wanted, body.waitForVectors());
    }

    private RunningQueries running(Call call) {
        return new RunningQueries(
                transactions.list(call.principal()).stream().map(this::view).toList());
    }

    private RunningQueries.RunningQuery view(RunningQuery query) {
        return new RunningQueries.RunningQuery(
                query.id(),
                cypher.name(query.graph()),
                query.cypher(),
                ResponseFormats.time(query.since()),
                query.changes(),
                query.actor(),
                query.idle().toMillis(),
                query.locks(),
                query.waitsFor());
    }

    private SlowQueries slow(Call call, SlowQueriesRequest request) {
        int limit = request.page().limit();
        int from =
                Parameters.integer(
                        "after", request.page().after(), 0, Integer.MAX_VALUE - limit, 0);
        List<SlowQuery> all = cypher.slow(call.principal(), order(request.sort()));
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
                            "'%s' is not a value of 'sort': expected total, p99, count or memory"
                                    .formatted(word.orElseThrow()));
        };
    }

    private SlowQueries.SlowQuery view(SlowQuery query) {
        return new SlowQueries.SlowQuery(
                cypher.name(query.graph()),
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
                                        "No query with the id '%s' is running. It may have ended."
                                                .formatted(request.id()))));
    }
}
