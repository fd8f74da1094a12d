package dev.hedgerow.server.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.http.HttpRoute;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A graph with one of everything, and a request to each of its routes. */
public final class GraphTour {
    public static final String SHOP = "/v1/graphs/shop";

    private final LiveServer server;
    private final String review;
    private final String first;

    /** Fills the empty graph of towns 'shop'. */
    public GraphTour(LiveServer server) {
        this.server = server;
        first =
                ok(LiveFleet.query(
                                server,
                                "shop",
                                "CREATE (:Town {code: 'A'})-[:Road]->(:Town {code: 'B'})"))
                        .text("commit");
        for (String branch : List.of("agent/one", "other", "third")) {
            ok(server.post(SHOP + "/branches", Map.of("name", branch)));
            ok(
                    server.post(
                            SHOP + "/query",
                            Map.of(
                                    "at",
                                    branch,
                                    "cypher",
                                    "CREATE (:Town {code: '%s'})".formatted(branch))));
        }
        String transaction =
                SHOP
                        + "/transactions/"
                        + ok(server.post(SHOP + "/transactions", Map.of("at", "other"))).text("id");
        ok(
                server.post(
                        transaction + "/statements",
                        Map.of("number", 1, "cypher", "CREATE (:Town {code: 'T'})")));
        ok(server.post(transaction + "/commit", null));
        review = ok(server.post(SHOP + "/reviews", Map.of("from", "third"))).text("id");
        ok(server.post(SHOP + "/reviews/" + review + "/comments", Map.of("message", "Why?")));
        ok(server.post(SHOP + "/tags", Map.of("name", "v1")));
        ok(server.post(SHOP + "/release", Map.of("action", "promote", "branch", "other")));
        ok(
                server.ask(
                        server.token(),
                        "PUT",
                        SHOP + "/stored-queries/one",
                        Map.of("cypher", "RETURN 2")));
    }

    public static Answer ok(Answer answer) {
        assertThat(answer.status()).as(answer.body()).isLessThan(300);
        return answer;
    }

    /** Waits for the operation of an answer, and returns its output. */
    public static JsonNode done(LiveServer server, Answer started) {
        JsonNode ended = server.ended(id(ok(started).json()));
        assertThat(ended.get("state").asString()).as(ended.toString()).isEqualTo("succeeded");
        return ended.path("output");
    }

    private static String id(JsonNode started) {
        return started.has("operation")
                ? started.at("/operation/id").asString()
                : started.get("id").asString();
    }

    public static void await(LiveServer server, BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            server.environment().clock().sleep(Duration.ofMillis(10));
        }
    }

    /**
     * All but those that end the graph, its name or a part of it, and those of transactions, of
     * which it has one already.
     */
    public List<HttpRoute> routes() {
        return server.routes().stream()
                .filter(route ->
                        route.path().startsWith("/v1/graphs/{graph}")
                                && !route.method().equals("DELETE")
                                && !route.path().endsWith("/rename")
                                && !route.path().contains("/transactions"))
                .toList();
    }

    /**
     * With an idempotency key for each route that writes. Waits for the operations that it starts.
     */
    public Answer ask(HttpRoute route) {
        String name = route.method() + " " + route.path();
        String path =
                route.path()
                        .replace("{graph}", "shop")
                        .replace("{branch}", "agent%2Fone")
                        .replace("{review}", review)
                        .replace("{tag}", "v1")
                        .replace("{type}/history", "Road/history?from=A&to=B")
                        .replace("{type}", "Town")
                        .replace("{key}", "A")
                        .replace("/blame", "/blame?type=Town&key=A")
                        .replace("{name}", "one");
        Answer answer =
                server.ask(
                        server.token(),
                        route.method(),
                        path + (path.endsWith("/diff") ? "?from=" + first : ""),
                        Requests.BODIES.get(name),
                        route.method().equals("GET")
                                ? Map.of()
                                : Map.of("Idempotency-Key", name.replaceAll("\\W", "")));
        assertThat(answer.status()).as("%s: %s", name, answer).isLessThan(500);
        server.get("/v1/operations?graph=shop")
                .json()
                .get("operations")
                .forEach(each -> server.ended(each.get("id").asString()));
        return answer;
    }

    /** What a graph with this content shows, without its name. */
    public List<String> content(String graph) {
        return Stream.of(
                        "/log",
                        "/log?on=other",
                        "/branches",
                        "/tags",
                        "/reviews",
                        "/reviews/" + review,
                        "/stored-queries",
                        "/schema",
                        "/export",
                        "/export?at=other",
                        "/export?at=v1",
                        "/export?at=" + first)
                .map(path ->
                        ok(server.get("/v1/graphs/" + graph + path))
                                .body()
                                .replace('"' + graph + '"', "\"shop\"")
                                .replaceAll(",\"lastOperation\":\\{(?:[^{}]|\\{[^{}]*})*+}", ""))
                .toList();
    }
}
