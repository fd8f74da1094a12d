package dev.hedgerow.server.live.core;

import static dev.hedgerow.server.live.GraphTour.SHOP;
import static dev.hedgerow.server.live.GraphTour.await;
import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static dev.hedgerow.server.live.LiveFleet.query;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.server.live.LiveFleet;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.neo4j.driver.AuthTokens;
import org.neo4j.driver.GraphDatabase;
import tools.jackson.databind.JsonNode;

@Timeout(120)
final class UsageTest {
    private static final Instant NOON = Instant.parse("2031-03-01T12:00:00Z");

    @TempDir Path folder;

    private LiveServer onDay(int day) throws IOException {
        return LiveServer.startedAt(NOON.plus(Duration.ofDays(day)), folder, List.of());
    }

    /** The entries as name, requests and rows, read in pages of one. */
    private static List<String> usage(LiveServer server, String token, String filter) {
        var all = new ArrayList<String>();
        String next = "";
        do {
            JsonNode page =
                    ok(server.ask(
                                    token,
                                    "GET",
                                    "/v1/usage?limit=1&after=" + next.replace(" ", "%20") + filter,
                                    null))
                            .json();
            page.get("usage")
                    .forEach(each ->
                            all.add(
                                    "%s %s %s"
                                            .formatted(
                                                    each.path("graph")
                                                            .asString(
                                                                    each.get("tenant").asString()),
                                                    each.get("requests"),
                                                    each.get("rowsWritten"))));
            next = page.path("next").asString("");
        } while (!next.isEmpty());
        return all;
    }

    @Test
    void restAndBoltAreCountedByDayAcrossRestarts() throws IOException {
        try (var server = onDay(0)) {
            server.towns("idle");
            ok(server.post("/v1/graphs", Map.of("name", "shop")));
            for (int i = 0; i < 2; i++) {
                ok(
                        server.post(
                                SHOP + "/query",
                                Map.of("cypher", "CREATE (:A:B)"),
                                "Idempotency-Key",
                                "once"));
            }
            try (var driver =
                    GraphDatabase.driver(
                            "bolt://127.0.0.1:" + server.openBolt(BoltLimits.DEFAULT),
                            AuthTokens.basic("shop", server.token()))) {
                driver.executableQuery("MATCH (a) DELETE a").execute();
            }
        }
        try (var server = onDay(1)) {
            await(server, () -> usage(server, server.token(), "").size() == 2);
            ok(query(server, "shop", "RETURN 1"));
            assertThat(usage(server, server.token(), "&since=2031-03-01"))
                    .containsExactly("idle 1 3", "shop 3 2", "idle 0 0", "shop 1 0");
            assertThat(usage(server, server.token(), "&until=2031-03-01&by=tenant"))
                    .containsExactly("default 4 5");
            assertThat(
                            server.get("/v1/usage?match=shop")
                                    .json()
                                    .at("/usage/0/executionMs")
                                    .asDouble())
                    .isPositive();
            assertThat(server.get("/v1/usage").json().findValues("storedBytes"))
                    .allMatch(each -> each.asLong() > 0);
            assertThat(server.get("/v1/usage?since=2029-01-01").body()).contains("400 days");
            assertThat(server.scrape()).doesNotContain("shop");
        }
    }

    @Test
    void callersSeeOnlyTheirGraphsAlsoAfterANameIsReused() throws IOException {
        try (var server = onDay(0)) {
            server.towns("shop");
            done(server, server.delete(SHOP + "?purge=true"));
            server.towns("shop");
            String reader =
                    ok(server.post(
                                    "/v1/tokens",
                                    Map.of(
                                            "name",
                                            "r",
                                            "right",
                                            "read",
                                            "graphs",
                                            List.of("shop"))))
                            .text("token");
            String acme = ok(server.post("/v1/tenants", Map.of("name", "acme"))).text("token");
            ok(server.ask(acme, "POST", "/v1/graphs", Map.of("name", "shop")));
            ok(server.cypher(acme, "shop", "main", "CREATE ()"));

            assertThat(usage(server, reader, "&by=tenant")).containsExactly("default 1 3");
            assertThat(usage(server, acme, "")).containsExactly("shop 1 1");
            assertThat(usage(server, server.token(), "&by=tenant&allTenants=true"))
                    .containsExactly("acme 1 1", "default 3 6");
            for (String token : List.of(reader, acme)) {
                assertThat(server.ask(token, "GET", "/v1/usage?allTenants=true", null).code())
                        .isEqualTo("forbidden");
            }
        }
    }

    @Test
    @LongTier
    void cellsAreAddedUpAndAMissingOneFailsTheReport() throws IOException {
        try (var fleet = new LiveFleet(folder, "east")) {
            LiveServer control = fleet.control();
            fleet.create("quiet", "control");
            fleet.create("shop", "east");
            ok(query(control, "shop", "RETURN 1"));
            assertThat(usage(control, control.token(), ""))
                    .containsExactly("quiet 1 1", "shop 2 1");
            await(
                    control,
                    () -> {
                        ok(
                                query(
                                        control,
                                        "shop",
                                        "UNWIND range(1, 500000) AS i RETURN sum(i % 7)"));
                        List<JsonNode> times =
                                control.get("/v1/usage").json().findValues("executionMs");
                        return times.getLast().asDouble() > times.getFirst().asDouble();
                    });
            assertThat(control.get("/v1/graphs?sort=usage").json().at("/graphs/0/name").asString())
                    .isEqualTo("shop");

            done(control, control.post("/v1/moves", Map.of("graph", "shop", "to", "control")));
            ok(query(fleet.cell("east"), "shop", "CREATE (:Town {code: 'moved'})"));
            assertThat(usage(control, control.token(), "&match=shop"))
                    .singleElement()
                    .asString()
                    .endsWith(" 2");
            fleet.stop("east");
            assertThat(control.get("/v1/usage").code()).isEqualTo("unavailable");
        }
    }

    @Test
    void sharedPlanCountsAsAHitAndWarnsOfEachGraphsOwnNames() throws IOException {
        try (var server = onDay(0)) {
            List.of("full", "empty")
                    .forEach(name -> ok(server.post("/v1/graphs", Map.of("name", name))));
            ok(query(server, "full", "CREATE (:Person)"));
            String people = "MATCH (p:Person) RETURN count(p)";
            assertThat(query(server, "full", people).body()).doesNotContain("does not exist");
            double hits = server.counter("hedgerow.plan.cache.hits");
            assertThat(query(server, "empty", people).body()).contains("does not exist");
            assertThat(server.counter("hedgerow.plan.cache.hits")).isEqualTo(hits + 1);
        }
    }
}
