package dev.hedgerow.server.live.core;

import static dev.hedgerow.server.live.FedGraph.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.FileSearch;
import dev.hedgerow.server.live.FedGraph;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** One erasure for a person, what depends on her, and the earlier values of rows that stay. */
@Timeout(300)
final class ErasureQueryTest {
    private static final String GRAPH = "/v1/graphs/shop";
    private static final String NAME = "Zq8 Markerson";
    private static final String MAIL = "kQ7x2@marker.example";
    private static final String STREET = "vZ3p9 Marker Road";
    private static final String SCHEMA =
            """
            node Customer { id: I64 @key  name: String  mail: String? @unique }
            node Note { id: I64 @key  text: String }
            node Invoice { id: I64 @key  street: String @index  total: I64 }
            edge About: Note -> Customer { why: String? }
            """;
    private static final String HERS =
            """
            MATCH (c:Customer {id: $id}) OPTIONAL MATCH (c)<-[:About]-(n)
            MATCH (i:Invoice {id: 1}) RETURN c, n, {row: i, earlier: ['street']}
            """;
    private static final String ALL =
            "MATCH (n) OPTIONAL MATCH (n)-[a]->(c) RETURN labels(n)[0] + n.id + ':' + coalesce(n.name, n.text, n.street, '-') + coalesce('=' + n.total, '') + coalesce('>' + c.id, '') AS row ORDER BY row";

    @TempDir Path folder;
    private LiveServer server;

    @BeforeEach
    void start() throws IOException {
        server = new LiveServer(folder);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private JsonNode query(String at, String cypher) {
        var values = Map.of("name", NAME, "mail", MAIL, "street", STREET);
        return ok(
                server.post(
                        GRAPH + "/query",
                        Map.of("cypher", cypher, "at", at, "parameters", values)));
    }

    private List<String> rows(String at, String cypher) {
        return query(at, cypher)
                .get("rows")
                .valueStream()
                .map(row -> row.get(0).asString())
                .toList();
    }

    private String create(boolean isOpen) {
        ok(
                server.post(
                        "/v1/graphs",
                        isOpen
                                ? Map.of("name", "shop")
                                : Map.of("name", "shop", "schema", SCHEMA)));
        if (isOpen) {
            query("main", "CREATE CONSTRAINT FOR (c:Customer) REQUIRE c.mail IS UNIQUE");
        }
        return query(
                        "main",
                        """
                        CREATE (a:Customer {id: 1, name: $name, mail: $mail}), (b:Customer {id: 2, name: 'Bob Stone'}),
                          (:Note {id: 1, text: 'called'})-[:About]->(a), (:Note {id: 2, text: 'Ask ' + $mail})-[:About {why: 'friend'}]->(b),
                          (:Invoice {id: 1, street: $street, total: 5}), (:Invoice {id: 2, street: 'Elm Road', total: 7})
                        """)
                .get("commit")
                .asString();
    }

    private JsonNode erase(Map<String, ?> body) {
        JsonNode ended = server.ended(ok(server.post(GRAPH + "/erase", body)).get("id").asString());
        assertThat(ended.get("state").asString()).as("%s", ended).isEqualTo("succeeded");
        return ended.get("output");
    }

    private String head() {
        return query("main", "RETURN 1").get("commit").asString();
    }

    private List<Path> files(String marker) {
        return FileSearch.filesWith(server.data(), marker);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void personGoesWithHerRowsAndEverythingElseStays(boolean isOpen) throws IOException {
        String first = create(isOpen);
        ok(server.post(GRAPH + "/branches", Map.of("name", "agent")));
        query(
                "agent",
                "MATCH (c:Customer {id: 1}), (i:Invoice {id: 1}) CREATE (:Note {id: 3, text: 'proposed'})-[:About]->(c) SET i.total = 6");
        ok(
                server.post(
                        GRAPH + "/reviews",
                        Map.of("from", "agent", "title", "They proposed it, at " + STREET)));
        query(
                "main",
                "MATCH (c:Customer {id: 1}), (n:Note {id: 1}), (i:Invoice {id: 1}) DETACH DELETE c, n SET i.street = 'anonymous'");
        String before = head();

        JsonNode plan =
                ok(
                        server.post(
                                GRAPH + "/erase/dry-run",
                                Map.of("cypher", HERS, "parameters", Map.of("id", 1))));
        assertThat(
                        plan.get("rows")
                                .valueStream()
                                .map(row ->
                                        row.get("row").asString().replaceAll("\\[.*", "")
                                                + row.get("properties")
                                                + row.get("versions")))
                .containsExactlyInAnyOrder(
                        "Customer[]1", "Note[]1", "Note[]1", "Invoice[\"street\"]2");
        assertThat(plan.get("relationships").asInt()).isEqualTo(2);
        assertThat(plan.get("occurrences")).hasSize(1);
        assertThat(plan.at("/occurrences/0/value").asString()).isEqualTo(MAIL);
        assertThat(plan.at("/occurrences/0/places/0").asString()).matches("Note\\[.*]\\.text");
        assertThat(head()).isEqualTo(before);

        query("main", "MATCH (n:Note {id: 2}) SET n.text = 'Ask her'");
        String all =
                HERS.replace("MATCH (i:", "MATCH (o:Note {id: 2}), (i:")
                        + ", {row: o, earlier: ['text']}";
        assertThat(
                        erase(Map.of("cypher", all, "parameters", Map.of("id", 1)))
                                .get("erased")
                                .asString())
                .isEqualTo("3 nodes, earlier values of 2 rows");

        assertThat(Stream.of(NAME, MAIL, STREET).flatMap(each -> files(each).stream())).isEmpty();
        server.close();
        server = new LiveServer(folder);
        assertThat(rows(first, ALL))
                .containsExactly(
                        "Customer2:Bob Stone", "Invoice1:-=5", "Invoice2:Elm Road=7", "Note2:->2");
        assertThat(rows("agent", ALL)).contains("Invoice1:-=6").hasSize(4);
        assertThat(server.get(GRAPH + "/reviews/1").text("title")).isEqualTo("[erased]");
        JsonNode review = ok(server.get(GRAPH + "/reviews/1"));
        ok(
                server.post(
                        GRAPH + "/reviews/1/merge",
                        Map.of(
                                "ifFrom",
                                review.at("/effect/fromCommit"),
                                "ifResolutions",
                                review.at("/effect/resolutions"))));
        assertThat(rows("main", ALL))
                .containsExactly(
                        "Customer2:Bob Stone",
                        "Invoice1:anonymous=6",
                        "Invoice2:Elm Road=7",
                        "Note2:Ask her>2");
        assertThat(server.get(GRAPH + "/dump").status()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void relationshipGoesAloneAndAUniqueValueIsFreeAgain(boolean isOpen) {
        String first = create(isOpen);
        query(
                "main",
                "MATCH (c:Customer {id: 1}), (n:Note {id: 2}) SET c.mail = 'none@example.org', n.text = ''");
        ok(server.post(GRAPH + "/tags", Map.of("name", "v1", "message", "Dear Ms Markerson")));

        erase(
                Map.of(
                        "cypher",
                        "MATCH (n)-[a:About {why: 'friend'}]->(), (c:Customer {id: 1}) RETURN a, [{row: c, earlier: ['mail']}, {row: n, earlier: ['text']}]",
                        "texts",
                        List.of("ms markerson")));

        assertThat(files(MAIL)).isEmpty();
        assertThat(files("Ms Markerson")).isEmpty();
        for (String at : List.of("main", first)) {
            assertThat(rows(at, "MATCH (n)-[:About]->(c) RETURN c.name")).containsExactly(NAME);
        }
        assertThat(
                        server.cypher(
                                        server.token(),
                                        "shop",
                                        "main",
                                        "CREATE (:Customer {id: 3, name: '', mail: 'none@example.org'})")
                                .status())
                .isBetween(400, 499);
        query("main", "CREATE (:Customer {id: 3, name: '', mail: $mail})");
    }

    @Test
    void valuesFromBeforeARenameAndAConversionGoToo() {
        String first = create(false);
        var graph = new FedGraph(server, "shop");
        graph.editSchema(
                "street: String",
                "road: String @rename_from(\"street\") @convert(\"street + '!'\")");
        query("main", "MATCH (i:Invoice {id: 1}) SET i.road = 'anonymous'");

        erase(
                Map.of(
                        "cypher",
                        "MATCH (i:Invoice) RETURN {row: i, earlier: ['road']} ORDER BY i.id LIMIT 1"));

        assertThat(files(STREET)).isEmpty();
        assertThat(rows("main", "MATCH (i:Invoice) RETURN i.road ORDER BY i.id"))
                .containsExactly("anonymous", "Elm Road!");
        var withoutStreet =
                Map.of(
                        "type",
                        "Invoice",
                        "at",
                        first,
                        "where",
                        Collections.singletonMap("street", null));
        assertThat(graph.post("/find", withoutStreet).get("rows")).hasSize(1);
    }

    @Test
    void droppedInputsOfAComputedPropertyGoToo() {
        String first = create(false);
        new FedGraph(server, "shop")
                .editSchema("street: String @index", "label: String @convert(\"street + total\")");
        query("main", "MATCH (i:Invoice {id: 1}) SET i.label = 'anonymous', i.total = 6");

        erase(Map.of("cypher", "MATCH (i:Invoice {id: 1}) RETURN {row: i, earlier: ['label']}"));

        assertThat(files(STREET)).isEmpty();
        assertThat(rows(first, ALL)).contains("Invoice1:-=5", "Invoice2:Elm Road=7");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void erasureThatFindsNothingChangesNothing(boolean isOpen) {
        String head = create(isOpen);
        for (Map<String, ?> body :
                List.of(
                        Map.of(
                                "type",
                                isOpen ? "Node" : "Customer",
                                "key",
                                List.of(isOpen ? new UUID(1, 2).toString() : "99")),
                        Map.of(
                                "cypher",
                                "MATCH (c:Customer {id: 99}) RETURN c",
                                "texts",
                                List.of("Customer")),
                        Map.of(
                                "cypher",
                                "MATCH (i:Invoice) RETURN {row: i, earlier: ['street']}"))) {
            assertThat(erase(body).get("removed")).isEmpty();
        }
        assertThat(head()).isEqualTo(head);
        assertThat(server.get(GRAPH + "/log").body()).doesNotContain("erased");
    }

    @Test
    void invalidSelectionIsRefused() {
        create(false);
        query("main", "UNWIND range(10, 2010) AS i CREATE (:Note {id: i, text: ''})");
        Map.of(
                        "MATCH (c:Customer) RETURN c.name", "return the row, not its values",
                        "MATCH (c:Customer) RETURN {row: c, earlier: []}",
                                "return the row, not its values",
                        "MATCH (c:Customer) RETURN {row: c, earlier: ['id']}",
                                "not in its key, got 'id'",
                        "MATCH (c:Customer) RETURN {row: c, earlier: ['nam']}",
                                "not in its key, got 'nam'",
                        "MATCH (c:Customer) DETACH DELETE c", "only read queries",
                        "MATCH (n:Note) RETURN n", "at most 2,000")
                .forEach((cypher, message) ->
                        assertThat(server.post(GRAPH + "/erase", Map.of("cypher", cypher)).body())
                                .contains(message));
        assertThat(server.post(GRAPH + "/erase", Map.of("type", "Customer")).body())
                .contains("either 'type' and 'key'");
        String writer =
                server.post("/v1/tokens", Map.of("name", "writer", "right", "write")).text("token");
        assertThat(
                        server.ask(
                                        writer,
                                        "POST",
                                        GRAPH + "/erase/dry-run",
                                        Map.of("cypher", "MATCH (c) RETURN c LIMIT 1"))
                                .status())
                .isEqualTo(403);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void erasureFollowsAUnificationInBothDirections(boolean byOldId) {
        create(true);
        ok(server.post(GRAPH + "/branches", Map.of("name", "intake")));
        query("main", "CREATE (:Customer {id: 7, mail: 'ada@example.org'})");
        query("intake", "CREATE (:Customer {id: 7, name: 'Ada Byron'})");
        String earlier =
                query("intake", "MATCH (c {id: 7}) SET c.mail = 'ada@example.org'")
                        .get("commit")
                        .asString();
        ok(server.post(GRAPH + "/merge/unify", Map.of("from", "intake")));
        ok(server.post(GRAPH + "/merge", Map.of("from", "intake")));

        erase(
                Map.of(
                        "type",
                        "Node",
                        "key",
                        rows(byOldId ? earlier : "main", "MATCH (c {id: 7}) RETURN elementId(c)")));

        for (String at : List.of("main", earlier)) {
            assertThat(rows(at, "MATCH (c:Customer) RETURN c.name"))
                    .containsExactlyInAnyOrder(NAME, "Bob Stone");
        }
        assertThat(files("ada@example.org")).isEmpty();
    }
}
