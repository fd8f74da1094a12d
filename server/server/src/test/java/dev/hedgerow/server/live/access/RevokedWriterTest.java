package dev.hedgerow.server.live.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.database.host.ApplySchema;
import dev.hedgerow.database.host.ChangeRule;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.live.Requests;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * No write commits after the revocation of its token. Each authorization opens the graph, so the
 * test revokes there: at the first one, then at the second one, and so on. After the last one, only
 * the policy of the commit can notice.
 */
@Timeout(240)
final class RevokedWriterTest {
    private static final String G = "/v1/graphs/g";

    @TempDir Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noKindOfWriteCommitsAfterARevocation(boolean inBulk) throws IOException {
        try (var server =
                inBulk ? LiveServer.withSmallTransactions(folder) : new LiveServer(folder)) {
            server.post(
                    "/v1/graphs", Map.of("name", "g", "schema", "open node U { k: Any? @unique }"));
            var writes = new Writes(server, inBulk ? "x".repeat(30_000) : "");
            writes.rows();
            writes.merges();
            assertThat(server.bulkLoads("g").size() > 3).isEqualTo(inBulk);
            writes.imports();
            writes.others();
        }
    }

    /** The token is revoked when a worker starts the operation. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void queuedSchemaChangeFailsAfterARevocationAndItsRetrySucceeds(boolean byCypher)
            throws Exception {
        try (var server = new LiveServer(folder)) {
            String id =
                    server.post(
                                    "/v1/graphs",
                                    Map.of(
                                            "name",
                                            "g",
                                            "schema",
                                            "open node U { k: Any? @unique }"))
                            .text("id");
            Answer token =
                    server.post("/v1/tokens", Map.of("name", "thief", "right", "administer"));
            Graphs graphs = server.runtime().core().graphs();
            CommitTimestamp before = graphs.open(new GraphId(id)).head("main");
            var once = new AtomicBoolean();
            graphs.onUse(_ -> {
                if (isIn(ChangeRule.class, "run") || isIn(ApplySchema.class, "run")) {
                    if (!once.getAndSet(true)) {
                        server.delete("/v1/tokens/" + token.text("id"));
                    }
                }
            });

            var _ =
                    byCypher
                            ? server.ask(
                                    token.text("token"),
                                    "POST",
                                    G + "/query",
                                    Map.of("cypher", "CREATE INDEX FOR (u:U) ON (u.n)"))
                            : server.ask(
                                    token.text("token"),
                                    "POST",
                                    G + "/schema/apply",
                                    Map.of("schema", "open node U { n: Any? @unique }"));

            String operation =
                    server.get("/v1/operations?graph=g").json().at("/operations/0/id").asString();
            assertThat(server.ended(operation).toString()).contains("failed", "was revoked");
            assertThat(graphs.open(new GraphId(id)).head("main")).isEqualTo(before);
            String again = server.post("/v1/operations/" + operation + "/retry", null).text("id");
            assertThat(server.ended(again).get("state").asString()).isEqualTo("succeeded");
        }
    }

    private static boolean isIn(Class<?> type, String method) {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.anyMatch(each ->
                                each.getClassName().equals(type.getName())
                                        && each.getMethodName().equals(method)));
    }

    /**
     * @param padding makes four rows too large for one transaction
     */
    private record Writes(LiveServer server, String padding) {
        private String create() {
            return "UNWIND range(1, 4) AS i CREATE (:P {i: i, s: reduce(s = '', _ IN range(1, %d) | s + 'xxxxxxxxxx')})"
                    .formatted(padding.length() / 10);
        }

        private String commit(String branch, String cypher) {
            return server.cypher(server.token(), "g", branch, cypher).text("commit");
        }

        void rows() {
            String row =
                    "{\"type\": \"Node\", \"data\": {\"labels\": [], \"properties\": {\"s\": \"%s\"}}}\n"
                            .formatted(padding);
            post("main", "/mutate", "{\"ops\": [%s]}".formatted(row));
            post("main", "/load", row.repeat(4));
            post("main", "/query", Map.of("cypher", create()));
            post("main", "/query", Map.of("cypher", "MATCH (p:P) SET p.i = 0"));
            check(
                    "transaction",
                    "main",
                    token -> {
                        Answer answer = server.ask(token, "POST", G + "/transactions", Map.of());
                        String begun =
                                G + "/transactions/" + answer.json().path("id").asString("none");
                        server.ask(
                                token,
                                "POST",
                                begun + "/statements",
                                Map.of("number", 1, "cypher", create()));
                        return server.ask(token, "POST", begun + "/commit", Map.of());
                    });
        }

        void merges() {
            for (String branch : List.of("merged", "called", "reviewed")) {
                server.post(G + "/branches", Map.of("name", branch));
                var _ = commit(branch, create());
            }
            post("main", "/merge", Map.of("from", "merged"));
            post("main", "/query", Map.of("cypher", "CALL hedgerow.merge('called')"));
            String review = server.post(G + "/reviews", Map.of("from", "reviewed")).text("id");
            post("main", "/reviews/" + review + "/merge", Map.of());
            String commit = commit("main", create());
            post("main", "/revert", Map.of("commit", commit));
            post("main", "/cherry-pick", Map.of("commit", commit));
            post("main", "/revert-to", Map.of("at", "main~1"));
        }

        void imports() {
            check(
                    "import",
                    "main",
                    token -> {
                        String upload = "/v1/imports/i" + token.hashCode();
                        String file = "id,s\n1,%s\n2,%s\n3,%s\n".replace("%s", padding + "y");
                        server.ask(token, "PUT", upload + "/files/piers.csv", file);
                        server.ask(token, "POST", upload + "/proposal", Map.of("graph", "g"));
                        return server.ask(
                                token,
                                "POST",
                                upload + "/load",
                                Map.of("graph", "g", "on", "main"));
                    });
            check(
                    "dataset",
                    "main",
                    token -> server.ask(token, "DELETE", G + "/datasets/default", null));
        }

        void others() {
            check(
                    "stored query",
                    "main",
                    token ->
                            server.ask(
                                    token,
                                    "PUT",
                                    G + "/stored-queries/one",
                                    Map.of("cypher", "RETURN 1")));
            server.post(G + "/branches", Map.of("name", "twin"));
            for (String cypher : List.of("CREATE (:U)", "MATCH (u:U) SET u.k = 1")) {
                List.of("main", "twin").forEach(branch -> commit(branch, cypher));
            }
            post("twin", "/merge/unify", Map.of("from", "twin"));
            // The first write of a memory also creates its indexes.
            server.post(G + "/memory/remember", Requests.fact("Anna likes tea."));
            post("main", "/memory/remember", Requests.fact("Anna likes coffee."));
            post("main", "/memory/forget", Map.of("entities", List.of("Anna")));
        }

        private void post(String branch, String path, Object body) {
            check(path, branch, token -> server.ask(token, "POST", G + path, body));
        }

        /** Revokes later and later, until the write commits. */
        private void check(String name, String branch, Function<String, Answer> write) {
            Graphs graphs = server.runtime().core().graphs();
            Graph graph = graphs.find("default", "g").orElseThrow();
            CommitTimestamp before = graph.head(branch);
            for (int opens = 1; graph.head(branch).equals(before); opens++) {
                Answer token =
                        server.post("/v1/tokens", Map.of("name", "thief", "right", "administer"));
                var remaining = new AtomicInteger(opens);
                var atRevocation = new AtomicReference<@Nullable CommitTimestamp>();
                graphs.onUse(_ -> {
                    if (isAuthorizing() && remaining.decrementAndGet() == 0) {
                        server.delete("/v1/tokens/" + token.text("id"));
                        atRevocation.set(graph.head(branch));
                    }
                });
                Answer answer = write.apply(token.text("token"));
                graphs.onUse(_ -> {});

                if (atRevocation.get() == null) {
                    assertThat(opens).as("%s: %s", name, answer).isGreaterThan(1);
                    assertThat(graph.head(branch)).as("%s: %s", name, answer).isNotEqualTo(before);
                    server.delete("/v1/tokens/" + token.text("id"));
                } else {
                    assertThat(graph.head(branch))
                            .as("%s, revoked at authorization %d: %s", name, opens, answer)
                            .isEqualTo(atRevocation.get());
                }
            }
        }

        private static boolean isAuthorizing() {
            return StackWalker.getInstance()
                    .walk(frames ->
                            frames.anyMatch(each ->
                                    each.getClassName().equals(Authorizer.class.getName())));
        }
    }
}
