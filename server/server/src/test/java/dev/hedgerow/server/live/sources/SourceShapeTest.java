package dev.hedgerow.server.live.sources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.AlsoOtherPostgres;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.FedGraph;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Computed properties, join tables, queries, child tables and renames of a followed source. */
@SystemTier
@AlsoOtherPostgres
@Timeout(300)
class SourceShapeTest extends PostgresFixture {
    private static final String SHOP =
            """
            CREATE TABLE people (id int PRIMARY KEY, org int NOT NULL, first text, last text);
            CREATE TABLE orders (id int PRIMARY KEY, person int REFERENCES people DEFERRABLE INITIALLY DEFERRED);
            CREATE TABLE lines (id int PRIMARY KEY, orderid int REFERENCES orders ON DELETE CASCADE, price int);
            ALTER TABLE people REPLICA IDENTITY FULL;
            INSERT INTO people VALUES (1, 1, 'Ada', 'L'), (2, 2, 'Bob', 'M');
            INSERT INTO orders VALUES (10, 1), (20, 2);
            INSERT INTO lines VALUES (100, 10, 5), (200, 20, 7);
            """;
    private static final String PEOPLE = "{'table': 'public.people', 'type': 'Person'}";
    private static final String ORDERS =
            "{'table': 'public.orders', 'type': 'Order', 'references': [{'edge': 'By', 'columns': ['person'], 'target': 'public.people'}]}";
    private static final String LINES = "{'table': 'public.lines', 'type': 'Line'}";
    private static final String VALUE =
            query(
                    "Person",
                    "SELECT p.id, p.org, sum(price) AS value FROM people p JOIN orders o ON person = p.id JOIN lines l ON orderid = o.id GROUP BY 1, 2");
    private static final String VALUES = "MATCH (p:Person) RETURN p.id, p.value ORDER BY p.id";
    private static final String LINE_IDS = "MATCH (l:Line) RETURN l.id ORDER BY l.id";

    private static String query(String type, String select) {
        return "{'table': 'q', 'type': '%s', 'key': ['id'], 'query': '%s'}".formatted(type, select);
    }

    /** A backtick stands for a single quote. */
    private static Map<String, Object> mapping(String... tables) {
        return Map.of(
                "mapping",
                JsonMapper.shared()
                        .readValue(
                                List.of(tables).toString().replace('\'', '"').replace('`', '\''),
                                List.class));
    }

    private static Map<String, Object> ofTenant(int tenant, String... tables) {
        var all = new HashMap<>(mapping(tables));
        all.put("where", where("org", tenant));
        return all;
    }

    private FedGraph tenant(int tenant, String... tables) {
        return follow("t" + tenant, ofTenant(tenant, tables));
    }

    private JsonNode plan(Map<String, Object> more) {
        return FedGraph.ok(server.post("/v1/sources/plan", upstream(more)));
    }

    @Test
    void propertyIsComputedFromColumnsThatAreLeftOut() {
        sql(
                """
                CREATE TABLE items (id int PRIMARY KEY, n int, body text);
                ALTER TABLE items ALTER body SET STORAGE EXTERNAL;
                INSERT INTO items VALUES (1, 5, repeat('x', 9000))
                """);
        String items =
                """
                {'table': 'public.items', 'type': 'Item', 'columns': [{'name': 'id', 'property': 'id'}], 'computed': [
                  {'property': 'share', 'type': 'I64', 'expression': '100 / n'}, {'property': 'size', 'type': 'I64', 'expression': '%s'}]}
                """;
        String all = "MATCH (i:Item) RETURN i.id, i.share, i.size, size(keys(i)) ORDER BY i.id";
        FedGraph graph = follow("g", mapping(items.formatted("size(body)")));
        assertThat(graph.rows(all)).containsExactly("1|20|9000|3");

        sql("UPDATE items SET n = 4; INSERT INTO items VALUES (2, NULL, 'ab')");
        graph.awaitRows(all, "1|25|9000|3", "2|null|2|2");
        assertThat(graph.commits("snapshot")).hasSize(1);

        // the log does not repeat the long value
        var wider = upstream(mapping(items.formatted("size(body) + n")));
        assertThat(graph.tryAdd(wider, "replace").body()).contains("columns that are left out");
        graph.add(wider, "replace", "confirm");
        sql("UPDATE items SET n = 2 WHERE id = 1");
        graph.awaitRows(all, "1|50|9002|3", "2|null|null|1");

        sql("UPDATE items SET n = 0 WHERE id = 2");
        assertThat(graph.await("paused").get("failure").toString())
                .contains("public.items[2]", "share cannot be computed");
        for (String invalid : List.of("rand()", "missing + 1", "1 +")) {
            assertThat(plan(mapping(items.formatted(invalid))).get("problems").toString())
                    .contains("Item.size");
        }
    }

    @Test
    void whatIsComputedFromAHiddenColumnIsHiddenAndSoAreFailures() {
        sql(SHOP);
        String people =
                "{'table': 'public.people', 'type': 'Person', 'computed': [{'property': 'name', 'type': 'String', 'expression': 'first + last'},"
                        + " {'property': 'share', 'type': 'I64', 'expression': '100 / size(last)'}]}";
        String initials =
                "{'table': 'i', 'type': 'Initial', 'key': ['id'], 'query': 'SELECT id, left(last, 1) AS letter FROM people'}";
        FedGraph graph = follow("g", mapping(people, ORDERS, LINES, VALUE, initials));
        String agent =
                FedGraph.ok(server.post("/v1/tokens", Map.of("name", "agent")))
                        .path("token")
                        .asString();

        JsonNode marked = graph.post("/hidden", Map.of("hide", List.of("Person.last")));

        assertThat(marked.path("properties").valueStream().map(JsonNode::asString))
                .containsExactly("Initial.letter", "Person.last", "Person.name", "Person.share");
        sql("UPDATE people SET last = '' WHERE id = 1");
        var _ = graph.await("paused");
        assertThat(server.get("/v1/sources").body()).contains("public.people[1]");
        for (var answer :
                List.of(
                        server.cypher(agent, "g", "main", "RETURN 1"),
                        server.ask(agent, "GET", "/v1/graphs", null))) {
            assertThat(answer.body())
                    .contains("the details need the right")
                    .doesNotContain("public.people");
        }
        assertThat(server.ask(agent, "GET", "/v1/sources", null).body())
                .doesNotContain("public.people");
    }

    @Test
    void queryHidesWhatItCanReadWithoutNamingTheColumn() {
        sql(SHOP);
        FedGraph graph =
                follow(
                        "g",
                        mapping(
                                PEOPLE,
                                query("Whole", "SELECT id, p::text AS x FROM people p")
                                        .replace("'q'", "'a'"),
                                query("Listed", "SELECT id, d AS x FROM people AS p (id, b, c, d)")
                                        .replace("'q'", "'b'"),
                                query(
                                                "Plain",
                                                "SELECT p.id, upper(p.first) AS x FROM public.people p WHERE p.org > 0")
                                        .replace("'q'", "'c'"),
                                query("Keyed", "SELECT DISTINCT org * 2 AS id FROM people")
                                        .replace("'q'", "'d'")));

        assertThat(
                        graph.post("/hidden", Map.of("hide", List.of("Person.last")))
                                .path("properties")
                                .valueStream()
                                .map(JsonNode::asString))
                .containsExactly("Listed.x", "Person.last", "Whole.x");
        assertThat(server.post("/v1/graphs/g/hidden", Map.of("hide", List.of("Person.org"))).body())
                .contains("Keyed.id is a key");
    }

    @Test
    void logAndQueriesReportTheAnnotationsThatTheyDelete() {
        sql(SHOP);
        FedGraph graph =
                follow(
                        "g",
                        mapping(
                                PEOPLE,
                                query("Dear", "SELECT id, price FROM lines WHERE price > 6")));
        graph.editSchema(" first: ", " tag: String?\n first: ");
        graph.editSchema(" price: ", " why: String?\n price: ");
        graph.editSchema("node Person", "edge Knows: Person -> Person\nnode Person");
        FedGraph.ok(
                graph.query(
                        "MATCH (a:Person {id: 1}), (b:Person {id: 2}), (d:Dear) SET a.tag = 'x', b.tag = 'y', d.why = 'z' CREATE (a)-[:Knows]->(b)"));

        sql("DELETE FROM orders WHERE person = 2; DELETE FROM people WHERE id = 2");
        graph.awaitRows("MATCH (n) RETURN count(*)", "1");
        assertThat(command("log g"))
                .contains(
                        "deleting annotations: Knows 1, Person.tag 1",
                        "deleting annotations: Dear.why 1");
    }

    @Test
    void tableWithItsOwnKeyIsARelationship() {
        sql(
                ITEMS
                        + """
                        ; INSERT INTO items VALUES (2, 2);
                        CREATE TABLE links (id int PRIMARY KEY, a int REFERENCES items, b int REFERENCES items, n int);
                        INSERT INTO links VALUES (1, 1, 2, 0), (2, 1, 2, 0), (3, 1, 2, 0), (4, NULL, 2, 0)
                        """);
        String offered = plan(Map.of()).at("/notes/0").asString();
        String ends = offered.substring(offered.indexOf("\"ends\""));
        String all = "MATCH (a)-[l:Link]->(b) RETURN l.id, a.id, b.id, l.n ORDER BY l.id";
        FedGraph graph =
                follow(
                        "g",
                        mapping(
                                "{'table': 'public.items', 'type': 'Item'}",
                                "{'table': 'public.links', 'type': 'Link', %s}".formatted(ends)));
        assertThat(graph.rows(all)).containsExactly("1|1|2|0", "2|1|2|0", "3|1|2|0");

        sql(
                "DELETE FROM links WHERE id = 1; UPDATE links SET a = 2, n = 9 WHERE id IN (2, 4); UPDATE links SET b = NULL WHERE id = 3");

        graph.awaitRows(all, "2|2|2|9", "4|2|2|9");
        assertThat(graph.commits("snapshot")).hasSize(1);
    }

    @Test
    void childBelongsToTheTenantOfItsParent() {
        sql(SHOP);
        FedGraph one = tenant(1, PEOPLE, ORDERS, LINES);
        FedGraph two = tenant(2, PEOPLE, ORDERS, LINES);

        sql(
                "INSERT INTO orders VALUES (11, 3); INSERT INTO lines VALUES (110, 11, 1); INSERT INTO people VALUES (3, 1)");
        sql(
                "INSERT INTO people VALUES (4, 2); INSERT INTO orders VALUES (21, 4); INSERT INTO lines VALUES (210, 21, 1)");
        sql("UPDATE lines SET orderid = 20 WHERE id = 100");
        one.awaitRows(LINE_IDS, "110");
        two.awaitRows(LINE_IDS, "100", "200", "210");
        assertThat(one.commits("snapshot")).hasSize(1);

        sql("UPDATE orders SET person = 1 WHERE id = 21");
        one.awaitRows(LINE_IDS, "110", "210");
        two.awaitRows(LINE_IDS, "100", "200");
        sql("UPDATE people SET org = 2 WHERE id = 3");
        one.awaitRows(LINE_IDS, "210");
        two.awaitRows(LINE_IDS, "100", "110", "200");
        sql("DELETE FROM people WHERE id = 2; INSERT INTO people VALUES (2, 1)");
        one.awaitRows(LINE_IDS, "100", "200", "210");
        two.awaitRows(LINE_IDS, "110");
    }

    @Test
    void childNeedsAForeignKeyThatTheLogCanFollow() {
        sql(SHOP + "CREATE EXTENSION citext");
        Map.of(
                        "citext, citext",
                        "not citext",
                        "numeric(6,2), int",
                        "have the type",
                        "numeric, numeric",
                        "without a scale",
                        "numeric(6,2), numeric(6,2)",
                        "[]",
                        "bigint, int",
                        "[]",
                        "varchar(9), text",
                        "[]",
                        "date, date",
                        "[]")
                .forEach((types, problem) -> {
                    sql(
                            "DROP TABLE IF EXISTS p, c; CREATE TABLE p (id %s PRIMARY KEY, org int); ALTER TABLE p REPLICA IDENTITY FULL; CREATE TABLE c (id int PRIMARY KEY, p %s REFERENCES p)"
                                    .formatted((Object[]) types.split(", ")));
                    String parent =
                            "{'table': 'public.p', 'type': 'P', 'columns': [{'name': 'id', 'property': 'id'%s}, {'name': 'org', 'property': 'org'}]}"
                                    .formatted(
                                            types.startsWith("numeric,") ? ", 'type': 'I64'" : "");
                    assertThat(
                                    plan(ofTenant(1, parent, "{'table': 'public.c', 'type': 'C'}"))
                                            .get("problems")
                                            .toString())
                            .as(types)
                            .contains(problem);
                });

        FedGraph one = tenant(1, PEOPLE, ORDERS, LINES);
        sql(
                "ALTER TABLE lines DROP CONSTRAINT lines_orderid_fkey; INSERT INTO lines VALUES (110, 11, 1); ALTER TABLE lines ADD CONSTRAINT later FOREIGN KEY (orderid) REFERENCES orders NOT VALID");
        assertThat(one.await("paused").get("failure").toString())
                .contains("must be a valid foreign key");
        sql("INSERT INTO orders VALUES (11, 1); ALTER TABLE lines VALIDATE CONSTRAINT later");
        one.awaitRows(LINE_IDS, "100", "110");
    }

    @Test
    void referenceIntoAnotherTenantNamesThatCause() {
        sql(SHOP + "ALTER TABLE people ADD boss int REFERENCES people");
        FedGraph one =
                tenant(
                        1,
                        PEOPLE.replace(
                                "}",
                                ", 'references': [{'edge': 'Boss', 'columns': ['boss'], 'target': 'public.people'}]}"));
        sql("UPDATE people SET boss = 2 WHERE id = 1");
        assertThat(one.await("paused").get("failure").toString())
                .contains("another tenant")
                .doesNotContain("same request");
    }

    @Test
    void childWithTwoParentsMustChoose() {
        sql(
                SHOP
                        + "CREATE TABLE gifts (id int PRIMARY KEY, giver int REFERENCES people, taker int REFERENCES people, n int)");
        String gifts =
                "{'table': 'public.gifts', 'type': 'Gift', 'parent': {'columns': ['%s'], 'target': 'public.people'}}";

        assertThat(
                        plan(ofTenant(1, PEOPLE, "{'table': 'public.gifts', 'type': 'Gift'}"))
                                .get("problems")
                                .toString())
                .contains("giver", "taker", "parent");
        assertThat(plan(ofTenant(1, PEOPLE, gifts.formatted("n"))).get("problems").toString())
                .contains("must be a foreign key");
        assertThat(plan(ofTenant(1, PEOPLE, gifts.formatted("taker"))).get("problems")).isEmpty();
    }

    @Test
    void changeRefreshesTheQueryOfItsTenantOnly() {
        sql(SHOP);
        FedGraph one = tenant(1, PEOPLE, ORDERS, LINES, VALUE);
        FedGraph two = tenant(2, PEOPLE, ORDERS, LINES, VALUE);
        assertThat(one.rows(VALUES)).containsExactly("1|5");
        JsonNode last = two.source().get("operation");

        sql("INSERT INTO lines VALUES (101, 10, 30)");
        one.awaitRows(VALUES, "1|35");
        sql("DELETE FROM orders WHERE id = 10");
        one.awaitRows(VALUES, "1|null");

        one.await("fresh");
        assertThat(one.commits("snapshot")).hasSize(1);
        assertThat(one.commits("refresh of q")).hasSize(2);
        assertThat(two.source().get("operation")).isEqualTo(last);
        assertThat(two.rows(VALUES)).containsExactly("2|7");
    }

    @Test
    void queryIsStaleUntilItsQuietPeriodEndsAlsoAfterARestart() throws IOException {
        sql(SHOP + "CREATE VIEW totals AS SELECT 1 AS id, sum(price) AS n FROM lines");
        String total = "MATCH (t:Total) RETURN t.n";
        var graph = new FedGraph(server, "g");
        graph.put(
                "/source",
                Map.of(
                        "upstream",
                        upstream(mapping(PEOPLE, query("Total", "SELECT * FROM totals"))),
                        "quietMs",
                        600_000));

        graph.await("fresh");

        sql("UPDATE lines SET price = 1");
        graph.await("stale");
        sql("INSERT INTO people VALUES (3, 1)");
        graph.awaitRows("MATCH (p:Person) RETURN count(*)", "3");
        server.close();
        server = server();
        graph = new FedGraph(server, "g");
        assertThat(graph.warnings()).contains("a refresh of q is pending");
        assertThat(graph.rows(total)).containsExactly("12");

        sql("CREATE OR REPLACE VIEW totals AS SELECT 1 AS id, sum(person) AS n FROM orders");
        graph.awaitRows(total, "3");
        graph.await("fresh");
        sql("DELETE FROM orders");
        graph.await("stale");
    }

    @Test
    void planKnowsWhichQueriesDependOnOtherTenants() {
        sql(
                SHOP
                        + "CREATE TABLE visits (id int PRIMARY KEY, org int); CREATE TABLE calls (id int, org int, PRIMARY KEY (id, org)); CREATE TABLE padded (id int, org char(8), PRIMARY KEY (id, org))");
        String joined = " FROM people p JOIN orders o ON person = p.id ";
        var cases =
                new HashMap<String, String>(Map.of("SELECT id, org::text FROM padded", "padded"));
        cases.putAll(
                Map.of(
                        "SELECT id, org FROM people WHERE first <> `) AND (`",
                        "",
                        "SELECT id, org, rank() OVER (PARTITION BY org ORDER BY first) FROM people",
                        "",
                        "SELECT id, org, rank() OVER (ORDER BY first) FROM people",
                        "people",
                        "SELECT id, org FROM people WHERE id > (SELECT avg(id) FROM people)",
                        "people",
                        "SELECT id, org, (SELECT count(*) FROM orders WHERE person = p.id) FROM people p",
                        "",
                        "SELECT p.id, org, n FROM people p LEFT JOIN (SELECT person, count(*) AS n FROM orders GROUP BY 1) o ON person = p.id",
                        "",
                        "SELECT o.id, org FROM people p JOIN (SELECT * FROM orders ORDER BY id LIMIT 1) o ON person = p.id",
                        "orders",
                        "SELECT l.id, org" + joined + "JOIN lines l ON price = o.id",
                        "lines",
                        "SELECT id, org FROM visits",
                        "visits",
                        "SELECT id, org FROM calls",
                        ""));
        cases.forEach((select, expected) -> {
            JsonNode plan = plan(ofTenant(1, PEOPLE, ORDERS, LINES, query("Q", select)));
            assertThat(plan.get("problems")).as(select).isEmpty();
            assertThat(
                            plan.at("/mapping/3/reads")
                                    .valueStream()
                                    .filter(each -> each.get("allRows").asBoolean())
                                    .map(each ->
                                            each.get("table").asString().replace("public.", "")))
                    .as(select)
                    .isEqualTo(expected.isEmpty() ? List.of() : List.of(expected));
        });
    }

    @Test
    void queryThatTheLogCannotKeepFreshIsRefused() {
        sql(
                SHOP
                        + """
                        CREATE MATERIALIZED VIEW kept AS SELECT id FROM people;
                        CREATE TABLE heap (id int);
                        CREATE FUNCTION lines_of(int) RETURNS bigint STABLE LANGUAGE sql AS 'SELECT count(*) FROM lines';
                        CREATE VIEW counted AS SELECT id, lines_of(id) FROM orders;
                        CREATE FUNCTION score(orders) RETURNS int STABLE LANGUAGE plpgsql AS 'BEGIN RETURN 1; END';
                        CREATE OPERATOR ### (RIGHTARG = int, FUNCTION = lines_of)
                        """);
        Map.of(
                        "kept",
                        "no changes of public.kept",
                        "heap",
                        "no replica identity",
                        "counted",
                        "function lines_of",
                        "(SELECT id, o.score FROM orders o) q",
                        "function score",
                        "(SELECT id, ### id AS n FROM orders) q",
                        "function lines_of",
                        "(SELECT id, query_to_xml(`TABLE lines`, true, true, ``)::text FROM orders) q",
                        "function query_to_xml")
                .forEach((from, problem) ->
                        assertThat(
                                        plan(mapping(query("Q", "SELECT * FROM " + from)))
                                                .get("problems")
                                                .toString())
                                .contains(problem));
        assertThat(
                        plan(mapping(
                                        ORDERS.replace("public.people", "q"),
                                        query("Q", "SELECT id FROM people")))
                                .get("problems")
                                .toString())
                .contains("must not refer to a query");
    }

    @Test
    void declaredRenamesPauseNothingAndKeepAnnotations() {
        sql(SHOP);
        String[] tables = {
            """
            {'table': 'public.people', 'type': 'Person', 'renamedTo': 'public.users', 'renamedColumns': {'id': 'uid', 'org': 'team', 'first': 'given'},
             'computed': [{'property': 'name', 'type': 'String', 'expression': 'first + ` ` + last'}]}
            """,
            ORDERS,
            query("Person", "SELECT id, org, length(first) AS value FROM people")
                    .replace(
                            "}",
                            ", 'nextQuery': 'SELECT uid, team, length(given) AS value FROM users'}")
        };
        String all =
                "MATCH (p:Person)<-[:By]-(o) RETURN p.id, p.first, p.name, p.value, p.note, o.id";
        FedGraph one = tenant(1, tables);
        one.editSchema(" last: String?", " last: String?\n note: String?");
        FedGraph.ok(one.query("MATCH (p:Person) SET p.note = 'kept'"));

        sql(
                "ALTER TABLE people RENAME id TO uid; ALTER TABLE people RENAME org TO team; ALTER TABLE people RENAME first TO given; ALTER TABLE people RENAME TO users; UPDATE users SET given = 'Anna' WHERE uid = 1");
        one.awaitRows(all, "1|Anna|Anna L|4|kept|10");
        FedGraph later = tenant(2, tables);
        sql("UPDATE users SET given = 'Al'");
        one.awaitRows(all, "1|Al|Al L|2|kept|10");
        later.awaitRows(all.replace("p.note, ", ""), "2|Al|Al M|2|20");

        sql(
                "ALTER TABLE users RENAME TO people; ALTER TABLE people RENAME uid TO id; ALTER TABLE people RENAME team TO org; ALTER TABLE people RENAME given TO first; UPDATE people SET first = 'Ada'");
        one.awaitRows(all, "1|Ada|Ada L|3|kept|10");
        assertThat(one.await("fresh").path("failure").isMissingNode()).isTrue();
    }

    @Test
    void renamedColumnCanBeAddedBeforeTheOldOneIsDropped() {
        sql(ITEMS);
        FedGraph graph =
                follow(
                        "g",
                        mapping(
                                "{'table': 'public.items', 'type': 'Item', 'renamedColumns': {'n': 'amount'}}"));
        String all = "MATCH (i:Item) RETURN i.n, size(keys(i))";

        sql("ALTER TABLE items ADD amount int; UPDATE items SET n = 2, amount = 3");
        graph.awaitRows(all, "2|2");
        sql("ALTER TABLE items DROP n; UPDATE items SET amount = 4");
        graph.awaitRows(all, "4|2");
    }
}
