package dev.hedgerow.neo4j;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.Query;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.packagedserver.PackagedCommand.Result;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code import bolt://…} and {@code graph convert}. The source is a graph of the same server. */
@Timeout(300)
@LongTier
final class CopyTest {
    private static final String VALUES =
            "{i: 1, f: 1.0, d: date('2024-02-29'), at: datetime('2024-10-27T02:30+01:00[Europe/Oslo]'), far: date('+99999-12-31'), utc: datetime('2024-01-01T00:00Z'), p: duration('P1M2DT3S'), where: point({x: 1, y: 2}), none: [], all: ['a']}";
    private static final String CONTENT =
            "MATCH (a) OPTIONAL MATCH (a)-[r]->(b) RETURN labels(a), properties(a), type(r), properties(r), b.mail ORDER BY a.mail, r.n";

    @TempDir static Path folder;
    private static BoltFixture server;

    @BeforeAll
    static void start() {
        server = new BoltFixture(folder);
        String graph = server.graph("source");
        rows(graph, "CREATE CONSTRAINT mail FOR (p:Person) REQUIRE p.mail IS UNIQUE");
        rows(graph, "CREATE INDEX age FOR (p:Person) ON (p.i)");
        rows(
                graph,
                "CREATE (a:Person:Admin %s), (b:Person {mail: 'b', i: 'one'}), (c {mail: 'c'}), (a)-[:KNOWS {n: 1}]->(b), (a)-[:KNOWS {n: 2}]->(b), (c)-[:`is in`]->(c) SET a.mail = 'a'"
                        .formatted(VALUES));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static List<?> rows(String graph, String cypher) {
        return server.rest().graph(graph).query(Query.of(cypher)).rows();
    }

    @Test
    void importCopiesEntitiesConstraintsAndIndexes() {
        Result refused = server.command("wrong", "import", "copy", server.url() + "/source");
        Result copied = server.command(server.token(), "import", "copy", server.url() + "/source");

        assertThat(refused.err()).contains("set NEO4J_PASSWORD");
        assertThat(copied.out())
                .as(copied.err())
                .contains("3 Node, 3 Relationship, and 2 constraints and indexes");
        for (String cypher :
                List.of(
                        CONTENT,
                        "SHOW INDEXES YIELD name, labelsOrTypes, properties, owningConstraint ORDER BY name")) {
            assertThat(rows("copy", cypher)).isEqualTo(rows("source", cypher));
        }
    }

    @Test
    void convertProposesASchemaThatHoldsAllValues() {
        Result converted = server.command("", "graph", "convert", "source", "typed");

        assertThat(converted.out())
                .as(converted.err())
                .contains(
                        "mail: String @key",
                        "utc: DateTime?",
                        "edge KNOWS: Person -> Person @multi",
                        "Person.i is Json: 1 I64, such as Person {mail: \"a\"}; 1 String",
                        "The index age is not in the schema");
        assertThat(
                        rows(
                                        "typed",
                                        "MATCH (a:Person)-[r:KNOWS]->(b) RETURN a.otherLabels, a.d.year, a.f, r.n, b.mail ORDER BY r.n")
                                .toString())
                .isEqualTo("[[[Admin], 2024, 1.0, 1, b], [[Admin], 2024, 1.0, 2, b]]");
    }
}
