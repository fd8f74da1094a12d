package dev.hedgerow.client.http;

import dev.hedgerow.api.Problem;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.kernel.Failure;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/** The lines of a response that the server writes while it works. Not thread-safe. */
public final class ResponseLines implements AutoCloseable {
    private static final String PROBLEM = "{\"problem\":";

    private final String what;
    private final BufferedReader lines;

    /**
     * @param what the response, for messages: {@code The export}
     */
    public ResponseLines(String what, HttpResponse<InputStream> response) {
        this.what = what;
        this.lines =
                new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8));
    }

    /** The next line; empty after the last. Fails if the server could not continue. */
    public Optional<String> next() {
        try {
            Optional<String> line = Optional.ofNullable(lines.readLine());
            line.filter(text -> text.startsWith(PROBLEM)).ifPresent(this::fail);
            return line;
        } catch (IOException e) {
            throw incomplete(e);
        }
    }

    private void fail(String line) {
        try {
            Problem problem = Json.MAPPER.readValue(line, LastLine.class).problem();
            throw ClientException.of(200, problem);
        } catch (JacksonException e) {
            throw incomplete(e);
        }
    }

    /** The error of a response that ends too early. */
    public ClientException incomplete(Exception cause) {
        return incomplete(what, cause);
    }

    /** The error of a truncated response that is not read line by line. */
    public static ClientException incomplete(String what, Exception cause) {
        return ClientException.local(
                Failure.UNAVAILABLE,
                "%s is incomplete because the server's response was cut off: try again"
                        .formatted(what),
                cause);
    }

    @Override
    public void close() {
        try {
            lines.close();
        } catch (IOException e) {
            throw incomplete(e);
        }
    }

    private record LastLine(Problem problem) {}
}
