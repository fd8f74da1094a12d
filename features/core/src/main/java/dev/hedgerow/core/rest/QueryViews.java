package dev.hedgerow.core.rest;

import dev.hedgerow.api.FindResult;
import dev.hedgerow.api.QueryResult;
import dev.hedgerow.core.CypherUseCases;
import dev.hedgerow.core.GraphViews;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.Notification;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ValueTypes;
import dev.hedgerow.database.RowSearch;
import dev.hedgerow.query.QueryAnswer;
import dev.hedgerow.query.QueryCheck;
import dev.hedgerow.query.QueryStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts query results to records of the API. */
final class QueryViews {
    private QueryViews() {}

    public static FindResult.SearchResult ranking(
            RowSearch.RankedHits ranking, String at, CellViews.Form form) {
        var cells = new CellViews(ranking.version(), form, ranking.vectors());
        return new FindResult.SearchResult(
                ranking.graph(),
                at,
                ranking.version().commit().toString(),
                CellViews.computed(ranking.hits().size(), i -> hit(ranking.hits().get(i), cells)),
                ranking.missingVectors(),
                ranking.warnings());
    }

    private static FindResult.Hit hit(RowSearch.Hit hit, CellViews cells) {
        return new FindResult.Hit(
                hit.entity() instanceof NodeValue node
                        ? Optional.of(cells.node(node))
                        : Optional.empty(),
                hit.entity() instanceof RelationshipValue edge
                        ? Optional.of(cells.edge(edge))
                        : Optional.empty(),
                hit.score(),
                hit.textRank(),
                hit.vectorRank(),
                hit.passage()
                        .map(each ->
                                new FindResult.Passage(
                                        each.property(), each.text(), each.matches())));
    }

    public static QueryResult.Check check(QueryCheck check) {
        return new QueryResult.Check(
                check.columns(),
                check.parameters(),
                check.update(),
                check.problems().stream()
                        .map(each ->
                                new QueryResult.QueryProblem(
                                        each.start(), each.end(), each.message()))
                        .toList());
    }

    public static QueryResult result(
            CypherUseCases.QueryResponse response, CellViews.Form form, double totalMs) {
        QueryAnswer answer = response.answer();
        var rows = new ArrayList<List<@Nullable Object>>(answer.rows().size());
        var cells = new CellViews(answer.version(), form);
        for (List<@Nullable Object> row : answer.rows()) {
            rows.add(cells.row(row));
        }
        QueryResult.Header header = header(response);
        return new QueryResult(
                header.graph(),
                header.at(),
                header.commit(),
                header.columns(),
                rows,
                answer.truncated(),
                written(answer),
                statistics(answer, totalMs),
                warnings(response.behind(), answer.warnings()));
    }

    public static QueryResult.Header header(CypherUseCases.QueryResponse response) {
        QueryAnswer answer = response.answer();
        return new QueryResult.Header(
                response.graph(),
                response.at(),
                answer.commit().toString(),
                columns(answer.columns(), answer.rows()));
    }

    /**
     * The header of a result that is sent while the query runs.
     *
     * @param first rows, which decide about the types of the columns
     */
    public static QueryResult.Header header(
            CypherUseCases.QueryRows result, List<List<@Nullable Object>> first) {
        return new QueryResult.Header(
                result.graph(),
                result.at(),
                result.stream().version().commit().toString(),
                columns(result.stream().columns(), first));
    }

    private static List<QueryResult.Column> columns(
            List<String> names, List<List<@Nullable Object>> rows) {
        var columns = new ArrayList<QueryResult.Column>();
        for (int i = 0; i < names.size(); i++) {
            columns.add(new QueryResult.Column(names.get(i), type(rows, i)));
        }
        return columns;
    }

    /** The common type of all values in a column; {@code ANY} if they differ. */
    private static String type(List<List<@Nullable Object>> rows, int column) {
        String type = "ANY";
        for (List<@Nullable Object> row : rows) {
            if (row.get(column) != null) {
                String next = ValueTypes.name(row.get(column));
                if (!type.equals("ANY") && !type.equals(next)) {
                    return "ANY";
                }
                type = next;
            }
        }
        return type;
    }

    public static QueryResult.Summary summary(
            CypherUseCases.QueryResponse response, double totalMs) {
        QueryAnswer answer = response.answer();
        return new QueryResult.Summary(
                answer.truncated(),
                written(answer),
                statistics(answer, totalMs),
                warnings(response.behind(), answer.warnings()));
    }

    public static QueryResult.Summary summary(
            CypherUseCases.QueryRows result, QueryStream.Summary summary, double totalMs) {
        return new QueryResult.Summary(
                summary.truncated(),
                Optional.empty(),
                new QueryResult.Statistics(
                        summary.rows(), rounded(summary.milliseconds()), rounded(totalMs)),
                warnings(result.behind(), result.stream().warnings()));
    }

    private static Optional<List<String>> warnings(
            List<String> behind, List<Notification> warnings) {
        return behind.isEmpty() && warnings.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Stream.concat(
                                        behind.stream(),
                                        warnings.stream()
                                                .map(each ->
                                                        "%d:%d: %s"
                                                                .formatted(
                                                                        each.line(),
                                                                        each.column(),
                                                                        each.message())))
                                .toList());
    }

    private static Optional<QueryResult.Written> written(QueryAnswer answer) {
        return answer.committed()
                .map(commit ->
                        new QueryResult.Written(
                                GraphViews.counts(commit.counts()), commit.replayed()));
    }

    private static QueryResult.Statistics statistics(QueryAnswer answer, double totalMs) {
        return new QueryResult.Statistics(
                answer.rows().size(), rounded(answer.milliseconds()), rounded(totalMs));
    }

    private static double rounded(double millis) {
        return Math.round(millis * 1000) / 1000.0;
    }
}
