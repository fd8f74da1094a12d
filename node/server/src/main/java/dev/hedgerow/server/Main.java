package dev.hedgerow.server;

import dev.hedgerow.api.NodeStatus;
import dev.hedgerow.api.NodeStatus.Version;
import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.bolt.BoltServer;
import dev.hedgerow.core.Principal;
import dev.hedgerow.http.HttpRoute;
import dev.hedgerow.http.HttpServer;
import dev.hedgerow.http.Limits;
import dev.hedgerow.http.Routes;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.server.bolt.BoltEndpoint;
import dev.hedgerow.server.cell.Gateway;
import dev.hedgerow.server.dynamodb.DynamoDbEndpoint;
import dev.hedgerow.server.mcp.McpRoute;
import dev.hedgerow.server.node.ClusterStart;
import dev.hedgerow.server.node.ConfigurationReader;
import dev.hedgerow.server.node.Holds;
import dev.hedgerow.server.node.Logs;
import dev.hedgerow.server.node.Node;
import dev.hedgerow.server.node.NodeConfiguration;
import dev.hedgerow.server.node.NodeFiles;
import dev.hedgerow.server.node.NodeTls;
import dev.hedgerow.server.node.PeerDiscovery;
import dev.hedgerow.server.node.VolumeStart;
import dev.hedgerow.server.rest.RestContext;
import dev.hedgerow.server.session.BrowserSessions;
import dev.hedgerow.server.status.Liveness;
import dev.hedgerow.server.status.StatusRoutes;
import dev.hedgerow.server.trace.OtlpTracer;
import dev.hedgerow.store.Stores;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * {@code hedgerow up}: runs a node until it is stopped. When the node is ready, it prints a line
 * for scripts: {@code hedgerow: listening on URL}.
 */
public final class Main {
    private static final Limits LIMITS = Limits.DEFAULT;

    /** A member that is further behind reports that it is not ready. */
    private static final Duration LAG_MAX = Duration.ofSeconds(1);

    /** Failures of a member that its next start would repeat. */
    private static final Set<Failure> PERMANENT = Set.of(Failure.CORRUPT, Failure.WRONG_STATE);

    private static final System.Logger LOG = System.getLogger(Main.class.getName());

    private final NodeConfiguration configuration;
    private final Optional<ManagedStart> managed;
    private final Optional<OtlpTracer> tracer;
    private final Environment world;
    private final RestContext restContext;
    private final Gateway gateway;
    private final AtomicReference<Optional<Node>> node = new AtomicReference<>(Optional.empty());
    private final AtomicReference<Optional<DynamoDbEndpoint>> tables =
            new AtomicReference<>(Optional.empty());
    private final AtomicReference<Optional<BoltServer>> bolt =
            new AtomicReference<>(Optional.empty());
    private final Instant startedAt;

    private Main(
            NodeConfiguration configuration, Optional<ManagedStart> managed, Environment machine) {
        this.managed = managed;
        this.configuration = configuration;
        this.tracer =
                configuration
                        .logging()
                        .collector()
                        .map(url ->
                                new OtlpTracer(
                                        url,
                                        configuration.logging().sample(),
                                        buildVersion(),
                                        machine));
        this.world = tracer.isEmpty() ? machine : machine.withTracer(tracer.get());
        this.restContext =
                new RestContext(world, configuration.quotas(), LIMITS.bodies().memoryMax());
        this.gateway = new Gateway(restContext, world);
        this.startedAt = world.clock().instant();
    }

    /** Runs a node with these flags until it is stopped. */
    public static void main(String[] args) {
        List<String> words = List.of(args);
        String command = words.isEmpty() ? "" : words.getFirst();
        List<String> rest = words.isEmpty() ? words : words.subList(1, words.size());
        try {
            if (words.contains("--help")) {
                print(OfflineCommands.help());
                return;
            }
            if (words.contains("--version")) {
                print("hedgerow " + buildVersion());
                return;
            }
            if (command.equals("config")) {
                print(OfflineCommands.config(rest).stripTrailing());
                return;
            }
            if (command.equals("backup")) {
                print(OfflineCommands.backup(rest));
                return;
            }
            if (command.equals("cluster")) {
                print(OfflineCommands.cluster(rest));
                return;
            }
            up(words, Environment.system());
        } catch (HedgerowException e) {
            System.err.println("hedgerow: " + e.getMessage());
            e.violations().stream().skip(1).map(Violation::toString).forEach(System.err::println);
            System.exit(e.failure().kind().exitCode());
        } catch (RuntimeException | Error e) {
            // threads of libraries would keep a process alive that serves nothing
            LOG.log(Level.ERROR, "hedgerow failed unexpectedly", e);
            System.exit(Failure.INTERNAL.kind().exitCode());
        }
    }

    private static void up(List<String> flags, Environment world) {
        Optional<ManagedStart> managed = ManagedStart.of(flags, System.getenv());
        NodeConfiguration given =
                managed.map(start -> start.configuration(flags))
                        .orElseGet(() -> ConfigurationReader.read(flags, System.getenv()));
        if (!given.cell().isOnVolume()) {
            VolumeStart.refuseInstance(given.data());
            new Main(given, managed, world).run();
            return;
        }
        try (var _ = NodeFiles.lock(given.data())) {
            new Main(
                            VolumeStart.await(
                                    given, flags, world, line -> print("hedgerow: " + line)),
                            managed,
                            world)
                    .run();
        }
    }

    private static void print(String text) {
        System.out.println(text);
        if (System.out.checkError()) {
            throw HedgerowException.of(Failure.INPUT_OUTPUT, "The output could not be written");
        }
    }

    /** Locks the data folder until the process ends, before anything in it changes. */
    private void run() {
        try (var _ = NodeFiles.lock(configuration.data())) {
            runLocked();
        }
    }

    private void runLocked() {
        var files = new NodeFiles(configuration.data(), home());
        files.adjustBallast();
        // libraries write temporary files there, and a killed process cannot delete them
        System.setProperty("java.io.tmpdir", files.emptiedScratch().toString());
        Logs.begin(files.logs(), configuration.logging());
        files.reportOpened();
        files.withdraw();
        // the library is loaded while the HTTP server starts
        Task<?> library =
                Task.start(world.threads(), "library", () -> Stores.loadLibrary(files.libraries()));
        var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        Optional<NodeTls> tls = NodeTls.of(configuration, world);
        HttpServer httpServer =
                HttpServer.start(settings(files, tls), routes(meters), world, meters);
        String address = configuration.bind() + ":" + httpServer.port();
        var stopped = new CountDownLatch(1);
        try {
            var _ = library.await();
            ClusterStart.join(configuration, world);
            Node started = Node.start(configuration, address, world);
            started.whenFailed(Main::end);
            node.set(Optional.of(started));
            files.token(started.core().accessTokens());
            tls.ifPresent(certificate -> certificate.start(started, meters));
            tables.set(
                    configuration
                            .listening()
                            .dynamodb()
                            .map(requested -> open(requested, started, tls, meters)));
            bolt.set(
                    configuration
                            .listening()
                            .bolt()
                            .flatMap(requested -> open(requested, started, tls, meters)));
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(() -> stop(httpServer, started, files, stopped)));
            gateway.open(started.core().locator(), started.cellClient(), meters);
            restContext.open(started.core(), started.routes(), started.id());
            started.measure(meters, configuration.data(), world);
            tracer.ifPresent(traces -> traces.measure(meters));
            started.warmUp(world);
        } catch (RuntimeException | Error e) {
            httpServer.close();
            throw e;
        }
        String url = configuration.url(httpServer.port());
        if (managed.isPresent()) {
            awaitHolds(managed.get(), files, url);
        } else {
            files.announce(url, node.get().flatMap(Node::cluster), tls.map(NodeTls::certificate));
            printAddresses(files, url);
        }
        await(stopped);
    }

    private void awaitHolds(ManagedStart start, NodeFiles files, String url) {
        String welcome = start.welcome(url, bolt.get().map(BoltServer::port), buildVersion());
        var host =
                new Holds.Host(
                        files.readToken(),
                        welcome,
                        () -> signInLink(files, url),
                        () -> System.exit(0));
        files.announceHolds(url, new Holds(host, world).port());
        // a notebook deletes its directory and opens it again, while the old handle lives
        var _ =
                world.threads()
                        .start(
                                "directory",
                                () -> {
                                    while (true) {
                                        world.clock().sleep(Duration.ofMillis(200));
                                        haltIfLost(files);
                                    }
                                });
    }

    /** Closing the store would write to the directory that has the path now. */
    private static void haltIfLost(NodeFiles files) {
        if (files.isLost()) {
            System.err.println("hedgerow: the data directory was deleted or moved");
            Runtime.getRuntime().halt(Failure.INPUT_OUTPUT.kind().exitCode());
        }
    }

    private String signInLink(NodeFiles files, String url) {
        Principal administrator =
                node.get().orElseThrow().core().accessTokens().caller(files.readToken(), "");
        return url + "/#code=" + restContext.sessions().code(administrator);
    }

    private void printAddresses(NodeFiles files, String url) {
        System.out.println("hedgerow: data in " + configuration.data());
        System.out.println(
                node.get().orElseThrow().core().accessTokens().areHere()
                        ? "hedgerow: the administrator's token is in " + files.tokenFile()
                        : "hedgerow: this is a cell of a fleet, and accepts its tokens");
        bolt.get()
                .ifPresent(server ->
                        System.out.println(
                                "hedgerow: Bolt at %s://%s:%d, with a token as the password"
                                        .formatted(
                                                configuration.listening().tls().isPresent()
                                                        ? "bolt+s"
                                                        : "bolt",
                                                configuration.bind(),
                                                server.port())));
        tables.get()
                .ifPresent(port ->
                        System.out.println(
                                "hedgerow: DynamoDB at %s, %s"
                                        .formatted(
                                                configuration.url(port.port()),
                                                port.unsigned()
                                                        ? "unsigned requests: for tests only"
                                                        : "for access keys of 'hedgerow table key create'")));
        consoleLink(files, url).ifPresent(System.out::println);
        System.out.println("hedgerow: listening on " + url);
    }

    /** A link that signs the administrator in; empty if the token in the file was revoked. */
    private Optional<String> consoleLink(NodeFiles files, String url) {
        try {
            return Optional.of(
                    "hedgerow: console at %s (once, within %d minutes)"
                            .formatted(
                                    signInLink(files, url),
                                    BrowserSessions.codeValidity().toMinutes()));
        } catch (HedgerowException e) {
            LOG.log(Level.INFO, "no link to the console: {0}", e.getMessage());
            return Optional.empty();
        }
    }

    /** Ends the process at once: to close the node would need the disk that has failed. */
    private static void end(HedgerowException failure) {
        String message =
                failure.failure() == Failure.UNAUTHENTICATED
                        ? failure.getMessage() + ". This node exits"
                        : "%s. This node exits; the rest of its cluster continues%s"
                                .formatted(
                                        failure.getMessage(),
                                        PERMANENT.contains(failure.failure())
                                                ? ""
                                                : ". Start it again; if its disk is full, it continues when space is available");
        LOG.log(Level.ERROR, message, failure);
        System.err.println("hedgerow: " + message);
        Runtime.getRuntime().halt(failure.failure().kind().exitCode());
    }

    private DynamoDbEndpoint open(
            NodeConfiguration.DynamoDb requested,
            Node started,
            Optional<NodeTls> tls,
            PrometheusMeterRegistry meters) {
        return DynamoDbEndpoint.open(
                new DynamoDbEndpoint.Settings(
                        configuration.bind(), requested, tls.map(Function.identity())),
                started.features().tables().tables(),
                started.features().tables().keys(),
                world,
                meters);
    }

    /** Empty if the default port is taken, for example by Neo4j or by another node. */
    private Optional<BoltServer> open(
            NodeConfiguration.Bolt requested,
            Node started,
            Optional<NodeTls> tls,
            PrometheusMeterRegistry meters) {
        var settings =
                new BoltServer.Settings(
                        new InetSocketAddress(configuration.bind(), requested.port()),
                        tls.map(Function.identity()),
                        BoltLimits.DEFAULT,
                        buildVersion(),
                        requested.origins(),
                        Optional.<Supplier<String>>of(
                                        new NodeFiles(configuration.data(), home())::readToken)
                                .filter(_ -> requested.isAnonymous()));
        try {
            return Optional.of(
                    BoltEndpoint.open(
                            settings,
                            started,
                            restContext,
                            LIMITS.bodies().memoryMax(),
                            meters,
                            world));
        } catch (HedgerowException e) {
            if (requested.isRequired() || e.failure() != Failure.INVALID_CONFIGURATION) {
                throw e;
            }
            System.out.println("hedgerow: runs without Bolt. " + e.getMessage());
            return Optional.empty();
        }
    }

    /** The home folder from the environment, as commands find it. */
    private static Path home() {
        return Path.of(System.getenv().getOrDefault("HOME", System.getProperty("user.home", ".")));
    }

    private HttpServer.Settings settings(NodeFiles files, Optional<NodeTls> tls) {
        var hosts = new HashSet<>(HttpServer.loopbackHosts());
        configuration.cluster().peers().ifPresent(peers -> hosts.add(peers.self().getHost()));
        return new HttpServer.Settings(
                new InetSocketAddress(configuration.bind(), configuration.port()),
                files.uploads(),
                configuration.isLoopback() ? hosts : Set.of(),
                LIMITS,
                tls.map(Function.identity()));
    }

    private Routes routes(PrometheusMeterRegistry meters) {
        List<HttpRoute> rest = gateway.routes();
        var routes = new ArrayList<HttpRoute>(rest);
        routes.add(gateway.link());
        routes.addAll(restContext.sessions().redirects());
        routes.addAll(new McpRoute(rest, restContext, buildVersion(), world).routes());
        routes.addAll(
                new StatusRoutes(
                                new Liveness(
                                        world,
                                        () ->
                                                node.get()
                                                        .map(Node::vitals)
                                                        .orElse(Liveness.Vitals.NONE)),
                                this::checks,
                                this::version,
                                meters,
                                world.random())
                        .routes());
        return new Routes(routes);
    }

    private List<NodeStatus.Check> checks() {
        var checks = new ArrayList<NodeStatus.Check>();
        checks.add(
                restContext.isOpen()
                        ? NodeStatus.Check.passed("started")
                        : new NodeStatus.Check("started", false, "the node is starting"));
        if (configuration.listening().dynamodb().isPresent()) {
            checks.add(
                    tables.get().isPresent()
                            ? NodeStatus.Check.passed("dynamodb")
                            : new NodeStatus.Check("dynamodb", false, "the port is not open yet"));
        }
        if (!restContext.isOpen()) {
            PeerDiscovery.check(configuration).ifPresent(checks::add);
        }
        node.get().map(Main::writeCheck).ifPresent(checks::add);
        node.get().flatMap(Node::lag).map(Main::clusterCheck).ifPresent(checks::add);
        return checks;
    }

    private static NodeStatus.Check writeCheck(Node started) {
        return started.writeFailure()
                .map(failure ->
                        new NodeStatus.Check("writes", false, String.valueOf(failure.getMessage())))
                .orElseGet(() -> NodeStatus.Check.passed("writes"));
    }

    private static NodeStatus.Check clusterCheck(Duration lag) {
        return lag.compareTo(LAG_MAX) <= 0
                ? NodeStatus.Check.passed("cluster")
                : new NodeStatus.Check(
                        "cluster",
                        false,
                        "reads wait for %d ms: the node reaches no leader, or is behind; see 'hedgerow cluster status' on another node"
                                .formatted(lag.toMillis()));
    }

    private Version version() {
        return new Version(buildVersion(), Runtime.version().toString(), "RocksDB", startedAt);
    }

    /** Ends the process with exit code 0. Without it, a JVM that gets a signal exits with 143. */
    private void stop(HttpServer httpServer, Node node, NodeFiles files, CountDownLatch stopped) {
        haltIfLost(files);
        try {
            node.stepDown();
            bolt.get().ifPresent(BoltServer::close);
            httpServer.close();
            tables.get().ifPresent(DynamoDbEndpoint::close);
            node.close();
            tracer.ifPresent(OtlpTracer::close);
            files.withdraw();
        } finally {
            stopped.countDown();
        }
        Runtime.getRuntime().halt(0);
    }

    private static void await(CountDownLatch stopped) {
        try {
            stopped.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw HedgerowException.causedBy(e, Failure.CANCELLED, "The node was interrupted");
        }
    }

    /** The version of this build, {@code development} outside an archive. */
    private static String buildVersion() {
        String version = Main.class.getPackage().getImplementationVersion();
        return version == null ? "development" : version;
    }
}
