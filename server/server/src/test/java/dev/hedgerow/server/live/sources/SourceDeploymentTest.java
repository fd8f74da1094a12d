package dev.hedgerow.server.live.sources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Postgres;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.FedGraph;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code hedgerow apply} on graphs that have a source. */
@SystemTier
@Timeout(300)
class SourceDeploymentTest extends PostgresFixture {
    private static final String INVOICES =
            """
            CREATE TABLE invoices (org int, id int, memo text, total int, PRIMARY KEY (org, id));
            INSERT INTO invoices VALUES (1, 1, 'rent', 10), (2, 2, 'tea', 20), (3, 3, 'ink', 30)
            """;
    private static final Map<String, String> PASSWORD =
            Map.of("HEDGEROW_SOURCE_PASSWORD", Postgres.PASSWORD);
    private static final String TOPICS = "MATCH (i:Invoice) RETURN i.org, i.topic";
    private static final String OWN =
            """
            node Invoice { topic: String? @index  @index(memo) }
            node Note { id: String @key }
            edge About: Note -> Invoice
            """;

    private Path write(String file, String text) throws IOException {
        return Files.writeString(Files.createDirectories(folder.resolve("db")).resolve(file), text);
    }

    private String apply(String rest) {
        String[] words = rest.split(" ", 2);
        return command(
                "apply %s %s%s"
                        .formatted(
                                words[0],
                                folder.resolve("db"),
                                words.length > 1 ? " " + words[1] : ""),
                PASSWORD);
    }

    private String schema(String graph) {
        return command("schema show " + graph);
    }

    @Test
    void migrationsLeaveTheSourceAloneWhetherTheyOmitItOrListAnOlderState() throws IOException {
        sql(INVOICES);
        FedGraph graph = follow("c1", Map.of("where", where("org", 1)));
        write(
                "1.pg",
                """
                node Invoice { org: I64  id: I64  total: String? @check("x")  @key(org, id) @index(gone) }
                edge Paid: Invoice -> Gone
                """);
        write("2.pg", OWN.replace("topic:", "total: String?  topic:"));
        write("3.cypher", "MATCH (i:Invoice) SET i.topic = i.memo");

        assertThat(apply("c1 --dry-run")).contains("Invoice.topic").doesNotContain("exit", "drop");
        assertThat(apply("c1")).contains("1 graph changed");
        assertThat(graph.rows("MATCH (i:Invoice) RETURN i.total, i.topic"))
                .containsExactly("10|rent");
        assertThat(schema("c1")).contains("memo: String? @index", "total: I64?", "edge About");

        // the source gains a column while a branch is migrated
        graph.post("/branches", Map.of("name", "next"));
        sql("ALTER TABLE invoices ADD due int DEFAULT 7; UPDATE invoices SET total = 11");
        graph.awaitRows("MATCH (i:Invoice) RETURN i.due", "7");
        Path file = write("4.pg", OWN.replace("@key", "@key  urgent: Bool?"));
        assertThat(apply("c1@next")).contains("1 graph changed");
        graph.post("/merge", Map.of("from", "next"));
        assertThat(apply("c1")).contains("1 already up to date");
        assertThat(schema("c1")).contains("due: I64?", "urgent: Bool?");
        assertThat(command("schema plan c1 " + file)).contains("Nothing to do");
        assertThat(command("schema apply c* %s --yes".formatted(file)))
                .contains("1 already up to date");

        write("5.pg", OWN.replace("(memo)", "(meno)"));
        assertThat(apply("c1")).contains("exit 4", "unknown property `meno`");
    }

    private void writeSource(String... columns) throws IOException {
        Map<String, Object> table = table("invoices", "Invoice", columns);
        table.put("key", List.of("org", "id"));
        write(
                "source.json",
                new JsonMapper()
                        .writeValueAsString(
                                Map.of(
                                        "address",
                                        address(),
                                        "tenantColumn",
                                        "org",
                                        "mapping",
                                        List.of(table))));
    }

    private List<FedGraph> customers(String... columns) throws IOException {
        sql(INVOICES);
        writeSource(columns);
        write("1.pg", OWN);
        write("2.cypher", "MATCH (i:Invoice) SET i.topic = i.memo");
        assertThat(apply("c1 --where org=1")).contains("1 graph changed");
        assertThat(apply("c2 --where org=2")).contains("1 graph changed");
        return List.of(new FedGraph(server, "c1"), new FedGraph(server, "c2"));
    }

    @Test
    void oneCommandCreatesACustomerAndAnUnchangedFileNeedsNoDatabase() throws IOException {
        List<FedGraph> graphs = customers();
        assertThat(graphs.getFirst().rows(TOPICS)).containsExactly("1|rent");
        assertThat(graphs.getLast().rows(TOPICS)).containsExactly("2|tea");
        assertThat(apply("c3 --where org=3 --dry-run"))
                .contains("create the graph", "add node Invoice", "1.pg", "in c3");
        assertThat(apply("c3 --where org=03")).contains("exit", "leading zeros");
        assertThat(apply("c3")).contains("exit 3", "--where");
        assertThat(command("graph list")).doesNotContain("c3");

        // a template gets the types, but no source, and its fork becomes a customer
        var template = new FedGraph(server, "ct");
        assertThat(apply("c* --yes")).contains("1 graph changed, 2 already up to date");
        assertThat(template.rows("MATCH (i:Invoice) RETURN i.memo")).isEmpty();
        assertThat(server.get(template.path("/source")).status()).isEqualTo(404);
        assertThat(command("graph fork ct c3")).doesNotContain("exit");
        assertThat(apply("c3 --where org=3")).contains("1 graph changed");
        assertThat(new FedGraph(server, "c3").rows("MATCH (i:Invoice) RETURN i.memo"))
                .containsExactly("ink");

        sql("ALTER TABLE invoices ADD due int DEFAULT 7; UPDATE invoices SET total = 0");
        graphs.forEach(each -> each.awaitRows("MATCH (i:Invoice) RETURN i.due", "7"));
        JsonNode operation = graphs.getFirst().await("fresh").get("operation");
        postgres.sql("postgres", "ALTER DATABASE %s ALLOW_CONNECTIONS false".formatted(database));
        assertThat(apply("c*")).contains("0 graphs changed, 4 already up to date, 0 failed");
        assertThat(graphs.getFirst().source().get("operation")).isEqualTo(operation);
        assertThat(server.get("/v1/operations").body()).doesNotContain(Postgres.PASSWORD + "\"");
    }

    @Test
    void changedFileAsksOnceBeforeGraphsReceiveMoreOrLoseSomething() throws IOException {
        List<FedGraph> graphs = customers("org", "id", "memo");
        writeSource("org", "id", "memo", "total");
        assertThat(apply("c*")).contains("exit 2", "2 graphs:", "the columns [total]", "add --yes");
        assertThat(schema("c1")).doesNotContain("total");
        Map<String, String> files = new HashMap<>();
        for (String file : List.of("source.json", "1.pg", "2.cypher")) {
            files.put(file, Files.readString(folder.resolve("db").resolve(file)));
        }
        String operation =
                server.post("/v1/schema/apply", Map.of("graphs", "c*", "files", files)).text("id");
        assertThat(server.ended(operation).at("/output/failures").toString())
                .contains("needs a confirmation", "\"count\":2");
        assertThat(apply("c* --yes")).contains("2 graphs changed");
        assertThat(graphs.getLast().rows("MATCH (i:Invoice) RETURN i.total, i.topic"))
                .containsExactly("20|tea");

        writeSource("org", "id", "total");
        assertThat(apply("c* --yes")).contains("2 failed", "remove its rules and indexes");
        writeSource("org", "id", "memo");
        assertThat(apply("c*")).contains("exit 2", "schema: drop", "Invoice.total");
        assertThat(apply("c* --yes")).contains("2 graphs changed");
        assertThat(schema("c2")).doesNotContain("total");

        assertThat(apply("c1 --where org=3"))
                .contains("exit 2", "org=3 instead of those with org=1");
        assertThat(apply("c* --where org=3 --yes")).contains("exit 2", "for one graph");
        String text = Files.readString(folder.resolve("db/source.json"));
        write("source.json", text.replace("\"tenantColumn\":\"org\"", "\"mode\":\"follow\""));
        assertThat(apply("c* --yes")).contains("2 failed", "has no 'tenantColumn'");
        assertThat(graphs.getFirst().rows(TOPICS)).containsExactly("1|rent");
        for (String wrong :
                List.of(
                        text.replace("@", ":hunter2@"),
                        text.replaceFirst("\\{", "{\"password\": \"hunter2\","))) {
            write("source.json", wrong);
            assertThat(apply("c*"))
                    .contains("exit 2", "HEDGEROW_SOURCE_PASSWORD")
                    .doesNotContain("hunter2");
        }
        write("source.json", text.replace("tenantColumn", "tenant"));
        assertThat(apply("c*")).contains("source.json: 'tenant' is unknown");
    }

    @Test
    void savedPlanAdoptsASourceWithoutASnapshot() throws IOException {
        sql(INVOICES);
        Path file = write("source.json", "");
        String upstream = address() + " --where org=1";
        assertThat(command("source plan %s --save %s".formatted(upstream, file), PASSWORD))
                .doesNotContain("exit");
        assertThat(command("source add c1 %s --mapping %s".formatted(upstream, file), PASSWORD))
                .contains("state fresh");
        var graph = new FedGraph(server, "c1");
        JsonNode operation = graph.await("fresh").get("operation");
        write(
                "source.json",
                Files.readString(file)
                        .replace(address(), "postgresql://a@b/c")
                        .replaceFirst("\\{", "{\"quietPeriod\": \"2s\","));

        assertThat(apply("c1 --address " + address())).contains("1 graph changed");
        assertThat(graph.source().get("quietMs").asInt()).isEqualTo(2_000);
        assertThat(graph.source().get("operation")).isEqualTo(operation);
    }

    @Test
    void commandsTakeAPatternAndTheListOfGraphsSaysWhichAreBehind() throws IOException {
        List<FedGraph> graphs = customers();
        FedGraph other = follow("a", Map.of("where", where("org", 3)));

        assertThat(command("source pause c*")).contains("c1", "c2", "it is paused");
        assertThat(other.source().get("state").asString()).isEqualTo("fresh");
        assertThat(
                        server.get("/v1/graphs?sort=behind")
                                .json()
                                .get("graphs")
                                .valueStream()
                                .map(each ->
                                        each.get("name").asString()
                                                + " "
                                                + each.at("/behindSource/reason").asString("")))
                .containsExactly("c1 it is paused", "c2 it is paused", "a ");
        assertThat(command("source list c*")).contains("c1", "c2").doesNotContain("fresh");
        assertThat(command("source confirm c*")).contains("exit 3", "that waits for this");
        assertThat(command("source resume c*")).doesNotContain("exit", "paused");
        assertThat(command("source touch c*")).contains("exit 4", "for 2 graphs", "Cannot touch");
        assertThat(command("source verify c*")).contains("c2: Verified");
        assertThat(command("source remove c*")).contains("source of c1", "source of c2");
        assertThat(command("source list")).contains(address()).doesNotContain("c1 ", "c2 ");
        // a removed source stays removed
        assertThat(apply("c*")).contains("2 already up to date");
        assertThat(server.get(graphs.getFirst().path("/source")).status()).isEqualTo(404);
    }

    @Test
    void restoreInPlaceKeepsTheSourceAndAsksBeforeItDeletesAnnotations() throws IOException {
        FedGraph graph = customers().getFirst();
        assertThat(command("backup create --graph c1")).doesNotContain("exit");
        sql("ALTER TABLE invoices ADD due int DEFAULT 7; UPDATE invoices SET total = 11");
        String all = "MATCH (i:Invoice) RETURN i.total, i.due, i.topic";
        graph.awaitRows(all, "11|7|rent");
        graph.await("fresh");
        assertThat(graph.query("MATCH (i:Invoice) SET i.topic = 'damaged'").status())
                .isEqualTo(200);

        String restore = "backup restore --graph c1 --in-place";
        assertThat(command(restore)).doesNotContain("exit", "no longer follows");
        graph.awaitRows(all, "11|7|rent");
        graph.await("fresh");
        assertThat(apply("c1")).contains("1 already up to date");
        sql("DELETE FROM invoices");
        graph.awaitRows(all);

        graph.act("pause");
        assertThat(command(restore)).doesNotContain("exit");
        assertThat(graph.rows(TOPICS)).containsExactly("1|rent");
        assertThat(graph.query("MATCH (i:Invoice) SET i.total = 1").body()).contains("managed by");
        assertThat(graph.act("resume").failure()).contains("would delete: 1.");
        assertThat(command("source confirm c*")).contains("c1", "fresh").doesNotContain("c2 ");
        assertThat(graph.rows(TOPICS)).isEmpty();

        // an empty open graph cannot follow
        assertThat(command("query c2 CREATE\tOR\tREPLACE\tDATABASE\tc1")).doesNotContain("exit");
        assertThat(graph.source().get("state").asString()).isEqualTo("lost");
    }

    @Test
    void graphInAnotherCellGetsThePasswordOfTheRequest() throws IOException {
        sql(INVOICES);
        writeSource();
        Path home = folder.resolve("east");
        try (var _ =
                LiveServer.withFlags(
                        home,
                        server.invited(
                                home, Map.of("name", "east"), "--source-hosts", postgres.host()))) {
            FedGraph.ok(
                    server.post(
                            "/v1/graphs",
                            Map.of(
                                    "name",
                                    "c1",
                                    "schema",
                                    "typed",
                                    "placement",
                                    Map.of("cell", "east"))));
            assertThat(apply("c1 --where org=1 --dry-run"))
                    .contains("add node Invoice")
                    .doesNotContain("create");
            assertThat(apply("c1 --where org=1")).contains("1 graph changed");
            assertThat(apply("c2 --where org=2")).contains("1 graph changed");
            assertThat(new FedGraph(server, "c1").rows("MATCH (i:Invoice) RETURN i.memo"))
                    .containsExactly("rent");
        }
    }
}
