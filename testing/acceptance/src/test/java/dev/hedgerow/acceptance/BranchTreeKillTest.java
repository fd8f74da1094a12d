package dev.hedgerow.acceptance;

import static dev.hedgerow.acceptance.AcceptanceFixture.ENVIRONMENT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.History;
import dev.hedgerow.api.Query;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.packagedserver.PackagedCluster;
import dev.hedgerow.packagedserver.PackagedServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A client grows a deep tree, and deletes inner branches and subtrees, while its server is killed.
 * It repeats each request with its idempotency key, so the tree must be exactly that of the model.
 */
@LongTier
@Timeout(900)
final class BranchTreeKillTest {
    private static final int DEPTH = 45;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir Path folder;
    private final long seed = Seeds.next();
    private final Random random = new Random(seed);
    private final Map<String, String> parents = new TreeMap<>();

    /** By branch, the value of each key. */
    private final Map<String, Map<Integer, Integer>> states =
            new TreeMap<>(Map.of("main", Map.of()));

    /** From main to the tip. */
    private final List<String> line = new ArrayList<>(List.of("main"));

    private int serial;

    @Test
    void treeOutlastsKillsOfItsServer() throws InterruptedException {
        try (PackagedServer server = AcceptanceFixture.server(folder)) {
            server.start();
            play(server.client(PATIENCE), () -> server);
        }
    }

    @Test
    void treeOutlastsKillsOfTheLeader() throws InterruptedException {
        try (var cluster =
                new PackagedCluster(PackagedServer.distribution(), folder, ENVIRONMENT)) {
            cluster.start();
            play(cluster.client(0, PATIENCE), () -> cluster.servers().get(cluster.leader(0)));
        }
    }

    private void play(HedgerowClient client, Supplier<PackagedServer> victims)
            throws InterruptedException {
        System.out.println("-Dseed=" + seed);
        var _ = client.graphs().create("tree", "node N { k: I64 @key  v: I64 }");
        GraphClient graph = client.graph("tree");
        while (line.size() <= DEPTH) {
            line.add(fork(graph, line.getLast()));
        }
        for (int round = 0; round < Scale.of(6, 3); round++) {
            PackagedServer victim = victims.get();
            Duration delay = Duration.ofMillis(random.nextInt(200, 1_500));
            Thread killer =
                    ENVIRONMENT
                            .threads()
                            .start(
                                    "kill",
                                    () -> {
                                        ENVIRONMENT.clock().sleep(delay);
                                        victim.keepPort();
                                        victim.kill();
                                        victim.start();
                                    });
            try {
                while (killer.isAlive()) {
                    change(graph);
                }
            } finally {
                killer.join();
            }
            check(graph);
        }
        var _ =
                graph.merge(
                        new History.Merge(
                                line.getLast(),
                                "main",
                                List.of(),
                                Optional.empty(),
                                Optional.empty()));
        states.put("main", state(line.getLast()));
        check(graph);
    }

    private Map<Integer, Integer> state(String branch) {
        return Objects.requireNonNull(states.get(branch));
    }

    private String fork(GraphClient graph, String parent) {
        String name = "b" + serial++;
        var _ = graph.createBranch(name, parent);
        parents.put(name, parent);
        states.put(name, new TreeMap<>(state(parent)));
        write(graph, name);
        return name;
    }

    private void write(GraphClient graph, String branch) {
        int k = random.nextInt(30);
        int v = serial++;
        boolean deletes = random.nextInt(4) == 0;
        String cypher = "MERGE (n:N {k: %d}) SET n.v = %d".formatted(k, v);
        var _ =
                graph.query(
                        Query.builder(
                                        deletes
                                                ? "MATCH (n:N {k: %d}) DELETE n".formatted(k)
                                                : cypher)
                                .at(branch)
                                .build());
        state(branch).compute(k, (_, _) -> deletes ? null : v);
    }

    private void change(GraphClient graph) {
        line.add(fork(graph, line.getLast()));
        String inner = line.remove(random.nextInt(1, line.size() - 1));
        write(graph, inner);
        String side = fork(graph, inner);
        List<String> subtree = List.of(side, fork(graph, side), fork(graph, side));
        var _ = graph.deleteBranch(inner);
        forget(inner);
        if (random.nextInt(8) > 0) {
            assertThat(graph.deleteBranchTree(side).branches()).isEqualTo(subtree.size());
            subtree.forEach(this::forget);
        }
    }

    private void forget(String branch) {
        states.remove(branch);
        String above = Objects.requireNonNull(parents.remove(branch));
        parents.replaceAll((_, parent) -> parent.equals(branch) ? above : parent);
    }

    private void check(GraphClient graph) {
        List<History.TreeEntry> tree = graph.branchTree("main").branches();
        var found = new TreeMap<String, String>();
        tree.forEach(each -> each.parent().ifPresent(parent -> found.put(each.name(), parent)));
        assertThat(found).isEqualTo(parents);
        assertThat(tree).anyMatch(each -> each.depth() >= DEPTH);
        states.forEach((branch, state) ->
                assertThat(
                                graph.query(
                                                Query.builder(
                                                                "MATCH (n:N) RETURN n.k, n.v ORDER BY n.k")
                                                        .at(branch)
                                                        .build())
                                        .rows())
                        .as(branch)
                        .hasToString(
                                state.entrySet().stream()
                                        .map(row -> List.of(row.getKey(), row.getValue()))
                                        .toList()
                                        .toString()));
    }
}
