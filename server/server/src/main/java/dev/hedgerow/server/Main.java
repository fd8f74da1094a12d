package dev.hedgerow.server;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.bolt.BoltServer;
import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.core.access.OneTimeCodes;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.http.HttpServer;
import dev.hedgerow.http.Limits;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.FolderLock;
import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.server.runtime.ConfigurationReader;
import dev.hedgerow.server.runtime.Holds;
import dev.hedgerow.server.runtime.Logs;
import dev.hedgerow.server.runtime.ServerConfiguration;
import dev.hedgerow.server.runtime.ServerFiles;
import dev.hedgerow.server.runtime.ServerTls;
import dev.hedgerow.server.runtime.VolumeStart;
import dev.hedgerow.store.Stores;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;

/**
 * {@code hedgerow up}: runs a server until it is stopped. When the server is ready, it prints a
 * line for scripts: {@code hedgerow: listening on URL}.
 */
public final class Main {
    /** Failures of a member that its next start would repeat. */
    private static final Set<Failure> PERMANENT = Set.of(Failure.CORRUPT, Failure.WRONG_STATE);

    private final ServerConfiguration configuration;
    private final Optional<ManagedStart> managed;
    private final ServerFiles files;
    private final Server server;

    private Main(
            ServerConfiguration configuration,
            Optional<ManagedStart> managed,
            ServerFiles files,
            Server server) {
        this.configuration = configuration;
        this.managed = managed;
        this.files = files;
        this.server = server;
    }

    /** Runs a server with these flags until it is stopped. */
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
            boolean callerRetries =
                    e.failure() == Failure.LOCKED && words.contains(ManagedStart.FLAG);
            System.exit(callerRetries ? FolderLock.EXIT_LOCKED : e.failure().kind().exitCode());
        } catch (RuntimeException | Error e) {
            // Threads of libraries would keep a process alive that serves nothing.
            log().log(Level.ERROR, "hedgerow failed unexpectedly", e);
            System.exit(Failure.INTERNAL.kind().exitCode());
        }
    }

    /**
     * Runs a server. After a failed start, its background threads have ended: one that links a
     * lambda while the exiting JVM writes its class archive crashes JDK 25.
     */
    static void up(List<String> flags, Environment world) {
        // Neither the start nor the first query has to wait for the grammar.
        Task<?> grammar =
                Task.start(world.threads(), "grammar", () -> new Cypher(world).loadGrammar());
        try {
            configureAndRun(flags, world);
        } finally {
            grammar.join();
        }
    }

    private static void configureAndRun(List<String> flags, Environment world) {
        Optional<ManagedStart> managed = ManagedStart.of(flags, System.getenv());
        ServerConfiguration given =
                managed.map(start -> start.configuration(flags))
                        .orElseGet(() -> ConfigurationReader.read(flags, System.getenv()));
        if (!given.cell().isOnVolume()) {
            VolumeStart.refuseInstance(given.data());
            run(given, managed, world);
            return;
        }
        try (var _ = ServerFiles.lock(given.data())) {
            run(
                    VolumeStart.await(given, flags, world, line -> print("hedgerow: " + line)),
                    managed,
                    world);
        }
    }

    /** The first logger opens all jars, for which other threads of the start should not wait. */
    private static System.Logger log() {
        return System.getLogger(Main.class.getName());
    }

    private static void print(String text) {
        System.out.println(text);
        if (System.out.checkError()) {
            throw HedgerowException.of(Failure.INPUT_OUTPUT, "Cannot write to standard output");
        }
    }

    /** Locks the data directory until the process ends, before anything in it changes. */
    private static void run(
            ServerConfiguration configuration,
            Optional<ManagedStart> managed,
            Environment machine) {
        try (var _ = ServerFiles.lock(configuration.data())) {
            var files = new ServerFiles(configuration.data(), Platform.home(System.getenv()));
            files.adjustBallast();
            // Libraries write temporary files there, and a killed process cannot delete them.
            System.setProperty("java.io.tmpdir", files.emptiedScratch().toString());
            Logs.begin(files.logs(), configuration.logging());
            files.reportOpened();
            files.withdraw();
            files.createRegistry();
            // The library is loaded while the HTTP server starts.
            Task<?> library =
                    Task.start(
                            machine.threads(),
                            "library",
                            () -> Stores.loadLibrary(files.libraries()));
            var settings =
                    new Server.Settings(
                            buildVersion(),
                            Limits.DEFAULT,
                            hosts(configuration),
                            managed.map(_ -> configuration.data()));
            try {
                new Main(
                                configuration,
                                managed,
                                files,
                                new Server(configuration, files, settings, machine))
                        .serve(library);
            } finally {
                library.join();
            }
        }
    }

    private void serve(Task<?> library) {
        var stopped = new CountDownLatch(1);
        try {
            var _ = library.await();
            server.start(Main::end);
            // The shutdown hook would turn the exit code of a failure into 0.
            managed.ifPresent(start ->
                    start.rememberModel(configuration.data(), server.runtime().core().queries()));
            configuration.listening().dynamodb().ifPresent(server::openTables);
            configuration.listening().bolt().ifPresent(this::openBolt);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(stopped)));
            server.serve();

        } catch (RuntimeException | Error e) {
            server.http().close();
            throw e;
        }
        String url = configuration.url(server.http().port());
        if (managed.isPresent()) {
            awaitHolds(managed.get(), url);
        } else {
            files.announce(
                    url, server.runtime().cluster(), server.tls().map(ServerTls::certificate));
            printAddresses(url);
        }
        await(stopped);
    }

    private void awaitHolds(ManagedStart start, String url) {
        Environment world = server.environment();
        String welcome = start.welcome(url, server.bolt().map(BoltServer::port), buildVersion());
        var host = new Holds.Host(files.readToken(), welcome, () -> System.exit(0));
        files.announceHolds(url, new Holds(host, world).port());
        // A notebook deletes its directory and opens it again, while the old handle lives.
        // To wake a virtual thread so often would cost several times as much.
        var _ =
                world.threads()
                        .startDedicated(
                                "directory",
                                () -> {
                                    while (true) {
                                        world.clock().sleep(Duration.ofMillis(200));
                                        haltIfLost();
                                    }
                                });
    }

    /** Closing the store would write to the directory that has the path now. */
    private void haltIfLost() {
        if (files.isLost()) {
            System.err.println("hedgerow: the data directory was deleted or moved");
            files.unregister();
            Runtime.getRuntime().halt(Failure.INPUT_OUTPUT.kind().exitCode());
        }
    }

    private void printAddresses(String url) {
        System.out.println("hedgerow: data in " + configuration.data());
        System.out.println(
                "hedgerow: a heap of up to %d MiB; HEDGEROW_HEAP changes it"
                        .formatted(HeapBudget.heap() >> 20));
        System.out.println(
                server.runtime().core().accessTokens().areHere()
                        ? "hedgerow: the administrator's token is in " + files.tokenFile()
                        : "hedgerow: this server belongs to a fleet and accepts the fleet's tokens");
        server.bolt()
                .ifPresent(bolt ->
                        System.out.println(
                                "hedgerow: Bolt at %s://%s:%d, with a token as the password"
                                        .formatted(
                                                configuration.listening().tls().isPresent()
                                                        ? "bolt+s"
                                                        : "bolt",
                                                configuration.bind(),
                                                bolt.port())));
        server.tables()
                .ifPresent(port ->
                        System.out.println(
                                "hedgerow: DynamoDB at %s, %s"
                                        .formatted(
                                                configuration.url(port.port()),
                                                port.unsigned()
                                                        ? "unsigned requests: for tests only"
                                                        : "with access keys from 'hedgerow table key create'")));
        System.out.println("hedgerow: console at " + console(url));
        System.out.println("hedgerow: listening on " + url);
    }

    /** A sign-in link is a credential, so a log gets only the command that creates one. */
    private String console(String url) {
        AccessTokens tokens = server.runtime().core().accessTokens();
        if (!tokens.areHere()) {
            return url;
        }
        if (!Platform.printsToTerminal()) {
            return "%s; for a sign-in link, run: %s"
                    .formatted(url, ShellWords.of("hedgerow console --data", configuration.data()));
        }
        try {
            return "%s/#code=%s (once, within %d minutes)"
                    .formatted(
                            url,
                            tokens.sessions().codes().create(tokens.caller(files.readToken(), "")),
                            OneTimeCodes.VALID.toMinutes());
        } catch (HedgerowException e) {
            // The token in the file can have been revoked.
            log().log(Level.INFO, "cannot create a console sign-in link: {0}", e.getMessage());
            return url;
        }
    }

    /** Ends the process at once: to close the server would need the disk that has failed. */
    private static void end(HedgerowException failure) {
        String message =
                failure.failure() == Failure.UNAUTHENTICATED
                        ? failure.getMessage() + ". This server is exiting"
                        : "%s. This server is exiting; the rest of its cluster continues%s"
                                .formatted(
                                        failure.getMessage(),
                                        PERMANENT.contains(failure.failure())
                                                ? ""
                                                : ". Restart it; if its disk is full, it resumes when space is available");
        log().log(Level.ERROR, message, failure);
        System.err.println("hedgerow: " + message);
        Runtime.getRuntime().halt(failure.failure().kind().exitCode());
    }

    /** The server runs without Bolt if the default port is taken, for example by Neo4j. */
    private void openBolt(ServerConfiguration.Bolt requested) {
        try {
            var _ = server.openBolt(requested, BoltLimits.DEFAULT);
        } catch (HedgerowException e) {
            if (requested.isRequired() || e.failure() != Failure.INVALID_CONFIGURATION) {
                throw e;
            }
            System.out.println("hedgerow: running without Bolt. " + e.getMessage());
        }
    }

    private static Set<String> hosts(ServerConfiguration configuration) {
        var hosts = new HashSet<>(HttpServer.loopbackHosts());
        configuration.cluster().peers().ifPresent(peers -> hosts.add(peers.self().getHost()));
        return configuration.isLoopback() ? hosts : Set.of();
    }

    /** Ends the process with exit code 0. Without it, a JVM that gets a signal exits with 143. */
    private void stop(CountDownLatch stopped) {
        haltIfLost();
        try {
            server.shutDown();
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
            throw HedgerowException.causedBy(
                    e,
                    Failure.CANCELLED,
                    "The server was interrupted and is stopping: start it again");
        }
    }

    /** Returns the version of this build, which is {@code development} outside an archive. */
    private static String buildVersion() {
        String version = Main.class.getPackage().getImplementationVersion();
        return version == null ? "development" : version;
    }
}
