package dev.hedgerow.server.live.runtime;

import static dev.hedgerow.server.live.GraphTour.SHOP;
import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveFleet;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Subspace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** A server meets metadata that a newer release has written (docs/internals/store.md). */
@Timeout(120)
@SystemTier
class UnknownFieldsTest {
    private static final Subspace GRAPH = new Subspace(18, "graph");
    private static final Subspace SERVICE = new Subspace(20, "service");
    private static final String FIELD = "future";
    private static final String RESTRICTION = "!weekdays";
    private static final String REASON = "has the restriction 'weekdays'";
    private static final String WRITE = "CREATE (:Town {code: 'C'})";

    private LiveServer server;
    private String graph;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        server = new LiveServer(folder);
        graph = server.towns("shop");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static Reader.Entry row(LiveServer at, Key key) {
        return at.runtime().core().store().transact(tx -> tx.get(key)).orElseThrow();
    }

    private void add(Key key, String field) {
        server.runtime()
                .core()
                .store()
                .transact(tx -> {
                    Reader.Entry row = tx.get(key).orElseThrow();
                    if (row.value()[0] == '{') {
                        var json = (ObjectNode) LiveServer.JSON.readTree(row.value());
                        tx.put(key, LiveServer.JSON.writeValueAsBytes(json.put(field, true)));
                    } else {
                        tx.put(key, row.tuple().with(field, true));
                    }
                    return key;
                });
    }

    private static void assertPreserved(LiveServer at, Key key) {
        Reader.Entry row = row(at, key);
        assertThat(
                        row.value()[0] == '{'
                                ? LiveServer.JSON.readTree(row.value()).has(FIELD)
                                : row.fields().flag(FIELD))
                .as("the unknown field of %s", key)
                .isTrue();
    }

    private void assertSurvives(Key key, Supplier<Answer> rewrite) {
        add(key, FIELD);
        byte[] before = row(server, key).value();
        ok(rewrite.get());
        assertThat(row(server, key).value()).as("%s is rewritten", key).isNotEqualTo(before);
        assertPreserved(server, key);
    }

    private static void assertRestricted(Answer answer, String code) {
        assertThat(answer.body()).contains(REASON);
        assertThat(answer.code()).isEqualTo(code);
    }

    private Answer put(String path, Object body) {
        return server.ask(server.token(), "PUT", path, body);
    }

    private Answer protect(boolean isProtected) {
        return put(SHOP + "/branches/main", Map.of("protected", isProtected));
    }

    private Answer rule(int rows) {
        return server.post(SHOP + "/rules", Map.of("merges", Map.of("main", Map.of("rows", rows))));
    }

    private Answer webhook(String event) {
        return put(
                "/v1/webhooks/hook",
                Map.of("url", "http://127.0.0.1:1", "graph", "shop", "events", List.of(event)));
    }

    private static Key webhookKey() {
        return new Subspace(28, "webhooks").key(1, "default", "hook");
    }

    private Answer review() {
        ok(server.post(SHOP + "/branches", Map.of("name", "draft")));
        ok(server.cypher(server.token(), "shop", "draft", WRITE));
        return ok(server.post(SHOP + "/reviews", Map.of("from", "draft")));
    }

    private Key tokenKey(Answer token) {
        return SERVICE.key(
                "access",
                row(server, SERVICE.key("token", "default", token.text("id"))).tuple().bytes(0));
    }

    @Test
    void unknownFieldsSurviveRewrites() {
        review();
        assertSurvives(
                SERVICE.key("review", graph, 1),
                () -> server.post(SHOP + "/reviews/1/merge", Map.of()));
        assertSurvives(GRAPH.key(graph, "b", "main"), () -> protect(true));
        ok(rule(5));
        assertSurvives(SERVICE.key("merge-rule", graph, "main"), () -> rule(6));
        ok(webhook("graph.stale"));
        assertSurvives(webhookKey(), () -> webhook("graph.restored"));
        ok(server.post("/v1/users", Map.of("name", "noor", "password", "only for this test")));
        assertSurvives(
                SERVICE.key("user", "default", "noor"),
                () -> put("/v1/users/noor", Map.of("disabled", true)));
        assertSurvives(
                GRAPH.key("graph", graph),
                () -> server.post(SHOP + "/rename", Map.of("name", "mall")));
        assertSurvives(
                new Subspace(30, "cells").key("placement", graph),
                () -> server.delete("/v1/graphs/mall"));
        assertPreserved(server, GRAPH.key("graph", graph));
    }

    @Test
    void unknownFieldsSurviveDumpsAndMoves() {
        ok(server.post(SHOP + "/tags", Map.of("name", "first")));
        ok(webhook("graph.stale"));
        List<Key> keys =
                List.of(
                        GRAPH.key("graph", graph),
                        GRAPH.key(graph, "b", "main"),
                        GRAPH.key(graph, "g", "first"),
                        webhookKey());
        keys.forEach(key -> add(key, FIELD));

        String copy =
                ok(put("/v1/graphs/copy/dump", ok(server.get(SHOP + "/dump")).body())).text("id");
        assertPreserved(server, GRAPH.key(copy, "b", "main"));
        assertPreserved(server, GRAPH.key(copy, "g", "first"));

        LiveServer east = server.addCell("east");
        done(server, server.post("/v1/moves", Map.of("graph", "shop", "to", "east")));
        keys.forEach(key -> assertPreserved(east, key));
    }

    @Test
    void restoreInPlaceKeepsTokenFieldsAndBranchRestrictions() {
        Answer token =
                ok(server.post("/v1/tokens", Map.of("name", "app", "graphs", List.of("shop"))));
        done(server, server.post(SHOP + "/backups", null));
        add(GRAPH.key(graph, "b", "main"), RESTRICTION);

        assertSurvives(tokenKey(token), () -> server.post(SHOP + "/restore", Map.of()));

        ok(server.cypher(token.text("token"), "shop", "main", "RETURN 1"));
        assertRestricted(server.cypher(server.token(), "shop", "main", WRITE), "forbidden");
    }

    @Test
    void restrictedTokenIsRejectedInEveryCellButCanBeRevoked() {
        Answer token = ok(server.post("/v1/tokens", Map.of("name", "app")));
        add(tokenKey(token), RESTRICTION);

        for (LiveServer each : List.of(server, server.addCell("east"))) {
            assertRestricted(
                    each.ask(token.text("token"), "GET", "/v1/tokens/self", null),
                    "unauthenticated");
        }
        assertThat(ok(server.get("/v1/tokens")).body()).contains(token.text("id"));
        ok(server.delete("/v1/tokens/" + token.text("id")));
        assertThat(ok(server.get("/v1/tokens")).body()).doesNotContain(token.text("id"));
    }

    @Test
    void restrictedAccessKeyIsRejectedButCanBeRevoked() {
        String id = ok(server.post("/v1/keys", Map.of("name", "app"))).text("id");
        var keys = server.runtime().features().tables().keys();
        assertThat(keys.find(id)).isPresent();
        add(SERVICE.key("key", id), RESTRICTION);

        assertThat(keys.find(id)).isEmpty();
        assertThat(ok(server.get("/v1/keys")).body()).contains(id);
        ok(server.delete("/v1/keys/" + id));
    }

    @Test
    void restrictedPolicyIsRejectedUntilItIsReplaced() {
        server.policy("rules: []");
        add(SERVICE.key("policy-rules", "default"), RESTRICTION);

        assertRestricted(server.post("/v1/graphs", Map.of("name", "other")), "forbidden");
        server.policy("groups: {staff: []}");
        ok(server.post("/v1/graphs", Map.of("name", "other")));
    }

    @Test
    void restrictedRuleMergesNothing() {
        ok(protect(true));
        ok(rule(5));
        add(SERVICE.key("merge-rule", graph, "main"), RESTRICTION);
        ok(rule(6));

        Answer review = review();
        assertThat(review.text("state")).isEqualTo("open");
        assertThat(review.text("notAutomatic")).contains(REASON);
    }

    @Test
    void restrictedBranchStaysProtectedFromAdministrators() {
        review();
        add(GRAPH.key(graph, "b", "main"), RESTRICTION);

        assertRestricted(server.cypher(server.token(), "shop", "main", WRITE), "forbidden");
        assertRestricted(server.post(SHOP + "/reviews/1/merge", Map.of()), "forbidden");
        assertRestricted(protect(false), "forbidden");
        assertThat(ok(server.get(SHOP + "/branches/main")).json().get("protected").asBoolean())
                .isTrue();
        assertThat(LiveFleet.towns(server, "shop")).isEqualTo("A B");
    }

    @Test
    void dumpOfAnOlderFormatIsRejected() {
        String dump = ok(server.get(SHOP + "/dump")).body().replaceFirst("\\d+", "4");

        assertThat(put("/v1/graphs/copy/dump", dump).text("detail"))
                .contains("has format 4, but this release reads format 11", "before 0.1.0");
        assertThat(server.get("/v1/graphs/copy").status()).isEqualTo(404);
    }
}
