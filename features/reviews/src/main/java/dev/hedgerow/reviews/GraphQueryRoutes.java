package dev.hedgerow.reviews;

import dev.hedgerow.api.Comparison;
import dev.hedgerow.api.Comparison.Compare;
import dev.hedgerow.api.Comparison.CompareMerge;
import dev.hedgerow.api.Comparison.CompareTarget;
import dev.hedgerow.api.Comparison.ConflictChoice;
import dev.hedgerow.api.Counts;
import dev.hedgerow.api.GraphQuery;
import dev.hedgerow.api.GraphQuery.RunGq;
import dev.hedgerow.api.GraphQuery.RunGraphQuery;
import dev.hedgerow.api.GraphQuery.SaveGraphQuery;
import dev.hedgerow.api.QueryEndpoints.ValueForm;
import dev.hedgerow.api.StoredQueryEndpoints;
import dev.hedgerow.api.StoredQueryEndpoints.CompareRequest;
import dev.hedgerow.api.StoredQueryEndpoints.DeleteGraphQueryRequest;
import dev.hedgerow.api.StoredQueryEndpoints.ListGraphQueriesRequest;
import dev.hedgerow.api.StoredQueryEndpoints.RunGqRequest;
import dev.hedgerow.api.StoredQueryEndpoints.RunGraphQueryRequest;
import dev.hedgerow.api.StoredQueryEndpoints.SaveGraphQueryRequest;
import dev.hedgerow.api.StoredQueryEndpoints.StoreGqRequest;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.CellViews;
import dev.hedgerow.core.CypherResource;
import dev.hedgerow.core.GraphUseCases;
import dev.hedgerow.core.Parameters;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.Problems;
import dev.hedgerow.core.Reply;
import dev.hedgerow.core.ResponseFormats;
import dev.hedgerow.core.Route;
import dev.hedgerow.core.SavedQuery;
import dev.hedgerow.core.SavedQuery.Kind;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.reviews.GraphQueryUseCases.ComparisonPlan;
import dev.hedgerow.reviews.GraphQueryUseCases.Target;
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

    private final GraphQueryUseCases graphQueries;
    private final CypherResource cypher;

    GraphQueryRoutes(GraphQueryUseCases graphQueries, CypherResource cypher) {
        this.graphQueries = graphQueries;
        this.cypher = cypher;
    }

    public List<Route> routes() {
        return List.of(
                Route.replying(StoredQueryEndpoints.RUN_GRAPH_QUERY, this::runStored)
                        .admittingLimitedTokens()
                        .onlyCommits(),
                Route.replying(StoredQueryEndpoints.RUN_GQ, this::runGq)
                        .needs(Privilege.READ, "query")
                        .onlyCommits(),
                Route.of(StoredQueryEndpoints.LIST_GRAPH_QUERIES, this::list)
                        .admittingLimitedTokens(),
                Route.of(StoredQueryEndpoints.SAVE_GRAPH_QUERY, this::put)
                        .needs(Privilege.WRITE, "save a query")
                        .onlyCommits(),
                Route.of(StoredQueryEndpoints.DELETE_GRAPH_QUERY, this::delete)
                        .needs(Privilege.WRITE, "delete a query")
                        .onlyCommits(),
                Route.of(StoredQueryEndpoints.STORE_GQ, this::putFile)
                        .needs(Privilege.WRITE, "save a query")
                        .onlyCommits(),
                Route.replying(StoredQueryEndpoints.COMPARE, this::compare));
    }

    private GraphQuery.GraphQueries list(Call call, ListGraphQueriesRequest request) {
        int limit = request.page().limit();
        var page =
                graphQueries.list(
                        call.principal(),
                        request.graph(),
                        Parameters.view(request.at()),
                        request.page().after(),
                        limit);
        return view(
                page,
                page.hasMore() ? Optional.of(page.queries().getLast().name()) : Optional.empty());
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

    private GraphQuery.GraphQueries put(Call call, SaveGraphQueryRequest request) {
        SaveGraphQuery body = request.body();
        var query =
                new SavedQuery(
                        request.name(),
                        body.kind().map(GraphQueryRoutes::kind).orElse(Kind.SAVED),
                        Cypher.Language.CYPHER,
                        body.cypher(),
                        new SavedQuery.Parameters(
                                body.types().orElse(Map.of()), body.parameters().orElse(Map.of())),
                        body.description(),
                        CommitTimestamp.ZERO);
        String branch = Parameters.branch(request.on());
        return view(
                graphQueries.put(call.principal(), request.graph(), branch, query, call.key()),
                Optional.empty());
    }

    private GraphQuery.GraphQueries putFile(Call call, StoreGqRequest request) {
        GraphQuery.GqFile file = request.body();
        String branch = Parameters.branch(request.on());
        return view(
                graphQueries.putFile(
                        call.principal(),
                        request.graph(),
                        branch,
                        file.text(),
                        file.edition(),
                        call.key()),
                Optional.empty());
    }

    private Reply runStored(Call call, RunGraphQueryRequest request) {
        RunGraphQuery body = request.body();
        ViewAddress at = ViewAddress.parse(Parameters.branch(body.at()));
        return run(
                call,
                request.form(),
                graphQueries.find(
                        call.principal(),
                        request.graph(),
                        request.name(),
                        at,
                        body.definedAt().map(ViewAddress::parse)),
                body);
    }

    private Reply runGq(Call call, RunGqRequest request) {
        RunGq body = request.body();
        return run(
                call,
                request.form(),
                graphQueries.find(
                        call.principal(),
                        request.graph(),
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
            Call call, ValueForm values, GraphQueryUseCases.Found found, RunGraphQuery run) {
        CellViews.Form form = CellViews.Form.of(values);
        SavedQuery query = found.query();
        QueryRequest bound =
                query.request(
                        run.parameters().orElse(Map.of()),
                        form.typed(),
                        run.minCommit().map(GraphUseCases::commit),
                        CypherResource.limits(call, run.timeoutMs(), run.maxRows()));
        var request =
                new CypherResource.Execution(
                        found.runner(),
                        found.graph().value(),
                        Parameters.branch(run.at()),
                        bound.withId(CypherResource.id(run.id())),
                        query.kind() != SavedQuery.Kind.MUTATION,
                        true,
                        run.message()
                                .or(() ->
                                        Optional.of(
                                                "Run the query '%.100s'".formatted(query.name()))),
                        run.waitForVectors().orElse(false));
        return cypher.execute(call, form, request);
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

    private GraphQuery.GraphQueries delete(Call call, DeleteGraphQueryRequest request) {
        return view(
                graphQueries.delete(
                        call.principal(),
                        request.graph(),
                        Parameters.branch(request.on()),
                        request.name(),
                        call.key()),
                Optional.empty());
    }

    private Reply compare(Call call, CompareRequest request) {
        Compare body = request.body();
        int limit = body.limit().orElse(ROWS);
        if (limit < 0 || limit > ROWS_MAX) {
            throw Call.invalid("'limit' is 0 to %d".formatted(ROWS_MAX));
        }
        if (body.cypher().isPresent() && body.queries().isPresent()) {
            throw Call.invalid("A comparison has either 'cypher' or 'queries', and not both");
        }
        var wanted =
                new GraphQueryUseCases.ComparisonRequest(
                        body.cypher()
                                .map(text ->
                                        GraphQueryUseCases.text(
                                                text, body.parameters().orElse(Map.of()))),
                        body.queries(),
                        body.from().map(ViewAddress::parse),
                        target(call.principal(), body.to()));
        ComparisonPlan plan = graphQueries.plan(call.principal(), request.graph(), wanted);
        var form = new CellViews.Form(Parameters.safeNumbers(request.numbers()), false);

        return Reply.lines(lines -> {
            for (SavedQuery query : plan.queries()) {
                // a long response ends with its token, and with an erasure
                var _ = call.reauthenticate();
                cypher.checkResult(plan.principal(), plan.graph(), plan.versions());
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
            String into = Parameters.branch(merge.into());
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
            return view(plan, query, graphQueries.compare(plan, query, limit), form);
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
