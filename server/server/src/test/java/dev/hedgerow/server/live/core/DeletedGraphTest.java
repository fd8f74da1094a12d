package dev.hedgerow.server.live.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.core.access.Quotas;
import dev.hedgerow.database.host.GraphDeletion;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.harness.Eventually;
import dev.hedgerow.harness.FileSearch;
import dev.hedgerow.http.Limits;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Schedules;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Tuple;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The remains of a deleted graph, and the reuse of its name. */
@Timeout(300)
class DeletedGraphTest {
    @TempDir Path folder;

    @Test
    void purgedGraphLeavesNoRowNoPlaceAndNoFile() throws IOException {
        String id;
        Path data;
        try (var server = new LiveServer(folder)) {
            data = server.data();
            id = server.towns("doomed");
            server.towns("kept");
            String graph = "/v1/graphs/doomed";
            server.post(graph + "/branches", Map.of("name", "try"));
            server.post(graph + "/release", Map.of("action", "promote"));

            String secret =
                    server.post("/v1/tokens", Map.of("name", "a", "graphs", List.of("doomed")))
                            .text("token");

            var deleted = server.delete(graph + "?purge=true");
            assertThat(deleted.status()).isEqualTo(202);
            for (String path : List.of(graph, "/v1/graphs/" + id, "/v1/placements/doomed")) {
                assertThat(server.get(path).status()).as(path).isEqualTo(404);
            }
            JsonNode removal = server.ended(server.newest("remove-graph"));
            assertThat(server.ended(deleted.text("id")).get("state").asString())
                    .isEqualTo("succeeded");
            assertThat(removal.get("state").asString()).isEqualTo("succeeded");
            assertThat(removal.get("targets"))
                    .hasSize(2)
                    .allMatch(target -> target.get("name").asString().equals("doomed"));

            assertThat(filesNamed(data, id)).isEmpty();
            assertThat(server.get("/v1/graphs").body()).doesNotContain("doomed").contains("kept");
            assertThat(server.ask(secret, "GET", "/v1/graphs", null).json().get("graphs"))
                    .isEmpty();
            assertThat(server.towns("doomed")).isNotEqualTo(id);
            assertThat(server.ask(secret, "GET", "/v1/graphs/doomed", null).status())
                    .isEqualTo(404);
            assertThat(query(server, "kept")).isEqualTo(200);
        }
        // the catalog keeps one row, so that the id is never used again
        assertThat(keys(data, new Subspace(18, "graph"), id)).hasSize(1);
        // and the placement has the state purged
        assertThat(keys(data, new Subspace(30, "cells"), id))
                .containsExactly("[placement, %s]".formatted(id));
        assertThat(keys(data, new Subspace(19, "query"), id)).isEmpty();
    }

    @Test
    void deletedGraphComesBackWithItsHistoryReleaseAndTokens() throws IOException {
        try (var server = new LiveServer(folder)) {
            String id = server.towns("shop");
            String graph = "/v1/graphs/shop";
            server.post(graph + "/branches", Map.of("name", "try"));
            String released = server.get(graph).text("commit");
            server.post(graph + "/release", Map.of("action", "promote"));
            server.post(graph + "/query", Map.of("cypher", "MATCH (t:Town) DETACH DELETE t"));
            String log = server.get(graph + "/log").json().get("commits").toString();
            String secret =
                    server.post("/v1/tokens", Map.of("name", "a", "graphs", List.of("shop")))
                            .text("token");
            server.ended(server.delete(graph).text("id"));
            server.towns("shop");
            server.delete(graph);
            server.towns("shop");

            assertThat(server.get("/v1/deleted-graphs").json().get("graphs")).hasSize(2);

            assertThat(server.ask(secret, "GET", "/v1/deleted-graphs", null).status())
                    .isEqualTo(403);
            assertThat(server.post(graph + "/undelete", Map.of()).body()).contains("Several", id);
            String undelete = "/v1/graphs/" + id + "/undelete";
            assertThat(server.post(undelete, Map.of()).code()).isEqualTo("already_exists");
            assertThat(server.post(undelete, Map.of("name", "old")).text("id")).isEqualTo(id);

            assertThat(server.get("/v1/graphs/old/log").json().get("commits")).hasToString(log);
            assertThat(
                            server.ask(
                                            secret,
                                            "POST",
                                            "/v1/graphs/old/query",
                                            Map.of("cypher", "RETURN 1"))
                                    .text("commit"))
                    .isEqualTo(released);
            assertThat(
                            server.post(
                                            "/v1/graphs/old/query",
                                            Map.of(
                                                    "cypher",
                                                    "CREATE (:Town {code: 'C'})",
                                                    "at",
                                                    "try"))
                                    .status())
                    .isEqualTo(200);
            assertThat(server.get("/v1/deleted-graphs").json().get("graphs")).hasSize(1);
        }
    }

    @Test
    void historyAndDeletedGraphsCountAgainstTheQuotaUntilTheyArePurged() throws IOException {
        var quotas = new Quotas(Quotas.DEFAULT.tenant(), Quotas.DEFAULT.token(), 20_000);
        try (var server = new LiveServer(folder, Limits.DEFAULT, quotas)) {
            server.towns("kept");
            server.towns("large");
            var random = new Random(1);
            List<String> codes = random.longs(2_000).mapToObj(Long::toHexString).toList();
            server.post(
                    "/v1/graphs/large/query",
                    Map.of(
                            "cypher",
                            "UNWIND $codes AS c CREATE (:Town {code: c})",
                            "parameters",
                            Map.of("codes", codes)));
            server.ended(server.post("/v1/graphs/large/compact", null).text("id"));
            server.delete("/v1/graphs/large");

            awaitWrite(server, "limit_exceeded");
            server.ended(server.delete("/v1/graphs/large?purge=true").text("id"));
            awaitWrite(server, "");
        }
    }

    @Test
    void K11_deletedGraphIsRemovedAfterSevenDaysAndNotBefore() throws IOException {
        Path data;
        String old;
        String young;
        try (var server = new LiveServer(folder)) {
            data = server.data();
            old = server.towns("old");
            young = server.towns("young");
            for (String graph : List.of(old, young)) {
                server.ended(server.delete("/v1/graphs/" + graph).text("id"));
            }
        }
        String expiry;
        try (Store store = Stores.open(data.resolve("store"), Environment.system())) {
            backdate(store, old, GraphDeletion.KEPT.plusHours(1));
            backdate(store, young, GraphDeletion.KEPT.minusHours(1));
            var operations = new Operations(store, Environment.system());
            assertThat(new Schedules(operations).find(new Expiry().kind())).isPresent();
            var origin = Origin.of("test", "default");
            var request = new GraphDeletion.Request();
            expiry =
                    store.transact(tx -> operations.enqueue(tx, new Expiry(), request, origin))
                            .value();
        }
        try (var server = new LiveServer(folder)) {
            server.ended(expiry);
            server.get("/v1/operations")
                    .json()
                    .get("operations")
                    .forEach(each -> server.ended(each.get("id").asString()));

            assertThat(server.post("/v1/graphs/old/undelete", Map.of()).status()).isEqualTo(404);
            assertThat(server.post("/v1/graphs/young/undelete", Map.of()).status()).isEqualTo(200);
            assertThat(query(server, "young")).isEqualTo(200);
        }
        assertThat(keys(data, new Subspace(18, "graph"), old)).hasSize(1);
    }

    private static void backdate(Store store, String graph, Duration age) {
        store.transact(tx -> {
            tx.put(
                    GraphKeys.deleted("default", new GraphId(graph)),
                    Tuple.of(store.time().minus(age).toEpochMilli()));
            return graph;
        });
    }

    /** Stands for the hourly operation while the server is stopped. */
    private record Expiry() implements OperationType<GraphDeletion.Request> {
        @Override
        public String kind() {
            return "expire-graphs";
        }

        @Override
        public Class<GraphDeletion.Request> request() {
            return GraphDeletion.Request.class;
        }

        @Override
        public List<Target> targets(GraphDeletion.Request request) {
            return List.of(Target.exclusive("catalog", "deleted graphs"));
        }

        @Override
        public void run(GraphDeletion.Request request, Steps steps) {
            throw new AssertionError("The node runs it");
        }
    }

    /** The size of a tenant is measured once a second. */
    private static void awaitWrite(LiveServer server, String code) {
        var unchanged = Map.of("cypher", "MERGE (:Town {code: 'A'})");
        Eventually.holds(() ->
                assertThat(server.post("/v1/graphs/kept/query", unchanged).code()).isEqualTo(code));
    }

    private static int query(LiveServer server, String graph) {
        var body = Map.of("cypher", "MATCH (t:Town) RETURN t");
        return server.post("/v1/graphs/" + graph + "/query", body).status();
    }

    private static List<Path> filesNamed(Path data, String id) {
        return FileSearch.below(data).stream()
                .filter(file -> file.getFileName().toString().contains(id))
                .toList();
    }

    private static List<String> keys(Path data, Subspace subspace, String id) {
        var found = new ArrayList<String>();
        try (Store store = Stores.open(data.resolve("store"), Environment.system());
                Store.Snapshot now = store.snapshot()) {
            KeyRange all = KeyRange.prefix(subspace, Tuple.of());
            for (Reader.Entry entry : now.stream(all)) {
                if (entry.key().tuple().toString().contains(id)) {
                    found.add(entry.key().tuple().toString());
                }
            }
        }
        return found;
    }

    @Test
    void renamedGraphIsTheSameUnderItsNewNameOnly() throws IOException {
        try (var server = new LiveServer(folder)) {
            String id = server.towns("before");
            server.warmed("before");
            server.towns("taken");

            var taken = server.post("/v1/graphs/before/rename", Map.of("name", "taken"));
            assertThat(taken.code()).isEqualTo("already_exists");
            var wrong = server.post("/v1/graphs/before/rename", Map.of("name", "No Name"));
            assertThat(wrong.status()).isEqualTo(400);
            var renamed = server.post("/v1/graphs/before/rename", Map.of("name", "after"));

            assertThat(renamed.text("id")).isEqualTo(id);
            assertThat(renamed.text("name")).isEqualTo("after");
            assertThat(server.get("/v1/graphs/before").status()).isEqualTo(404);
            assertThat(query(server, "after")).isEqualTo(200);
            assertThat(server.get("/v1/placements/after").text("name")).isEqualTo("after");
            assertThat(server.towns("before")).isNotEqualTo(id);
        }
    }
}
