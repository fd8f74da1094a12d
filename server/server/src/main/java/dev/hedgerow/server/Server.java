package dev.hedgerow.server;

import dev.hedgerow.api.ServerStatus;
import dev.hedgerow.api.ServerStatus.Version;
import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.bolt.BoltServer;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.http.HttpRoute;
import dev.hedgerow.http.HttpServer;
import dev.hedgerow.http.Limits;
import dev.hedgerow.http.Routes;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Heap;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.Queries;
import dev.hedgerow.query.RunningQueries;
import dev.hedgerow.server.bolt.BoltEndpoint;
import dev.hedgerow.server.cell.Gateway;
import dev.hedgerow.server.dynamodb.DynamoDbEndpoint;
import dev.hedgerow.server.mcp.McpRoute;
import dev.hedgerow.server.rest.HeapWatchdog;
import dev.hedgerow.server.rest.RestContext;
import dev.hedgerow.server.runtime.ClusterStart;
import dev.hedgerow.server.runtime.KeptPorts;
import dev.hedgerow.server.runtime.PeerDiscovery;
import dev.hedgerow.server.runtime.ServerConfiguration;
import dev.hedgerow.server.runtime.ServerFiles;
import dev.hedgerow.server.runtime.ServerOption;
import dev.hedgerow.server.runtime.ServerRuntime;
import dev.hedgerow.server.runtime.ServerTls;
import dev.hedgerow.server.status.Liveness;
import dev.hedgerow.server.status.StatusRoutes;
import dev.hedgerow.server.trace.OtlpTracer;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A server with its ports. The constructor opens the HTTP port, so that probes get answers during a
 * long start. {@link #start} then starts the runtime, further ports can be opened, and {@link
 * #serve} admits requests.
 */
public final class Server implements AutoCloseable {
    /** A member that is further behind reports that it is not ready. */
    private static final Duration LAG_MAX = Duration.ofSeconds(1);

    /** How long open transactions can continue during a shutdown. */
    private static final Duration DRAIN_MAX = Duration.ofSeconds(10);

    private final ServerConfiguration configuration;
    private final ServerFiles files;
    private final Settings settings;
    private final Optional<OtlpTracer> tracer;
    private final Environment world;
    private final HeapWatchdog watchdog;
    private final RestContext restContext;
    private final Gateway gateway;
    private final PrometheusMeterRegistry meters =
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final StatusRoutes status;
    private final Optional<ServerTls> tls;
    private final KeptPorts ports;
    private final HttpServer httpServer;
    private volatile Optional<ServerRuntime> runtime = Optional.empty();
    private volatile Optional<DynamoDbEndpoint> tables = Optional.empty();
    private volatile Optional<BoltServer> bolt = Optional.empty();
    private volatile boolean isStopping;

    /**
     * @param hosts the names that a request can have in its {@code Host}; empty allows all
     * @param managed the directory, if programs have opened the server with it
     */
    public record Settings(
            String version, Limits limits, Set<String> hosts, Optional<Path> managed) {}

    public Server(
            ServerConfiguration configuration,
            ServerFiles files,
            Settings settings,
            Environment machine) {
        this.configuration = configuration;
        this.files = files;
        this.settings = settings;
        ServerConfiguration.LogOptions logging = configuration.logging();
        tracer =
                logging.collector()
                        .map(url ->
                                new OtlpTracer(url, logging.sample(), settings.version(), machine));
        world = tracer.isEmpty() ? machine : machine.withTracer(tracer.get());
        watchdog = new HeapWatchdog(Heap.system(), world);
        restContext =
                new RestContext(
                        world,
                        configuration.quotas(),
                        settings.limits().bodies().memoryMax(),
                        watchdog);
        gateway = new Gateway(restContext, world);
        var version =
                new Version(
                        settings.version(),
                        Runtime.version().toString(),
                        "RocksDB",
                        world.clock().instant());
        var liveness =
                new Liveness(
                        world,
                        () -> runtime.map(ServerRuntime::vitals).orElse(Liveness.Vitals.NONE));
        status = new StatusRoutes(liveness, this::checks, () -> version, meters, world.random());
        tls = ServerTls.of(configuration, world);
        ports = new KeptPorts(settings.managed());
        httpServer =
                HttpServer.start(
                        new HttpServer.Settings(
                                new InetSocketAddress(configuration.bind(), configuration.port()),
                                files.uploads(),
                                settings.hosts(),
                                settings.limits(),
                                tls.map(Function.identity())),
                        allRoutes(),
                        world,
                        meters);
    }

    private Routes allRoutes() {
        var routes = new ArrayList<>(routes());
        routes.add(gateway.link());
        routes.addAll(restContext.sessions().redirects());
        routes.addAll(
                new McpRoute(
                                gateway.routes(),
                                restContext,
                                settings.version(),
                                world,
                                settings.managed())
                        .routes());
        return new Routes(routes);
    }

    /** Returns the routes that the OpenAPI document describes. */
    public List<HttpRoute> routes() {
        return Stream.concat(gateway.routes().stream(), status.routes().stream()).toList();
    }

    /**
     * Joins the cluster, if there is one, and starts the runtime.
     *
     * @param end see {@link ServerRuntime#whenFailed}
     */
    public void start(Consumer<HedgerowException> end) {
        ClusterStart.join(configuration, world);
        ServerRuntime started =
                ServerRuntime.start(
                        configuration,
                        configuration.bind() + ":" + httpServer.port(),
                        settings.managed().isPresent(),
                        world);
        started.whenFailed(end);
        if (settings.managed().isPresent()) {
            // Whoever has listened at an earlier port can have read a browser's session.
            started.core().accessTokens().sessions().endAll();
        }
        runtime = Optional.of(started);
        files.token(started.core().accessTokens());
        tls.ifPresent(certificate -> certificate.start(started, meters));
    }

    void openTables(ServerConfiguration.DynamoDb requested) {
        var endpoint =
                DynamoDbEndpoint.open(
                        new DynamoDbEndpoint.Settings(
                                configuration.bind(), requested, tls.map(Function.identity())),
                        runtime().features().tables().tables(),
                        runtime().features().tables().keys(),
                        world,
                        meters);
        tables = Optional.of(endpoint);
    }

    public BoltServer openBolt(ServerConfiguration.Bolt requested, BoltLimits limits) {
        BoltServer server =
                BoltEndpoint.open(
                        new BoltServer.Settings(
                                ports.choose(
                                        ServerOption.BOLT_PORT,
                                        configuration.bind(),
                                        requested.port()),
                                tls.map(Function.identity()),
                                limits,
                                settings.version(),
                                requested.origins(),
                                Optional.<Supplier<String>>of(files::readToken)
                                        .filter(_ -> requested.isAnonymous())),
                        runtime(),
                        restContext,
                        httpServer.memory(),
                        meters,
                        world);
        bolt = Optional.of(server);
        ports.keep(ServerOption.BOLT_PORT, server.port());
        return server;
    }

    /** Admits requests to the started runtime, and registers its metrics. */
    public void serve() {
        serve(runtime().routes());
    }

    /** Like {@link #serve()}, with the given routes. */
    public void serve(List<Route> routes) {
        gateway.open(runtime().core().locator(), runtime().cellClient(), meters);
        restContext.open(runtime().core(), routes);
        Queries queries = runtime().core().engine().queries();
        RunningQueries statements = queries.running();
        watchdog.start(
                List.of(
                        new HeapWatchdog.Work(statements::owners, statements::cancelAll),
                        new HeapWatchdog.Work(httpServer::owners, httpServer::shed)),
                queries::clearChunkCache);
        FunctionCounter.builder(
                        "hedgerow.heap.cancellations", watchdog, HeapWatchdog::cancellations)
                .description("Times that a nearly full heap has cancelled the requests of a caller")
                .register(meters);
        runtime().measure(meters, configuration.data(), world);
        tracer.ifPresent(traces -> traces.measure(meters));
    }

    private List<ServerStatus.Check> checks() {
        var checks = new ArrayList<ServerStatus.Check>();
        checks.add(
                restContext.isOpen()
                        ? ServerStatus.Check.passed("started")
                        : new ServerStatus.Check("started", false, "the server is starting"));
        if (isStopping) {
            checks.add(new ServerStatus.Check("shutdown", false, "the server is shutting down"));
        }
        if (configuration.listening().dynamodb().isPresent()) {
            checks.add(
                    tables.isPresent()
                            ? ServerStatus.Check.passed("dynamodb")
                            : new ServerStatus.Check(
                                    "dynamodb", false, "the port is not open yet"));
        }
        if (!restContext.isOpen()) {
            PeerDiscovery.check(configuration).ifPresent(checks::add);
        }
        runtime.map(Server::writeCheck).ifPresent(checks::add);
        runtime.flatMap(ServerRuntime::lag).map(Server::clusterCheck).ifPresent(checks::add);
        return checks;
    }

    private static ServerStatus.Check writeCheck(ServerRuntime started) {
        return started.writeFailure()
                .map(failure ->
                        new ServerStatus.Check(
                                "writes", false, String.valueOf(failure.getMessage())))
                .orElseGet(() -> ServerStatus.Check.passed("writes"));
    }

    private static ServerStatus.Check clusterCheck(Duration lag) {
        return lag.compareTo(LAG_MAX) <= 0
                ? ServerStatus.Check.passed("cluster")
                : new ServerStatus.Check(
                        "cluster",
                        false,
                        "reads are delayed by %d ms: the server cannot reach a leader, or is lagging; run 'hedgerow cluster status' on another server"
                                .formatted(lag.toMillis()));
    }

    /** Returns the runtime. {@link #start} must have succeeded. */
    public ServerRuntime runtime() {
        return runtime.orElseThrow();
    }

    /** Returns the machine's environment with the configured tracer. */
    public Environment environment() {
        return world;
    }

    public HttpServer http() {
        return httpServer;
    }

    public Optional<ServerTls> tls() {
        return tls;
    }

    public PrometheusMeterRegistry meters() {
        return meters;
    }

    Optional<BoltServer> bolt() {
        return bolt;
    }

    Optional<DynamoDbEndpoint> tables() {
        return tables;
    }

    public void closeBolt() {
        bolt.ifPresent(BoltServer::close);
        bolt = Optional.empty();
    }

    /**
     * Shuts down gracefully: fails the readiness probe, serves until load balancers have noticed,
     * lets open transactions finish, hands over the leadership, and closes.
     *
     * <p>The HTTP port closes last. A transaction over HTTP has no connection of its own, and other
     * cells forward Bolt through that port.
     */
    public void shutDown() {
        Clock clock = world.clock();
        isStopping = true;
        bolt.ifPresent(BoltServer::withdraw);
        clock.sleep(configuration.listening().shutdownDelay());
        // A managed server stops after its programs have left, so nobody would commit.
        Deadline deadline =
                clock.deadline(settings.managed().isPresent() ? Duration.ZERO : DRAIN_MAX);
        bolt.ifPresent(BoltServer::stopAccepting);
        runtime().core().leasedTransactions().drain(deadline.left(clock));
        while (!bolt.map(BoltServer::isDrained).orElse(true) && !deadline.passed(clock)) {
            clock.sleep(Duration.ofMillis(10));
        }
        runtime().stepDown();
        close();
    }

    /** Closes the ports, and then the runtime. */
    @Override
    public void close() {
        watchdog.close();
        closeBolt();
        tls.ifPresent(ServerTls::close);
        httpServer.close();
        tables.ifPresent(DynamoDbEndpoint::close);
        runtime.ifPresent(ServerRuntime::close);
        tracer.ifPresent(OtlpTracer::close);
    }
}
