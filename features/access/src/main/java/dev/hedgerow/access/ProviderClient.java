package dev.hedgerow.access;

import com.nimbusds.jose.util.Resource;
import com.nimbusds.jose.util.ResourceRetriever;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPRequestSender;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.http.ReadOnlyHTTPRequest;
import dev.hedgerow.core.Call;
import dev.hedgerow.egress.AllowedHosts;
import dev.hedgerow.egress.HttpSockets;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sends the requests of Nimbus, to the checked address of an allowed host, within a deadline and a
 * size.
 */
final class ProviderClient implements HTTPRequestSender, ResourceRetriever {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(4);
    private static final int BYTES_MAX = 1 << 20;
    private static final Pattern STATUS =
            Pattern.compile("(?s)HTTP/1\\.[01] ([0-9]{3})\\b.*?\r\n\r\n");

    private final AllowedHosts hosts;
    private final Clock clock;

    ProviderClient(AllowedHosts hosts, Clock clock) {
        this.hosts = hosts;
        this.clock = clock;
    }

    @Override
    public Resource retrieveResource(URL url) throws IOException {
        HTTPResponse response = send(new HTTPRequest(HTTPRequest.Method.GET, url));
        if (!response.indicatesSuccess()) {
            throw new IOException(
                    "%s answers with the status %d".formatted(url, response.getStatusCode()));
        }
        return new Resource(response.getBody(), null);
    }

    /** HTTP/1.0 has no chunks, and ends a response with its connection. */
    @Override
    public HTTPResponse send(ReadOnlyHTTPRequest request) throws IOException {
        URI url = request.getURI();
        if (!url.getScheme().equals("https")
                && !HttpSockets.resolve(url, hosts).getAddress().isLoopbackAddress()) {
            throw Call.invalid(
                    "%s must use https, because it is not on this machine".formatted(url));
        }
        byte[] body = Objects.toString(request.getBody(), "").getBytes(StandardCharsets.UTF_8);
        Deadline deadline = clock.deadline(ANSWER_MAX);
        var received = new ByteArrayOutputStream();
        try (var plain = new Socket();
                Socket socket = HttpSockets.connect(plain, url, hosts)) {
            socket.getOutputStream()
                    .write(
                            HttpSockets.head(
                                    request.getMethod().name(),
                                    url,
                                    "1.0",
                                    "Accept: application/json",
                                    "Content-Type: application/x-www-form-urlencoded",
                                    "Content-Length: " + body.length));
            socket.getOutputStream().write(body);
            var buffer = new byte[8 << 10];
            for (int read = 0; read >= 0; read = socket.getInputStream().read(buffer)) {
                received.write(buffer, 0, read);
                if (deadline.passed(clock) || received.size() > BYTES_MAX) {
                    throw new IOException(
                            "the answer of %s is too slow or too large".formatted(url));
                }
                socket.setSoTimeout((int) Math.max(1, deadline.left(clock).toMillis()));
            }
        }
        String text = received.toString(StandardCharsets.UTF_8);
        Matcher head = STATUS.matcher(text);
        if (!head.lookingAt()) {
            throw new IOException("the answer of %s is not HTTP".formatted(url));
        }
        var response = new HTTPResponse(Integer.parseInt(head.group(1)));
        response.setHeader("Content-Type", "application/json");
        response.setBody(text.substring(head.end()));
        return response;
    }

    static HedgerowException unavailable(String issuer, Exception cause) {
        return HedgerowException.causedBy(
                cause,
                Failure.UNAVAILABLE,
                "The identity provider %s does not answer as it should; try again later. %.200s"
                        .formatted(issuer, cause.getMessage()));
    }
}
