package dev.hedgerow.core.cypher;

import dev.hedgerow.api.QueryResult;
import dev.hedgerow.api.QueryResult.QueryLine;
import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.core.catalog.GraphViews;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.cypher.Notification;
import dev.hedgerow.cypher.ValueTypes;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.query.QueryAnswer;
import dev.hedgerow.query.QueryStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts the result of a query to records of the API.
 *
 * @param at the view, as the request has named it
 * @param behind why the result is behind its branch or source
 * @param captions by label, the property that names its nodes
 * @param elapsed the milliseconds since the request began
 */
record QueryViews(
        String graph,
        String at,
        Staleness.Report behind,
        CellViews.Form form,
        Supplier<Map<String, String>> captions,
        DoubleSupplier elapsed) {
    CellViews cells(GraphVersion version) {
        return new CellViews(version, form, captions);
    }

    QueryResult result(QueryAnswer answer) {
        QueryResult.Summary summary = summary(answer);
        var rows = new ArrayList<List<@Nullable Object>>(answer.rows().size());
        var cells = cells(answer.version());
        for (List<@Nullable Object> row : answer.rows()) {
            rows.add(cells.row(row));
        }
        return new QueryResult(
                graph,
                at,
                answer.commit().toString(),
                columns(answer.columns(), answer.rows()),
                rows,
                answer.truncated(),
                summary.written(),
                summary.statistics(),
                summary.warnings(),
                summary.source());
    }

    /** Sends a buffered result in the form of a stream. */
    Reply lines(QueryAnswer answer) {
        QueryResult.Summary summary = summary(answer);
        return Reply.lines(lines -> {
            lines.line(QueryLine.of(header(answer.commit(), answer.columns(), answer.rows())));
            cells(answer.version()).write(answer.rows(), lines);
            lines.line(QueryLine.of(summary));
        });
    }

    /** The first rows of a stream decide about the types of its columns. */
    QueryResult.Header header(
            CommitTimestamp commit, List<String> columns, List<List<@Nullable Object>> first) {
        return new QueryResult.Header(graph, at, commit.toString(), columns(columns, first));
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

    private QueryResult.Summary summary(QueryAnswer answer) {
        return new QueryResult.Summary(
                answer.truncated(),
                answer.committed()
                        // A command changes no rows, and empty counts would say that it had no
                        // effect.
                        .filter(_ -> answer.command().isEmpty())
                        .map(commit ->
                                new QueryResult.Written(
                                        GraphViews.counts(commit.counts()), commit.replayed())),
                statistics(answer.rows().size(), answer.milliseconds()),
                warnings(answer.warnings()),
                behind.source());
    }

    QueryResult.Summary summary(QueryStream stream, QueryStream.Summary end) {
        return new QueryResult.Summary(
                end.truncated(),
                Optional.empty(),
                statistics(end.rows(), end.milliseconds()),
                warnings(stream.warnings()),
                behind.source());
    }

    private Optional<List<String>> warnings(List<Notification> warnings) {
        return behind.warnings().isEmpty() && warnings.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Stream.concat(
                                        behind.warnings().stream(),
                                        warnings.stream()
                                                .map(each ->
                                                        "%d:%d: %s"
                                                                .formatted(
                                                                        each.line(),
                                                                        each.column(),
                                                                        each.message())))
                                .toList());
    }

    private QueryResult.Statistics statistics(long rows, double milliseconds) {
        return new QueryResult.Statistics(
                rows, rounded(milliseconds), rounded(elapsed.getAsDouble()));
    }

    private static double rounded(double millis) {
        return Math.round(millis * 1000) / 1000.0;
    }
}
