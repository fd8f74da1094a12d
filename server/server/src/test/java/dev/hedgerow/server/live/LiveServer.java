package dev.hedgerow.server.live;

import static dev.hedgerow.access.AccessControl.Settings.PASSWORD_ITERATIONS;
import static dev.hedgerow.graph.LoadRequest.Limits.BULK_ROWS;
import static dev.hedgerow.graph.LoadRequest.Limits.TRANSACTION_BYTES;

import dev.hedgerow.access.AccessControl;
import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.cluster.ClusterSetup;
import dev.hedgerow.core.access.Quotas;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.embeddings.ModelSettings;
import dev.hedgerow.http.HttpRoute;
import dev.hedgerow.http.Limits;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.server.Server;
import dev.hedgerow.server.runtime.ClusterStart;
import dev.hedgerow.server.runtime.ConfigurationReader;
import dev.hedgerow.server.runtime.ServerConfiguration;
import dev.hedgerow.server.runtime.ServerConfiguration.CertificateFiles;
import dev.hedgerow.server.runtime.ServerConfiguration.ClusterOptions;
import dev.hedgerow.server.runtime.ServerConfiguration.TlsOptions;
import dev.hedgerow.server.runtime.ServerFiles;
import dev.hedgerow.server.runtime.ServerRuntime;
import dev.hedgerow.server.runtime.ServerTls;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.StoreOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A server in this process on a free port. The same directory gives the same server again. */
public final class LiveServer implements AutoCloseable {
    public static final JsonMapper JSON = new JsonMapper();

    static {
        // As bin/hedgerow does. With one carrier for each query slot, long queries starve all other
        // virtual threads: a carrier stays with the queue into which its thread has yielded.
        ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class)
                .setParallelism(Runtime.getRuntime().availableProcessors() + 6);
    }

    public static final String TOWNS =
            """
            node Town {
                @key(code)
                code: String
                people: I64?
            }
            edge Road: Town -> Town { km: F64? }
            """;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Server server;
    private final Environment environment;
    private final Path data;
    private final ServerRuntime runtime;
    private final String token;
    private final List<LiveServer> cells = new ArrayList<>();

    public LiveServer(Path folder) throws IOException {
        this(folder, Limits.DEFAULT);
    }

    public LiveServer(Path folder, Limits limits) throws IOException {
        this(folder, limits, Quotas.DEFAULT);
    }

    /** The only server of a cluster. */
    public static LiveServer inCluster(Path folder) throws IOException {
        return new LiveServer(folder, Limits.DEFAULT, Quotas.DEFAULT, IN_CLUSTER);
    }

    /** A server that joins the cluster of another one. */
    public static LiveServer joining(Path folder, LiveServer member) throws IOException {
        return new LiveServer(
                folder,
                Limits.DEFAULT,
                Quotas.DEFAULT,
                new Mode(invitation(folder, member), false, Optional.empty()));
    }

    private static ClusterOptions invitation(Path folder, LiveServer member) throws IOException {
        String token = member.post("/v1/cluster/tokens", Map.of()).text("token");
        if (!member.runtime.core().accessTokens().areHere()) {
            Files.writeString(
                    Files.createDirectories(folder.resolve("data")).resolve("token"), member.token);
        }
        return new ClusterOptions(
                ClusterOptions.ALONE.address(),
                ClusterOptions.ALONE.logBytes(),
                Optional.of(new ServerConfiguration.Join(member.url(""), token)));
    }

    /**
     * What the servers of {@link #start} have in common.
     *
     * @param flags as in {@link #withFlags}
     * @param readCacheBytes 0 turns the caches of tokens, names and branches off
     */
    public record Setup(
            Environment machine, Quotas quotas, List<String> flags, long readCacheBytes) {}

    /** Starts one server that runs alone, or several that form a cluster. */
    public static List<LiveServer> start(Path folder, int count, Setup setup) throws IOException {
        var tuning =
                new Tuning(BULK_ROWS, TRANSACTION_BYTES, 1, route -> route, setup.readCacheBytes());
        var all = new ArrayList<LiveServer>();
        for (int i = 0; i < count; i++) {
            Path own = folder.resolve(String.valueOf(i));
            ClusterOptions cluster =
                    i == 0 ? ClusterOptions.ALONE : invitation(own, all.getFirst());
            var mode =
                    new Mode(
                            cluster,
                            i == 0 && count > 1,
                            Optional.empty(),
                            List.of(),
                            setup.flags(),
                            tuning);
            all.add(new LiveServer(own, Limits.DEFAULT, setup.quotas(), mode, setup.machine()));
        }
        return all;
    }

    /** The only server of a cluster, whose port uses TLS. */
    public static LiveServer withTls(Path folder) throws IOException {
        return withTls(folder, Optional.empty());
    }

    /**
     * @param files a certificate; that of a cluster if empty
     */
    public static LiveServer withTls(Path folder, Optional<CertificateFiles> files)
            throws IOException {
        var tls = new TlsOptions(files, List.of("node.example"));
        return new LiveServer(
                folder,
                Limits.DEFAULT,
                Quotas.DEFAULT,
                new Mode(ClusterOptions.ALONE, files.isEmpty(), Optional.of(tls)));
    }

    private static final Mode ALONE = new Mode(ClusterOptions.ALONE, false, Optional.empty());
    private static final Mode IN_CLUSTER = new Mode(ClusterOptions.ALONE, true, Optional.empty());

    /** The parameters of a server that have no flag. */
    private record Tuning(
            int bulkRows,
            long transactionBytes,
            int passwordIterations,
            UnaryOperator<Route> routes,
            long readCacheBytes) {
        Tuning(
                int bulkRows,
                long transactionBytes,
                int passwordIterations,
                UnaryOperator<Route> routes) {
            this(
                    bulkRows,
                    transactionBytes,
                    passwordIterations,
                    routes,
                    StoreOptions.Memory.DEFAULT.derived());
        }

        Tuning(int bulkRows, long transactionBytes, int passwordIterations) {
            this(bulkRows, transactionBytes, passwordIterations, route -> route);
        }

        /** As in production, except for passwords: a real hash takes seconds without C2. */
        static final Tuning DEFAULT = new Tuning(BULK_ROWS, TRANSACTION_BYTES, 1);
    }

    /**
     * How the server starts.
     *
     * @param founds whether it is the first server of a cluster
     */
    private record Mode(
            ClusterOptions cluster,
            boolean founds,
            Optional<TlsOptions> tls,
            List<String> models,
            List<String> flags,
            Tuning tuning) {
        Mode(
                ClusterOptions cluster,
                boolean founds,
                Optional<TlsOptions> tls,
                List<String> models,
                List<String> flags) {
            this(cluster, founds, tls, models, flags, Tuning.DEFAULT);
        }

        Mode(
                ClusterOptions cluster,
                boolean founds,
                Optional<TlsOptions> tls,
                List<String> models) {
            this(cluster, founds, tls, models, List.of());
        }

        Mode(ClusterOptions cluster, boolean founds, Optional<TlsOptions> tls) {
            this(cluster, founds, tls, List.of());
        }
    }

    /**
     * A server that may reach what these flags allow, or with the settings of a cell, or embedding
     * models. Other flags have no effect.
     */
    public static LiveServer withFlags(Path folder, List<String> flags) throws IOException {
        return new LiveServer(
                folder,
                Limits.DEFAULT,
                Quotas.DEFAULT,
                new Mode(ClusterOptions.ALONE, false, Optional.empty(), List.of(), flags));
    }

    /**
     * Creates a cell, and returns the flags of its first server. The test's requests to it use the
     * token of this one.
     */
    public List<String> invited(Path folder, Map<String, String> cell, String... flags)
            throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("data")).resolve("token"), token);
        return Stream.concat(
                        Stream.of("--cell-token", post("/v1/cells", cell).text("token")),
                        Stream.of(flags))
                .toList();
    }

    /** The only server of a cluster, with flags as in {@link #withFlags}. */
    public static LiveServer inCluster(Path folder, boolean usesTls, List<String> flags)
            throws IOException {
        var tls = Optional.of(new TlsOptions(Optional.empty(), List.of())).filter(_ -> usesTls);
        return new LiveServer(
                folder,
                Limits.DEFAULT,
                Quotas.DEFAULT,
                new Mode(ClusterOptions.ALONE, true, tls, List.of(), flags));
    }

    /** As {@link #withFlags}, with the bulk paths for every write of two or more rows. */
    public static LiveServer withBulkPaths(Path folder, List<String> flags) throws IOException {
        return alone(folder, flags, new Tuning(2, TRANSACTION_BYTES, 1));
    }

    /** A server whose loads and merges of more than 64 KiB are bulk loads. */
    public static LiveServer withSmallTransactions(Path folder) throws IOException {
        return alone(folder, List.of(), new Tuning(BULK_ROWS, 64 << 10, 1));
    }

    /** As {@link #withFlags}, with password hashes that cost as much as in production. */
    public static LiveServer withSlowHashes(Path folder, List<String> flags) throws IOException {
        return alone(folder, flags, new Tuning(BULK_ROWS, TRANSACTION_BYTES, PASSWORD_ITERATIONS));
    }

    /** A server whose routes have other declarations. */
    public static LiveServer withRoutes(Path folder, UnaryOperator<Route> routes)
            throws IOException {
        return alone(folder, List.of(), new Tuning(BULK_ROWS, TRANSACTION_BYTES, 1, routes));
    }

    private static LiveServer alone(Path folder, List<String> flags, Tuning tuning)
            throws IOException {
        return new LiveServer(
                folder,
                Limits.DEFAULT,
                Quotas.DEFAULT,
                new Mode(ClusterOptions.ALONE, false, Optional.empty(), List.of(), flags, tuning));
    }

    /** A server with embedding models, as in its setting. */
    public static LiveServer withModels(Path folder, String... models) throws IOException {
        return new LiveServer(
                folder,
                Limits.DEFAULT,
                Quotas.DEFAULT,
                new Mode(ClusterOptions.ALONE, false, Optional.empty(), List.of(models)));
    }

    /** As {@link #withFlags}, with a wall clock that starts at this time. */
    public static LiveServer startedAt(Instant time, Path folder, List<String> flags)
            throws IOException {
        Environment system = Environment.system();
        Duration offset = Duration.between(system.clock().instant(), time);
        return new LiveServer(
                folder,
                Limits.DEFAULT,
                Quotas.DEFAULT,
                new Mode(ClusterOptions.ALONE, false, Optional.empty(), List.of(), flags),
                system.withTime(InstantSource.offset(system.clock(), offset)));
    }

    public LiveServer(Path folder, Limits limits, Quotas quotas) throws IOException {
        this(folder, limits, quotas, ALONE);
    }

    /** A server with another clock, other threads or other random numbers. */
    public LiveServer(Path folder, Environment machine) throws IOException {
        this(folder, Limits.DEFAULT, Quotas.DEFAULT, ALONE, machine);
    }

    private LiveServer(Path folder, Limits limits, Quotas quotas, Mode mode) throws IOException {
        this(folder, limits, quotas, mode, Environment.system());
    }

    private LiveServer(Path folder, Limits limits, Quotas quotas, Mode mode, Environment machine)
            throws IOException {
        data = folder.resolve("data");
        ServerConfiguration configuration = configuration(read(mode.flags()), quotas, mode);
        var files = new ServerFiles(data, folder.resolve("home"));
        if (mode.founds() && !ClusterSetup.isMember(data)) {
            var _ = ClusterStart.found(configuration, Environment.system());
        }
        server =
                new Server(
                        configuration,
                        files,
                        new Server.Settings("1", limits, Set.of(), Optional.empty()),
                        machine);
        environment = server.environment();
        try {
            server.start(_ -> {});
            server.serve(server.runtime().routes().stream().map(mode.tuning().routes()).toList());
        } catch (RuntimeException | Error e) {
            server.close();
            throw e;
        }
        runtime = server.runtime();
        token = files.readToken();
    }

    private ServerConfiguration configuration(
            ServerConfiguration flagged, Quotas quotas, Mode mode) {
        return new ServerConfiguration(
                data,
                new ServerConfiguration.ListenAddress("127.0.0.1", 0, Optional.empty(), mode.tls()),
                2,
                new ServerConfiguration.QuerySettings(
                        30,
                        flagged.queries().slow(),
                        flagged.queries().csvFolders(),
                        flagged.queries().csvHosts(),
                        mode.models().isEmpty()
                                ? flagged.queries().models()
                                : ModelSettings.parse(mode.models()),
                        URI.create("http://hub.invalid"),
                        mode.tuning().bulkRows(),
                        mode.tuning().transactionBytes()),
                new ServerConfiguration.StoreSettings(
                        Optional.empty(),
                        StoreOptions.Memory.DEFAULT.storage(),
                        mode.tuning().readCacheBytes()),
                quotas,
                flagged.logging(),
                mode.cluster(),
                flagged.cell(),
                flagged.egress(),
                new AccessControl.Settings(
                        flagged.access().providerHosts(),
                        flagged.access().auditRetention(),
                        flagged.access().auditsReads(),
                        mode.tuning().passwordIterations()));
    }

    private ServerConfiguration read(List<String> flags) throws IOException {
        String files = Files.createDirectories(files()).toString();
        var all =
                new ArrayList<>(
                        List.of(
                                "--data",
                                data.toString(),
                                "--webhook-hosts",
                                "127.0.0.1:1",
                                "--source-locations",
                                files,
                                "--export-locations",
                                files));
        // With archives, a restored server must be told what it becomes.
        if (!Files.exists(data.resolve("restored")) || flags.contains("--restore-as")) {
            all.addAll(
                    List.of(
                            "--archive-location",
                            Files.createDirectories(data.resolveSibling("archive")).toString()));
        }
        all.addAll(flags);
        return ConfigurationReader.read(all, Map.of());
    }

    /** A directory that sources and exports may use. */
    public Path files() {
        return data.resolveSibling("allowed");
    }

    public List<HttpRoute> routes() {
        return server.routes();
    }

    public Path data() {
        return data;
    }

    public ServerRuntime runtime() {
        return runtime;
    }

    public Environment environment() {
        return environment;
    }

    /** The certificate of its port. */
    public ServerTls tls() {
        return server.tls().orElseThrow();
    }

    /** The administrator's token. */
    public String token() {
        return token;
    }

    /** Opens the Bolt port, and returns it. */
    public int openBolt(BoltLimits limits) {
        return openBolt(limits, false);
    }

    public int openBolt(BoltLimits limits, boolean isAnonymous) {
        var requested =
                new ServerConfiguration.Bolt(
                        0, true, Set.of("https://allowed.example"), isAnonymous);
        return server.openBolt(requested, limits).port();
    }

    public void closeBolt() {
        server.closeBolt();
    }

    public double counter(String name) {
        return server.meters().get(name).functionCounter().count();
    }

    public double gauge(String name) {
        return server.meters().get(name).gauge().value();
    }

    /** Waits until a gauge has a value. */
    public void awaitGauge(String name, int value) {
        var deadline = environment.clock().deadline(Duration.ofSeconds(30));
        while (gauge(name) != value) {
            if (deadline.passed(environment.clock())) {
                throw new AssertionError("%s is %s, not %d".formatted(name, gauge(name), value));
            }
            environment.clock().sleep(Duration.ofMillis(2));
        }
    }

    /** The number of running requests. */
    public int running() {
        return server.http().running();
    }

    /** The response. */
    public record Answer(int status, String type, String body) {
        public JsonNode json() {
            return JSON.readTree(body);
        }

        public String text(String name) {
            return json().get(name).asString();
        }

        public String code() {
            return json().path("code").asString("");
        }
    }

    /** Sends a GET as the administrator. */
    public Answer get(String path) {
        return ask(token, "GET", path, null);
    }

    public Answer post(String path, @Nullable Object body) {
        return ask(token, "POST", path, body);
    }

    /** A request with more headers: names and values by turns. */
    public Answer post(String path, Object body, String... headers) {
        var named = new LinkedHashMap<String, String>();
        for (int i = 0; i < headers.length; i += 2) {
            named.put(headers[i], headers[i + 1]);
        }
        return ask(token, "POST", path, body, named);
    }

    public Answer delete(String path) {
        return ask(token, "DELETE", path, null);
    }

    public Answer ask(String bearer, String method, String path, @Nullable Object body) {
        return ask(bearer, method, path, body, Map.of());
    }

    public Answer ask(
            String bearer,
            String method,
            String path,
            @Nullable Object body,
            Map<String, String> headers) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(url(path))
                        .header("Authorization", "Bearer " + bearer)
                        .timeout(Duration.ofMinutes(4))
                        .method(method, publisher(body));
        if (body != null && !headers.containsKey("Content-Type")) {
            request.header("Content-Type", "application/json");
        }
        headers.forEach(request::header);
        return send(request.build());
    }

    /**
     * Sends the body only after the server has authenticated the request, and something has
     * happened.
     */
    public Answer askLate(
            String bearer, String method, String path, Object body, Runnable meanwhile) {
        byte[] bytes =
                body instanceof String text
                        ? text.getBytes(StandardCharsets.UTF_8)
                        : JSON.writeValueAsBytes(body);
        return send(
                HttpRequest.newBuilder(url(path))
                        .header("Authorization", "Bearer " + bearer)
                        .header("Content-Type", "application/json")
                        .timeout(Duration.ofMinutes(4))
                        .expectContinue(true)
                        .method(
                                method,
                                HttpRequest.BodyPublishers.ofInputStream(() -> {
                                    meanwhile.run();
                                    return new ByteArrayInputStream(bytes);
                                }))
                        .build());
    }

    private Answer send(HttpRequest request) {
        try {
            HttpResponse<String> reply = http.send(request, BodyHandlers.ofString());
            String type = reply.headers().firstValue("Content-Type").orElse("");
            return new Answer(reply.statusCode(), type, reply.body());
        } catch (IOException e) {
            throw new IllegalStateException(request.toString(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(request.toString(), e);
        }
    }

    private static HttpRequest.BodyPublisher publisher(@Nullable Object body) {
        return switch (body) {
            case null -> HttpRequest.BodyPublishers.noBody();
            case String text -> HttpRequest.BodyPublishers.ofString(text);
            case byte[] bytes -> HttpRequest.BodyPublishers.ofByteArray(bytes);
            default -> HttpRequest.BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body));
        };
    }

    public URI url(String path) {
        String scheme = server.tls().isPresent() ? "https" : "http";
        return URI.create(scheme + "://127.0.0.1:" + server.http().port() + path);
    }

    public int port() {
        return server.http().port();
    }

    /** Creates a graph with two towns and a road. Returns its id. */
    public String towns(String name) {
        Answer made = post("/v1/graphs", Map.of("name", name, "schema", TOWNS));
        Answer written =
                post(
                        "/v1/graphs/" + name + "/mutate",
                        Map.of(
                                "ops",
                                List.of(
                                        Map.of("type", "Town", "data", Map.of("code", "A")),
                                        Map.of("type", "Town", "data", Map.of("code", "B")),
                                        Map.of("edge", "Road", "from", "A", "to", "B"))));
        if (made.status() != 201 || written.status() != 200) {
            throw new IllegalStateException(made + " " + written);
        }
        return made.text("id");
    }

    /** The commits that have published a bulk load into a graph of the default tenant. */
    public List<String> bulkLoads(String graph) {
        KeyRange keys = runtime.core().graphs().find("default", graph).orElseThrow().keys();
        var versions = runtime.core().store().versions().scan(keys, CommitTimestamp.MAX);
        return StreamSupport.stream(versions.spliterator(), false)
                .filter(version -> !version.stamp().equals(version.commit()))
                .map(version -> version.commit().toString())
                .distinct()
                .toList();
    }

    /** Waits for the end of an operation and returns it. */
    public JsonNode ended(String operation) {
        var deadline = environment.clock().deadline(Duration.ofMinutes(4));
        for (int polls = 0; !deadline.passed(environment.clock()); polls++) {
            JsonNode seen = get("/v1/operations/" + operation).json();
            if (Set.of("succeeded", "failed", "cancelled", "expired")
                    .contains(seen.get("state").asString())) {
                return seen;
            }
            // Frequent polls would take CPU time from a long operation.
            environment.clock().sleep(Duration.ofMillis(Math.min(10 + 3L * polls, 100)));
        }
        throw new IllegalStateException(
                "An operation does not end: " + get("/v1/operations/" + operation).body());
    }

    /** Warms the graph. */
    public void warmed(String graph) {
        Answer begun = ask(token, "POST", "/v1/graphs/" + graph + "/warm", null);
        JsonNode ended = ended(begun.text("id"));
        if (!ended.get("state").asString().equals("succeeded")) {
            throw new IllegalStateException(ended.toString());
        }
    }

    @Override
    public void close() {
        cells.forEach(LiveServer::close);
        http.close();
        server.close();
    }

    /** The id of the newest operation of a kind. Background work can be anywhere in the list. */
    public String newest(String kind) {
        return get("/v1/operations")
                .json()
                .get("operations")
                .valueStream()
                .filter(each -> each.get("kind").asString().equals(kind))
                .findFirst()
                .orElseThrow()
                .get("id")
                .asString();
    }

    public String scrape() {
        return server.meters().scrape();
    }

    /** Starts a further cell of this server's fleet, which closes with it. */
    public LiveServer addCell(String name) {
        Path folder = data.resolveSibling(name);
        try {
            cells.add(withFlags(folder, invited(folder, Map.of("name", name))));
            return cells.getLast();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replaces the policy. */
    public void policy(String rules) {
        Answer applied = ask(token, "POST", "/v1/policy", Map.of("text", rules));
        if (applied.status() != 200) {
            throw new AssertionError(applied.body());
        }
    }

    /** Calls a tool of MCP. */
    public Answer tool(String bearer, String name, Map<String, ?> arguments) {
        return ask(
                bearer,
                "POST",
                "/mcp",
                Map.of(
                        "jsonrpc",
                        "2.0",
                        "id",
                        1,
                        "method",
                        "tools/call",
                        "params",
                        Map.of("name", name, "arguments", arguments)),
                Map.of("Accept", "application/json"));
    }

    public Answer cypher(String bearer, String graph, String branch, String text) {
        return ask(
                bearer,
                "POST",
                "/v1/graphs/%s/query".formatted(graph),
                Map.of("cypher", text, "at", branch));
    }

    /** The entries of the audit log, as {@code who|action|graph|outcome}. */
    public List<String> audit(String filter) {
        var all = new ArrayList<String>();
        JsonNode page;
        String cursor = "";
        do {
            page = get("/v1/audit?limit=7%s&after=%s".formatted(filter, cursor)).json();
            page.get("entries")
                    .forEach(each ->
                            all.add(
                                    String.join(
                                            "|",
                                            each.path("user")
                                                    .asString(each.path("client").asString("")),
                                            each.get("action").asString(),
                                            each.path("graph").asString(""),
                                            each.get("outcome").asString())));
            cursor = page.get("cursor").asString();
        } while (page.get("more").asBoolean());
        return all;
    }
}
