package dev.hedgerow.server.live.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.BranchEndpoints;
import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.Endpoints;
import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.GraphEndpoints;
import dev.hedgerow.api.MemoryEndpoints;
import dev.hedgerow.api.OperationEndpoints;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Paged;
import dev.hedgerow.api.RequestFormat;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.api.SourceEndpoints;
import dev.hedgerow.api.StorageEndpoints;
import dev.hedgerow.api.StoredQueryEndpoints;
import dev.hedgerow.api.TableEndpoints;
import dev.hedgerow.api.UserEndpoints;
import dev.hedgerow.cli.Main;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.client.Address;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.fleet.Capacity;
import dev.hedgerow.fleet.Fleet;
import dev.hedgerow.fleet.InstanceSpec;
import dev.hedgerow.fleet.VolumeClaim;
import dev.hedgerow.fleet.VolumeSpace;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.Requests;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The Java client and the commands read all pages of a list. A proxy lowers the size of each page
 * to 2, and each list has at least 5 items. {@code test_pages.py} does the same for Python.
 */
@Timeout(120)
@SystemTier
final class PagesTest {
    private static final int COUNT = 5;

    /** The paged endpoints that are not listed completely, by the reason. */
    private static final Map<String, List<String>> EXEMPT =
            Map.of(
                    "the caller sets a limit, or reads the pages itself",
                    List.of("/log", "/history", "/diff", "/changes", "/groups", "/conflicts"),
                    "it has no end, and the caller keeps the cursor",
                    List.of("/feed"),
                    "no command or method of the Java client reads it",
                    List.of("/slow-queries", "/relationships/{type}/history"));

    @TempDir static Path folder;
    private static LiveServer server;
    private static HttpServer proxy;
    private static HedgerowClient client;
    private static final AtomicInteger PAGES = new AtomicInteger();

    /** The texts that identify the created objects, by the endpoint that lists them. */
    private static final Map<Endpoint<?, ?>, List<String>> CREATED = new HashMap<>();

    /**
     * @param java empty if the response has a cursor of its own, and the client no method for it
     */
    record Kind(Endpoint<?, ?> endpoint, String command, Optional<Supplier<?>> java) {
        Kind(Endpoint<?, ?> endpoint, String command, Supplier<?> java) {
            this(endpoint, command, Optional.of(java));
        }

        static <Q, R extends Paged> Kind of(
                Endpoint<Q, R> endpoint, String command, Function<PageRequest, Q> request) {
            return new Kind(endpoint, command, () -> client.pages(endpoint, request));
        }

        @Override
        public String toString() {
            return command;
        }
    }

    static List<Kind> kinds() {
        Optional<String> none = Optional.empty();
        return List.of(
                new Kind(GraphEndpoints.LIST_GRAPHS, "graph list", () -> client.graphs().all()),
                new Kind(
                        StorageEndpoints.LIST_DELETED_GRAPHS,
                        "graph list --deleted",
                        () -> client.graphs().deleted()),
                new Kind(
                        BranchEndpoints.LIST_BRANCHES,
                        "branch list g",
                        () -> client.graph("g").branches()),
                new Kind(BranchEndpoints.LIST_TAGS, "tag list g", () -> client.graph("g").tags()),
                new Kind(
                        ReviewEndpoints.LIST_REVIEWS,
                        "review list g",
                        () -> client.graph("g").reviews()),
                new Kind(
                        StoredQueryEndpoints.LIST_STORED_QUERIES,
                        "stored-query list g",
                        () -> client.graph("g").storedQueries().list(none)),
                new Kind(
                        OperationEndpoints.LIST_OPERATIONS,
                        "operation list",
                        () -> client.operations().list(none, none, Optional.empty(), none)),
                new Kind(UserEndpoints.LIST_AUDIT, "audit", Optional.empty()),
                Kind.of(
                        SourceEndpoints.LIST_SOURCES,
                        "source list",
                        page -> new SourceEndpoints.ListSourcesRequest(none, page)),
                Kind.of(
                        FleetEndpoints.LIST_CELL_GRAPHS,
                        "fleet cell graphs control",
                        page -> new FleetEndpoints.ListCellGraphsRequest("control", page)),
                Kind.of(
                        GraphEndpoints.LIST_USAGE,
                        "graph usage",
                        page ->
                                new GraphEndpoints.ListUsageRequest(
                                        none, none, none, none, false, page)),
                Kind.of(
                        MemoryEndpoints.LIST_FACTS,
                        "memory facts m",
                        page -> new MemoryEndpoints.ListFactsRequest("m", none, page)),
                Kind.of(FleetEndpoints.LIST_INSTANCES, "fleet instance list", page -> page),
                Kind.of(FleetEndpoints.LIST_VOLUMES, "fleet volume list", page -> page),
                Kind.of(AccessEndpoints.LIST_TENANTS, "tenant list", page -> page),
                Kind.of(AccessEndpoints.LIST_TOKENS, "token list", page -> page),
                Kind.of(UserEndpoints.LIST_USERS, "auth user list", page -> page),
                Kind.of(TableEndpoints.LIST_KEYS, "table key list", page -> page));
    }

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder);
        proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        proxy.createContext("/", PagesTest::forward);
        proxy.start();
        client =
                HedgerowClient.connect(new Address(URI.create(url()), Optional.of(server.token())));
        server.towns("g");
        server.post("/v1/graphs", Map.of("name", "m"));
        for (int i = 0; i < COUNT; i++) {
            createInGraph("item" + i);
            createInServer("item" + i);
        }
    }

    private static void createInGraph(String name) {
        post("/graphs/g/branches", Map.of("name", name), "name", BranchEndpoints.LIST_BRANCHES);
        post("/graphs/g/tags", Map.of("name", "v" + name), "name", BranchEndpoints.LIST_TAGS);
        server.cypher(server.token(), "g", name, "CREATE (:Town {code: '%s'})".formatted(name));
        post(
                "/graphs/g/reviews",
                Map.of("from", name, "message", name),
                "id",
                ReviewEndpoints.LIST_REVIEWS);
        server.ask(
                server.token(),
                "PUT",
                "/v1/graphs/g/stored-queries/" + name,
                Map.of("cypher", "RETURN 1"));
        created(name, StoredQueryEndpoints.LIST_STORED_QUERIES);
        post("/graphs/m/memory/remember", Requests.fact(name), "ids");
        created(name, MemoryEndpoints.LIST_FACTS);
    }

    private static void createInServer(String name) throws IOException {
        Stream.of(
                        GraphEndpoints.LIST_GRAPHS,
                        GraphEndpoints.LIST_USAGE,
                        FleetEndpoints.LIST_CELL_GRAPHS,
                        SourceEndpoints.LIST_SOURCES)
                .forEach(list -> created(name, list));
        Path files = Files.createDirectories(server.files().resolve(name));
        Files.writeString(files.resolve("items.csv"), "id\n1\n");
        command("source add %s %s --quiet-period=0s".formatted(name, files));
        post(
                "/graphs",
                Map.of("name", "gone" + name, "schema", LiveServer.TOWNS),
                "name",
                StorageEndpoints.LIST_DELETED_GRAPHS);
        String deletion = server.delete("/v1/graphs/gone" + name).text("id");
        created(server.ended(deletion).get("id").asString(), OperationEndpoints.LIST_OPERATIONS);
        post("/tenants", Map.of("name", name), "name", AccessEndpoints.LIST_TENANTS);
        post(
                "/tokens",
                Map.of("name", name, "right", "read"),
                "id",
                AccessEndpoints.LIST_TOKENS,
                UserEndpoints.LIST_AUDIT);
        post("/keys", Map.of("name", name), "id", TableEndpoints.LIST_KEYS);
        post(
                "/users",
                Map.of("name", "u" + name, "password", "12345678"),
                "name",
                UserEndpoints.LIST_USERS);

        var ids = new Ids(server.environment());
        var volume = new VolumeClaim(ids.volume(), 0, false, new VolumeSpace(1, 1));
        var spec = new InstanceSpec("127.0.0.1:1", "z", "t", new Capacity(1, 1, 1), Map.of());
        var fleet = new Fleet(server.runtime().core().store(), server.environment());
        created(
                fleet.join(ids.instance(), spec, name, volume).id().value(),
                FleetEndpoints.LIST_INSTANCES);
        created(volume.id().value(), FleetEndpoints.LIST_VOLUMES);
    }

    private static void post(String path, Object body, String field, Endpoint<?, ?>... lists) {
        LiveServer.Answer answer = server.post("/v1" + path, body);
        assertThat(answer.json().has(field)).as(answer.body()).isTrue();
        Stream.of(lists).forEach(list -> created(answer.text(field), list));
    }

    private static void created(String text, Endpoint<?, ?> list) {
        CREATED.computeIfAbsent(list, _ -> new ArrayList<>()).add(text);
    }

    private static String url() {
        return "http://127.0.0.1:" + proxy.getAddress().getPort();
    }

    private static void forward(HttpExchange exchange) throws IOException {
        try (exchange) {
            PAGES.incrementAndGet();
            String target = exchange.getRequestURI().toString();
            // The client omits a limit that is the default.
            String small =
                    target.contains("limit=")
                            ? target.replaceFirst("limit=\\d+", "limit=2")
                            : target + (target.contains("?") ? "&" : "?") + "limit=2";
            LiveServer.Answer answer = server.get(small);
            byte[] body = answer.body().getBytes(UTF_8);
            exchange.getResponseHeaders().add("Content-Type", answer.type());
            exchange.sendResponseHeaders(answer.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private static String command(String line) {
        return command(server.url("").toString(), line);
    }

    private static String command(String url, String line) {
        var out = new ByteArrayOutputStream();
        int code =
                Main.run(
                        List.of(line.split(" ")),
                        Terminal.plain(out, new PrintStream(out, true, UTF_8)),
                        server.environment(),
                        Map.of(
                                "HEDGEROW_URL",
                                url,
                                "HEDGEROW_TOKEN",
                                server.token(),
                                "HOME",
                                folder.toString()));
        assertThat(code).as(out.toString(UTF_8)).isZero();
        return out.toString(UTF_8);
    }

    @AfterAll
    static void stop() {
        client.close();
        proxy.stop(0);
        server.close();
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void listHasTheItemsOfAllPages(Kind kind) {
        check(kind, () -> command(url(), kind.command() + " -o json"));
        kind.java().ifPresent(java -> check(kind, java));
    }

    private static void check(Kind kind, Supplier<?> list) {
        PAGES.set(0);
        assertThat(CREATED.get(kind.endpoint())).hasSize(COUNT);
        assertThat(list.get().toString()).contains(CREATED.get(kind.endpoint()));
        assertThat(PAGES).hasValueGreaterThan(COUNT / 2);
    }

    @Test
    void everyPagedEndpointIsCoveredOrExempt() {
        List<Endpoint<?, ?>> covered =
                kinds().stream().<Endpoint<?, ?>>map(Kind::endpoint).toList();
        List<String> exempt = EXEMPT.values().stream().flatMap(List::stream).toList();
        assertThat(Endpoints.all())
                .filteredOn(endpoint ->
                        new RequestFormat<>(endpoint)
                                .parts().stream().anyMatch(part -> part.name().equals("after")))
                .filteredOn(endpoint -> !covered.contains(endpoint))
                .allMatch(endpoint -> exempt.stream().anyMatch(endpoint.path()::endsWith))
                .hasSameSizeAs(exempt);
    }
}
