package dev.hedgerow.client;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.QueryResult;
import dev.hedgerow.client.http.Json;
import dev.hedgerow.client.http.ResponseLines;
import dev.hedgerow.client.http.Transport;
import dev.hedgerow.kernel.Failure;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;

/** The rows of a query, read while the server computes them. Not thread-safe. */
public final class QueryRows implements AutoCloseable {
    private static final TypeReference<List<@Nullable Object>> ROW = new TypeReference<>() {};

    private final ResponseLines lines;
    private final QueryResult.Header header;
    private Optional<QueryResult.Summary> summary = Optional.empty();

    private QueryRows(ResponseLines lines) {
        this.lines = lines;
        this.header = read(next(), FirstLine.class).header();
    }

    static <Q> QueryRows open(Transport transport, Endpoint<Q, QueryResult> endpoint, Q query) {
        var request = transport.request(endpoint, query).header("Accept", Endpoint.LINES);
        return new QueryRows(new ResponseLines("The result", transport.stream(request)));
    }

    /**
     * A write that the transport has repeated has no rows, which must not pass for an empty result.
     */
    static <Q> QueryResult whole(Transport transport, Endpoint<Q, QueryResult> endpoint, Q query) {
        QueryResult result = transport.call(endpoint, query);
        if (result.written().filter(QueryResult.Written::replayed).isPresent()
                && !result.columns().isEmpty()) {
            throw ClientException.local(
                    Failure.TOKEN_REUSED,
                    "The statement has committed %s, but its response was lost, and its rows cannot be sent again: read the data to learn them"
                            .formatted(result.commit()));
        }
        return result;
    }

    private String next() {
        return lines.next()
                .orElseThrow(() -> lines.incomplete(new IllegalStateException("no summary")));
    }

    private <T> T read(String line, Class<T> type) {
        try {
            return Json.MAPPER.readValue(line, type);
        } catch (JacksonException e) {
            throw lines.incomplete(e);
        }
    }

    /** The commit and the columns. */
    public QueryResult.Header header() {
        return header;
    }

    /** The next row; empty after the last. Fails if the server could not continue. */
    public Optional<List<@Nullable Object>> row() {
        if (summary.isPresent()) {
            return Optional.empty();
        }
        String line = next();
        if (line.startsWith("{")) {
            summary = Optional.of(read(line, LastLine.class).summary());
            return Optional.empty();
        }
        try {
            return Optional.of(Json.MAPPER.readValue(line, ROW));
        } catch (JacksonException e) {
            throw lines.incomplete(e);
        }
    }

    /** The end of the result; empty before the last row was read. */
    public Optional<QueryResult.Summary> summary() {
        return summary;
    }

    @Override
    public void close() {
        lines.close();
    }

    private record FirstLine(QueryResult.Header header) {}

    private record LastLine(QueryResult.Summary summary) {}
}
