package dev.hedgerow.server.live.placement;

import static dev.hedgerow.server.live.LiveFleet.query;
import static dev.hedgerow.server.live.LiveFleet.towns;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.server.live.BoltSocket;
import dev.hedgerow.server.live.FedGraph;
import dev.hedgerow.server.live.GraphTour;
import dev.hedgerow.server.live.LiveFleet;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.Requests;
import dev.hedgerow.server.runtime.RestoredDataFolder;
import dev.hedgerow.server.runtime.RestoredDataFolder.Credentials;
import dev.hedgerow.testsupport.Mutant;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.neo4j.driver.AuthTokens;
import org.neo4j.driver.GraphDatabase;
import org.neo4j.driver.SessionConfig;
import tools.jackson.databind.JsonNode;

/** Three cells behave as one server. */
@Timeout(300)
@SystemTier
class CellsTest {
    @TempDir Path folder;
    private LiveFleet fleet;
    private LiveServer control;
    private LiveServer west;

    @BeforeEach
    void start() throws IOException {
        fleet = new LiveFleet(folder, "east", "west");
        control = fleet.control();
        west = fleet.cell("west");
    }

    @AfterEach
    void stop() {
        fleet.close();
    }

    @Test
    void graphsSpreadEvenlyAndEveryServerAnswersForEach() {
        List<String> names = IntStream.range(0, 9).mapToObj(i -> "g" + i).toList();
        List<String> ids = names.stream().map(west::towns).toList();

        assertThat(control.get("/v1/cells").json().findValuesAsString("graphs"))
                .containsExactly("3", "3", "3");
        for (LiveServer server : fleet.all()) {
            assertThat(Stream.concat(names.stream(), ids.stream()))
                    .allMatch(graph -> towns(server, graph).equals("A B"));
            assertThat(pages(server, "/v1/graphs?limit=2", "graphs", "name")).isEqualTo(names);
            assertThat(pages(server, "/v1/graphs?limit=2&sort=size", "graphs", "name"))
                    .isEqualTo(names);
            assertThat(pages(server, "/v1/instances?limit=1", "instances", "zone"))
                    .containsExactlyInAnyOrder("local", "east", "west");
            assertThat(server.post("/v1/graphs", Map.of("name", "g0")).code())
                    .isEqualTo("already_exists");
            assertThat(towns(server, "none")).isEqualTo("graph_not_found");
        }
        List<String> warmed =
                names.stream()
                        .map(graph -> west.post("/v1/graphs/" + graph + "/warm", null).text("id"))
                        .toList();
        warmed.forEach(west::ended);
        assertThat(pages(west, "/v1/operations?limit=2", "operations", "id"))
                .containsExactlyInAnyOrderElementsOf(warmed)
                .isSortedAccordingTo(Comparator.reverseOrder());
    }

    private static List<String> pages(LiveServer server, String path, String field, String key) {
        var all = new ArrayList<String>();
        String after = "";
        do {
            JsonNode page = server.get(path + "&after=" + after).json();
            assertThat(page.has(field)).as("%s", page).isTrue();
            page.get(field).forEach(each -> all.add(each.get(key).asString()));
            after = page.path("next").asString("");
        } while (!after.isEmpty());
        return all;
    }

    @Test
    void mcpBoltAndStreamsReachAnotherCell() throws IOException {
        fleet.create("shop", "east");
        String rows =
                IntStream.range(0, 20_000)
                        .mapToObj("{\"type\": \"Town\", \"data\": {\"code\": \"%d\"}}\n"::formatted)
                        .collect(Collectors.joining());
        assertThat(
                        west.post(
                                        "/v1/graphs/shop/load",
                                        rows,
                                        "Content-Type",
                                        "application/x-ndjson")
                                .status())
                .isEqualTo(200);
        assertThat(west.get("/v1/graphs/shop/export").body().lines().count()).isEqualTo(20_001);

        control.openBolt(BoltLimits.DEFAULT);
        fleet.cell("east").openBolt(BoltLimits.DEFAULT);
        int port = west.openBolt(BoltLimits.DEFAULT);
        try (var driver =
                        GraphDatabase.driver(
                                "neo4j://127.0.0.1:" + port, AuthTokens.bearer(west.token()));
                var session = driver.session(SessionConfig.forDatabase("shop"))) {
            session.executeWriteWithoutResult(tx -> tx.run("CREATE (:Town {code: 'bolt'})"));
            assertThat(session.run("MATCH (t:Town) RETURN t").list()).hasSize(20_002);
            session.run("CREATE DATABASE second").consume();
        }
        assertThat(fleet.cellOf("second")).isNotEqualTo("east");
        graphOfAnotherCellIsReplaced();
        assertThat(overMcp("MATCH (t:Town) RETURN count(t)")).contains("[[20002]]");
        assertThat(overMcp("MATCH (t:Twon) RETURN t")).contains("cypher_invalid");
        transactionGoesThroughOtherCells();

        try (var reader = BoltSocket.loggedOn(port, west.token())) {
            reader.send(BoltSocket.RUN, "RETURN 1", Map.of(), Map.of("db", "shop", "mode", "r"));
            assertThat(reader.answer()).isEqualTo("SUCCESS");
            fleet.cell("east").closeBolt();
            reader.send(BoltSocket.PULL, Map.of("n", -1L));
            assertThat(reader.answer())
                    .as("a read has no unknown outcome")
                    .isEqualTo("DatabaseUnavailable");
        }
    }

    private void graphOfAnotherCellIsReplaced() {
        String id = west.get("/v1/graphs/second").text("id");
        String cell = fleet.cellOf("second");
        assertThat(
                        west.cypher(
                                        west.token(),
                                        "shop",
                                        "main",
                                        "CREATE OR REPLACE DATABASE second")
                                .status())
                .isEqualTo(200);
        assertThat(west.get("/v1/graphs/second").text("id")).startsWith("gr_").isNotEqualTo(id);
        assertThat(fleet.cellOf("second")).isEqualTo(cell);
    }

    private void transactionGoesThroughOtherCells() {
        String all = "/v1/graphs/shop/transactions";
        String transaction = all + "/" + west.post(all, Map.of()).text("id");
        var statement = Map.of("number", 1, "cypher", "CREATE (:Town {code: 'leased'})");
        assertThat(control.post(transaction + "/statements", statement).status()).isEqualTo(200);
        String commit = west.post(transaction + "/commit", null).text("commit");
        assertThat(control.post(transaction + "/commit", null).text("commit"))
                .startsWith("co_")
                .isEqualTo(commit);
    }

    private String overMcp(String cypher) {
        var call = Map.of("name", "query", "arguments", Map.of("graph", "shop", "cypher", cypher));
        return west.post(
                        "/mcp",
                        Map.of("jsonrpc", "2.0", "id", 1, "method", "tools/call", "params", call))
                .body();
    }

    @Test
    void cachedRouteDoesNotReachARenamedGraph() {
        fleet.create("old", "east");
        fleet.create("next", "control");
        assertThat(towns(west, "old")).isEqualTo("old");

        assertThat(control.post("/v1/graphs/old/rename", Map.of("name", "next")).code())
                .isEqualTo("already_exists");
        control.post("/v1/graphs/old/rename", Map.of("name", "retired"));
        control.post("/v1/graphs/next/rename", Map.of("name", "old"));

        assertThat(towns(west, "old")).isEqualTo("next");
        assertThat(towns(west, "retired")).isEqualTo("old");
    }

    @Test
    void deletedGraphsOfOneNameInTwoCellsAreToldApart() {
        String first = fleet.create("shop", "east");
        west.ended(west.delete("/v1/graphs/shop").text("id"));
        fleet.create("shop", "west");
        assertThat(west.post("/v1/graphs/shop/undelete", Map.of()).code())
                .isEqualTo("already_exists");
        west.delete("/v1/graphs/shop");

        assertThat(pages(control, "/v1/deleted-graphs?limit=1", "graphs", "name"))
                .containsExactly("shop", "shop");
        assertThat(west.delete("/v1/graphs/shop?purge=true").body()).contains("Several", first);
        assertThat(
                        west.post("/v1/graphs/" + first + "/undelete", Map.of("name", "back"))
                                .text("id"))
                .isEqualTo(first);
        assertThat(control.delete("/v1/cells/west").body()).contains("shop (deleted)");
        control.ended(control.delete("/v1/graphs/shop?purge=true").text("id"));
        assertThat(towns(west, "back")).isEqualTo("shop");

        assertThat(control.delete("/v1/cells/west").text("state")).isEqualTo("removed");
        assertThat(towns(west, "back")).isEqualTo("unauthenticated");
    }

    @Test
    void F11_cachedRoutesAndTokensWorkWhileTheControlCellIsDown() throws IOException {
        fleet.create("shop", "east");
        fleet.create("unseen", "east");
        String unused = control.post("/v1/tokens", Map.of("name", "unused")).text("token");
        assertThat(towns(west, "shop")).isEqualTo("shop");

        fleet.stop("control");

        assertThat(query(west, "shop", "CREATE (:Town {code: 'more'})").status()).isEqualTo(200);
        assertThat(towns(west, "shop")).isEqualTo("more shop");
        assertThat(towns(west, "unseen")).isEqualTo("unavailable");
        assertThat(west.ask(unused, "GET", "/v1/graphs/shop", null).code())
                .isEqualTo("unavailable");
        assertThat(west.post("/v1/graphs/shop/rename", Map.of("name", "new")).code())
                .isEqualTo("unavailable");
        fleet.start("control");
        assertThat(towns(west, "unseen")).isEqualTo("unseen");
    }

    @Test
    void silentCellIsNamedAndItsNewAddressIsFound() throws IOException {
        fleet.create("shop", "east");
        fleet.create("other", "west");
        assertThat(towns(west, "shop")).isEqualTo("shop");
        fleet.stop("east");

        assertThat(west.get("/v1/graphs/shop").body()).contains("The cell east does not answer");
        JsonNode list = west.get("/v1/graphs").json();
        assertThat(list.at("/graphs/0/name").asString()).isEqualTo("other");
        assertThat(list.at("/offline/0/cell").asString()).isEqualTo("east");
        assertThat(west.get("/v1/operations").json().get("silentCells")).hasToString("[\"east\"]");
        assertThat(west.get("/v1/operations?state=in-flight").code()).isEqualTo("unavailable");
        assertThat(west.get("/v1/operations?state=in-flight&graph=other").status()).isEqualTo(200);
        fleet.start("east");
        assertThat(towns(west, "shop")).isEqualTo("shop");
    }

    @Test
    void webhooksOfOtherCellsAreListedWhileOneIsSilent() {
        fleet.create("other", "west");
        for (Map<String, String> scope :
                List.of(Map.<String, String>of(), Map.of("graph", "other"))) {
            var body = new HashMap<String, Object>(scope);
            body.putAll(
                    Map.of("url", "http://127.0.0.1:1/", "events", List.of("operation.failed")));
            FedGraph.ok(
                    west.ask(west.token(), "PUT", "/v1/webhooks/hook" + (1 - scope.size()), body));
        }
        fleet.stop("east");

        JsonNode list = FedGraph.ok(west.get("/v1/webhooks"));

        assertThat(list.get("webhooks").valueStream().map(each -> each.get("name").asString()))
                .containsExactly("hook0", "hook1");
        assertThat(list.get("silentCells")).hasToString("[\"east\"]");
    }

    /** Like an operation of the provider. No worker knows it, so it stays in flight. */
    private record OnMachine(String kind, Class<String> request) implements OperationType<String> {
        @Override
        public List<Target> targets(String name) {
            return List.of(
                    Target.exclusive("instance", "i-" + name),
                    Target.shared("volume", "vol-" + name));
        }

        @Override
        public void run(String name, Steps steps) {}
    }

    @Test
    void operationsOfAnInstanceOrVolumeAreListedWhileACellIsSilent() {
        fleet.create("shop", "west");
        var operations = fleet.control().runtime().core().operations();
        var type = new OnMachine("on-machine", String.class);
        String first = operations.enqueue(type, "a", Origin.of("admin", "default")).value();
        String second = operations.enqueue(type, "b", Origin.of("admin", "default")).value();
        String limited =
                west.post("/v1/tokens", Map.of("name", "app", "graphs", List.of("shop")))
                        .text("token");
        fleet.stop("east");
        BiFunction<String, String, List<String>> ids =
                (token, filter) ->
                        FedGraph.ok(west.ask(token, "GET", "/v1/operations?" + filter, null))
                                .get("operations")
                                .valueStream()
                                .map(each -> each.get("id").asString())
                                .toList();

        assertThat(ids.apply(west.token(), "instance=i-a&state=in-flight")).containsExactly(first);
        assertThat(ids.apply(west.token(), "volume=vol-b")).containsExactly(second);
        assertThat(ids.apply(west.token(), "volume=i-a")).isEmpty();
        assertThat(ids.apply(limited, "volume=vol-b")).isEmpty();
        assertThat(List.of("instance=i-a&volume=vol-a", "instance=", "volume=" + "v".repeat(300)))
                .allMatch(filter -> west.get("/v1/operations?" + filter).status() == 400);
    }

    @Test
    void revocationReachesEveryServerBeforeItReturns() {
        fleet.create("shop", "west");
        var token = west.post("/v1/tokens", Map.of("name", "app", "graphs", List.of("shop")));
        assertThat(west.ask(token.text("token"), "GET", "/v1/graphs/shop", null).status())
                .isEqualTo(200);
        fleet.stop("east");

        assertThat(west.delete("/v1/tokens/" + token.text("id")).json().get("unconfirmed"))
                .singleElement()
                .asString()
                .contains("of east");
        assertThat(west.ask(token.text("token"), "GET", "/v1/graphs/shop", null).status())
                .isEqualTo(401);
    }

    @Test
    void patternOfATokenCoversLaterGraphsInAllCells() {
        String token =
                west.post(
                                "/v1/tokens",
                                Map.of(
                                        "name",
                                        "app",
                                        "right",
                                        "administer",
                                        "graphs",
                                        List.of("cust/*")))
                        .text("token");
        String one = fleet.create("cust/one", "east");
        fleet.create("cust/two", "control");
        String secret = fleet.create("customs", "east");
        String warm = west.post("/v1/graphs/customs/warm", null).text("id");

        assertThat(west.ask(token, "GET", "/v1/graphs", null).json().findValuesAsString("name"))
                .containsExactly("cust/one", "cust/two");
        for (String path :
                List.of(
                        "graphs/customs",
                        "graphs/" + secret,
                        "placements/customs",
                        "operations/" + warm,
                        "operations?graph=customs")) {
            assertThat(west.ask(token, "GET", "/v1/" + path, null).status())
                    .as(path)
                    .isEqualTo(404);
        }
        assertThat(west.ask(token, "DELETE", "/v1/graphs/" + one, null).status()).isEqualTo(202);
    }

    @Test
    void tenantHasItsOwnNamesAndCannotOperateTheFleet() {
        String own = fleet.create("shop", "east");
        String acme = west.post("/v1/tenants", Map.of("name", "acme")).text("token");

        assertThat(west.ask(acme, "GET", "/v1/graphs/" + own, null).status()).isEqualTo(404);
        assertThat(west.ask(acme, "POST", "/v1/graphs", Map.of("name", "shop")).text("tenant"))
                .isEqualTo("acme");
        assertThat(west.ask(acme, "GET", "/v1/graphs", null).body())
                .contains("shop")
                .doesNotContain(own);
        assertThat(
                        west.ask(
                                        acme,
                                        "POST",
                                        "/v1/graphs",
                                        Map.of("name", "x", "placement", Map.of("cell", "control")))
                                .status())
                .isEqualTo(403);
        assertThat(west.routes())
                .filteredOn(route ->
                        route.path()
                                .matches(
                                        "/v1/(placement-explanations|cells|fleet|tenants|tiers/|cluster(?!/join)|ranges|backup|keys|tables|instances|volumes).*"))
                .hasSizeGreaterThan(20)
                .allSatisfy(route -> {
                    String name = route.method() + " " + route.path();
                    var answer =
                            west.ask(
                                    acme,
                                    route.method(),
                                    route.path()
                                            .replace("{action}", "ListTables")
                                            .replaceAll("\\{\\w+}", "east"),
                                    Requests.BODIES.get(name));
                    assertThat(answer.status()).as("%s: %s", name, answer).isEqualTo(403);
                });
        assertThat(
                        west.ask(
                                        acme,
                                        "POST",
                                        "/v1/sources/plan",
                                        Map.of("address", "dynamodb://orders"))
                                .status())
                .isEqualTo(403);
    }

    @Test
    void F13_tierZoneAndParentDecideAsExplained() throws IOException {
        control.ask(
                control.token(),
                "PUT",
                "/v1/tiers/small",
                Map.of("slots", 1, "graphBytes", 20_000, "queryBytes", 2 << 20));
        fleet.add("tiny", "small");

        var explained = west.get("/v1/placement-explanations/zoned?zone=east");
        assertThat(explained.body()).contains("its tier is small", "no server in the zone east");
        fleet.create("zoned", Map.of("zone", "east"));
        assertThat(fleet.cellOf("zoned")).isEqualTo(explained.text("chosen")).isEqualTo("east");
        fleet.create("little", Map.of("tier", "small"));
        assertThat(fleet.create("second", Map.of("tier", "small")).body())
                .contains("no_capacity", "all its 1 slots are taken");
        fleet.create("part", Map.of("parent", "little"));
        assertThat(fleet.cellOf("part")).isEqualTo("tiny");
        assertThat(west.delete("/v1/graphs/little").body()).contains("has subgraphs", "part");

        String hungry = "UNWIND range(1, 200000) AS i RETURN size(collect(toString(i)))";
        assertThat(query(west, "zoned", hungry).status()).isEqualTo(200);
        assertThat(query(west, "little", hungry).code()).isEqualTo("limit_exceeded");
        query(
                west,
                "little",
                "UNWIND range(1, 600) AS i CREATE (:Town {code: randomUUID() + randomUUID()})");
        west.ended(west.post("/v1/graphs/little/compact", null).text("id"));
        assertThat(query(west, "little", "CREATE (:Town {code: 'one more'})").body())
                .contains("its tier 'small' allows");
    }

    @Test
    @LongTier
    void staleRouteFailsWithoutTheCheckOfItsOwner(@TempDir Path classes) throws Exception {
        var mutant =
                new Mutant(
                        "cells.Router",
                        "catalog.find(tenant, nameOrId);",
                        "expected.or(() -> catalog.find(tenant, nameOrId));");

        assertThat(mutant.run(getClass(), "cachedRouteDoesNotReachARenamedGraph", classes))
                .containsInstanceOf(AssertionError.class);
    }

    @Test
    void callsBetweenCellsNeedATicket() {
        assertThat(control.post("/cells/registry.list", "{}").status()).isEqualTo(401);
        assertThat(control.post("/cells/registry.list", "{}", "Hedgerow-Ticket", "1.00").status())
                .isEqualTo(401);
    }

    @Test
    @LongTier
    void clusterWithTlsIsACell() throws IOException {
        Path home = folder.resolve("secure");
        try (var secure =
                LiveServer.inCluster(home, true, control.invited(home, Map.of("name", "secure")))) {
            fleet.create("shop", "secure");

            assertThat(west.get("/v1/placements/shop").body()).contains(secure.url("").toString());
            assertThat(towns(west, "shop")).isEqualTo("shop");
        }
    }

    @Test
    void schemaOfManyGraphsChangesInAllCellsAndNamesThoseOfASilentOne() {
        List.of("control", "east", "west").forEach(cell -> fleet.create("cust/" + cell, cell));
        var change =
                Map.of(
                        "graphs",
                        "cust/*",
                        "schema",
                        LiveServer.TOWNS + "node More { code: String @key }");
        assertThat(west.post("/v1/schema/plan", change).json().at("/plans/0/graphs")).hasSize(3);
        fleet.stop("east");

        JsonNode report =
                west.ended(west.post("/v1/schema/apply", change).text("id")).get("output");

        assertThat(report.get("changed").asInt()).isEqualTo(2);
        assertThat(report.get("failures").toString()).contains("cust/east", "does not answer");
        assertThat(query(west, "cust/west", "MATCH (m:More) RETURN m").status()).isEqualTo(200);
    }

    @Test
    void webhookForAllGraphsHearsOfAnotherCell() {
        fleet.create("shop", "east");
        var hook = Map.of("url", "http://127.0.0.1:1", "events", List.of("review.opened"));
        assertThat(west.ask(west.token(), "PUT", "/v1/webhooks/all", hook).status()).isEqualTo(200);
        west.post("/v1/graphs/shop/branches", Map.of("name", "try"));

        assertThat(west.post("/v1/graphs/shop/reviews", Map.of("from", "try")).status())
                .isEqualTo(201);

        await("/v1/webhooks", "op_");
        assertThat(west.delete("/v1/webhooks/all").status()).isEqualTo(200);
        assertThat(west.delete("/v1/webhooks/all").status()).isEqualTo(404);
    }

    @Test
    @LongTier
    void oneStreamOfEventsCoversTwoCellsAndResumes() throws IOException {
        fleet.create("a", "east");
        fleet.create("b", "west");
        String position =
                firstEvent("", line -> line.matches("id: a=.*,b=.*")).substring("id: ".length());

        String commit = query(control, "a", "CREATE (:Town {code: 'later'})").text("commit");

        assertThat(firstEvent(position, line -> line.contains("branch\""))).contains(commit);
    }

    /** The many branches of b let the stream of a begin first. */
    @Test
    void streamOfTwoCellsNamesACommitRightAfterItsResponseHasBegun() throws IOException {
        fleet.create("a", "west");
        fleet.create("b", "east");
        Graph b = fleet.cell("east").runtime().core().graphs().find("default", "b").orElseThrow();
        for (int i = 0; i < 1_000; i++) {
            var _ = b.createBranch(CreateBranch.of("fork" + i, "ann"));
        }
        try (var text = events("")) {
            String commit = query(control, "b", "CREATE (:Town {code: 'early'})").text("commit");

            var lines = new ArrayList<String>();
            text.lines().takeWhile(line -> !line.matches("id: a=.*,b=.*")).forEach(lines::add);
            GraphTour.ok(control.delete("/v1/graphs/b/branches/fork0"));
            text.lines().takeWhile(line -> !line.contains("fork0")).forEach(lines::add);
            text.lines().takeWhile(line -> !line.startsWith("id: ")).forEach(lines::add);
            assertThat(lines).anyMatch(line -> line.contains(commit) && line.contains("main"));
        }
    }

    private String firstEvent(String position, Predicate<String> wanted) throws IOException {
        try (var text = events(position)) {
            return text.lines().filter(wanted).findFirst().orElseThrow();
        }
    }

    private BufferedReader events(String position) throws IOException {
        var connection = west.url("/v1/events?graph=a,b").toURL().openConnection();
        connection.setRequestProperty("Authorization", "Bearer " + west.token());
        connection.setRequestProperty("Last-Event-ID", position);
        return new BufferedReader(
                new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8));
    }

    @Test
    void F12_drainAndRebalanceKeepEveryGraphReadable() throws Exception {
        List<String> names = IntStream.range(0, 6).mapToObj(i -> "g" + i).toList();
        names.forEach(name -> fleet.create(name, "east"));
        fleet.create("part", Map.of("parent", "g0"));
        var isDone = new AtomicBoolean();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<?> reader =
                    threads.submit(() -> {
                        while (!isDone.get()) {
                            names.forEach(name -> assertThat(towns(west, name)).isEqualTo(name));
                        }
                    });
            try {
                assertThat(control.delete("/v1/cells/east").code()).isEqualTo("wrong_state");
                assertThat(control.delete("/v1/cells/east?lost=true").code())
                        .isEqualTo("wrong_state");
                assertThat(run("/v1/cells/east/drain", Map.of()).get("moved").asInt()).isEqualTo(6);
                assertThat(loads()).containsExactly(3, 0, 3);

                west.post("/v1/cells/east/uncordon", null);
                assertThat(run("/v1/fleet/rebalance", Map.of()).get("moved").asInt()).isEqualTo(2);
            } finally {
                isDone.set(true);
            }
            reader.get();
        }
        assertThat(loads()).containsExactly(2, 2, 2);
        assertThat(fleet.cellOf("part")).isEqualTo(fleet.cellOf("g0"));
        assertThat(run("/v1/fleet/reconcile", Map.of("dryRun", true)).get("findings")).isEmpty();
    }

    private List<Integer> loads() {
        return west.get("/v1/cells")
                .json()
                .get("cells")
                .valueStream()
                .map(cell -> cell.get("graphs").asInt())
                .toList();
    }

    private JsonNode run(String path, Object body) {
        JsonNode ended = west.ended(west.post(path, body).text("id"));
        assertThat(ended.get("state").asString()).as("%s", ended).isEqualTo("succeeded");
        return ended.get("output");
    }

    @Test
    void F12_drainWithNowhereToGoChangesNothing() {
        fleet.create("shop", "east");
        west.post("/v1/cells/west/cordon", null);
        west.post("/v1/cells/control/cordon", null);

        assertThat(west.post("/v1/cells/east/drain", null).body())
                .contains("can take 0 of its 1 graphs", "Not west, because it is cordoned");
        assertThat(west.get("/v1/cells").json().at("/cells/1/state").asString()).isEqualTo("ready");
        assertThat(fleet.cellOf("shop")).isEqualTo("east");
    }

    @Test
    void F10_restoredRegistryIsRepairedFromTheCellsOnlyOnRequest() throws IOException {
        List.of("renamed", "purged", "same").forEach(name -> fleet.create(name, "east"));
        fleet.create("moved", "west");
        control.post("/v1/cells/control/cordon", null);
        control.post("/v1/backups/local", Map.of("directory", folder.resolve("backup").toString()));
        fleet.create("later", "east");
        control.post("/v1/graphs/renamed/rename", Map.of("name", "new"));
        control.ended(control.delete("/v1/graphs/purged?purge=true").text("id"));
        run("/v1/cells/west/drain", Map.of());
        fleet.stop("control");
        DurableFiles.delete(control.data());
        RestoredDataFolder.restore(folder.resolve("backup"), control.data(), Credentials.KEEP);
        fleet.startRestored("control");

        JsonNode plan = run("/v1/fleet/reconcile", Map.of("dryRun", true));
        assertThat(plan.get("findings")).hasSize(4).allMatch(each -> each.hasNonNull("repair"));
        assertThat(towns(west, "later")).isEqualTo("graph_not_found");

        assertThat(run("/v1/fleet/reconcile", Map.of("dryRun", false)).get("open").asInt())
                .isZero();
        assertThat(pages(west, "/v1/graphs?limit=9", "graphs", "name"))
                .containsExactly("later", "moved", "new", "same");
        assertThat(loads()).containsExactly(0, 4, 0);
        fleet.stop("east");
        assertThat(run("/v1/fleet/reconcile", Map.of("dryRun", false)).get("findings"))
                .singleElement()
                .asString()
                .contains("east does not answer");
        assertThat(loads()).containsExactly(0, 4, 0);
    }

    @Test
    void repeatedPurgeSparesTheNextGraphOfItsNameInAnotherCell() {
        fleet.create("shop", "east");
        var key = Map.of("Idempotency-Key", "purge");
        String first =
                west.ask(west.token(), "DELETE", "/v1/graphs/shop?purge=true", null, key)
                        .text("id");
        fleet.create("shop", "west");

        assertThat(
                        west.ask(west.token(), "DELETE", "/v1/graphs/shop?purge=true", null, key)
                                .text("id"))
                .isEqualTo(first);
        assertThat(towns(west, "shop")).isEqualTo("shop");
    }

    @Test
    void routeThroughADeadCellHealsAndACreationIsReplayedAfterMoves() throws IOException {
        fleet.add("north", "standard");
        var creation = Map.of("name", "shop", "placement", Map.of("cell", "east"));
        String id = west.post("/v1/graphs", creation, "Idempotency-Key", "create").text("id");
        assertThat(towns(west, "shop")).isEmpty();
        List.of("north", "control")
                .forEach(cell -> run("/v1/moves", Map.of("graph", "shop", "to", cell)));

        fleet.stop("north");

        assertThat(towns(west, "shop")).isEmpty();
        assertThat(west.post("/v1/graphs", creation, "Idempotency-Key", "create").text("id"))
                .isEqualTo(id);
    }

    @Test
    void newGraphsAvoidACellThatHasJustStopped() {
        fleet.stop("east");

        List.of("a", "b", "c", "d").forEach(west::towns);

        assertThat(loads()).containsExactly(2, 0, 2);
    }

    @Test
    @LongTier
    void cancelledDrainEndsTheMoveThatWaitsForABusyGraph() throws IOException {
        fleet.create("shop", "east");
        try (var upload = new Socket(InetAddress.getLoopbackAddress(), fleet.cell("east").port())) {
            String head =
                    "POST /v1/graphs/shop/load HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\nContent-Type: application/x-ndjson\r\nContent-Length: 9999\r\n\r\n"
                            .formatted(west.token());
            upload.getOutputStream()
                    .write(
                            (head + "{\"type\": \"Town\", \"data\": {\"code\": \"A\"}}\n")
                                    .getBytes(StandardCharsets.UTF_8));
            await("/v1/operations?state=in-flight&graph=shop", "load");
            String drain = west.post("/v1/cells/east/drain", null).text("id");
            await("/v1/cells", "moving");

            west.post("/v1/operations/" + drain + "/cancel", null);

            assertThat(west.ended(drain).get("state").asString()).isEqualTo("cancelled");
            await("/v1/placements/shop", "active");
        }
        assertThat(fleet.cellOf("shop")).isEqualTo("east");
    }

    private void await(String path, String text) {
        GraphTour.await(west, () -> west.get(path).body().contains(text));
    }
}
