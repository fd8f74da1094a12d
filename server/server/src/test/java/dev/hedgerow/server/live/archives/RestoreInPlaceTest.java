package dev.hedgerow.server.live.archives;

import static dev.hedgerow.server.live.GraphTour.SHOP;
import static dev.hedgerow.server.live.GraphTour.await;
import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static dev.hedgerow.server.live.LiveFleet.query;
import static dev.hedgerow.server.live.LiveFleet.towns;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.core.Core;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.harness.FileSearch;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** A graph is replaced with one of its backups. */
@SystemTier
@Timeout(120)
final class RestoreInPlaceTest {
    private static final String MARKER = "kQ7x2-marker-key";
    private static final String RESTORE = SHOP + "/restore";

    @TempDir Path folder;
    private LiveServer server;

    @BeforeEach
    void start() throws IOException {
        server = new LiveServer(folder);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void restart() throws IOException {
        stop();
        start();
    }

    private String backUp() {
        return done(server, server.post(SHOP + "/backups", null)).get("backup").asString();
    }

    private Answer restore() {
        return ok(server.post(RESTORE, Map.of()));
    }

    private Answer token(String name, String right, Map<String, String> limits) {
        var body = new HashMap<String, Object>(limits);
        body.putAll(Map.of("name", name, "right", right, "graphs", List.of("shop")));
        return ok(server.post("/v1/tokens", body));
    }

    private int read(String token, String graph) {
        return server.cypher(token, graph, "main", "RETURN 1").status();
    }

    private void put(String path, Object body) {
        ok(server.ask(server.token(), "PUT", path, body));
    }

    private void addTown(String code) {
        ok(query(server, "shop", "CREATE (:Town {code: '%s'})".formatted(code)));
    }

    private JsonNode erase(String code) {
        return done(
                server, server.post(SHOP + "/erase", Map.of("type", "Town", "key", List.of(code))));
    }

    private long epoch() {
        var id = new GraphId(server.get(SHOP).text("id"));
        return server.runtime().core().store().transact(tx -> Graphs.epoch(tx, id));
    }

    private List<String> deleted() {
        return server.get("/v1/deleted-graphs").json().findValuesAsString("id");
    }

    private static List<String> omitted(Answer restored) {
        return ok(restored).json().at("/restored/omitted").findValuesAsString("kind");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void currentTokensReachOnlyTheRestoredGraph(boolean isTyped) throws IOException {
        ok(
                server.post(
                        "/v1/graphs",
                        isTyped
                                ? Map.of("name", "shop", "schema", LiveServer.TOWNS)
                                : Map.of("name", "shop")));
        addTown("A");
        Answer revoked = token("revoked", "write", Map.of());
        backUp();
        ok(server.delete("/v1/tokens/" + revoked.text("id")));
        String token = token("app", "write", Map.of()).text("token");
        Core core = server.runtime().core();
        String session =
                core.accessTokens()
                        .sessions()
                        .begin(core.accessTokens().caller(token, ""))
                        .secret();

        for (String lost : List.of("first", "second")) {
            addTown(lost);
            assertThat(towns(server, "shop")).isEqualTo("A " + lost);
            String replaced = server.get(SHOP).text("id");

            assertThat(restore().json().at("/restored/replaced").asString()).isEqualTo(replaced);

            assertThat(towns(server, "shop")).isEqualTo("A");
            ok(server.post("/v1/graphs/%s/undelete".formatted(replaced), Map.of("name", lost)));
            assertThat(towns(server, lost)).isEqualTo("A " + lost);
            assertThat(read(token, lost)).isEqualTo(404);
            assertThat(read(session, lost)).isEqualTo(404);
            assertThat(read(session, "shop")).isEqualTo(200);
        }
        restart();
        assertThat(read(token, "shop")).isEqualTo(200);
        assertThat(read(revoked.text("token"), "shop")).isEqualTo(401);
    }

    @Test
    void currentProtectionsRulesAndAutomationStay() {
        server.towns("shop");
        ok(server.post(SHOP + "/branches", Map.of("name", "opened")));
        put(SHOP + "/branches/opened", Map.of("protected", true));
        ok(server.post(SHOP + "/rules", Map.of("merges", Map.of("opened", Map.of("rows", 5)))));
        backUp();
        ok(server.post(SHOP + "/rules", "{\"merges\": {\"opened\": null}}"));
        put(SHOP + "/branches/opened", Map.of("protected", false));
        put(SHOP + "/branches/main", Map.of("protected", true));
        ok(
                server.post(
                        SHOP + "/rules",
                        Map.of(
                                "merges",
                                Map.of("main", Map.of("rows", 7)),
                                "captions",
                                Map.of("Town", "code"))));
        ok(server.post(SHOP + "/branches", Map.of("name", "later")));
        put(SHOP + "/branches/later", Map.of("protected", true));
        put(SHOP + "/retention", Map.of("days", 9));
        put(SHOP + "/schedules/often", Map.of("action", "backup", "everyMs", 1000));
        put(
                "/v1/webhooks/own",
                Map.of(
                        "url",
                        "http://127.0.0.1:1",
                        "graph",
                        "shop",
                        "events",
                        List.of("graph.stale")));
        String rules = ok(server.get(SHOP + "/rules")).body();

        Answer restored = restore();

        assertThat(omitted(restored)).contains("later changes", "approvals", "protections");
        assertThat(server.get(SHOP + "/branches/main").json().get("protected").asBoolean())
                .isTrue();
        assertThat(server.get(SHOP + "/branches/opened").json().path("protected").asBoolean(false))
                .isFalse();
        assertThat(server.get(SHOP + "/rules").body()).isEqualTo(rules);
        assertThat(server.get(SHOP + "/storage").json().get("retentionDays").asInt()).isEqualTo(9);
        assertThat(server.get("/v1/webhooks").body()).contains("\"shop\"");
        await(
                server,
                () -> server.get("/v1/backups?graph=shop").body().contains(restored.text("id")));
    }

    @Test
    void openTransactionCannotCommitAfterTheRestore() {
        server.towns("shop");
        backUp();
        String open =
                SHOP
                        + "/transactions/"
                        + ok(server.post(SHOP + "/transactions", Map.of())).text("id");
        ok(
                server.post(
                        open + "/statements",
                        Map.of("number", 1, "cypher", "CREATE (:Town {code: 'T'})")));

        restore();

        assertThat(server.post(open + "/commit", null).status()).isBetween(400, 499);
        assertThat(towns(server, "shop")).isEqualTo("A B");
    }

    @Test
    void lockIsReportedAsLostAndItsFenceKeepsGrowing() {
        server.towns("shop");
        backUp();
        Map<String, Object> request = Map.of("holder", "loader", "leaseMs", 600_000);
        long fence = ok(server.post(SHOP + "/lock", request)).json().findValue("fence").asLong();

        assertThat(omitted(restore())).contains("lock");

        assertThat(ok(server.post(SHOP + "/lock", request)).json().findValue("fence").asLong())
                .isGreaterThan(fence);
    }

    @Test
    void restoreNeedsAnAdministratorOfAllBranchesAndABackupOfTheSameGraph() {
        server.towns("shop");
        String foreign = backUp();
        done(server, server.delete(SHOP));
        assertThat(server.post(RESTORE, Map.of()).body()).contains("undeleted first");
        String id = server.towns("shop");
        assertThat(server.post(RESTORE, Map.of("backup", foreign)).code()).isEqualTo("not_found");
        backUp();

        for (Answer token :
                List.of(
                        token("writer", "write", Map.of()),
                        token("part", "administer", Map.of("branches", "main$")))) {
            assertThat(server.ask(token.text("token"), "POST", RESTORE, Map.of()).status())
                    .isEqualTo(403);
        }
        assertThat(server.get(SHOP).text("id")).isEqualTo(id);
        ok(
                server.ask(
                        token("owner", "administer", Map.of()).text("token"),
                        "POST",
                        RESTORE,
                        Map.of()));
    }

    @Test
    void renamedGraphReturnsToATime() {
        server.towns("shop");
        String time = server.runtime().core().store().time().plusMillis(1).toString();
        await(
                server,
                () ->
                        server.runtime()
                                .core()
                                .store()
                                .time()
                                .isAfter(Instant.parse(time).plusMillis(1)));
        addTown("C");
        backUp();
        ok(server.post(SHOP + "/rename", Map.of("name", "store")));

        Answer restored =
                server.post("/v1/graphs/store/restore", Map.of("formerName", "shop", "at", time));

        assertThat(omitted(restored)).contains("time");
        assertThat(towns(server, "store")).isEqualTo("A B");
    }

    @Test
    void backupOlderThanAnErasureNeedsConsentAndKeepsTheEpoch() throws IOException {
        server.towns("shop");
        String before = backUp();
        erase("A");
        String after = backUp();
        long epoch = epoch();

        for (int round = 0; round < 2; round++) {
            assertThat(server.post(RESTORE, Map.of("backup", before)).code())
                    .isEqualTo("precondition_failed");
            assertThat(omitted(server.post(RESTORE, Map.of("backup", after))))
                    .doesNotContain("erasures");
            assertThat(omitted(server.post(RESTORE, Map.of("backup", before, "allowErased", true))))
                    .contains("erasures");
            assertThat(towns(server, "shop")).isEqualTo("A B");
            assertThat(epoch()).isEqualTo(epoch).isPositive();
        }
        restart();
        while (!deleted().isEmpty()) {
            done(server, server.delete("/v1/graphs/%s?purge=true".formatted(deleted().getFirst())));
        }
        erase("B");
        assertThat(epoch()).isGreaterThan(epoch);
        assertThat(server.post(RESTORE, Map.of("backup", after)).code())
                .isEqualTo("precondition_failed");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void erasureAndPurgeCoverTheReplacedStates(boolean isPurge) throws IOException {
        server.towns("shop");
        backUp();
        String undeleted = restore().json().at("/restored/replaced").asString();
        ok(server.post("/v1/graphs/%s/undelete".formatted(undeleted), Map.of("name", "kept")));
        done(server, server.delete("/v1/graphs/kept"));
        addTown(MARKER);
        restore();
        restore();
        assertThat(deleted()).hasSize(3);
        assertThat(FileSearch.filesWith(server.data(), MARKER)).isNotEmpty();

        if (!isPurge) {
            // neither a node that the graph lacks nor one that it has ends a replaced state
            assertThat(erase(MARKER).get("remaining").toString())
                    .contains("not searched", "--purge");
            addTown(MARKER);
            for (int left = 3; left > 1; left = deleted().size()) {
                String refusal =
                        server.ended(
                                        server.post(
                                                        SHOP + "/erase",
                                                        Map.of(
                                                                "type",
                                                                "Town",
                                                                "key",
                                                                List.of(MARKER)))
                                                .text("id"))
                                .toString();
                assertThat(refusal).contains("confirmation_required", "Nothing was erased");
                assertThat(deleted()).hasSize(left);
                assertThat(towns(server, "shop")).contains(MARKER);
                done(
                        server,
                        server.delete(
                                "/v1/graphs/%s?purge=true"
                                        .formatted(
                                                refusal.replaceAll(
                                                        ".*graph delete (\\w+) --purge.*", "$1"))));
            }
        }
        JsonNode report =
                isPurge ? done(server, server.delete(SHOP + "?purge=true")) : erase(MARKER);

        assertThat(deleted()).containsExactly(undeleted);
        assertThat(report.at("/removed/replaced graphs").asInt()).isEqualTo(2);
        assertThat(report.get("remaining").toString())
                .contains(undeleted + " was undeleted", "backups below");
        assertThat(FileSearch.filesWith(server.data(), MARKER)).isEmpty();
    }

    @Test
    void otherRestoresListWhatTheyDoNotCarryOver() {
        server.towns("shop");
        backUp();
        String dump = server.get(SHOP + "/dump").body();

        for (Answer made :
                List.of(
                        server.post("/v1/restores", Map.of("graph", "shop", "name", "copy")),
                        server.ask(server.token(), "PUT", "/v1/graphs/loaded/dump", dump))) {
            assertThat(omitted(made))
                    .contains("tokens", "schedules", "webhooks", "source", "approvals");
        }
    }
}
