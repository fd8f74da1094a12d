package dev.hedgerow.http;

import dev.hedgerow.kernel.AdmissionControl;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.eclipse.jetty.http.HttpCompliance;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.DetectorConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** HTTP/1.1 server. Each call runs on a virtual thread. */
public final class HttpServer implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(HttpServer.class.getName());

    /** Besides one selector for each CPU. */
    private static final int JETTY_THREADS = 7;

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final Server server;
    private final ServerConnector connector;
    private final AdmissionControl admissionControl;
    private final ConnectionTracker connections;
    private final Quota memory;
    private final Limits limits;
    private final Clock clock;

    private HttpServer(
            Server server,
            ServerConnector connector,
            AdmissionControl admissionControl,
            ConnectionTracker connections,
            Quota memory,
            Limits limits,
            Clock clock) {
        this.server = server;
        this.connector = connector;
        this.admissionControl = admissionControl;
        this.connections = connections;
        this.memory = memory;
        this.limits = limits;
        this.clock = clock;
    }

    /**
     * Listen address and limits.
     *
     * @param address port 0 selects a free port
     * @param folder for the files of forms while they are read
     * @param hosts the allowed host names of requests, without port; any if empty. This protects
     *     against web pages whose host name resolves to this machine.
     * @param tls for each new connection; empty for connections in clear text
     */
    public record Settings(
            InetSocketAddress address,
            Path folder,
            Set<String> hosts,
            Limits limits,
            Optional<Supplier<SSLContext>> tls) {
        public Settings {
            hosts = Set.copyOf(hosts);
        }

        public Settings(InetSocketAddress address, Path folder, Set<String> hosts, Limits limits) {
            this(address, folder, hosts, limits, Optional.empty());
        }
    }

    /** Starts to listen. Fails with {@code invalid_configuration} if the port is in use. */
    public static HttpServer start(
            Settings settings, Routes routes, Environment environment, MeterRegistry meters) {
        Limits limits = settings.limits();
        int selectors = Runtime.getRuntime().availableProcessors();
        QueuedThreadPool threads = new QueuedThreadPool(selectors + JETTY_THREADS, 2);
        threads.setName("http");
        Server server = new Server(threads);
        HttpConfiguration http = new HttpConfiguration();
        http.setRequestHeaderSize(limits.headerBytesMax());
        http.setSendServerVersion(false);
        http.setSendDateHeader(true);
        http.setHttpCompliance(HttpCompliance.RFC9110);
        // a key in a path can contain an encoded slash, so segments are decoded separately
        http.setUriCompliance(
                UriCompliance.DEFAULT.with(
                        "hedgerow",
                        UriCompliance.Violation.AMBIGUOUS_PATH_SEPARATOR,
                        UriCompliance.Violation.AMBIGUOUS_PATH_ENCODING,
                        UriCompliance.Violation.AMBIGUOUS_EMPTY_SEGMENT));
        ServerConnector connector =
                new ServerConnector(server, 1, selectors, protocols(http, settings.tls()));
        connector.setHost(settings.address().getHostString());
        connector.setPort(settings.address().getPort());
        connector.setIdleTimeout(limits.timeouts().idle().toMillis());
        connector.setAcceptQueueSize(1024);
        server.setConnectors(new ServerConnector[] {connector});
        AdmissionControl admissionControl =
                new AdmissionControl(environment.clock(), limits.callsMax());
        var connections = new ConnectionTracker(limits, environment);
        connector.addBean(connections);
        var handler =
                new JettyHandler(
                        settings, routes, environment, admissionControl, connections, meters);
        server.setHandler(handler);
        server.setErrorHandler(new ProtocolErrors());
        server.setStopTimeout(0);
        var httpServer =
                new HttpServer(
                        server,
                        connector,
                        admissionControl,
                        connections,
                        handler.memory(),
                        limits,
                        environment.clock());
        httpServer.start(settings.address());
        return httpServer;
    }

    /** The memory for the bodies and responses of all requests, which other ports share. */
    public Quota memory() {
        return memory;
    }

    private static ConnectionFactory[] protocols(
            HttpConfiguration http, Optional<Supplier<SSLContext>> tls) {
        var clearText = new HttpConnectionFactory(http);
        if (tls.isEmpty()) {
            return new ConnectionFactory[] {clearText};
        }
        var ssl =
                new SslConnectionFactory(
                        new CurrentContext(tls.get()), HttpVersion.HTTP_1_1.asString());
        // it compares the host of a request with the certificate, which fails for addresses
        ssl.setEnsureSecureRequestCustomizer(false);
        // requests without TLS get an answer that says so
        return new ConnectionFactory[] {new DetectorConnectionFactory(ssl), clearText};
    }

    /** Asks for the settings of each connection, because the certificate can change. */
    private static final class CurrentContext extends SslContextFactory.Server {
        private final Supplier<SSLContext> current;

        CurrentContext(Supplier<SSLContext> current) {
            this.current = current;
            setSslContext(current.get());
            setIncludeProtocols("TLSv1.3", "TLSv1.2");
        }

        @Override
        public SSLEngine newSSLEngine(InetSocketAddress client) {
            SSLEngine engine = current.get().createSSLEngine();
            customize(engine);
            return engine;
        }
    }

    private void start(InetSocketAddress address) {
        try {
            server.start();
        } catch (IOException e) {
            stop();
            throw HedgerowException.causedBy(
                    e,
                    Failure.INVALID_CONFIGURATION,
                    "Cannot listen at %s:%d (%s): choose another port with --port, or 0 for any free port"
                            .formatted(address.getHostString(), address.getPort(), cause(e)));
        } catch (Exception e) {
            stop();
            throw HedgerowException.causedBy(
                    e, Failure.INTERNAL, "The HTTP server did not start: " + e);
        }
    }

    private static String cause(IOException e) {
        Throwable cause = e.getCause() == null ? e : e.getCause();
        return String.valueOf(cause.getMessage());
    }

    /** The port that it listens on. */
    public int port() {
        return connector.getLocalPort();
    }

    /** The number of running calls. */
    public int running() {
        return admissionControl.running();
    }

    /** The account of each running call. */
    public List<String> owners() {
        return connections.owners();
    }

    /** See {@link dev.hedgerow.core.route.RunningRequest#shed}. */
    public void shed(String owner, HedgerowException reason) {
        connections.shed(owner, reason);
    }

    /**
     * Rejects new calls, waits for the running ones until the end of the grace period, and stops to
     * listen.
     */
    @Override
    public void close() {
        int left = admissionControl.drain(limits.timeouts().grace());
        if (left > 0) {
            LOG.log(
                    Level.WARNING,
                    "%s requests did not finish within %s and were aborted"
                            .formatted(left, limits.timeouts().grace()));
        }
        stop();
    }

    private void stop() {
        try {
            connector.close();
            connections.close();
            awaitEmptySelectors();
            server.stop();
        } catch (Exception e) {
            LOG.log(Level.WARNING, "the HTTP server did not stop cleanly", e);
        }
    }

    /**
     * Leaves no connection for Jetty to close when it stops. Jetty 12.1 then cancels the write in
     * progress, and waits without end if that write has just failed: {@code SendCallback.cancel}.
     */
    private void awaitEmptySelectors() {
        var selectors = connector.getSelectorManager().getBeans(ManagedSelector.class);
        Deadline deadline = clock.deadline(CLOSE_TIMEOUT);
        while (selectors.stream().anyMatch(selector -> selector.getTotalKeys() > 0)
                && !Thread.currentThread().isInterrupted()
                && !deadline.passed(clock)) {
            clock.sleep(Duration.ofMillis(1));
        }
    }

    /** The host names that requests to a server on the loopback address can use. */
    public static Set<String> loopbackHosts() {
        return Set.copyOf(List.of("localhost", "127.0.0.1", "[::1]"));
    }
}
