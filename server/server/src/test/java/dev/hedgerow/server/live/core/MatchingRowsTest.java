package dev.hedgerow.server.live.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Changes of all rows with some values, by {@code mutate}. */
@Timeout(300)
class MatchingRowsTest {
    private static final String MUTATE = "/v1/graphs/towns/mutate";

    @TempDir static Path folder;
    private static LiveServer server;

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder);
        server.post("/v1/graphs", Map.of("name", "towns", "schema", LiveServer.TOWNS));
        String create =
                """
                UNWIND range(1, 2500) AS i CREATE (t:Town {code: 'T' + i, people: i % 5})
                WITH t WHERE t.people = 1 CREATE (t)-[:Road]->(t)
                """;
        var created = server.post("/v1/graphs/towns/query", Map.of("cypher", create));
        assertThat(created.status()).as(created.body()).isEqualTo(200);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static LiveServer.Answer mutate(Map<?, ?>... ops) {
        return server.post(MUTATE, Map.of("ops", List.of(ops)));
    }

    @Test
    void allMatchingRowsChangeInOneCommit() {
        var update =
                Map.of(
                        "op",
                        "update",
                        "type",
                        "Town",
                        "where",
                        Map.of("people", 2),
                        "data",
                        Map.of("people", 20));
        var delete = Map.of("op", "delete", "type", "Town", "where", Map.of("people", 1));
        var insert = Map.of("type", "Town", "data", Map.of("code", "new"));
        var written = mutate(update, delete, insert);

        assertThat(written.status()).as(written.body()).isEqualTo(200);
        assertThat(written.json().get("counts").get("Town").toString())
                .isEqualTo("{\"inserted\":1,\"updated\":500,\"deleted\":500}");
        assertThat(written.json().get("counts").get("Road").get("deleted").asInt()).isEqualTo(500);
        assertThat(mutate(update).json().get("counts").size()).isZero();
    }

    @Test
    void concurrentChangesOfTheSameMatchingRowsAllSucceed() throws Exception {
        var tasks = new ArrayList<Callable<Integer>>();
        for (int i = 0; i < 32; i++) {
            var update =
                    Map.of(
                            "op",
                            "update",
                            "type",
                            "Town",
                            "where",
                            Map.of("code", "T4"),
                            "data",
                            Map.of("people", 100 + i));
            tasks.add(() -> mutate(update).status());
        }
        try (var threads = Executors.newFixedThreadPool(16)) {
            for (var status : threads.invokeAll(tasks)) {
                assertThat(status.get()).isEqualTo(200);
            }
        }
    }

    @Test
    void incompleteChangeIsRefusedWithItsPlace() {
        for (Map<?, ?> op :
                List.of(
                        Map.of("type", "Town", "where", Map.of("people", 3)),
                        Map.of("op", "update", "type", "Town", "where", Map.of("people", 3)),
                        Map.of("op", "delete", "where", Map.of("people", 3)))) {
            assertThat(mutate(op).text("detail")).contains("ops:1", "matching rows is incomplete");
        }
        var misspelt = Map.of("op", "delete", "type", "Town", "where", Map.of("peple", 3));
        assertThat(mutate(misspelt).text("detail")).contains("people");
    }
}
