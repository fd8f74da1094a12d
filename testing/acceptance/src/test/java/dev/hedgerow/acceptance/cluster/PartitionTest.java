package dev.hedgerow.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hedgerow.api.Cluster;
import dev.hedgerow.api.ClusterEndpoints;
import dev.hedgerow.api.Row;
import dev.hedgerow.api.ServerEndpoints;
import dev.hedgerow.api.ServerStatus;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.packagedserver.MemoryFileSystem;
import dev.hedgerow.packagedserver.NetworkNamespaces;
import dev.hedgerow.packagedserver.PackagedCluster;
import dev.hedgerow.packagedserver.PackagedServer;
import dev.hedgerow.torture.TableClients;
import dev.hedgerow.torture.workload.TableItems;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.GetItemRequest;

/** Packaged servers that lose the packets of each other. Clients reach all of them. */
@Timeout(400)
@Execution(ExecutionMode.SAME_THREAD)
@SystemTier
final class PartitionTest {
    private static final Environment ENVIRONMENT = Environment.system();
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** The lease of a leader, which begins before the partition. */
    private static final Duration LEASE = Duration.ofMillis(600);

    private static final Duration REFUSAL_MAX = Duration.ofSeconds(15);
    private static final int INVALID_REQUEST = 400;
    private static final int SERVER_ERROR = 500;

    @TempDir private static Path folder;

    @SuppressWarnings("NullAway.Init")
    private static NetworkNamespaces network;

    @SuppressWarnings("NullAway.Init")
    private static PackagedCluster cluster;

    /** The server whose disk can be filled. */
    private static final int SMALL = 0;

    @SuppressWarnings("NullAway.Init")
    private static MemoryFileSystem smallDisk;

    @BeforeAll
    static void formCluster() {
        Optional<String> obstacle = NetworkNamespaces.obstacle();
        assumeTrue(obstacle.isEmpty(), () -> "without network faults: " + obstacle.orElse(""));
        network = NetworkNamespaces.create(PackagedCluster.size());
        smallDisk = MemoryFileSystem.mount(PackagedCluster.data(folder, SMALL));
        cluster =
                new PackagedCluster(
                        PackagedServer.distribution(),
                        folder,
                        ENVIRONMENT,
                        Optional.of(network),
                        List.of("--dynamodb-port", "0"));
        cluster.start();
    }

    @AfterEach
    void heal() {
        network.heal();
    }

    @AfterAll
    static void stop() {
        if (network != null) {
            cluster.close();
            smallDisk.close();
            network.close();
        }
    }

    /** Sends each request once, to one server. */
    private static HedgerowClient only(int server) {
        return cluster.servers().get(server).client(Duration.ZERO);
    }

    private static HedgerowClient any(int first) {
        return cluster.client(first, PATIENCE);
    }

    /**
     * Creates a graph with the value 1.
     *
     * @param first the server that is asked first
     */
    private static void create(int first, String name) {
        var _ = any(first).graphs().create(name, "node Register { id: I64 @key  value: I64 }");
        write(any(first).graph(name), 1);
    }

    private static void write(GraphClient graph, int value) {
        graph.mutate(
                "main",
                List.of(Row.upsert("Register", Map.of("id", 1, "value", value))),
                Optional.empty());
    }

    /** The value, or the code of the failure. */
    private static String read(GraphClient graph) {
        try {
            return String.valueOf(
                    graph.node("Register", "1", Optional.empty()).node().properties().get("value"));
        } catch (ClientException e) {
            return e.code();
        }
    }

    /**
     * @param sent after the partition began
     */
    private record Read(Duration sent, Task<String> answer) {}

    @Test
    void K3_deposedLeaderInAPartitionAnswersNoReadAfterItsLease() {
        create(0, "leases");
        int old = cluster.leader(0);
        GraphClient there = only(old).graph("leases");
        assertThat(read(there)).isEqualTo("1");
        network.isolate(old);
        long begin = ENVIRONMENT.clock().nanos();
        Task<?> successor =
                Task.start(
                        ENVIRONMENT.threads(),
                        "successor",
                        () -> write(any((old + 1) % PackagedCluster.size()).graph("leases"), 2));
        var reads = new ArrayList<Read>();
        for (int i = 0; i < 100; i++) {
            var sent = Duration.ofNanos(ENVIRONMENT.clock().nanos() - begin);
            reads.add(
                    new Read(
                            sent,
                            Task.call(ENVIRONMENT.threads(), "late-read", () -> read(there))));
            ENVIRONMENT.clock().sleep(Duration.ofMillis(50));
        }
        successor.await();
        assertThat(reads)
                .filteredOn(read -> read.sent().compareTo(LEASE) > 0)
                .isNotEmpty()
                .allSatisfy(read ->
                        assertThat(read.answer().await())
                                .as("read that was sent after %s", read.sent())
                                .isEqualTo(Failure.NOT_READY.code()));
        network.heal();
        assertThat(read(any(old).graph("leases"))).isEqualTo("2");
    }

    @Test
    @LongTier
    void K13_serversThatReachNoMajorityRefuseSoonAndRecoverWithoutARestart() {
        create(0, "majorities");
        network.isolate(0);
        network.separate(1, 2);
        ENVIRONMENT.clock().sleep(LEASE);
        long begin = ENVIRONMENT.clock().nanos();
        var answers = new ArrayList<Task<String>>();
        for (int server = 0; server < PackagedCluster.size(); server++) {
            GraphClient there = only(server).graph("majorities");
            answers.add(Task.call(ENVIRONMENT.threads(), "read", () -> read(there)));
            answers.add(Task.call(ENVIRONMENT.threads(), "write", () -> refused(there)));
        }
        assertThat(answers).extracting(Task::await).containsOnly(Failure.NOT_READY.code());
        assertThat(Duration.ofNanos(ENVIRONMENT.clock().nanos() - begin)).isLessThan(REFUSAL_MAX);
        for (int server = 0; server < PackagedCluster.size(); server++) {
            var client = only(server);
            assertThatThrownBy(() -> client.call(ServerEndpoints.READINESS))
                    .hasMessageContaining("not ready: cluster");
        }
        network.heal();
        for (int server = 0; server < PackagedCluster.size(); server++) {
            assertThat(read(any(server).graph("majorities"))).isEqualTo("1");
        }
        write(any(2).graph("majorities"), 3);
        for (PackagedServer server : cluster.servers()) {
            assertThat(server.client(PATIENCE).call(ServerEndpoints.READINESS).checks())
                    .extracting(ServerStatus.Check::name)
                    .contains("cluster");
        }
    }

    @Test
    @LongTier
    void K14_leaderWithoutDiskSpaceLetsAnotherOneLeadAndContinuesWhenThereIsRoom() {
        create(0, "disks");
        var _ =
                any(SMALL)
                        .call(
                                ClusterEndpoints.CHANGE_LEADER,
                                new Cluster.ChangeLeader(cluster.id(SMALL), Optional.empty()));
        smallDisk.fill();
        write(any(1).graph("disks"), 2);
        assertThat(cluster.leader(1)).isNotEqualTo(SMALL);
        assertThat(read(any(1).graph("disks"))).isEqualTo("2");
        PackagedServer full = cluster.servers().get(SMALL);
        assertThat(full.ended()).as(full::logTail).hasValue(Failure.DISK_FULL.kind().exitCode());
        assertThat(full.logTail()).contains("There is no space left");
        full.begin();
        smallDisk.makeRoom();
        full.awaitStart();
        assertThat(read(only(SMALL).graph("disks"))).isEqualTo("2");
    }

    /** The code of the failure of a write. */
    private static String refused(GraphClient graph) {
        return catchThrowableOfType(ClientException.class, () -> write(graph, 2)).code();
    }

    @Test
    @LongTier
    void T6_serverThatCannotConfirmTheOwnerNeitherAnswersNorHidesAnInvalidRequest() {
        var clients = new TableClients(cluster.servers().getFirst());
        TableItems.createTable(clients.connect(cluster.servers().getFirst()), "old", ENVIRONMENT);
        int cut = cluster.leader(0);
        DynamoDbClient there = clients.connect(cluster.servers().get(cut));
        assertThat(there.getItem(item("old", "amount")).hasItem()).isFalse();
        network.isolate(cut);
        int other = (cut + 1) % PackagedCluster.size();
        // the other servers have a leader now
        create(other, "successors");
        TableItems.createTable(clients.connect(cluster.servers().get(other)), "new", ENVIRONMENT);
        assertThat(statusOfRead(there, item("old", "amount"))).isGreaterThanOrEqualTo(SERVER_ERROR);
        // it does not know this table, and must not say that there is none
        assertThat(statusOfRead(there, item("new", "amount"))).isGreaterThanOrEqualTo(SERVER_ERROR);
        assertThat(statusOfRead(there, item("old", "amount.."))).isEqualTo(INVALID_REQUEST);
    }

    private static GetItemRequest item(String table, String projection) {
        return GetItemRequest.builder()
                .tableName(table)
                .key(Map.of(TableItems.KEY, AttributeValue.fromS("a")))
                .projectionExpression(projection)
                .consistentRead(true)
                .build();
    }

    private static int statusOfRead(DynamoDbClient server, GetItemRequest read) {
        DynamoDbException refused =
                catchThrowableOfType(DynamoDbException.class, () -> server.getItem(read));
        assertThat(refused).as("the answer to %s", read).isNotNull();
        return refused.statusCode();
    }
}
