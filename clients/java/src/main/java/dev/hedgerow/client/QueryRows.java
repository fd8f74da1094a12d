package dev.hedgerow.client;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.Problem;
import dev.hedgerow.api.QueryResult;
import dev.hedgerow.client.http.Json;
import dev.hedgerow.client.http.ResponseLines;
import dev.hedgerow.client.http.Transport;
import dev.hedgerow.kernel.Failure;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** The rows of a query, read while the server computes them. Not thread-safe. */
public final class QueryRows implements AutoCloseable {
    private static final String ERROR_SUBJECT = "The result";

    /** One parser reads all lines, because creating one costs more than parsing a row. */
    private final JsonParser parser;

    private final QueryResult.Header header;
    private Optional<QueryResult.Summary> summary = Optional.empty();

    QueryRows(InputStream lines) {
        try {
            parser = Json.MAPPER.createParser(lines);
            parser.nextToken();
            header = objectLine().header().orElseThrow(QueryRows::cutOff);
        } catch (JacksonException e) {
            throw ResponseLines.incomplete(ERROR_SUBJECT, e);
        }
    }

    static <Q> QueryRows open(Transport transport, Endpoint<Q, QueryResult> endpoint, Q query) {
        var request = transport.request(endpoint, query).header("Accept", Endpoint.LINES);
        return new QueryRows(transport.stream(request).body());
    }

    /**
     * Runs a query without streaming. Fails if a retried write gets a replayed response, whose
     * missing rows would look like an empty result.
     */
    static <Q> QueryResult readWhole(
            Transport transport, Endpoint<Q, QueryResult> endpoint, Q query) {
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

    /** Reads a line that is no row. Fails if the server could not continue. */
    private ObjectLine objectLine() {
        if (!parser.isExpectedStartObjectToken()) {
            throw cutOff();
        }
        ObjectLine line = parser.readValueAs(ObjectLine.class);
        if (line.problem().isPresent()) {
            throw ClientException.of(200, line.problem().get());
        }
        return line;
    }

    private static ClientException cutOff() {
        return ResponseLines.incomplete(ERROR_SUBJECT, new IllegalStateException("no summary"));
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
        try {
            if (parser.nextToken() != JsonToken.START_ARRAY) {
                summary = Optional.of(objectLine().summary().orElseThrow(QueryRows::cutOff));
                return Optional.empty();
            }
            var row = new ArrayList<@Nullable Object>(header.columns().size());
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                row.add(cell());
            }
            return Optional.of(row);
        } catch (JacksonException e) {
            throw ResponseLines.incomplete(ERROR_SUBJECT, e);
        }
    }

    private @Nullable Object cell() {
        return switch (parser.currentToken()) {
            case VALUE_NULL -> null;
            case VALUE_STRING -> parser.getString();
            case VALUE_NUMBER_INT -> parser.getNumberValue();
            default -> parser.readValueAs(Object.class);
        };
    }

    /** The end of the result; empty before the last row was read. */
    public Optional<QueryResult.Summary> summary() {
        return summary;
    }

    @Override
    public void close() {
        try {
            parser.close();
        } catch (JacksonException e) {
            throw ResponseLines.incomplete(ERROR_SUBJECT, e);
        }
    }

    private record ObjectLine(
            Optional<QueryResult.Header> header,
            Optional<QueryResult.Summary> summary,
            Optional<Problem> problem) {}
}
