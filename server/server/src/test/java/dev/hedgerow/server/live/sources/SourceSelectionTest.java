package dev.hedgerow.server.live.sources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.AlsoOtherPostgres;
import dev.hedgerow.harness.Postgres;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.FedGraph;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.runtime.RestoredDataFolder;
import dev.hedgerow.server.runtime.RestoredDataFolder.Credentials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** A graph receives only the rows and columns that somebody chose. */
@SystemTier
@AlsoOtherPostgres
@Timeout(300)
class SourceSelectionTest extends PostgresFixture {
    private static final String PEOPLE =
            """
            CREATE TABLE people (id int PRIMARY KEY, org int, name text, ssn text); ALTER TABLE people REPLICA IDENTITY FULL;
            INSERT INTO people VALUES (1, 1, 'Ada', 'secret'), (2, 2, 'Bob', 'secret')
            """;
    private static final String PROPERTIES = "MATCH (p:Person) RETURN properties(p) ORDER BY p.id";
    private static final String ADA = "{\"id\":1,\"name\":\"Ada\"}";
    private static final Map<String, ?> FIRST_TENANT =
            Map.of(
                    "where",
                    where("org", 1),
                    "mapping",
                    List.of(table("people", "Person", "id", "name")));

    private static String violations(LiveServer.Answer answer) {
        assertThat(answer.status()).as(answer.body()).isEqualTo(422);
        return answer.json()
                .get("violations")
                .valueStream()
                .map(each ->
                        "%s: %s %s"
                                .formatted(
                                        each.get("place").asString(),
                                        each.get("problem").asString(),
                                        each.path("fix").asString("")))
                .map(String::strip)
                .collect(Collectors.joining("\n"));
    }

    @Test
    void replacementKeepsFilterAndMappingAndAsksBeforeItWidens() {
        sql(PEOPLE + "; CREATE TABLE pay (org int, id int, PRIMARY KEY (org, id))");
        FedGraph graph = follow("g", FIRST_TENANT);
        String replace = "source add g %s --replace".formatted(address());

        assertThat(command(replace)).contains("where org=1", "state fresh", "public.people.ssn");
        assertThat(graph.rows(PROPERTIES)).containsExactly(ADA);
        Map.<Map<String, ?>, String>of(
                        Map.of("where", where("org", 2)),
                        "rows: those with org=2 instead of those with org=1",
                        Map.of("mapping", List.of(table("people", "Person", "id", "ssn"))),
                        "public.people: the columns [ssn]",
                        Map.of("tables", List.of("*")),
                        """
                        public.pay: a new table, with the columns [org, id]
                        public.people: the columns [org, ssn]
                        public.people: every column that is added later\
                        """,
                        Map.of(
                                "address",
                                address() + "?sslmode=disable",
                                "mode",
                                "refresh",
                                "mapping",
                                List.of(query("SELECT id, org, ssn AS name FROM people"))),
                        "public.people: the rows and values of another query")
                .forEach((wider, listed) -> {
                    LiveServer.Answer refusal = graph.tryAdd(upstream(wider), "replace");
                    assertThat(refusal.code()).isEqualTo("confirmation_required");
                    assertThat(violations(refusal)).isEqualTo(listed);
                });
        assertThat(command(replace + " --all-rows"))
                .contains(
                        "exit 5", "add --yes", "those of all tenants instead of those with org=1");
        assertThat(graph.rows(PROPERTIES)).containsExactly(ADA);

        graph.add(upstream(Map.of("mapping", List.of(table("people", "Person", "id")))), "replace");
        assertThat(command(replace + " --all-rows --yes")).contains("state fresh");
        assertThat(graph.rows(PROPERTIES)).containsExactly("{\"id\":1}", "{\"id\":2}");
    }

    private static Map<String, Object> query(String select) {
        Map<String, Object> table = table("people", "Person", "id", "name");
        table.put("query", select);
        return table;
    }

    @Test
    void listOfColumnsLeavesOutNewOnesAndNoListTakesThem() {
        sql(PEOPLE);
        FedGraph listed = follow("listed", FIRST_TENANT);
        Map<String, ?> unfiltered = upstream(Map.of("mapping", List.of(table("people", "Person"))));
        var open = new FedGraph(server, "open");
        assertThat(violations(open.tryAdd(unfiltered, "replace")))
                .contains("other graphs of this database have a filter on org");
        open.add(unfiltered, "allRows");
        assertThat(open.source().get("notes").toString()).contains("will reach the graph");
        assertThat(listed.source().get("notes")).isEmpty();

        sql("ALTER TABLE people ADD passport text DEFAULT 'X'; UPDATE people SET name = 'Eve'");
        open.awaitRows("MATCH (p:Person) RETURN p.passport", "X", "X");
        listed.awaitRows(PROPERTIES, ADA.replace("Ada", "Eve"));
        assertThat(command("source show listed"))
                .contains("left out public.people.org, public.people.ssn, public.people.passport");

        sql("ALTER TABLE people DROP passport; UPDATE people SET name = 'Ada'");
        listed.awaitRows(PROPERTIES, ADA);
    }

    @Test
    void tableWithoutTheTenantColumnNeedsAMarkThatIsSuggestedOnlyIfNothingLeadsToATenant() {
        sql(
                """
                CREATE TABLE orgs (id int PRIMARY KEY);
                CREATE TABLE lands (id int PRIMARY KEY); INSERT INTO lands VALUES (47);
                CREATE TABLE people (id int PRIMARY KEY, org int REFERENCES orgs, mail text UNIQUE, land int REFERENCES lands);
                ALTER TABLE people REPLICA IDENTITY FULL;
                CREATE TABLE posts (id int PRIMARY KEY, mail text REFERENCES people (mail));
                CREATE TABLE likes (id int PRIMARY KEY, post int REFERENCES posts)
                """);
        var graph = new FedGraph(server, "g");
        Map<String, ?> tenant = where("org", 1);
        assertThat(violations(graph.tryAdd(upstream(Map.of("where", tenant)))).lines())
                .allMatch(each -> each.contains("every tenant would get all its rows"))
                .satisfiesExactly(
                        each -> assertThat(each).contains("public.lands", "\"shared\": true"),
                        each ->
                                assertThat(each)
                                        .contains("likes", "lead to public.people")
                                        .doesNotContain("shared"),
                        each ->
                                assertThat(each)
                                        .contains("orgs", "are the tenants")
                                        .doesNotContain("shared"),
                        each ->
                                assertThat(each)
                                        .contains("posts", "lead to public.people")
                                        .doesNotContain("shared"));
        Map<String, Object> people = table("people", "Person", "id");
        Map<String, Object> lands = table("lands", "Land");
        Map<String, Object> total = table("total", "Total");
        total.put("query", "SELECT count(*) AS id FROM people");
        assertThat(
                        violations(
                                graph.tryAdd(
                                        upstream(
                                                Map.of(
                                                        "where",
                                                        tenant,
                                                        "mode",
                                                        "refresh",
                                                        "mapping",
                                                        List.of(
                                                                people,
                                                                total,
                                                                table("likes", "Like")))))))
                .contains("select the tenant of each row as org", "lead to public.posts")
                .doesNotContain("shared");

        Map<String, Object> posts = table("posts", "Post");
        posts.put("shared", true);
        posts.put(
                "references",
                List.of(Map.of("edge", "By", "columns", List.of("id"), "target", "public.people")));
        assertThat(
                        violations(
                                graph.tryAdd(
                                        upstream(
                                                Map.of(
                                                        "where",
                                                        tenant,
                                                        "mapping",
                                                        List.of(people, posts))))))
                .contains("refer to those of single tenants in public.people");

        lands.put("shared", true);
        graph.add(upstream(Map.of("where", tenant, "mapping", List.of(people, lands))));
        assertThat(graph.rows("MATCH (l:Land) RETURN l.id")).containsExactly("47");
        assertThat(graph.source().get("warnings").toString()).doesNotContain("lands");
    }

    @Test
    void oneCommandChangesThePasswordOfAllGraphsAndNothingElse() {
        sql(ITEMS + "; CREATE ROLE %s SUPERUSER LOGIN PASSWORD 'first'".formatted(database));
        String address = address().replace("shop@", database + "@");
        FedGraph followed = follow("a", Map.of("address", address, "password", "first"));
        FedGraph refreshed =
                new FedGraph(server, "b").add(Map.of("address", address, "mode", "refresh"));
        JsonNode before = followed.source();
        String change = "source password " + address;

        assertThat(command(change, Map.of("HEDGEROW_SOURCE_PASSWORD", "second")))
                .contains("exit 2", "rejected the login");
        sql("ALTER ROLE %s PASSWORD 'second'".formatted(database));
        sql(
                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = current_database()");
        sql("UPDATE items SET n = 2");
        followed.await(
                () ->
                        followed.source()
                                .at("/failure/detail")
                                .asString("")
                                .contains("rejected the login"),
                true);
        assertThat(command(change, Map.of("HEDGEROW_SOURCE_PASSWORD", "second")))
                .contains("for 2 graphs");

        followed.awaitRows(ALL, "1|2");
        assertThat(followed.source().get("operation")).isEqualTo(before.get("operation"));
        assertThat(refreshed.rows(ALL)).containsExactly("1|1");
        refreshed.act("touch").awaitRows(ALL, "1|2");
        assertThat(server.get("/v1/audit").body())
                .contains("POST /v1/sources/password")
                .doesNotContain("second\"");
        assertThat(command("source password " + address(), Map.of("HEDGEROW_SOURCE_PASSWORD", "x")))
                .contains("exit 3", "No source has this address");
        String reader =
                server.post("/v1/tokens", Map.of("name", "w", "right", "write")).text("token");
        assertThat(
                        server.ask(
                                        reader,
                                        "POST",
                                        "/v1/sources/password",
                                        Map.of("address", address, "password", "second"))
                                .status())
                .isEqualTo(403);
    }

    @Test
    void undeletedGraphWarnsUntilItsSourceIsAddedAgainOrRemoved() {
        sql(PEOPLE);
        List<FedGraph> graphs = List.of(follow("one", FIRST_TENANT), follow("two", FIRST_TENANT));
        for (FedGraph graph : graphs) {
            FedGraph.ok(server.delete(graph.path("")));
            assertThat(server.get("/v1/sources").body())
                    .doesNotContain(graph.path("").substring(11) + "\"");
            graph.post("/undelete", Map.of());
            assertThat(graph.warnings()).contains("lost its source when it was deleted");
        }
        assertThat(command("source list")).contains("one", "two", "lost since");
        assertThat(command("source rebuild one")).contains("exit 4", "source add --replace");

        assertThat(graphs.getFirst().add(upstream(Map.of()), "replace").rows(PROPERTIES))
                .containsExactly(ADA);
        FedGraph.ok(server.delete(graphs.getLast().path("/source")));
        assertThat(graphs).allSatisfy(each -> assertThat(each.warnings()).isEmpty());
        assertThat(server.get(graphs.getLast().path("/source")).status()).isEqualTo(404);
        assertThat(graphs.getLast().add(upstream(Map.of()), "replace").rows(PROPERTIES))
                .containsExactly(ADA);
    }

    @Test
    void restoredServerNamesThePasswordThatItCannotDecrypt() throws IOException {
        sql(ITEMS);
        follow("g");
        Path backup = folder.resolve("backup");
        assertThat(command("backup create " + backup)).doesNotContain("exit");
        server.close();
        folder = folder.resolve("restored");
        RestoredDataFolder.restore(backup, folder.resolve("data"), Credentials.KEEP);
        String advice = "hedgerow source password " + address();
        assertThat(RestoredDataFolder.sources(folder.resolve("data"), server.environment()))
                .singleElement()
                .asString()
                .contains("1 source", "source-hosts", advice);
        server = server();
        var graph = new FedGraph(server, "g");
        sql("UPDATE items SET n = 2");

        assertThat(graph.await("behind").at("/failure/detail").asString())
                .contains("cannot be decrypted", advice);
        assertThat(command("doctor")).contains(advice, "max_slot_wal_keep_size");
        command(
                "source password " + address(),
                Map.of("HEDGEROW_SOURCE_PASSWORD", Postgres.PASSWORD));
        graph.awaitRows(ALL, "1|2");
    }
}
