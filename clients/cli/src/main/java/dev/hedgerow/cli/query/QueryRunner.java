package dev.hedgerow.cli.query;

import dev.hedgerow.api.Query;
import dev.hedgerow.api.QueryEndpoints;
import dev.hedgerow.api.QueryResult;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.ResultTable;
import dev.hedgerow.client.QueryRows;
import dev.hedgerow.kernel.Ids;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;

/** Runs one query in any language, prints its result, and cancels it after an interrupt. */
public final class QueryRunner {
    private static final int ROWS_ON_A_TERMINAL = 40;

    private final Session session;
    private final ResultFormat format;
    private final String id;

    public QueryRunner(Session session, ResultFormat format) {
        this.session = session;
        this.format = format;
        this.id = new Ids(session.environment()).body();
    }

    /** The id that the request must have. */
    public String id() {
        return id;
    }

    private boolean isStreamed() {
        return format.isStreamed() && !session.json();
    }

    /**
     * The limit of the request. Without a given one, only a table on a terminal has one; elsewhere
     * the server's applies.
     */
    public Optional<Integer> maxRows(Optional<Integer> given) {
        boolean isRead = !isStreamed() && session.terminal().live() && !session.json();
        return given.or(() -> isRead ? Optional.of(ROWS_ON_A_TERMINAL) : Optional.empty());
    }

    /** Sends Cypher. A table names nodes by their captions, which come with typed values. */
    public int run(String graph, Query query) throws IOException {
        var form =
                format == ResultFormat.MARKDOWN
                        ? QueryEndpoints.ValueForm.TYPED
                        : QueryEndpoints.ValueForm.PLAIN;
        return isStreamed()
                ? run(
                        () -> session.server().graph(graph).query(query),
                        () -> session.server().graph(graph).rows(query, form))
                : print(graph, query);
    }

    public int print(String graph, Query query) {
        var form = session.json() ? QueryEndpoints.ValueForm.PLAIN : QueryEndpoints.ValueForm.TYPED;
        return print(() ->
                session.server()
                        .call(
                                QueryEndpoints.QUERY,
                                new QueryEndpoints.QueryInGraph(graph, form, query)));
    }

    /** Sends the request in the way that the format needs. */
    public int run(Supplier<QueryResult> whole, Supplier<QueryRows> streamed) throws IOException {
        if (!isStreamed()) {
            return print(whole);
        }
        try (QueryRows rows = QueryCancellation.run(session.server(), id, streamed)) {
            new RowPrinter(session.terminal()).print(rows, format);
        }
        return 0;
    }

    /** Sends the request, and prints its whole result. */
    public int print(Supplier<QueryResult> request) {
        QueryResult whole = QueryCancellation.run(session.server(), id, request);
        if (session.json() && whole.truncated()) {
            new RowPrinter(session.terminal()).warnOfTruncation(whole.rows().size());
        }
        return session.answer(
                whole,
                result -> {
                    if (!result.columns().isEmpty()) {
                        ResultTable.table(result, Integer.MAX_VALUE).print(session.terminal());
                    }
                    ResultTable.summary(result)
                            .forEach(line -> session.print(session.terminal().faint(line)));
                });
    }
}
