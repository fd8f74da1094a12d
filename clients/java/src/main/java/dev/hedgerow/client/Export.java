package dev.hedgerow.client;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.client.http.ResponseLines;
import dev.hedgerow.client.http.Transport;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.util.Optional;

/** The rows of a view as lines of JSON, nodes before relationships. Not thread-safe. */
public final class Export implements AutoCloseable {
    private final String commit;
    private final ResponseLines lines;

    private Export(String commit, ResponseLines lines) {
        this.commit = commit;
        this.lines = lines;
    }

    static <Q> Export open(Transport transport, Endpoint<Q, ?> endpoint, Q request) {
        HttpResponse<InputStream> response =
                transport.stream(
                        transport.request(endpoint, request).header("Accept", Endpoint.LINES));
        String commit = Transport.header(response, "Hedgerow-Commit").orElse("");
        return new Export(commit, new ResponseLines("The export", response));
    }

    /** The commit of the view. */
    public String commit() {
        return commit;
    }

    /** The next row; empty after the last. Fails if the server could not continue. */
    public Optional<String> next() {
        return lines.next();
    }

    @Override
    public void close() {
        lines.close();
    }
}
