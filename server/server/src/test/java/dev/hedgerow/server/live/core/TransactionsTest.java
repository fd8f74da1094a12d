package dev.hedgerow.server.live.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Transactions of several requests. The tests of the Python client have leases, restarts and many
 * writers.
 */
@Timeout(120)
@SystemTier
final class TransactionsTest {
    private static final String CREATE = "CREATE (:Town {code: 'new'})";
    @TempDir static Path folder;
    private static LiveServer server;

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String graph(String name) {
        server.post("/v1/graphs", Map.of("name", name));
        return "/v1/graphs/" + name;
    }

    private static String begin(String token, String graph) {
        return graph
                + "/transactions/"
                + server.ask(token, "POST", graph + "/transactions", Map.of()).text("id");
    }

    private static LiveServer.Answer run(
            String token, String transaction, int number, String cypher) {
        return server.ask(
                token,
                "POST",
                transaction + "/statements",
                Map.of("number", number, "cypher", cypher));
    }

    private static LiveServer.Answer commit(String token, String transaction) {
        return server.ask(token, "POST", transaction + "/commit", null);
    }

    private static int towns(String graph) {
        return server.post(graph + "/query", Map.of("cypher", "MATCH (t) RETURN count(t)"))
                .json()
                .at("/rows/0/0")
                .asInt(-1);
    }

    private static LiveServer.Answer token(String right) {
        return server.post("/v1/tokens", Map.of("name", right, "right", right));
    }

    @Test
    void onlyItsTokenUsesATransactionAndWithItsOwnRights() {
        String graph = graph("rights");
        String reader = token("read").text("token");
        LiveServer.Answer writer = token("write");
        String own = begin(writer.text("token"), graph);
        assertThat(run(writer.text("token"), own, 1, CREATE).status()).isEqualTo(200);

        assertThat(run(reader, own, 2, "MATCH (t) RETURN t").code())
                .isEqualTo("transaction_conflict");
        assertThat(commit(server.token(), own).code()).isEqualTo("transaction_conflict");
        server.ask(reader, "DELETE", own, null);
        assertThat(run(writer.text("token"), own, 2, CREATE).status()).isEqualTo(200);
        assertThat(run(reader, begin(reader, graph), 1, CREATE).code()).isEqualTo("forbidden");

        server.delete("/v1/tokens/" + writer.text("id"));
        server.awaitGauge("hedgerow.locks.held", 0);
        assertThat(commit(writer.text("token"), own).code()).isEqualTo("unauthenticated");
        assertThat(towns(graph)).isZero();
    }

    @Test
    void nothingOutlastsARollback() {
        String graph = graph("apart");
        for (String cypher :
                List.of(
                        "CREATE INDEX FOR (t:Town) ON (t.code)",
                        "CREATE DATABASE other",
                        "CALL apoc.schema.assert({Town: ['code']}, {})",
                        "CALL () { CREATE (:Town) } IN TRANSACTIONS",
                        "CALL apoc.periodic.iterate('RETURN 1', 'CREATE (:Town)', {})")) {
            String transaction = begin(server.token(), graph);
            assertThat(run(server.token(), transaction, 1, cypher).status())
                    .as(cypher)
                    .isBetween(400, 499);
            assertThat(commit(server.token(), transaction).code()).isEqualTo("wrong_state");
        }
        assertThat(towns(graph)).isZero();
    }

    @Test
    void repeatedCommitGetsTheFirstAndRepeatedStatementRollsBack() {
        String graph = graph("twice");
        String first = begin(server.token(), graph);
        assertThat(run(server.token(), first, 1, "EXPLAIN " + CREATE).body()).contains("Create");
        run(server.token(), first, 2, CREATE);
        String commit = commit(server.token(), first).text("commit");
        assertThat(commit(server.token(), first).text("commit")).isEqualTo(commit);

        String second = begin(server.token(), graph);
        run(server.token(), second, 1, CREATE);
        assertThat(run(server.token(), second, 1, CREATE).code()).isEqualTo("transaction_conflict");
        assertThat(commit(server.token(), second).code()).isEqualTo("transaction_conflict");
        assertThat(towns(graph)).isOne();
    }

    @Test
    void tokenHasALimitOfOpenTransactions() {
        String graph = graph("many");
        String token =
                server.post("/v1/tokens", Map.of("name", "greedy", "right", "read")).text("token");
        List<String> all = IntStream.range(0, 128).mapToObj(_ -> begin(token, graph)).toList();

        assertThat(server.ask(token, "POST", graph + "/transactions", Map.of()).code())
                .isEqualTo("overloaded");
        assertThat(commit(server.token(), begin(server.token(), graph)).status()).isEqualTo(200);
        all.forEach(each -> server.ask(token, "DELETE", each, null));
        assertThat(commit(token, begin(token, graph)).status()).isEqualTo(200);
    }

    @Test
    void rememberedFailureIsShort() {
        String transaction = begin(server.token(), graph("verbose"));
        run(server.token(), transaction, 1, "RETURN " + "v".repeat(60_000));

        assertThat(commit(server.token(), transaction).text("detail").length()).isLessThan(2_000);
    }
}
