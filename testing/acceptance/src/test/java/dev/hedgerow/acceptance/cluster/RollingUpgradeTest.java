package dev.hedgerow.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.api.Cluster;
import dev.hedgerow.api.ClusterEndpoints;
import dev.hedgerow.api.Query;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.packagedserver.PackagedCluster;
import dev.hedgerow.packagedserver.PackagedCommand;
import dev.hedgerow.packagedserver.PackagedServer;
import dev.hedgerow.testsupport.Mutant;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster changes to a build with a higher format, server by server, while a client writes. */
@LongTier
@Timeout(900)
final class RollingUpgradeTest {
    private static final Duration RETRIES = Duration.ofMinutes(1);
    @TempDir Path folder;

    private static void restart(PackagedServer server, List<String> release) {
        server.keepPort();
        server.close();
        server.startWith(release);
        var _ = server.startReady(RETRIES);
    }

    @Test
    void membersChangeReleaseAddressAndKeyWithoutAFailedWrite() throws Exception {
        List<String> next =
                Programs.changedRelease(
                        folder, new Mutant("cluster.upkeep.Formats", "NEWEST = 1", "NEWEST = 2"));
        Environment environment = Environment.system();
        try (var cluster =
                new PackagedCluster(PackagedServer.distribution(), folder, environment)) {
            cluster.start();
            List<PackagedServer> servers = cluster.servers();
            var commands = new PackagedCommand(PackagedServer.distribution(), folder);
            assertThat(commands.run(servers.getFirst(), "graph", "create", "g").code()).isZero();
            HedgerowClient client = cluster.client(0, RETRIES);
            Programs.await(() ->
                    client.call(ClusterEndpoints.SHOW_CLUSTER).members().stream()
                            .noneMatch(each -> each.role().equals("learner")));
            var isDone = new AtomicBoolean();
            Task<Integer> writer =
                    Task.call(
                            environment.threads(),
                            "writer",
                            () -> {
                                int writes = 0;
                                for (; !isDone.get(); writes++) {
                                    var _ = client.graph("g").query(Query.of("CREATE (:Row)"));
                                }
                                return writes;
                            });
            try {
                restart(servers.get(0), next);
                assertThatThrownBy(() -> client.call(ClusterEndpoints.UPGRADE_CLUSTER))
                        .hasMessageContaining("do not support format 2");
                restart(servers.get(0), List.of());
                String address = "127.0.0.1:" + Programs.freePort();
                servers.get(0).addFlags(List.of("--cluster-address", address));
                servers.forEach(server -> restart(server, next));
                assertThat(client.call(ClusterEndpoints.SHOW_CLUSTER).format()).isEqualTo(1);
                assertThat(commands.run(servers.get(1), "cluster", "upgrade").out())
                        .contains("format 2");
                List<String> addresses =
                        client.call(ClusterEndpoints.SHOW_CLUSTER).members().stream()
                                .map(Cluster.Member::address)
                                .toList();
                assertThat(addresses)
                        .contains(address)
                        .allSatisfy(each ->
                                assertThat(
                                                commands.run(
                                                                servers.get(1),
                                                                "cluster",
                                                                "rotate",
                                                                each)
                                                        .toString())
                                        .contains("key generation"));
                assertThatThrownBy(() -> restart(servers.get(2), List.of()))
                        .hasMessageContaining("has format 2, and this release supports 1 to 1");
                assertThatThrownBy(() -> client.call(ClusterEndpoints.UPGRADE_CLUSTER))
                        .hasMessageContaining("needs all members");
                restart(servers.get(2), next);
            } finally {
                isDone.set(true);
            }
            int writes = writer.await();
            System.out.println("writes during the upgrade: " + writes);
            assertThat(client.graph("g").query(Query.of("MATCH (r:Row) RETURN count(r)")).rows())
                    .hasToString("[[" + writes + "]]");
            assertThat(commands.run(servers.get(2), "cluster", "verify").code()).isZero();
        }
    }
}
