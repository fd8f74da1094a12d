package dev.hedgerow.neo4j;

import static dev.hedgerow.neo4j.BoltFixture.MODULE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hedgerow.api.ClusterEndpoints;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.QueryEndpoints;
import dev.hedgerow.api.ServerEndpoints;
import dev.hedgerow.api.TransactionEndpoints;
import dev.hedgerow.api.TransactionEndpoints.OfTransaction;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.packagedserver.PackagedCluster;
import dev.hedgerow.packagedserver.PackagedServer;
import dev.hedgerow.packagedserver.PythonCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.neo4j.driver.AuthTokens;
import org.neo4j.driver.Config;
import org.neo4j.driver.Driver;
import org.neo4j.driver.GraphDatabase;

/** What clients see of a planned restart. */
@Timeout(600)
final class ShutdownTest {
    private static final Environment MACHINE = Environment.system();
    private static final Duration WAIT = Duration.ofMinutes(1);

    @TempDir Path folder;

    private static void await(BooleanSupplier condition) {
        Deadline deadline = MACHINE.clock().deadline(WAIT);
        while (!condition.getAsBoolean()) {
            assertThat(deadline.passed(MACHINE.clock())).as("timed out").isFalse();
            MACHINE.clock().sleep(Duration.ofMillis(20));
        }
    }

    private static long count(GraphClient graph, String label) {
        return Long.parseLong(
                String.valueOf(
                        graph.query(Query.of("MATCH (n:%s) RETURN count(n)".formatted(label)))
                                .rows()
                                .getFirst()
                                .getFirst()));
    }

    private static OfTransaction begin(HedgerowClient rest) {
        var body =
                new TransactionEndpoints.BeginTransaction(
                        Optional.empty(), Optional.empty(), Optional.empty());
        return new OfTransaction(
                "g",
                rest.call(
                                TransactionEndpoints.BEGIN_TRANSACTION,
                                new TransactionEndpoints.BeginRequest("g", body))
                        .id());
    }

    @Test
    @SystemTier
    void openTransactionsCommitAfterSigterm() {
        try (var server =
                new PackagedServer(
                        PackagedServer.distribution(),
                        folder,
                        MACHINE,
                        List.of("--bolt-port", "0"))) {
            server.start();
            HedgerowClient rest = server.client(Duration.ZERO);
            var _ = rest.graphs().create("g");
            try (Driver driver =
                            GraphDatabase.driver(
                                    server.bolt().orElseThrow(),
                                    AuthTokens.basic("g", server.token().orElseThrow()));
                    var session = driver.session();
                    var overBolt = session.beginTransaction()) {
                OfTransaction overHttp = begin(rest);
                overBolt.run("CREATE (:Row)").consume();
                server.terminate();
                await(() ->
                        catchThrowable(() ->
                                rest.call(TransactionEndpoints.ROLL_BACK_TRANSACTION, begin(rest)))
                                != null);
                assertThatThrownBy(() -> rest.call(ServerEndpoints.READINESS))
                        .hasMessageContaining("shutdown");
                overBolt.commit();
                var statement =
                        new TransactionEndpoints.Statement(
                                1,
                                "CREATE (:Row)",
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty());
                var _ =
                        rest.call(
                                TransactionEndpoints.RUN_STATEMENT,
                                new TransactionEndpoints.StatementRequest(
                                        "g",
                                        overHttp.transaction(),
                                        QueryEndpoints.ValueForm.PLAIN,
                                        statement));
                var _ = rest.call(TransactionEndpoints.COMMIT_TRANSACTION, overHttp);
            }
            assertThat(server.ended()).hasValue(0);
            assertThat(count(server.startReady(WAIT).graph("g"), "Row")).isEqualTo(2);
        }
    }

    private static Process python(List<PackagedServer> members) throws IOException {
        Path python = Repository.file("testing/compatibility").resolve("target/python/bin/python");
        assumeTrue(Files.exists(python), "there is no Python 3.14 or later with 'venv'");
        var script = PythonCommand.of(python, "python/keep_writing.py").directory(MODULE.toFile());
        members.forEach(each -> script.command().add(each.url()));
        script.environment().put("HEDGEROW_TOKEN", members.getFirst().token().orElseThrow());
        return script.start();
    }

    private static long writeUntil(AtomicBoolean isDone, String url, String token) {
        long writes = 0;
        // A direct connection has to wait for its member to return.
        Config patient = Config.builder().withMaxTransactionRetryTime(4, TimeUnit.MINUTES).build();
        try (Driver driver = GraphDatabase.driver(url, AuthTokens.basic("g", token), patient);
                var session = driver.session()) {
            for (; !isDone.get(); writes++) {
                session.executeWrite(tx -> tx.run("CREATE (:Bolt)").consume());
            }
        }
        return writes;
    }

    @Test
    @LongTier
    void rollingRestartFailsAndRepeatsNoWrite() throws Exception {
        try (var cluster =
                new PackagedCluster(
                        PackagedServer.distribution(),
                        folder,
                        MACHINE,
                        List.of("--bolt-port", "0"))) {
            // Without -Xshare, the first exit after a build writes the class cache, which can take
            // long.
            cluster.set("HEDGEROW_JAVA_OPTS", PackagedServer.javaOptions("-Xshare:auto"));
            cluster.start();
            HedgerowClient rest = cluster.client(0, WAIT);
            var _ = rest.graphs().create("g");
            await(() ->
                    rest.call(ClusterEndpoints.SHOW_CLUSTER).members().stream()
                            .noneMatch(each -> each.role().equals("learner")));
            String token = cluster.servers().getFirst().token().orElseThrow();
            var isDone = new AtomicBoolean();
            // Two of the direct connections are forwarded to the graph's writer.
            var urls =
                    new ArrayList<>(
                            cluster.servers().stream()
                                    .map(each -> each.bolt().orElseThrow())
                                    .toList());
            urls.add(urls.getFirst().replace("bolt:", "neo4j:"));
            Process python = python(cluster.servers());
            List<Task<Long>> drivers =
                    urls.stream()
                            .map(url ->
                                    Task.call(
                                            MACHINE.threads(),
                                            "writer",
                                            () -> writeUntil(isDone, url, token)))
                            .toList();
            try {
                for (PackagedServer member : cluster.servers()) {
                    long before = count(rest.graph("g"), "Python");
                    await(() ->
                            !python.isAlive() || count(rest.graph("g"), "Python") > before + 20);
                    member.keepPort();
                    member.addFlags(
                            List.of(
                                    "--bolt-port",
                                    member.bolt().orElseThrow().replaceAll(".*:", "")));
                    member.terminate();
                    assertThat(member.ended()).as(member.logTail()).hasValue(0);
                    var _ = member.startReady(WAIT);
                }
            } finally {
                isDone.set(true);
                python.getOutputStream().close();
            }
            long overBolt = drivers.stream().mapToLong(Task::await).sum();
            String printed =
                    new String(python.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                            .strip();
            System.out.printf("writes: %d over Bolt, %s from Python%n", overBolt, printed);
            assertThat(printed).isEqualTo(Long.toString(count(rest.graph("g"), "Python")));
            assertThat(count(rest.graph("g"), "Bolt")).isPositive().isEqualTo(overBolt);
        }
    }
}
