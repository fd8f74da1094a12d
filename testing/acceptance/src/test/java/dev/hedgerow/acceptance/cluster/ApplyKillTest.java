package dev.hedgerow.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.Cell;
import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.Graph;
import dev.hedgerow.api.GraphEndpoints;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Query;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.packagedserver.PackagedCommand;
import dev.hedgerow.packagedserver.PackagedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code hedgerow apply} to 200 graphs, while the processes of both their cells are killed. */
@LongTier
@Timeout(900)
final class ApplyKillTest {
    private static final int GRAPHS = 200;
    private static final String BAD = name(101);
    private static final String SCHEMA = "node Item { code: String @key  mail: String?  n: I64 }";
    private static final String STATE = "MATCH (i:Item {code: 'a'}) RETURN i.n";

    @TempDir Path folder;

    @Test
    void killedApplyMigratesEveryValidGraphExactlyOnce() throws Exception {
        writeMigrations(Files.createDirectory(folder.resolve("db")));
        try (var control = server("control");
                var east = server("east")) {
            HedgerowClient client = control.startReady(Duration.ofMinutes(1));
            east.addFlags(
                    List.of(
                            "--cell-token",
                            client.call(
                                            FleetEndpoints.CREATE_CELL,
                                            new Cell.CreateCell("east", Optional.empty()))
                                    .token()
                                    .orElseThrow()));
            east.start();
            createGraphs(client);
            var command = new PackagedCommand(PackagedServer.distribution(), folder);
            String started =
                    command.run(control, "apply", "cust/*", "db", "--no-wait").out().strip();
            String id = started.substring(started.indexOf("op_"));

            Programs.await(() ->
                    !rows(client, name(10), STATE).equals("[[0]]")
                            && !rows(client, name(11), STATE).equals("[[0]]"));
            assertThat(
                            List.of(
                                    rows(client, name(GRAPHS - 2), STATE),
                                    rows(client, name(GRAPHS - 1), STATE)))
                    .as("both cells are under way")
                    .containsOnly("[[0]]");
            control.kill();
            east.kill();
            // The operation resumes while its other cell is still down.
            control.start();
            east.start();

            Operation ended = client.operations().watch(id, _ -> {});
            assertThat(ended.state()).isEqualTo("failed");
            assertThat(command.run(control, "operation", "show", id).out())
                    .contains(
                            "199 graphs changed, 0 already up to date, 1 failed",
                            "2_unique.pg",
                            BAD);
            for (int i = 0; i < GRAPHS; i++) {
                boolean isBad = name(i).equals(BAD);
                assertThat(rows(client, name(i), STATE))
                        .as(name(i))
                        .isEqualTo(isBad ? "[[1]]" : "[[111]]");
                assertThat(
                                rows(
                                        client,
                                        name(i),
                                        "CALL hedgerow.log() YIELD message RETURN count(*)"))
                        .as(name(i))
                        .isEqualTo(isBad ? "[[3]]" : "[[5]]");
            }
            assertThat(command.run(control, "apply", "cust/*", "db").code()).isEqualTo(4);

            rows(client, BAD, "MATCH (i:Item {code: 'b'}) DELETE i");
            assertThat(
                            client.operations()
                                    .watch(client.graphs().move(BAD, "control").id(), _ -> {})
                                    .succeeded())
                    .isTrue();
            var again = command.run(control, "apply", "cust/*", "db");
            assertThat(again.out()).contains("1 graph changed, 199 already up to date, 0 failed");
            assertThat(again.code()).isZero();
            assertThat(rows(client, BAD, STATE)).isEqualTo("[[111]]");
        }
    }

    private static void writeMigrations(Path directory) throws IOException {
        Files.writeString(directory.resolve("1_one.cypher"), "MATCH (i:Item) SET i.n = i.n + 1");
        Files.writeString(
                directory.resolve("2_unique.pg"), SCHEMA.replace("String?", "String? @unique"));
        Files.writeString(
                directory.resolve("3_two.cypher"),
                "MATCH (i:Item) SET i.n = i.n + 10; MATCH (i:Item) SET i.n = i.n + 100");
    }

    private static void createGraphs(HedgerowClient client) {
        for (int i = 0; i < GRAPHS; i++) {
            var cell =
                    new Cell.Requirements(
                            Optional.empty(),
                            Optional.empty(),
                            Optional.of(i % 2 == 0 ? "control" : "east"),
                            Optional.empty());
            client.call(
                    GraphEndpoints.CREATE_GRAPH,
                    new Graph.CreateGraph(
                            name(i), Optional.of(SCHEMA), Optional.empty(), Optional.of(cell)));
            rows(
                    client,
                    name(i),
                    "CREATE (:Item {code: 'a', mail: 'a', n: 0}), (:Item {code: 'b', mail: '%s', n: 0})"
                            .formatted(name(i).equals(BAD) ? "a" : "b"));
        }
    }

    private static String name(int number) {
        return "cust/%03d".formatted(number);
    }

    private static String rows(HedgerowClient client, String graph, String cypher) {
        return client.graph(graph).query(Query.of(cypher)).rows().toString();
    }

    private PackagedServer server(String name) throws IOException {
        return new PackagedServer(folder.resolve(name), Programs.freePort());
    }
}
