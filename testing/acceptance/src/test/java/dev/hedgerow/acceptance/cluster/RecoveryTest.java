package dev.hedgerow.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.ClusterEndpoints;
import dev.hedgerow.api.ClusterEndpoints.OfMember;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.Row;
import dev.hedgerow.api.ServerStatus;
import dev.hedgerow.api.StorageEndpoints;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.packagedserver.PackagedCluster;
import dev.hedgerow.packagedserver.PackagedCommand;
import dev.hedgerow.packagedserver.PackagedServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The runbook for a cluster that has lost its majority, on packaged servers. */
@Timeout(400)
@LongTier
class RecoveryTest {

    private static final Environment ENVIRONMENT = Environment.system();
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir Path folder;

    private PackagedCommand command() {
        return new PackagedCommand(PackagedServer.distribution(), folder);
    }

    private static void write(HedgerowClient client, String town) {
        client.graph("towns")
                .mutate(
                        "main",
                        List.of(Row.upsert("Town", Map.of("code", town))),
                        Optional.empty());
    }

    private static List<Object> towns(HedgerowClient client) {
        return client
                .graph("towns")
                .query(Query.of("MATCH (t:Town) RETURN t.code ORDER BY t.code"))
                .rows()
                .stream()
                .map(row -> Objects.requireNonNull(row.getFirst()))
                .toList();
    }

    private void assertRestoresWithoutTheFounder(Path backup) {
        Path data = folder.resolve("restored");
        assertThat(
                        command()
                                .run(
                                        Map.of(),
                                        "backup",
                                        "restore",
                                        backup.toString(),
                                        "--data",
                                        data.toString())
                                .code())
                .isZero();
        try (var server = new PackagedServer(PackagedServer.distribution(), data, ENVIRONMENT)) {
            server.start();
            assertThat(towns(server.client(PATIENCE))).containsExactly("A", "B");
        }
    }

    @Test
    void lastMemberBecomesANewClusterWithItsAcknowledgedWrites() {
        Path rescued = folder.resolve("rescued");
        Path backup = folder.resolve("backup");
        try (var cluster =
                new PackagedCluster(PackagedServer.distribution(), folder, ENVIRONMENT)) {
            cluster.start();
            PackagedServer survivor = cluster.servers().getLast();
            HedgerowClient client = cluster.client(2, PATIENCE);
            assertThat(command().run(survivor, "cluster", "retention", "30d").out())
                    .contains("30 days");
            assertThat(
                            cluster.client(0, PATIENCE)
                                    .call(ClusterEndpoints.SHOW_CLUSTER)
                                    .retentionDays())
                    .isEqualTo(30);
            var _ = client.graphs().create("towns", "node Town { code: String @key }");
            write(client, "A");

            String founder = cluster.id(0);
            cluster.servers().getFirst().kill();
            write(client, "B");
            PackagedCommand.Result doctor = command().run(survivor, "doctor");
            assertThat(doctor.out()).contains("it does not answer");
            assertThat(doctor.code()).isOne();
            var _ = client.call(ClusterEndpoints.REMOVE_MEMBER, new OfMember(founder));
            var _ =
                    client.call(
                            StorageEndpoints.BACK_UP_LOCALLY,
                            new ServerStatus.Backup.CreateBackup(backup.toString()));
            write(client, "C");
            cluster.servers().get(1).kill();

            String[] recover = {
                "cluster", "recover", survivor.data().toString(), "--data", rescued.toString()
            };
            assertThat(command().run(Map.of(), recover).err()).contains("stop that one first");
            survivor.kill();
            PackagedCommand.Result recovered = command().run(Map.of(), recover);
            assertThat(recovered.out())
                    .as(recovered.err())
                    .startsWith("Recovered the commits up to");
        }
        assertRestoresWithoutTheFounder(backup);

        assertThat(
                        command()
                                .run(
                                        Map.of(),
                                        "cluster",
                                        "init",
                                        "--data",
                                        rescued.toString(),
                                        "--cluster-address",
                                        "127.0.0.1:0")
                                .code())
                .isZero();
        try (var first = new PackagedServer(PackagedServer.distribution(), rescued, ENVIRONMENT)) {
            first.start();
            HedgerowClient client = first.client(PATIENCE);
            assertThat(towns(client)).containsExactly("A", "B", "C");
            write(client, "D");
            assertThat(client.call(ClusterEndpoints.SHOW_CLUSTER).members()).hasSize(1);
            assertThat(client.call(ClusterEndpoints.SHOW_CLUSTER).retentionDays()).isEqualTo(30);
        }
    }
}
