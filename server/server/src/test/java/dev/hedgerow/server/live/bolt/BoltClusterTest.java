package dev.hedgerow.server.live.bolt;

import static dev.hedgerow.server.live.BoltDrivers.code;
import static dev.hedgerow.server.live.BoltDrivers.rows;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.BoltDrivers;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.neo4j.driver.AccessMode;
import org.neo4j.driver.Config;
import org.neo4j.driver.Driver;
import org.neo4j.driver.Session;
import org.neo4j.driver.SessionConfig;
import org.neo4j.driver.Transaction;
import org.neo4j.driver.net.ServerAddress;

/** Routing and forwarding between three members in one process. */
@Timeout(180)
@SystemTier
final class BoltClusterTest {
    private static final String INCREMENT = "MERGE (c:Counter) SET c.n = coalesce(c.n, 0) + 1";

    private final List<LiveServer> members = new ArrayList<>();
    private final List<Integer> ports = new ArrayList<>();
    private final BoltDrivers drivers = new BoltDrivers();

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        members.add(LiveServer.inCluster(folder.resolve("0")));
        members.add(LiveServer.joining(folder.resolve("1"), members.getFirst()));
        members.add(LiveServer.joining(folder.resolve("2"), members.getFirst()));
        members.forEach(member -> ports.add(member.openBolt(BoltLimits.DEFAULT)));
    }

    @AfterEach
    void stop() {
        drivers.close();
        members.reversed().forEach(LiveServer::close);
    }

    private Driver driver(String scheme, int member) {
        return drivers.connect(
                scheme,
                ports.get(member),
                "neo4j",
                members.getFirst().token(),
                Config.builder()
                        .withResolver(_ ->
                                ports.stream()
                                        .map(port -> ServerAddress.of("127.0.0.1", port))
                                        .collect(Collectors.toSet())));
    }

    /**
     * Both parts share one cluster, whose start takes most of the time. The second one stops a
     * member.
     */
    @Test
    void membersShareTransactionsAndLocks() throws Exception {
        everyMemberListsAndTerminatesTheTransactionsOfAll();
        anyMemberTakesTheRequestsOfATransactionOverHttp();
        everyMemberBranchesAndMerges();
        everyMemberReachesTheProjectionsOfAGraph();
        oneMemberHasTheLocksOfAGraphAndAnotherTakesOver();
    }

    private void everyMemberReachesTheProjectionsOfAGraph() {
        String token = members.getFirst().token();
        String count = "CALL gds.graph.list() YIELD graphName RETURN count(*)";
        var reading =
                SessionConfig.builder()
                        .withDatabase("balanced")
                        .withDefaultAccessMode(AccessMode.READ)
                        .build();
        for (int i = 0; i < members.size(); i++) {
            try (Session session = driver("bolt", i).session(reading)) {
                rows(session, "CALL gds.graph.project('g%d', '*', '*')".formatted(i));
                assertThat(session.<String>executeRead(tx -> rows(tx, count)))
                        .isEqualTo("[[%d]]", i + 1);
            }
        }
        for (LiveServer member : members) {
            LiveServer.Answer answer = member.cypher(token, "balanced", "main", count);
            assertThat(answer.json().at("/rows/0/0").asInt(0)).as(answer.body()).isEqualTo(3);
        }
    }

    private void anyMemberTakesTheRequestsOfATransactionOverHttp() {
        String token = members.getFirst().token();
        String all = "/v1/graphs/balanced/transactions";
        members.getFirst().post("/v1/graphs", Map.of("name", "balanced"));
        String transaction =
                all + "/" + members.getLast().ask(token, "POST", all, Map.of()).text("id");
        for (int number = 1; number <= members.size(); number++) {
            var statement = Map.of("number", number, "cypher", INCREMENT + " RETURN c.n");
            LiveServer.Answer answer =
                    members.get(number - 1)
                            .ask(token, "POST", transaction + "/statements", statement);
            assertThat(answer.json().at("/rows/0/0").asInt(0)).as(answer.body()).isEqualTo(number);
        }
        assertThat(members.get(1).ask(token, "POST", transaction + "/commit", null).text("commit"))
                .startsWith("co_");
    }

    private void oneMemberHasTheLocksOfAGraphAndAnotherTakesOver() throws Exception {
        Driver routed = driver("neo4j", 0);
        int writer =
                ports.indexOf(
                        URI.create(
                                        "bolt://"
                                                + routed.executableQuery(INCREMENT)
                                                        .execute()
                                                        .summary()
                                                        .server()
                                                        .address())
                                .getPort());
        List<Driver> direct = List.of(driver("bolt", 0), driver("bolt", 1), driver("bolt", 2));
        Driver forwarded = direct.get((writer + 1) % 3);

        incrementWithoutRetries(direct);
        assertThat(rows(forwarded, "MATCH (c:Counter) RETURN c.n")).isEqualTo("[[61]]");
        passLargeMessagesAndFailures(forwarded);

        try (Session session = forwarded.session();
                Transaction open = session.beginTransaction()) {
            rows(open, INCREMENT);
            assertThat(members.get(writer).gauge("hedgerow.locks.held")).isOne();
            members.get(writer).closeBolt();

            assertThat(code(() -> rows(open, INCREMENT)))
                    .isEqualTo("TransientError.General.DatabaseUnavailable");
        }
        var _ = routed.executableQuery(INCREMENT).execute();
        assertThat(rows(forwarded, INCREMENT + " RETURN c.n")).isEqualTo("[[63]]");
    }

    /** More statements wait than the members have requests in flight to each other. */
    private void everyMemberListsAndTerminatesTheTransactionsOfAll() {
        List<Driver> direct = List.of(driver("bolt", 0), driver("bolt", 1), driver("bolt", 2));
        rows(direct.getFirst(), "CREATE DATABASE other");
        String writers =
                "SHOW TRANSACTIONS YIELD database, transactionId AS id, activeLockCount AS locks WHERE locks > 0 ";
        for (int i = 0; i < direct.size(); i++) {
            try (Session session = direct.get(i).session();
                    Transaction open = session.beginTransaction()) {
                rows(open, "USE other " + INCREMENT);

                assertThat(direct)
                        .allSatisfy(each ->
                                assertThat(rows(each, writers + "RETURN database"))
                                        .isEqualTo("[[\"other\"]]"));
                assertThat(
                                rows(
                                        direct.get((i + 1) % 3),
                                        writers
                                                + "TERMINATE TRANSACTION id YIELD message RETURN message"))
                        .contains("terminated");
                assertThat(code(open::commit)).isEqualTo("ClientError.Transaction.Terminated");
            }
        }
    }

    private static void incrementWithoutRetries(List<Driver> direct) throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Callable<Object>> clients =
                    IntStream.range(0, 60)
                            .mapToObj(client ->
                                    Executors.callable(() -> {
                                        try (Session session = direct.get(client % 3).session();
                                                Transaction transaction =
                                                        session.beginTransaction()) {
                                            rows(transaction, INCREMENT);
                                            transaction.commit();
                                        }
                                    }))
                            .toList();
            for (Future<Object> client : threads.invokeAll(clients)) {
                client.get();
            }
        }
    }

    private static void passLargeMessagesAndFailures(Driver forwarded) {
        try (Session session = forwarded.session()) {
            String text = "x".repeat(1_000_000);
            assertThat(session.run("RETURN $text", Map.of("text", text)).single().get(0).asString())
                    .isEqualTo(text);
            assertThat(session.run("UNWIND range(1, 5000) AS i RETURN i").list()).hasSize(5_000);
            assertThat(code(() -> rows(session, "RETURN 1 / 0")))
                    .isEqualTo("ClientError.Statement.ArithmeticError");
        }
    }

    private void everyMemberBranchesAndMerges() {
        String token = members.getFirst().token();
        for (int member = 0; member < members.size(); member++) {
            Driver driver = drivers.connect(ports.get(member), "balanced", token);
            rows(driver, "CALL hedgerow.branch.create('b%d')".formatted(member));
            var _ = members.get(member).cypher(token, "balanced", "b" + member, "CREATE ()");
            assertThat(rows(driver, "CALL hedgerow.merge('b%d') YIELD outcome".formatted(member)))
                    .contains("merged");
        }
    }
}
