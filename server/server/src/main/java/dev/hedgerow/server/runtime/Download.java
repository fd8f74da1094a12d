package dev.hedgerow.server.runtime;

import dev.hedgerow.egress.AllowedHosts;
import dev.hedgerow.egress.OutboundCall;
import dev.hedgerow.kernel.ResourceAccount;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Downloads a file for a query. Each redirect is a new {@link OutboundCall}, which checks its host.
 */
final class Download {
    private static final int REDIRECTS_MAX = 5;

    private Download() {}

    /**
     * @throws HedgerowException FORBIDDEN; the failures of the account
     */
    static InputStream open(URI first, AllowedHosts hosts, ResourceAccount account)
            throws IOException {
        URI url = first;
        for (int redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
            if (url.getHost() == null || url.getUserInfo() != null) {
                throw new IOException("the URL must have a host and must not contain credentials");
            }
            var call = new OutboundCall(hosts, account);
            try {
                int status = call.send("GET", url, Map.of(), new byte[0]);
                if (status == 200) {
                    return call.body();
                }
                call.close();
                url = redirect(status, url, call.header("Location"));
            } catch (IOException | RuntimeException e) {
                call.close();
                throw e;
            }
        }
        throw new IOException("redirected more than %d times".formatted(REDIRECTS_MAX));
    }

    static URI redirect(int status, URI from, Optional<String> location) throws IOException {
        if (location.isEmpty() || !Set.of(301, 302, 303, 307, 308).contains(status)) {
            throw new IOException("the host returned HTTP status " + status);
        }
        try {
            URI next = from.resolve(location.get());
            if (location.get().length() <= CsvFiles.URL_MAX
                    && ("https".equals(next.getScheme())
                            || from.getScheme().equals(next.getScheme()))) {
                return next;
            }
        } catch (IllegalArgumentException _) {
            // The error below omits the URL, which can be signed.
        }
        throw new IOException("redirected to an invalid URL, or away from HTTPS");
    }
}
