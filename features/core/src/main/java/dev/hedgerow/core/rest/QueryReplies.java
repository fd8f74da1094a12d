package dev.hedgerow.core.rest;

import dev.hedgerow.api.QueryEndpoints.ValueForm;
import dev.hedgerow.api.QueryResult.QueryLine;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.CypherUseCases;
import dev.hedgerow.core.Parameters;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Reply;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.query.QueryAnswer;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.query.QueryStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs a query, and answers with its whole result or with a stream of rows. */
public final class QueryReplies {

    private static final long TIMEOUT_MAX_MS = 300_000;
    private static final int ROWS_MAX = 1_000_000;
    private static final int ID_MAX = 64;

    private final CypherUseCases cypher;
    private final Clock clock;

    public QueryReplies(CypherUseCases cypher, Clock clock) {
        this.cypher = cypher;
        this.clock = clock;
    }

    /** The id by which the caller can cancel the query. */
    public static Optional<String> id(Optional<String> given) {
        if (given.filter(id -> id.isBlank() || id.length() > ID_MAX).isPresent()) {
            throw Call.invalid("'id' has 1 to %d characters".formatted(ID_MAX));
        }
        return given;
    }

    private static boolean isStreamed(Call call) {
        return call.accepts("application/x-ndjson");
    }

    public Reply answer(
            Call call,
            Principal principal,
            String graph,
            CellViews.Form form,
            CypherUseCases.Request request,
            Optional<Boolean> waitForVectors) {

        boolean streamed = isStreamed(call);
        long begun = clock.nanos();

        if (waitForVectors.orElse(false)) {
            cypher.awaitVectors(principal, graph, request);
        }
        Optional<CypherUseCases.QueryRows> rows =
                streamed ? cypher.stream(principal, graph, request) : Optional.empty();
        if (rows.isPresent()) {
            return stream(call, rows.get(), form, begun);
        }
        CypherUseCases.QueryResponse response = cypher.query(principal, graph, request);
        double millis = milliseconds(begun);
        Function<CypherUseCases.QueryResponse, Reply> reply =
                each ->
                        streamed
                                ? lines(each, form, millis)
                                : Reply.ok(QueryViews.result(each, form, millis));
        QueryAnswer answer = response.answer();
        if (answer.committed().isEmpty() || answer.rows().isEmpty()) {
            return reply.apply(response);
        }
        var brief =
                new CypherUseCases.QueryResponse(
                        response.graph(), response.at(), answer.withoutRows(), response.behind());
        long held = streamed ? answer.rows().stream().mapToLong(ValueSizes::of).sum() : 0;
        return new Reply.Committed(reply.apply(response), held, reply.apply(brief));
    }

    /** The form of the values that the request asks for. */
    public static CellViews.Form form(ValueForm form) {
        return new CellViews.Form(
                Parameters.safeNumbers(form.numbers()),
                Parameters.isSecond("values", form.values(), "plain", "typed"));
    }

    private double milliseconds(long begun) {
        return (clock.nanos() - begun) / 1e6;
    }

    /** Rows that are sent while the query runs have no limit unless the request has one. */
    public static QueryRequest.Limits limits(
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
                                    var _ = call.reauthenticate();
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
}
