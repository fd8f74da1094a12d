package dev.hedgerow.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.hedgerow.api.ClusterEndpoints;
import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.Row;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.packagedserver.PackagedCluster;
import dev.hedgerow.packagedserver.PackagedCommand;
import dev.hedgerow.packagedserver.PackagedServer;
import dev.hedgerow.packagedserver.PageExamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three packaged servers that form a cluster with the commands of the documentation. */
@Timeout(400)
@LongTier
class ReplicationTest {
    private static final Environment ENVIRONMENT = Environment.system();
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Query COUNT = Query.of("MATCH (t:Town) RETURN count(*)");

    @TempDir Path folder;
    private PackagedCluster cluster;

    @BeforeEach
    void formCluster() {
        cluster =
                new PackagedCluster(
                        PackagedServer.distribution(), folder, ENVIRONMENT, List.of("--tls"));
        cluster.start();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private HedgerowClient client(int first) {
        return cluster.client(first, PATIENCE);
    }

    private PackagedServer server(int number) {
        return cluster.servers().get(number);
    }

    private static void write(GraphClient graph, String town) {
        graph.mutate("main", List.of(Row.upsert("Town", Map.of("code", town))), Optional.empty());
    }

    private static long count(GraphClient graph) {
        return ((Number) graph.query(COUNT).rows().getFirst().getFirst()).longValue();
    }

    @Test
    void K13_clusterGoesOnWithoutItsLeaderAndLosesNothing() throws IOException {
        assertPageShowsWhatCommandsPrint();
        for (int i = 0; i < 3; i++) {
            var _ = client(i).graphs().create("towns" + i, "node Town { code: String @key }");
            write(client((i + 1) % 3).graph("towns" + i), "before");
        }
        var _ =
                client(0)
                        .tables()
                        .ask(
                                "CreateTable",
                                Map.of(
                                        "TableName",
                                        "orders",
                                        "BillingMode",
                                        "PAY_PER_REQUEST",
                                        "KeySchema",
                                        List.of(Map.of("AttributeName", "id", "KeyType", "HASH")),
                                        "AttributeDefinitions",
                                        List.of(
                                                Map.of(
                                                        "AttributeName",
                                                        "id",
                                                        "AttributeType",
                                                        "S"))));
        PackagedCommand.Result moved =
                new PackagedCommand(PackagedServer.distribution(), folder)
                        .run(server(1), "cluster", "move", "--table", "orders", "--group", "1");
        assertThat(moved.out()).as(moved.err()).containsPattern("1 +table orders");
        PackagedCommand.Result verified =
                new PackagedCommand(PackagedServer.distribution(), folder)
                        .run(server(1), "cluster", "verify");
        assertThat(verified.out()).contains("All members have the same data");
        assertCommandsListAndTransfer();
        assertClientLeavesAStoppedServer();
        int killed = cluster.leader(0);
        String removed = cluster.id(killed);
        server(killed).kill();
        // each write goes to the killed server first
        GraphClient towns = client(killed).graph("towns0");
        for (int i = 0; i < 20; i++) {
            write(towns, "after" + i);
        }
        int other = (killed + 1) % 3;
        int last = (killed + 2) % 3;
        assertThat(count(server(other).client(PATIENCE).graph("towns0"))).isEqualTo(21);
        assertThat(count(server(last).client(PATIENCE).graph("towns0"))).isEqualTo(21);

        PackagedCommand.Result refused =
                new PackagedCommand(PackagedServer.distribution(), folder)
                        .run(server(other), "cluster", "remove", cluster.id(last));
        assertThat(refused.err()).contains("the cluster could not write");
        assertThat(
                        new PackagedCommand(PackagedServer.distribution(), folder)
                                .run(server(other), "cluster", "remove", removed)
                                .code())
                .isZero();
        assertOneIsRetired(last);
        // its graphs belong to the others now, so each of them can be deleted
        for (int i = 0; i < 3; i++) {
            Operation deleted = client(other).graphs().delete("towns" + i);
            assertThat(client(last).operations().watch(deleted.id(), _ -> {}).succeeded()).isTrue();
        }
        // a removed server does not come back
        assertThatThrownBy(server(killed)::start)
                .hasMessageContaining("was removed from the cluster");

        int leader = cluster.leader(last);
        server(leader).kill();
        assertServerWithoutAMajoritySaysSo(other + last - leader);
    }

    private void assertCommandsListAndTransfer() {
        var command = new PackagedCommand(PackagedServer.distribution(), folder);
        assertThat(command.run(server(2), "cluster", "members").out())
                .contains(cluster.id(0), cluster.id(1), cluster.id(2));
        PackagedCommand.Result transferred =
                command.run(server(2), "cluster", "transfer", cluster.id(1), "--group", "1");
        assertThat(transferred.code()).as(transferred.err()).isZero();
        String address =
                client(2).call(ClusterEndpoints.SHOW_CLUSTER).members().stream()
                        .filter(member -> member.id().equals(cluster.id(1)))
                        .findAny()
                        .orElseThrow()
                        .address();
        assertThat(command.run(server(2), "cluster", "ranges").out())
                .containsPattern("(?m)^1 +" + address);
    }

    private void assertClientLeavesAStoppedServer() {
        GraphClient towns = client(2).graph("towns1");
        assertThat(count(towns)).isEqualTo(1);
        server(2).pause();
        write(towns, "stopped");
        server(2).resume();
        assertThat(count(client(2).graph("towns1"))).isEqualTo(2);
    }

    private void assertOneIsRetired(int server) {
        assertThat(
                        client(server).pages(FleetEndpoints.LIST_INSTANCES, page -> page).stream()
                                .flatMap(page -> page.instances().stream())
                                .toList())
                .filteredOn(each -> each.state().equals("retired"))
                .isNotEmpty()
                .allMatch(each -> each.volumes().isEmpty());
    }

    private void assertPageShowsWhatCommandsPrint() throws IOException {
        String page =
                Files.readString(Repository.file("docs/how-to/operations/clusters.md"))
                        .replace("https://10.0.0.1:7420", server(2).url());
        Files.copy(
                server(0).data().resolve("cluster/authority.pem"), folder.resolve("authority.pem"));
        List<PageExamples.Example> examples =
                PageExamples.of(page).stream()
                        .filter(example ->
                                example.command()
                                        .matches("(?s)hedgerow cluster (token|status)|curl .*"))
                        .toList();
        assertThat(examples).hasSize(3);
        assertThat(PageExamples.run(server(2), folder, examples)).isEmpty();
    }

    private void assertServerWithoutAMajoritySaysSo(int number) {
        ClientException refused =
                catchThrowableOfType(
                        ClientException.class,
                        () -> server(number).client(Duration.ZERO).graphs().all());
        assertThat(refused.code()).isEqualTo(Failure.NOT_READY.code());
        assertThat(refused).hasMessageContaining("no leader");
    }
}
