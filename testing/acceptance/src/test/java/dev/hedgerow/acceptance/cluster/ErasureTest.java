package dev.hedgerow.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.Row;
import dev.hedgerow.api.Schema;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.harness.FileSearch;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.packagedserver.PackagedCluster;
import dev.hedgerow.packagedserver.PackagedServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Hard drops and erasures on packaged servers that are killed in every step. */
@Timeout(900)
@LongTier
class ErasureTest {
    private static final Environment ENVIRONMENT = Environment.system();
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String VALUE = "vZ3p9-marker-value";
    private static final String KEY = "kQ7x2-marker-key";
    private static final String KEPT =
            "node Item { id: String @key  n: I64? }\nedge Has: Item -> Item";
    private static final String SCHEMA =
            KEPT.replace("n: I64?", "n: I64?  mail: String? @unique  note: String? @index");
    private static final int ROWS = 6_000;

    /** The log of slow queries is not erased. */
    private static final List<String> FLAGS = List.of("--slow-query-threshold", "1h");

    @TempDir Path folder;

    @Test
    void G12_erasuresContinueAfterKillsOfTheirServer() {
        try (var server =
                new PackagedServer(
                        PackagedServer.distribution(),
                        folder.resolve("data"),
                        ENVIRONMENT,
                        FLAGS)) {
            server.start();
            server.keepPort();
            survives(List.of(server), () -> server.client(PATIENCE));
        }
    }

    @Test
    void G12_erasuresContinueAfterKillsOfThreeServers() {
        try (var cluster =
                new PackagedCluster(PackagedServer.distribution(), folder, ENVIRONMENT, FLAGS)) {
            cluster.start();
            survives(cluster.servers(), () -> cluster.client(0, PATIENCE));
        }
    }

    private void survives(List<PackagedServer> servers, Supplier<HedgerowClient> clients) {
        var _ = clients.get().graphs().create("g", SCHEMA);
        String first = fill(clients.get());

        String server = clients.get().graphs().erase("g", "Item", List.of(KEY)).id();
        int kills = killInSteps(servers, clients, server);
        assertGone(servers, KEY);

        var drop =
                new Schema.ChangeSchema(
                        KEPT,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(true));
        kills +=
                killInSteps(
                        servers,
                        clients,
                        clients.get().graph("g").applySchema(drop).operation().orElseThrow().id());
        Operation newest =
                clients.get()
                        .operations()
                        .list(Optional.of("g"), Optional.empty(), Optional.of(1), Optional.empty())
                        .operations()
                        .getFirst();
        assertThat(newest.kind()).isEqualTo("erase");
        kills += killInSteps(servers, clients, newest.id());
        assertGone(servers, VALUE);

        assertThat(kills).isGreaterThan(2);
        assertThat(
                        clients.get()
                                .graph("g")
                                .query(
                                        Query.builder(
                                                        "MATCH (i:Item) RETURN count(i), count(i.mail)")
                                                .at(first)
                                                .build())
                                .rows())
                .hasToString("[[%d, 0]]".formatted(ROWS));
    }

    /** Writes a hub with an edge to each of many items. Returns the last commit. */
    private static String fill(HedgerowClient client) {
        var rows = new ArrayList<>(List.of(Row.upsert("Item", Map.of("id", KEY))));
        String commit = "";
        for (int i = 1; i <= ROWS; i++) {
            rows.add(Row.upsert("Item", Map.of("id", "" + i, "mail", VALUE + i, "note", VALUE)));
            rows.add(Row.upsertEdge("Has", KEY, "" + i, Map.of()));
            if (i % 400 == 0) {
                commit = client.graph("g").mutate("main", rows, Optional.empty()).commit();
                rows.clear();
            }
        }
        return commit;
    }

    /**
     * Kills all servers once in each step that it sees running, after a write. Returns how often.
     */
    private static int killInSteps(
            List<PackagedServer> servers, Supplier<HedgerowClient> clients, String id) {
        var interrupted = new TreeSet<String>();
        HedgerowClient client = clients.get();
        Operation now = client.operations().show(id);
        for (; !now.ended(); now = client.operations().show(id)) {
            if (now.steps().stream()
                    .anyMatch(step ->
                            step.state().equals("running") && interrupted.add(step.name()))) {
                var _ =
                        client.graph("g")
                                .mutate(
                                        "main",
                                        List.of(
                                                Row.upsert(
                                                        "Item",
                                                        Map.of(
                                                                "id",
                                                                "1",
                                                                "n",
                                                                interrupted.size()))),
                                        Optional.empty());
                System.out.println(now.kind() + " was killed in " + interrupted);
                servers.forEach(PackagedServer::kill);
                // a member starts only with a majority
                servers.stream()
                        .map(each -> Task.start(ENVIRONMENT.threads(), "start", each::start))
                        .toList()
                        .forEach(Task::await);
                client = clients.get();
            }
        }
        assertThat(now.succeeded()).as(now.toString()).isTrue();
        return interrupted.size();
    }

    private static void assertGone(List<PackagedServer> servers, String marker) {
        servers.forEach(
                server -> assertThat(FileSearch.filesWith(server.data(), marker)).isEmpty());
    }
}
