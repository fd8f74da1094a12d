package dev.hedgerow.reviews;

import dev.hedgerow.api.Comparison;
import dev.hedgerow.api.Comparison.Compare;
import dev.hedgerow.api.Comparison.CompareTarget;
import dev.hedgerow.api.Comparison.ConflictChoice;
import dev.hedgerow.api.Counts;
import dev.hedgerow.api.QueryEndpoints.ValueForm;
import dev.hedgerow.api.StoredQueryEndpoints;
import dev.hedgerow.api.StoredQueryEndpoints.CompareRequest;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.cypher.CellViews;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Problems;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.core.row.RowResource;
import dev.hedgerow.core.stored.StoredQueryResource;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.database.host.GraphQueries;
import dev.hedgerow.database.host.SavedQuery;
import dev.hedgerow.database.host.SavedQuery.Kind;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.Comparison.Versions;
import dev.hedgerow.query.Queries;
import dev.hedgerow.query.QueryRequest;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Compares the results of queries on two versions of a graph. The second can be that of a merge or
 * a review which is not made.
 */
record ComparisonResource(Core core, ReviewResource reviews) {

    private static final int ROWS_MAX = 1_000;
    private static final int ROWS = 100;

    List<Route> routes() {
        return List.of(
                Route.replying(StoredQueryEndpoints.COMPARE, this::compare)
                        .costs(Route.Cost.STATEMENT));
    }

    private Reply compare(Call call, CompareRequest request) {
        Principal principal = call.principal();
        Compare body = request.body();
        int limit = body.limit().orElse(ROWS);
        if (limit < 0 || limit > ROWS_MAX) {
            throw Call.invalid(
                    "'limit' must be between 0 and %d, got %d".formatted(ROWS_MAX, limit));
        }
        if (body.cypher().isPresent() && body.queries().isPresent()) {
            throw Call.invalid("A comparison cannot have both 'cypher' and 'queries'");
        }
        CellViews.Form form = form(request);
        Optional<ViewAddress> from = body.from().map(ViewAddress::parse);
        Graph graph =
                core.authorizer()
                        .graph(principal, Privilege.READ, RowResource.COMPARE, request.graph());
        Optional<MergeRequest> merge = merge(principal, graph, body.to());
        ViewAddress target =
                merge.<ViewAddress>map(each -> new ViewAddress.Head(each.into()))
                        .orElse(from.orElse(ViewAddress.MAIN));
        // Both versions stay as they are, whatever is committed before the queries run.
        Versions versions =
                merge.isPresent()
                        ? merged(
                                principal,
                                graph,
                                from.filter(view -> !view.equals(target)),
                                merge.get())
                        : core.queries()
                                .versions(
                                        graph,
                                        target,
                                        view(body.to()),
                                        QueryRequest.Limits.INTERACTIVE.timeout());
        List<SavedQuery> queries = selected(graph, versions, body);
        return Reply.lines(lines -> {
            for (SavedQuery query : queries) {
                // A long response ends with its token, and with an erasure.
                var _ = call.reauthenticate();
                core.cypher().checkResult(principal, graph, versions);
                Comparison line;
                try {
                    var result = run(principal, graph, versions, query, limit);
                    line = view(versions, query, result, form, graph);
                } catch (HedgerowException e) {
                    line = line(versions, query, List.of(), Optional.of(e));
                }
                lines.line(line);
                lines.flush();
            }
        });
    }

    private dev.hedgerow.query.Comparison run(
            Principal principal, Graph graph, Versions versions, SavedQuery query, int limit) {
        var result =
                core.queries().compare(graph, versions, query.request(principal.account()), limit);
        if (query.kind() == SavedQuery.Kind.CHECK && result.toRows() == 0) {
            core.queries().requirePossible(graph, versions, query.request(principal.account()));
        }
        return result;
    }

    private static CellViews.Form form(CompareRequest request) {
        var form = CellViews.Form.of(new ValueForm(request.numbers(), request.values()));
        if (form.packed()) {
            throw Call.invalid("'values' of a comparison must be plain or typed, got packed");
        }
        return form;
    }

    /** Returns empty if the second version is a view. */
    private Optional<MergeRequest> merge(Principal principal, Graph graph, CompareTarget to) {
        if (to.review().isPresent()) {
            StoredReview review = reviews.find(graph, to.review().get()).requireOpen();
            return Optional.of(review.merge(reviews.decisions(graph, review)));
        }
        return to.merge()
                .map(merge -> {
                    var resolutions = new LinkedHashMap<String, Resolution>();
                    for (ConflictChoice each : merge.resolutions().orElse(List.of())) {
                        resolutions.put(
                                each.conflict(), ConflictViews.choice(each.take(), each.value()));
                    }
                    String into = Parameters.branch(merge.into());
                    return MergeRequest.of(merge.from(), into, principal.actor())
                            .resolving(resolutions);
                });
    }

    private static ViewAddress view(CompareTarget to) {
        return ViewAddress.parse(
                to.view()
                        .orElseThrow(() ->
                                Call.invalid("'to' must specify a view, a 'merge' or a 'review'")));
    }

    /** Without another first version, the target branch is read only once. */
    private Versions merged(
            Principal principal, Graph graph, Optional<ViewAddress> from, MergeRequest merge) {
        return core.preview(
                principal,
                graph,
                () -> core.queries().versions(graph, from, merge, Queries.PREVIEW_MAX));
    }

    /**
     * The queries are those of the target branch, so that a branch cannot weaken its own checks.
     */
    private static List<SavedQuery> selected(Graph graph, Versions versions, Compare request) {
        if (request.cypher().isPresent()) {
            return List.of(unsaved(request.cypher().get(), request.parameters().orElse(Map.of())));
        }
        CommitTimestamp commit =
                versions.merge().map(MergePreview::into).orElse(versions.fromCommit());
        List<SavedQuery> all = GraphQueries.all(graph, commit);
        if (request.queries().isEmpty()) {
            return all.stream()
                    .filter(query -> query.kind() == Kind.CHECK || query.kind() == Kind.WATCHED)
                    .sorted(Comparator.comparing(SavedQuery::kind).reversed())
                    .toList();
        }
        return request.queries().get().stream()
                .map(name ->
                        all.stream()
                                .filter(query -> query.name().equals(name))
                                .findFirst()
                                .orElseThrow(() -> StoredQueryResource.missing(graph, name)))
                .toList();
    }

    private static SavedQuery unsaved(String cypher, Map<String, @Nullable Object> parameters) {
        return new SavedQuery(
                "",
                Kind.SAVED,
                Cypher.Language.CYPHER,
                cypher,
                new SavedQuery.Parameters(Map.of(), parameters),
                Optional.empty(),
                CommitTimestamp.ZERO);
    }

    /** A line without rows. */
    private static Comparison line(
            Versions versions,
            SavedQuery query,
            List<String> columns,
            Optional<HedgerowException> problem) {
        boolean own = !query.name().isEmpty();
        return new Comparison(
                own ? Optional.of(query.name()) : Optional.empty(),
                own ? Optional.of(ResponseFormats.word(query.kind())) : Optional.empty(),
                versions.fromCommit().toString(),
                versions.toCommit().toString(),
                versions.merge().map(merge -> merge.from().toString()),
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

    private Comparison view(
            Versions versions,
            SavedQuery query,
            dev.hedgerow.query.Comparison result,
            CellViews.Form form,
            Graph graph) {
        Supplier<Map<String, String>> captions =
                () -> GraphSettings.captions(core.store(), graph.id());
        Comparison line = line(versions, query, result.columns(), Optional.empty());
        var before = new CellViews(versions.from(), form, captions);
        var after = new CellViews(versions.to(), form, captions);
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
