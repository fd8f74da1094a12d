package dev.hedgerow.service;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.Comparison;
import dev.hedgerow.query.Queries;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.service.UseCases.ServiceDependencies;
import dev.hedgerow.service.access.Authorizer;
import dev.hedgerow.service.review.GraphQueries;
import dev.hedgerow.service.review.ReviewEffects;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The queries that belong to a graph, and comparisons of query results on two versions of it. A
 * query is versioned with the branch on which it was saved, as nodes are.
 */
public final class GraphQueryUseCases {
    private static final int NAME_MAX = 100;
    private static final int CYPHER_MAX = 65_536;
    private static final int DESCRIPTION_MAX = 2_000;

    private final ServiceDependencies serviceDependencies;
    private final Authorizer authorizer;
    private final ReviewUseCases reviews;
    private final Queries queries;

    GraphQueryUseCases(
            ServiceDependencies serviceDependencies,
            Authorizer authorizer,
            ReviewUseCases reviews) {
        this.serviceDependencies = serviceDependencies;
        this.authorizer = authorizer;
        this.reviews = reviews;
        this.queries = serviceDependencies.queries();
    }

    /** What a query is for. */
    public enum Kind {
        /** People run it. */
        SAVED,
        /** A review shows how its result changes. */
        WATCHED,
        /** It must have no rows; a merge that gives it rows needs a reason. */
        CHECK
    }

    /**
     * A query that belongs to a graph.
     *
     * @param parameters JSON values; {@code {"$date": "2026-01-31"}} is a date
     * @param commit that saved it
     */
    public record SavedQuery(
            String name,
            Kind kind,
            String cypher,
            Map<String, @Nullable Object> parameters,
            Optional<String> description,
            CommitTimestamp commit) {
        // not compact: javac drops the parameters' nullness from a compact constructor
        public SavedQuery(
                String name,
                Kind kind,
                String cypher,
                Map<String, @Nullable Object> parameters,
                Optional<String> description,
                CommitTimestamp commit) {
            this.name = name;
            this.kind = kind;
            this.cypher = cypher;
            this.parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
            this.description = description;
            this.commit = commit;
        }
    }

    /** Queries at a commit, with the name of the graph. */
    public record QueryPage(String graph, CommitTimestamp commit, List<SavedQuery> queries) {
        public QueryPage {
            queries = List.copyOf(queries);
        }
    }

    /** The queries after the given one, ordered by name. */
    public QueryPage list(
            Principal principal, String graph, ViewAddress at, Optional<String> after, int limit) {
        Graph open = authorizer.graph(principal, AccessLevel.READ, "list queries", graph);
        try (GraphView view = open.view(at)) {
            return new QueryPage(
                    open.entry().name(), view.commit(), GraphQueries.list(view, after, limit));
        }
    }

    /**
     * Saves a query as one commit of a branch, or replaces it.
     *
     * @param query its commit has no meaning
     * @throws HedgerowException CYPHER_INVALID; INVALID_REQUEST for a query that changes the graph;
     *     LIMIT_EXCEEDED
     */
    public QueryPage put(
            Principal principal,
            String graph,
            String branch,
            SavedQuery query,
            Optional<String> key) {
        Graph open = authorizer.commit(principal, "save a query", graph, branch);
        limit("name", query.name(), NAME_MAX);
        limit("text", query.cypher(), CYPHER_MAX);
        query.description().ifPresent(text -> limit("description", text, DESCRIPTION_MAX));
        if (query.name().isBlank()) {
            throw invalid("The name of the query is empty");
        }
        var at = new ViewAddress.Head(branch);
        queries.requireRead(open, at, ReviewEffects.request(principal, query));
        try (GraphView view = open.view(at)) {
            if (GraphQueries.count(view) >= GraphQueries.MAX
                    && GraphQueries.find(view, query.name()).isEmpty()) {
                throw HedgerowException.of(
                        Failure.LIMIT_EXCEEDED,
                        "The graph %s has %,d queries, which is the limit: delete some first"
                                .formatted(open.entry().name(), GraphQueries.MAX));
            }
        }
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        values.put("name", query.name());
        values.put("kind", query.kind().name().toLowerCase(Locale.ROOT));
        values.put("cypher", query.cypher());
        values.put("parameters", query.parameters().isEmpty() ? null : query.parameters());
        values.put("description", query.description().orElse(null));
        String message = "Save the query '%s'".formatted(query.name());
        return written(principal, open, branch, write(RowOperation.UPSERT, values), message, key);
    }

    /**
     * Deletes a query as one commit of a branch.
     *
     * @throws HedgerowException NOT_FOUND
     */
    public QueryPage delete(
            Principal principal, String graph, String branch, String name, Optional<String> key) {
        Graph open = authorizer.commit(principal, "delete a query", graph, branch);
        String message = "Delete the query '%s'".formatted(name);
        Row.NodeRow row = write(RowOperation.DELETE, Map.of("name", name));
        return written(principal, open, branch, row, message, key);
    }

    private static HedgerowException missing(Graph graph, String name) {
        return HedgerowException.of(
                Failure.NOT_FOUND,
                "The graph %s has no query '%s'".formatted(graph.entry().name(), name));
    }

    private static Row.NodeRow write(RowOperation operation, Map<String, @Nullable Object> values) {
        return new Row.NodeRow(
                new SourceLocation("query", 1),
                operation,
                Schema.QUERIES,
                Optional.empty(),
                Optional.empty(),
                values);
    }

    /** Writes the row. Returns the query, or no query after a deletion. */
    private QueryPage written(
            Principal principal,
            Graph graph,
            String branch,
            Row.NodeRow row,
            String message,
            Optional<String> key) {
        var clock = serviceDependencies.environment().clock();
        WriteOutcome outcome =
                graph.write(
                        new WriteRequest(
                                branch,
                                List.of(row),
                                Optional.empty(),
                                message,
                                principal.actor(),
                                principal
                                        .own(key)
                                        .map(text -> new IdempotencyKey(text, clock.instant()))));
        String name = String.valueOf(row.values().get("name"));
        if (row.op() == RowOperation.DELETE && outcome instanceof WriteOutcome.Rejected) {
            throw missing(graph, name);
        }
        WriteOutcome.Committed committed = outcome.orThrow();
        try (GraphView view = graph.view(new ViewAddress.AtCommit(committed.commit()))) {
            return new QueryPage(
                    graph.entry().name(),
                    committed.commit(),
                    GraphQueries.find(view, name).stream().toList());
        }
    }

    /** The second version of a comparison. */
    public sealed interface Target {
        record OfView(ViewAddress view) implements Target {}

        /** The result of a merge that is not made. */
        record OfMerge(MergeRequest merge) implements Target {}

        /** The result of the merge that a review asks for, with its decisions. */
        record OfReview(String review) implements Target {}
    }

    /**
     * A request to compare query results on two versions.
     *
     * @param text a query that does not belong to the graph
     * @param names of queries of the graph; its checks and watched queries if both are empty
     * @param from the target branch of the merge, or main, if empty
     */
    public record ComparisonRequest(
            Optional<SavedQuery> text,
            Optional<List<String>> names,
            Optional<ViewAddress> from,
            Target to) {}

    /** The two versions and the queries to run, with the caller and the graph. */
    public record ComparisonPlan(
            Principal principal,
            Graph graph,
            Comparison.Versions versions,
            List<SavedQuery> queries) {
        public ComparisonPlan {
            queries = List.copyOf(queries);
        }
    }

    /**
     * Reads both versions. They stay as they are, whatever is committed before the queries run. The
     * queries are those of the target branch, so that a branch cannot weaken its own checks.
     */
    public ComparisonPlan plan(Principal principal, String graph, ComparisonRequest request) {
        Graph open = authorizer.graph(principal, AccessLevel.READ, "compare", graph);
        Duration timeout = QueryRequest.Limits.INTERACTIVE.timeout();
        ViewAddress address;
        Comparison.Versions versions;
        if (request.to() instanceof Target.OfView(ViewAddress view)) {
            address = request.from().orElse(ViewAddress.MAIN);
            versions = queries.versions(open, address, view, timeout);
        } else {
            MergeRequest merge = merge(open, request.to());
            address = new ViewAddress.Head(merge.into());
            versions = queries.versions(open, before(request, merge), merge, timeout);
        }
        return new ComparisonPlan(
                principal, open, versions, selected(open, address, versions, request));
    }

    private MergeRequest merge(Graph graph, Target target) {
        return switch (target) {
            case Target.OfMerge(MergeRequest merge) -> merge;
            case Target.OfReview(String id) -> {
                var review = ReviewUseCases.requireOpen(reviews.find(graph, id));
                yield ReviewUseCases.merge(review, reviews.decisions(graph, review));
            }
            case Target.OfView _ -> throw new IllegalArgumentException("a view is no merge");
        };
    }

    /** The target branch is read once, also if the request names it. */
    private static Optional<ViewAddress> before(ComparisonRequest request, MergeRequest merge) {
        return request.from().filter(view -> !view.equals(new ViewAddress.Head(merge.into())));
    }

    private static List<SavedQuery> selected(
            Graph graph,
            ViewAddress address,
            Comparison.Versions versions,
            ComparisonRequest request) {
        if (request.text().isPresent()) {
            return List.of(request.text().get());
        }
        CommitTimestamp commit =
                versions.merge().map(MergePreview::into).orElse(versions.fromCommit());
        List<SavedQuery> all = GraphQueries.all(graph, address, commit);
        if (request.names().isEmpty()) {
            return all.stream()
                    .filter(query -> query.kind() != Kind.SAVED)
                    .sorted(Comparator.comparing(SavedQuery::kind).reversed())
                    .toList();
        }
        return request.names().get().stream()
                .map(name ->
                        all.stream()
                                .filter(query -> query.name().equals(name))
                                .findFirst()
                                .orElseThrow(() -> missing(graph, name)))
                .toList();
    }

    /**
     * Compares the results of one query.
     *
     * @param limit the maximum number of listed rows of each kind of difference
     */
    public Comparison compare(ComparisonPlan plan, SavedQuery query, int limit) {
        return queries.compare(
                plan.graph(),
                plan.versions(),
                ReviewEffects.request(plan.principal(), query),
                limit);
    }

    /** A query that does not belong to the graph. */
    public static SavedQuery text(String cypher, Map<String, @Nullable Object> parameters) {
        return new SavedQuery(
                "", Kind.SAVED, cypher, parameters, Optional.empty(), CommitTimestamp.ZERO);
    }

    private static void limit(String what, String text, int max) {
        if (text.length() > max) {
            throw invalid("The %s of a query has at most %,d characters".formatted(what, max));
        }
    }

    private static HedgerowException invalid(String sentence) {
        return HedgerowException.of(Failure.INVALID_REQUEST, sentence);
    }
}
