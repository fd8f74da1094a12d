package dev.hedgerow.server.live.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.harness.Eventually;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.rest.RestContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * 200 clients ask a server with 256 MiB for wide rows at once, and do not read. The server has a
 * JVM of its own, with the launcher's options for that heap.
 */
@Timeout(1_800)
class SlowClientsTest {
    private static final int CLIENTS = 200;
    private static final int ROWS = 12;
    private static final String GRAPH = "/v1/graphs/{graph}";
    private static final String EXPORT = GRAPH + "/export";
    private static final String ALL = "MATCH (d:Doc) RETURN d";
    private static final String CANCELLATIONS = "The heap is nearly full";

    /** The reads of a graph that touch none of its rows, or whose rows have a small limit. */
    private static final Set<String> WITHOUT_WIDE_ROWS =
            Set.of(
                    "",
                    "/branches",
                    "/branches/{branch}",
                    "/branches/{branch}/tree",
                    "/tags",
                    "/log",
                    "/datasets",
                    "/stored-queries",
                    "/rules",
                    "/feedback",
                    "/hidden",
                    "/release",
                    "/lock",
                    "/schedules",
                    "/source",
                    "/storage",
                    "/publications",
                    "/query/check",
                    "/memory");

    @TempDir Path folder;

    /**
     * @param path with the values of its parameters
     */
    private record Request(String method, String path, @Nullable Object body, String accept) {}

    /** By the path of their endpoint within a graph. */
    private static Map<String, List<Request>> requests(String first, String last) {
        var all = new LinkedHashMap<String, List<Request>>();
        for (String target :
                List.of(
                        "/export",
                        "/export?format=parquet",
                        "/export?format=csv",
                        "/dump",
                        "/schema?counts=true",
                        "/nodes/{type}/{key}",
                        "/nodes/{type}/{key}/history",
                        "/relationships/{type}/history?from=0&to=1",
                        "/blame?type=Doc&key=0",
                        "/diff?from=" + first,
                        "/feed",
                        "/memory/brief",
                        "/memory/facts?limit=1000",
                        "/merge/checks?from=draft",
                        "/reviews",
                        "/reviews/{review}",
                        "/reviews/{review}/changes",
                        "/reviews/{review}/groups",
                        "/reviews/{review}/conflicts")) {
            String path =
                    target.replace("relationships/{type}", "relationships/Cites")
                            .replace("{type}", "Doc")
                            .replace("{key}", "0")
                            .replace("{review}", "1");
            all.computeIfAbsent(target.replaceFirst("\\?.*", ""), _ -> new ArrayList<>())
                    .add(new Request("GET", path, null, "*/*"));
        }
        var gq =
                Map.of(
                        "text",
                        "query all() { match { $d: Doc } return { $d.text } }",
                        "edition",
                        2);
        var bodies = new LinkedHashMap<String, Object>();
        bodies.put("/find", Map.of("type", "Doc", "limit", 2));
        bodies.put("/memory/recall", Map.of("query", "wide", "limit", 100));
        bodies.put("/search", Map.of("text", "wide", "limit", 2));
        bodies.put("/schema/plan", Map.of("schema", schema("@unique")));
        bodies.put("/merge/dry-run", Map.of("from", "draft"));
        bodies.put("/revert/dry-run", Map.of("commit", last));
        bodies.put("/cherry-pick/dry-run", Map.of("commit", last, "on", "draft"));
        bodies.put("/erase/dry-run", Map.of("cypher", "MATCH (d:Doc {id: 0}) RETURN d"));
        bodies.put("/compare", Map.of("to", "draft"));
        bodies.put("/query", Map.of("cypher", ALL));
        bodies.put("/stored-queries/{name}/run", Map.of());
        bodies.put("/gq/run", Map.of("file", gq));
        bodies.forEach((path, body) ->
                all.put(
                        path,
                        new ArrayList<>(
                                List.of(
                                        new Request(
                                                "POST",
                                                path.replace("{name}", "all"),
                                                body,
                                                "*/*")))));
        for (String path : List.of("/query", "/compare")) {
            all.computeIfAbsent(path, _ -> new ArrayList<>())
                    .add(new Request("POST", path, bodies.get(path), "application/x-ndjson"));
        }
        return all;
    }

    private static String schema(String constraint) {
        return "node Doc { id: I64 @key  title: String %s  text: String?  letters: [String]? } edge Cites: Doc -> Doc { text: String }"
                .formatted(constraint);
    }

    @Test
    void everyReadOfAGraphIsListed() {
        var listed = new TreeSet<>(requests("", "").keySet());
        listed.addAll(WITHOUT_WIDE_ROWS);
        assertThat(listed)
                .as(
                        "add a request for a new route that reads rows, and run everyRouteLeavesTheServerAlive")
                .containsAll(
                        RestContext.endpoints().stream()
                                .filter(each ->
                                        each.effect() == Endpoint.Effect.READ
                                                && each.path().startsWith(GRAPH))
                                .map(each -> each.path().substring(GRAPH.length()))
                                .toList());
    }

    @Test
    @LongTier
    void everyRouteLeavesTheServerAlive() throws Exception {
        try (var server = new SmallServer(folder, "")) {
            server.remember();
            for (List<Request> ofRoute : server.fill().values()) {
                for (Request request : ofRoute) {
                    server.flood(request);
                    assertThat(server.log().contains(CANCELLATIONS))
                            .as("the watchdog was needed for %s", request.path())
                            .isFalse();
                }
            }
            var tool = Map.of("name", "query", "arguments", Map.of("graph", "wide", "cypher", ALL));
            var call = Map.of("jsonrpc", "2.0", "id", 1, "method", "tools/call", "params", tool);
            server.flood("MCP", _ -> server.text(server.reader, "POST", "/mcp", call, "*/*"));
            var transactions = new ArrayList<String>();
            for (int i = 0; i < 50; i++) {
                transactions.add(
                        server.call(server.reader, "POST", "/v1/graphs/wide/transactions", Map.of())
                                .get("id")
                                .asString());
            }
            server.flood(
                    "transactions",
                    i ->
                            server.text(
                                    server.reader,
                                    "POST",
                                    "/v1/graphs/wide/transactions/%s/statements"
                                            .formatted(transactions.get(i % 50)),
                                    Map.of("number", 1, "cypher", ALL),
                                    "application/x-ndjson"));
            assertThat(server.log().contains(CANCELLATIONS))
                    .as("the watchdog was needed")
                    .isFalse();
        }
    }

    @Test
    @SystemTier
    void watchdogAloneKeepsTheServerAlive() throws Exception {
        try (var server = new SmallServer(folder, EXPORT)) {
            var _ = server.fill();
            server.flood(new Request("GET", "/dump", null, "*/*"));
            assertThat(server.log()).doesNotContain(CANCELLATIONS);

            server.flood(new Request("GET", "/export", null, "*/*"));
            assertThat(server.log()).contains(CANCELLATIONS);
        }
    }

    /** The process of the server. Its arguments are a directory, and a route that costs nothing. */
    static final class Child {
        private Child() {}

        public static void main(String[] arguments) throws IOException {
            Path folder = Path.of(arguments[0]);
            try (var server =
                    LiveServer.withRoutes(
                            folder,
                            route ->
                                    route.endpoint().path().equals(arguments[1])
                                            ? route.costs(new Route.Cost(0, false))
                                            : route)) {
                Files.writeString(folder.resolve("port"), server.port() + "\n");
                var _ = System.in.read();
            }
        }
    }

    private static final class SmallServer implements AutoCloseable {
        private final Path folder;
        private final Process process;
        private final int port;
        private final String administrator;
        private final String reader;

        SmallServer(Path folder, String freeRoute) throws IOException {
            this.folder = folder;
            process =
                    new ProcessBuilder(
                                    Path.of(System.getProperty("java.home"), "bin", "java")
                                            .toString(),
                                    "-ea",
                                    "-Xmx256m",
                                    "-Xms48m",
                                    "-XX:MaxNewSize=36m",
                                    "-XX:+UseSerialGC",
                                    "-XX:+UseCompactObjectHeaders",
                                    "-XX:+ExitOnOutOfMemoryError",
                                    "-XX:TieredStopAtLevel=1",
                                    "--enable-native-access=ALL-UNNAMED",
                                    "-cp",
                                    System.getProperty("java.class.path"),
                                    Child.class.getName(),
                                    folder.toString(),
                                    freeRoute)
                            .redirectErrorStream(true)
                            .redirectOutput(folder.resolve("log").toFile())
                            .start();
            Eventually.holds(() -> assertThat(folder.resolve("port")).content().endsWith("\n"));
            port = Integer.parseInt(Files.readString(folder.resolve("port")).strip());
            administrator = Files.readString(folder.resolve("data/token")).strip();
            reader =
                    call(
                                    administrator,
                                    "POST",
                                    "/v1/tokens",
                                    Map.of("name", "reader", "right", "write"))
                            .get("token")
                            .asString();
        }

        /** Rows with a long text, and rows whose list takes ten times its JSON in memory. */
        Map<String, List<Request>> fill() throws IOException {
            post("", Map.of("name", "small"));
            post("", Map.of("name", "wide", "schema", schema("")));
            String first = write("main", -1, "title", "first");
            String text = "wide text ".repeat(50_000);
            for (int id = 0; id < ROWS; id++) {
                var _ =
                        id % 2 == 0
                                ? write("main", id, "letters", Collections.nCopies(150_000, "a"))
                                : write("main", id, "text", text);
            }
            post(
                    "/wide/mutate",
                    Map.of(
                            "ops",
                            List.of(
                                    Map.of(
                                            "edge",
                                            "Cites",
                                            "from",
                                            0,
                                            "to",
                                            1,
                                            "data",
                                            Map.of("text", text)))));
            var _ =
                    call(
                            administrator,
                            "PUT",
                            "/v1/graphs/wide/stored-queries/all",
                            Map.of("cypher", ALL));
            post("/wide/branches", Map.of("name", "draft"));
            for (int id = 1; id < ROWS; id += 2) {
                var _ = write("draft", id, "text", text + "draft");
            }
            String last = write("main", 1, "text", text + "main");
            post("/wide/reviews", Map.of("from", "draft"));
            // It builds the index, which on a busy machine outlasts the default timeout.
            post("/wide/search", Map.of("text", "wide", "limit", 1, "timeoutMs", 100_000));
            return requests(first, last);
        }

        /**
         * A memory with full pages of the longest facts, and wider ones that Cypher has written.
         */
        void remember() throws IOException {
            String text = "wide text ".repeat(50_000);
            post("", Map.of("name", "memory"));
            var _ = call(administrator, "PUT", "/v1/graphs/memory/memory", Map.of());
            post(
                    "/memory/query",
                    Map.of(
                            "cypher",
                            "UNWIND range(1, 1000) AS i CREATE (:Fact {text: left(toString(i) + ' ' + $text, CASE WHEN i <= $wide THEN size($text) ELSE 2000 END), pinned: i <= 30})",
                            "parameters",
                            Map.of("text", text, "wide", ROWS)));
            assertThat(
                            call(
                                            reader,
                                            "POST",
                                            "/v1/graphs/memory/memory/recall",
                                            Map.of("query", "wide", "limit", 100))
                                    .get("facts"))
                    .hasSize(100);
        }

        private String write(String branch, int id, String property, Object value)
                throws IOException {
            var data = new LinkedHashMap<String, Object>(Map.of("id", id, "title", "wide " + id));
            data.put(property, value);
            return call(
                            administrator,
                            "POST",
                            "/v1/graphs/wide/mutate",
                            Map.of(
                                    "on",
                                    branch,
                                    "ops",
                                    List.of(Map.of("type", "Doc", "data", data))))
                    .get("commit")
                    .asString();
        }

        private void post(String path, Object body) throws IOException {
            var _ = call(administrator, "POST", "/v1/graphs" + path, body);
        }

        void flood(Request request) throws IOException {
            // Only an administrator can dump a graph, or plan an erasure.
            String token =
                    List.of("/dump", "/erase/dry-run").contains(request.path())
                            ? call(
                                            administrator,
                                            "POST",
                                            "/v1/tokens",
                                            Map.of("name", "dumper", "right", "administer"))
                                    .get("token")
                                    .asString()
                            : reader;
            String text =
                    text(
                            token,
                            request.method(),
                            "/v1/graphs/"
                                    + (request.path().startsWith("/memory") ? "memory" : "wide")
                                    + request.path(),
                            request.body(),
                            request.accept());
            flood(request.path() + " as " + request.accept(), _ -> text);
        }

        void flood(String name, IntFunction<String> request) throws IOException {
            var clients = new ArrayList<Socket>();
            var statuses = new TreeSet<String>();
            try {
                for (int i = 0; i < CLIENTS; i++) {
                    clients.add(send(request.apply(i), 4096));
                }
                smallQuery();
                for (Socket client : clients) {
                    statuses.add(status(client));
                }
                smallQuery();
            } catch (IOException | AssertionError e) {
                throw new AssertionError(
                        "%s: %s%n%s"
                                .formatted(
                                        name,
                                        e,
                                        log().lines()
                                                .filter(line -> !line.contains(" ms"))
                                                .toList()),
                        e);
            } finally {
                for (Socket client : clients) {
                    client.close();
                }
            }

            awaitIdle();
            // A wrong request would prove nothing. The watchdog can cancel all of them, though.
            if (!log().contains(CANCELLATIONS)) {
                assertThat(statuses).as(name).contains("200");
            }
        }

        private void awaitIdle() {
            Eventually.holds(() -> {
                try (Socket socket =
                        send(text(administrator, "GET", "/metrics", null, "*/*"), 64 << 10)) {
                    assertThat(
                                    new String(
                                                    socket.getInputStream().readAllBytes(),
                                                    StandardCharsets.UTF_8)
                                            .lines())
                            .contains("hedgerow_http_requests_running 1.0");
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }

        /** Empty if the server has closed the connection. */
        private static String status(Socket client) throws IOException {
            try {
                byte[] line = client.getInputStream().readNBytes(12);
                return line.length < 12
                        ? ""
                        : new String(Arrays.copyOfRange(line, 9, 12), StandardCharsets.US_ASCII);
            } catch (SocketException _) {
                return "";
            }
        }

        private void smallQuery() throws IOException {
            assertThat(
                            call(
                                            administrator,
                                            "POST",
                                            "/v1/graphs/small/query",
                                            Map.of("cypher", "RETURN 7"))
                                    .at("/rows/0/0")
                                    .asInt())
                    .isEqualTo(7);
        }

        String text(
                String token, String method, String path, @Nullable Object body, String accept) {
            String json = body == null ? "" : LiveServer.JSON.writeValueAsString(body);
            return "%s %s HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer %s\r\nAccept: %s\r\nConnection: close\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
                    .formatted(method, path, token, accept, json.length(), json);
        }

        private Socket send(String request, int bufferBytes) throws IOException {
            var socket = new Socket();
            socket.setReceiveBufferSize(bufferBytes);
            socket.setSoTimeout(120_000);
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return socket;
        }

        JsonNode call(String token, String method, String path, Object body) throws IOException {
            try (Socket socket = send(text(token, method, path, body, "*/*"), 64 << 10)) {
                String response =
                        new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                assertThat(response).as(path).startsWith("HTTP/1.1 20");
                return LiveServer.JSON.readTree(response.substring(response.indexOf("\r\n\r\n")));
            }
        }

        String log() throws IOException {
            return Files.readString(folder.resolve("log"));
        }

        @Override
        public void close() {
            var _ = process.destroyForcibly().onExit().join();
        }
    }
}
