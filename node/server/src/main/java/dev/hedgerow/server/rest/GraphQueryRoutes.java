package dev.hedgerow.server.rest;

import dev.hedgerow.api.Comparison;
import dev.hedgerow.api.Comparison.Compare;
import dev.hedgerow.api.Comparison.CompareMerge;
import dev.hedgerow.api.Comparison.CompareTarget;
import dev.hedgerow.api.Comparison.ConflictChoice;
import dev.hedgerow.api.Counts;
import dev.hedgerow.api.GraphQuery;
import dev.hedgerow.api.GraphQuery.SaveGraphQuery;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Problems;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.ResponseFormats;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.server.rest.view.CellViews;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.GraphQueryUseCases;
import dev.hedgerow.service.GraphQueryUseCases.ComparisonPlan;
import dev.hedgerow.service.GraphQueryUseCases.Kind;
import dev.hedgerow.service.GraphQueryUseCases.SavedQuery;
import dev.hedgerow.service.GraphQueryUseCases.Target;
import dev.hedgerow.service.Principal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * REST routes for the queries of a graph, {@code /v1/graphs/{graph}/queries}, and for comparisons
 * of their results, {@code /v1/graphs/{graph}/compare}.
 */
final class GraphQueryRoutes {
    private static final int ROWS_MAX = 1_000;
    private static final int ROWS = 100;

    private final RestContext restContext;

    GraphQueryRoutes(RestContext restContext) {
        this.restContext = restContext;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/v1/graphs/{graph}/queries", this::list),
                Route.put("/v1/graphs/{graph}/queries/{name}", this::put),
                Route.delete("/v1/graphs/{graph}/queries/{name}", this::delete),
                Route.post("/v1/graphs/{graph}/gq/store", this::putFile),
                Route.post("/v1/graphs/{graph}/compare", this::compare));
    }

    private GraphQueryUseCases queries() {
        return restContext.useCases().graphQueries();
    }

    private Reply list(Call call) {
        Principal principal =
                restContext.anyCaller(call.allowQueryParameters("at", "limit", "after"));
        int limit = RestContext.limit(call);
        var page =
                queries()
                        .list(
                                principal,
                                RestContext.graph(call),
                                RestContext.at(call),
                                call.query("after"),
                                limit);
        Optional<String> next =
                page.queries().size() == limit
                        ? Optional.of(page.queries().getLast().name())
                                .filter(last ->
                                        principal
                                                .scope()
                                                .queries()
                                                .map(names -> names.higher(last) != null)
                                                .orElse(true))
                        : Optional.empty();
        return Reply.ok(view(page, next));
    }

    private static GraphQuery.GraphQueries view(
            GraphQueryUseCases.QueryPage page, Optional<String> next) {
        return new GraphQuery.GraphQueries(
                page.graph(),
                page.commit().toString(),
                page.queries().stream().map(GraphQueryRoutes::view).toList(),
                next);
    }

    private static GraphQuery view(SavedQuery query) {
        Optional<String> text = Optional.of(query.text()).filter(each -> !each.isEmpty());
        return new GraphQuery(
                query.name(),
                ResponseFormats.word(query.kind()),
                text.filter(_ -> query.language() == Cypher.Language.CYPHER),
                text.filter(_ -> query.language() == Cypher.Language.GQ2),
                query.parameters().values(),
                Optional.of(query.parameters().types()).filter(types -> !types.isEmpty()),
                query.description(),
                query.commit().toString());
    }

    private Reply put(Call call) {
        Principal principal =
                restContext.caller(
                        call.allowQueryParameters("on"), AccessLevel.WRITE, "save a query");
        SaveGraphQuery body = call.body(SaveGraphQuery.class);
        var query =
                new SavedQuery(
                        call.parameter("name"),
                        body.kind().map(GraphQueryRoutes::kind).orElse(Kind.SAVED),
                        Cypher.Language.CYPHER,
                        body.cypher(),
                        new GraphQueryUseCases.Parameters(
                                body.types().orElse(Map.of()), body.parameters().orElse(Map.of())),
                        body.description(),
                        CommitTimestamp.ZERO);
        String branch = RestContext.branch(call.given("on"));
        return Reply.ok(
                view(
                        queries()
                                .put(principal, RestContext.graph(call), branch, query, call.key()),
                        Optional.empty()));
    }

    private Reply putFile(Call call) {
        Principal principal =
                restContext.caller(
                        call.allowQueryParameters("on"), AccessLevel.WRITE, "save a query");
        GraphQuery.GqFile file = call.body(GraphQuery.GqFile.class);
        String branch = RestContext.branch(call.given("on"));
        return Reply.ok(
                view(
                        queries()
                                .putFile(
                                        principal,
                                        RestContext.graph(call),
                                        branch,
                                        file.text(),
                                        file.edition(),
                                        call.key()),
                        Optional.empty()));
    }

    private static Kind kind(String word) {
        return Stream.of(Kind.values())
                .filter(kind -> kind.name().toLowerCase(Locale.ROOT).equals(word))
                .findFirst()
                .orElseThrow(() ->
                        Call.invalid(
                                "'%s' is not a kind of query: expected saved, mutation, watched or check"
                                        .formatted(word)));
    }

    private Reply delete(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters("on"));
        return Reply.ok(
                view(
                        queries()
                                .delete(
                                        principal,
                                        RestContext.graph(call),
                                        RestContext.branch(call.given("on")),
                                        call.parameter("name"),
                                        call.key()),
                        Optional.empty()));
    }

    private Reply compare(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters("numbers"));
        Compare body = call.body(Compare.class);
        int limit = body.limit().orElse(ROWS);
        if (limit < 0 || limit > ROWS_MAX) {
            throw Call.invalid("'limit' is 0 to %d".formatted(ROWS_MAX));
        }
        if (body.cypher().isPresent() && body.queries().isPresent()) {
            throw Call.invalid("A comparison has either 'cypher' or 'queries', and not both");
        }
        var request =
                new GraphQueryUseCases.ComparisonRequest(
                        body.cypher()
                                .map(text ->
                                        GraphQueryUseCases.text(
                                                text, body.parameters().orElse(Map.of()))),
                        body.queries(),
                        body.from().map(ViewAddress::parse),
                        target(principal, body.to()));
        ComparisonPlan plan = queries().plan(principal, RestContext.graph(call), request);
        var form = new CellViews.Form(RestContext.safeNumbers(call), false);

        return Reply.lines(lines -> {
            for (SavedQuery query : plan.queries()) {
                // a long response ends with its token, and with an erasure
                var _ = restContext.authenticated(call);
                restContext.useCases().cypher().checkResult(plan);
                lines.line(line(plan, query, limit, form));
                lines.flush();
            }
        });
    }

    private static Target target(Principal principal, CompareTarget to) {
        if (to.review().isPresent()) {
            return new Target.OfReview(to.review().get());
        }
        if (to.merge().isPresent()) {
            CompareMerge merge = to.merge().get();
            var resolutions = new LinkedHashMap<String, Resolution>();
            for (ConflictChoice each : merge.resolutions().orElse(List.of())) {
                resolutions.put(each.conflict(), MergeRoutes.choice(each.take(), each.value()));
            }
            String into = RestContext.branch(merge.into());
            return new Target.OfMerge(
                    MergeRequest.of(merge.from(), into, principal.actor()).resolving(resolutions));
        }
        return new Target.OfView(
                ViewAddress.parse(
                        to.view()
                                .orElseThrow(() ->
                                        Call.invalid(
                                                "'to' is a view, or has a 'merge' or a 'review'"))));
    }

    private Comparison line(ComparisonPlan plan, SavedQuery query, int limit, CellViews.Form form) {
        try {
            return view(plan, query, queries().compare(plan, query, limit), form);
        } catch (HedgerowException e) {
            return line(plan, query, List.of(), Optional.of(e));
        }
    }

    /** A line without rows. */
    private static Comparison line(
            ComparisonPlan plan,
            SavedQuery query,
            List<String> columns,
            Optional<HedgerowException> problem) {
        boolean own = !query.name().isEmpty();
        return new Comparison(
                own ? Optional.of(query.name()) : Optional.empty(),
                own ? Optional.of(ResponseFormats.word(query.kind())) : Optional.empty(),
                plan.versions().fromCommit().toString(),
                plan.versions().toCommit().toString(),
                plan.versions().merge().map(merge -> merge.from().toString()),
                columns,
                0,
                0,
                new Counts(0, 0, 0),
                List.of(),
                List.of(),
                List.of(),
                false,
                0,
                problem.map(Problems::document));
    }

    private static Comparison view(
            ComparisonPlan plan,
            SavedQuery query,
            dev.hedgerow.query.Comparison result,
            CellViews.Form form) {
        Comparison line = line(plan, query, result.columns(), Optional.empty());
        var before = new CellViews(plan.versions().from(), form);
        var after = new CellViews(plan.versions().to(), form);
        var difference = result.difference();
        var counts = difference.counts();
        return new Comparison(
                line.query(),
                line.kind(),
                line.fromCommit(),
                line.toCommit(),
                line.mergedCommit(),
                line.columns(),
                result.fromRows(),
                result.toRows(),
                new Counts(counts.added(), counts.changed(), counts.removed()),
                difference.added().stream().map(after::row).toList(),
                difference.removed().stream().map(before::row).toList(),
                difference.changed().stream()
                        .map(row ->
                                new Comparison.ChangedRow(
                                        before.row(row.from()), after.row(row.to())))
                        .toList(),
                result.truncated(),
                Math.round(result.milliseconds() * 1000) / 1000.0,
                Optional.empty());
    }
}
