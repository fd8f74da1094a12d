package dev.hedgerow.access;

import com.nimbusds.jose.util.Resource;
import com.nimbusds.jose.util.ResourceRetriever;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPRequestSender;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.http.ReadOnlyHTTPRequest;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.egress.AllowedHosts;
import dev.hedgerow.egress.OutboundCall;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

/**
 * Sends the requests of Nimbus, to the checked address of an allowed host, within a deadline and a
 * size.
 */
final class ProviderClient implements HTTPRequestSender, ResourceRetriever {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(4);
    private static final int BYTES_MAX = 1 << 20;
    private static final Map<String, String> HEADERS =
            Map.of(
                    "Accept",
                    "application/json",
                    "Content-Type",
                    "application/x-www-form-urlencoded");

    private final AllowedHosts hosts;
    private final Environment environment;

    ProviderClient(AllowedHosts hosts, Environment environment) {
        this.hosts = hosts;
        this.environment = environment;
    }

    @Override
    public Resource retrieveResource(URL url) throws IOException {
        HTTPResponse response = send(new HTTPRequest(HTTPRequest.Method.GET, url));
        if (!response.indicatesSuccess()) {
            throw new IOException(
                    "%s responded with status %d".formatted(url, response.getStatusCode()));
        }
        return new Resource(response.getBody(), null);
    }

    @Override
    public HTTPResponse send(ReadOnlyHTTPRequest request) throws IOException {
        URI url = request.getURI();
        if (!url.getScheme().equals("https")
                && !hosts.resolve(url).getAddress().isLoopbackAddress()) {
            throw Call.invalid(
                    "%s must use https, because it is not on this machine".formatted(url));
        }
        byte[] body = Objects.toString(request.getBody(), "").getBytes(StandardCharsets.UTF_8);
        try (var call = OutboundCall.within(ANSWER_MAX, hosts, environment)) {
            var response =
                    new HTTPResponse(call.send(request.getMethod().name(), url, HEADERS, body));
            byte[] received = call.body().readNBytes(BYTES_MAX + 1);
            if (received.length > BYTES_MAX) {
                throw new IOException(
                        "the response from %s is too large (over %,d bytes)"
                                .formatted(url, BYTES_MAX));
            }
            response.setHeader("Content-Type", "application/json");
            response.setBody(new String(received, StandardCharsets.UTF_8));
            return response;
        }
    }

    static HedgerowException unavailable(String issuer, Exception cause) {
        return HedgerowException.causedBy(
                cause,
                Failure.UNAVAILABLE,
                "The identity provider %s is unreachable or sent an invalid response; try again later. %.200s"
                        .formatted(issuer, cause.getMessage()));
    }
}
