package dev.hedgerow.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.Query;
import dev.hedgerow.api.Source;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.packagedserver.PackagedCluster;
import dev.hedgerow.packagedserver.PackagedServer;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Replicas of a cluster, while their process and the origin's leader are killed. */
@LongTier
@Timeout(600)
final class ReplicaKillTest {
    private static final Map<String, String> GRAPHS =
            Map.of("open", "open", "typed", "node Item { n: I64 }");
    private static final String ITEMS = "MATCH (i:Item) RETURN count(i), sum(i.n)";
    private static final String COMMITS = "CALL hedgerow.log() YIELD message RETURN count(*)";

    @TempDir Path folder;

    @Test
    void eachCommitArrivesOnce() throws Exception {
        try (var cluster =
                        new PackagedCluster(
                                PackagedServer.distribution(), folder, Environment.system());
                var replica = new PackagedServer(folder.resolve("replica"), Programs.freePort())) {
            cluster.start();
            int leader = cluster.leader(0);
            int other = (leader + 1) % PackagedCluster.size();
            PackagedServer member = cluster.servers().get(other);
            HedgerowClient origin = cluster.client(other, Duration.ofMinutes(2));
            replica.addFlags(List.of("--source-hosts", URI.create(member.url()).getAuthority()));
            HedgerowClient local = replica.startReady(Duration.ofMinutes(1));
            GRAPHS.forEach((name, schema) -> {
                origin.graphs().create(name, schema);
                local.cloneGraph(
                        new Source.CloneGraph(
                                member.url() + "/" + name,
                                Optional.empty(),
                                Optional.empty(),
                                Optional.of(true),
                                cluster.servers().getFirst().token()),
                        _ -> {});
            });
            for (int round = 0; round < 18; round++) {
                GRAPHS.keySet()
                        .forEach(name ->
                                rows(
                                        origin,
                                        name,
                                        "UNWIND range(1, 500) AS n CREATE (:Item {n: n})"));
                if (round == 9) {
                    cluster.servers().get(leader).kill();
                }
                if (round % 6 == 4) {
                    replica.kill();
                    replica.start();
                }
            }
            for (String name : GRAPHS.keySet()) {
                Programs.await(() -> rows(local, name, ITEMS).equals("[[9000, 2254500]]"));
                assertThat(rows(local, name, COMMITS)).isEqualTo("[[19]]");
            }
        }
    }

    private static String rows(HedgerowClient client, String graph, String cypher) {
        return client.graph(graph).query(Query.of(cypher)).rows().toString();
    }
}
