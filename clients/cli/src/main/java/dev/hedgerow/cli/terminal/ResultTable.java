package dev.hedgerow.cli.terminal;

import dev.hedgerow.api.QueryResult;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints query results as tables. */
public final class ResultTable {
    private ResultTable() {}

    /** Prints at most this many rows of the result. Numbers are aligned to the right. */
    public static Table table(QueryResult queryResult, int rowsMax) {
        Table table =
                Table.of(
                        queryResult.columns().stream()
                                .map(c -> (CellFormat.isNumber(c.type()) ? ">" : "") + c.name())
                                .toArray(String[]::new));
        List<List<@Nullable Object>> rows = queryResult.rows();
        for (List<@Nullable Object> row : rows.subList(0, Math.min(rowsMax, rows.size()))) {
            table.row(row.stream().map(CellFormat::text).toList());
        }
        return table;
    }

    /**
     * The warnings, then how many rows, at which commit, what changed, and how long the server
     * took.
     */
    public static List<String> summary(QueryResult queryResult) {
        return Stream.concat(
                        queryResult.warnings().orElse(List.of()).stream()
                                .map(each -> "warning: " + each),
                        Stream.of(outcome(queryResult)))
                .toList();
    }

    private static String outcome(QueryResult queryResult) {
        double ms = queryResult.statistics().totalMs();
        String duration = TextFormat.duration(Duration.ofNanos((long) (ms * 1e6)));
        String rows = TextFormat.plural(queryResult.rows().size(), "row");
        String shown =
                queryResult.truncated()
                        ? "first %s of more (--max-rows N shows N)".formatted(rows)
                        : rows;
        return queryResult
                .written()
                .map(written ->
                        "%s%s in %s%s, %s"
                                .formatted(
                                        queryResult.columns().isEmpty() ? "" : shown + "; ",
                                        CellFormat.changes(written.counts()),
                                        queryResult.commit(),
                                        written.replayed() ? " (by an earlier request)" : "",
                                        duration))
                .orElseGet(() -> "%s at %s, %s".formatted(shown, queryResult.commit(), duration));
    }
}
