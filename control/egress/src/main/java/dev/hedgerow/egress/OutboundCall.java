package dev.hedgerow.egress;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.ResourceAccount;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.MalformedChunkCodingException;
import org.apache.hc.core5.http.NoHttpResponseException;
import org.apache.hc.core5.http.TruncatedChunkException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParserFactory;
import org.apache.hc.core5.http.impl.io.SocketHolder;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.message.BasicClassicHttpResponse;
import org.apache.hc.core5.http.message.MessageSupport;

/**
 * One HTTP/1.1 request (RFC 9112) to an allowed host, on a connection of its own.
 *
 * <p>The call connects to the address that {@link AllowedHosts} has checked, and Apache HttpCore
 * writes and parses the messages on that socket. There is no proxy, redirect, retry, cookie,
 * decompression or logging. No error quotes the URL or the response. One thread uses a call, and
 * any thread can close it.
 */
public final class OutboundCall implements Closeable {
    private static final int CONNECT_MILLIS = 5_000;
    private static final int POLL_MILLIS = 200;
    private static final String INCOMPLETE =
            "the connection ended before the response was complete";

    /** The most bytes in a row that are not body: heads, chunk extensions and trailers. */
    private static final int FRAMING_MAX = 64 << 10;

    /** {@link #FRAMING_MAX} replaces the library's limits, which reject a long signed URL. */
    private static final Http1Config PARSING =
            Http1Config.custom().setMaxLineLength(-1).setMaxHeaderCount(-1).build();

    private final AllowedHosts hosts;
    private final ResourceAccount account;
    private final Socket socket = new Socket();
    private final Connection connection = new Connection();
    private ClassicHttpResponse response = new BasicClassicHttpResponse(500);
    private long framingBytes;
    private boolean endsWithConnection;
    private volatile boolean hasTimedOut;

    /**
     * Creates a call for a query. While the call waits, the query releases its slot, and the
     * account's checkpoints enforce its deadline.
     */
    public OutboundCall(AllowedHosts hosts, ResourceAccount account) {
        this.hosts = hosts;
        this.account = account;
    }

    /** Creates a call that fails if it has not ended after the timeout. */
    public static OutboundCall within(
            Duration timeout, AllowedHosts hosts, Environment environment) {
        ResourceAccount.current().pause();
        var call = new OutboundCall(hosts, ResourceAccount.UNLIMITED);
        // A read timeout would not limit a peer that reads or sends one byte at a time.
        var _ =
                environment
                        .threads()
                        .start(
                                "http-timeout",
                                () -> {
                                    try (call) {
                                        environment.clock().sleep(timeout);
                                        call.hasTimedOut = true;
                                    }
                                });
        return call;
    }

    /**
     * Sends the request, and returns the status of the final response. It can be called once.
     *
     * @param url an absolute URL with the scheme {@code http} or {@code https}
     * @throws dev.hedgerow.kernel.HedgerowException FORBIDDEN; the failures of the account
     */
    public int send(String method, URI url, Map<String, String> headers, byte[] body)
            throws IOException {
        ClassicHttpRequest request = request(method, url, headers, body);
        return explained(() -> {
            var _ = offCpu(() -> transmit(url, request));
            do {
                response = connection.receiveResponseHeader();
            } while (response.getCode() < 200);
            return response.getCode();
        });
    }

    private static ClassicHttpRequest request(
            String method, URI url, Map<String, String> headers, byte[] body) {
        URI ascii = URI.create(url.toASCIIString());
        String target =
                (ascii.getRawPath().isEmpty() ? "/" : ascii.getRawPath())
                        + (ascii.getRawQuery() == null ? "" : "?" + ascii.getRawQuery());
        var request = new BasicClassicHttpRequest(method, null, null, target);
        request.addHeader("Host", ascii.getRawAuthority());
        request.addHeader("User-Agent", "Hedgerow");
        request.addHeader("Connection", "close");
        request.addHeader("Accept-Encoding", "identity");
        headers.forEach(request::addHeader);
        if (!method.equals("GET")) {
            request.addHeader("Content-Length", body.length);
            request.setEntity(new ByteArrayEntity(body, null));
        }
        return request;
    }

    private int transmit(URI url, ClassicHttpRequest request) throws IOException, HttpException {
        InetSocketAddress address = hosts.resolve(url);
        socket.connect(address, CONNECT_MILLIS);
        connection.open(
                url.getScheme().equals("https")
                        ? secured(url.getHost(), address.getPort())
                        : socket);
        socket.setSoTimeout(POLL_MILLIS);
        connection.sendRequestHeader(request);
        if (request.getEntity() != null) {
            connection.sendRequestEntity(request);
        }
        connection.flush();
        return 0;
    }

    /** Starts TLS, and verifies the certificate against the name and not the address. */
    private Socket secured(String host, int port) throws IOException {
        var secure =
                (SSLSocket)
                        ((SSLSocketFactory) SSLSocketFactory.getDefault())
                                .createSocket(socket, host, port, true);
        SSLParameters parameters = secure.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secure.setSSLParameters(parameters);
        secure.setSoTimeout(CONNECT_MILLIS);
        secure.startHandshake();
        return secure;
    }

    /** Returns a header of the response. */
    public Optional<String> header(String name) {
        return Optional.ofNullable(response.getFirstHeader(name)).map(Header::getValue);
    }

    /**
     * Returns the body of the response, whose size the caller must bound. It can be called once.
     * Closing the stream closes the call, and does not read the remaining bytes.
     */
    public InputStream body() throws IOException {
        if (!header("Content-Encoding").orElse("identity").equals("identity")) {
            throw new IOException("the response has an unsupported content encoding");
        }
        if (!MessageSupport.canResponseHaveBody(response)) {
            return InputStream.nullInputStream();
        }
        var _ =
                explained(() -> {
                    connection.receiveResponseEntity(response);
                    return 0;
                });
        endsWithConnection =
                header("Content-Length").or(() -> header("Transfer-Encoding")).isEmpty();
        InputStream content = response.getEntity().getContent();
        return new Stream() {
            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int count = explained(() -> content.read(buffer, offset, length));
                framingBytes = 0;
                return count;
            }
        };
    }

    /** Reads from the socket. The parser above never sees a timeout. */
    private int receive(InputStream input, byte[] buffer, int offset, int length)
            throws IOException {
        if (framingBytes > FRAMING_MAX) {
            throw new IOException("the headers of the response are too long");
        }
        while (true) {
            account.checkpoint();
            try {
                int count =
                        input.available() > 0
                                ? input.read(buffer, offset, length)
                                : offCpu(() -> input.read(buffer, offset, length));
                if (count < 0 && !endsWithConnection) {
                    // The library takes the end of the stream for that of a line, or of the head.
                    throw new EOFException(INCOMPLETE);
                }
                framingBytes += count;
                return count;
            } catch (SocketTimeoutException _) {
                // The checkpoint decides whether to wait longer.
            }
        }
    }

    private interface Step {
        int run() throws IOException, HttpException;
    }

    /** Replaces the messages of the library, which quote what the peer has sent. */
    private int explained(Step step) throws IOException {
        try {
            return step.run();
        } catch (NoHttpResponseException | ConnectionClosedException | TruncatedChunkException _) {
            throw new EOFException(INCOMPLETE);
        } catch (HttpException | MalformedChunkCodingException | IllegalArgumentException _) {
            throw new IOException("the response is not HTTP");
        } catch (IOException e) {
            throw hasTimedOut ? new IOException("the response is too slow", e) : e;
        }
    }

    /** An exception that left {@code offCpu} would leave the query without its slot. */
    private int offCpu(Step step) throws IOException {
        Object outcome =
                account.offCpu(() -> {
                    try {
                        return explained(step);
                    } catch (IOException e) {
                        return e;
                    }
                });
        if (outcome instanceof IOException failure) {
            throw failure;
        }
        return (Integer) outcome;
    }

    /** Closes the TCP socket. Closing the TLS socket above it could wait for the peer. */
    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException _) {
            // The call has its outcome already.
        }
    }

    private abstract class Stream extends InputStream {
        @Override
        public abstract int read(byte[] buffer, int offset, int length) throws IOException;

        @Override
        public int read() throws IOException {
            var one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public void close() {
            OutboundCall.this.close();
        }
    }

    /** The library's connection, which reads through {@link #receive}. */
    private final class Connection extends DefaultBHttpClientConnection {
        Connection() {
            super(
                    PARSING,
                    null,
                    null,
                    null,
                    null,
                    null,
                    new DefaultHttpResponseParserFactory(PARSING));
        }

        void open(Socket connected) throws IOException {
            bind(
                    new SocketHolder(connected) {
                        @Override
                        protected InputStream getInputStream(Socket of) throws IOException {
                            InputStream input = of.getInputStream();
                            return new Stream() {
                                @Override
                                public int read(byte[] buffer, int offset, int length)
                                        throws IOException {
                                    return receive(input, buffer, offset, length);
                                }
                            };
                        }
                    });
        }
    }
}
