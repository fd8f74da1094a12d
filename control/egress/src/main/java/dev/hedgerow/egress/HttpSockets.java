package dev.hedgerow.egress;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * HTTP connections to allowed hosts. The JDK's client cannot connect to an address that was checked
 * before.
 */
public final class HttpSockets {
    private static final int CONNECT_MILLIS = 5_000;

    private HttpSockets() {}

    /** See {@link AllowedHosts#resolve}. */
    public static InetSocketAddress resolve(URI url, AllowedHosts hosts)
            throws UnknownHostException {
        return hosts.resolve(
                url.getHost(), url.getPort(), url.getScheme().equals("https") ? 443 : 80);
    }

    /**
     * Connects a new socket, and returns it or, for HTTPS, a verified TLS socket on top of it.
     * Closing either ends the connection.
     */
    public static Socket connect(Socket socket, URI url, AllowedHosts hosts) throws IOException {
        InetSocketAddress address = resolve(url, hosts);
        socket.connect(address, CONNECT_MILLIS);
        if (!url.getScheme().equals("https")) {
            return socket;
        }
        var secure =
                (SSLSocket)
                        ((SSLSocketFactory) SSLSocketFactory.getDefault())
                                .createSocket(socket, url.getHost(), address.getPort(), true);
        SSLParameters parameters = secure.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secure.setSSLParameters(parameters);
        secure.setSoTimeout(CONNECT_MILLIS);
        secure.startHandshake();
        secure.setSoTimeout(0);
        return secure;
    }

    /** The request line and the headers, each given as {@code Name: value}. */
    public static byte[] head(String method, URI url, String version, String... headers) {
        URI ascii = URI.create(url.toASCIIString());
        String target =
                (ascii.getRawPath().isEmpty() ? "/" : ascii.getRawPath())
                        + (ascii.getRawQuery() == null ? "" : "?" + ascii.getRawQuery());
        return "%s %s HTTP/%s\r\nHost: %s\r\nUser-Agent: Hedgerow\r\n%s\r\n\r\n"
                .formatted(
                        method,
                        target,
                        version,
                        ascii.getRawAuthority(),
                        String.join("\r\n", headers))
                .getBytes(StandardCharsets.US_ASCII);
    }
}
