package dev.hedgerow.cypher;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the clauses that write see of their own statement. */
final class UpdateVisibilityTest {
    private final MemoryGraph graph = new MemoryGraph();

    @ParameterizedTest
    @CsvSource(
            delimiterString = " # ",
            quoteCharacter = '^',
            textBlock =
                    """
                    CREATE (:A)-[n:R {x: COUNT { (:A) }}]->() RETURN n.x # [[0]]
                    CREATE (:A), (n {x: EXISTS { (:A) }}) RETURN n.x # [[false]]
                    UNWIND [1, 2] AS i CREATE (n:A {x: i + COUNT { (:A) }}) RETURN n.x # [[1], [2]]
                    CREATE (s) WITH s UNWIND [1, 2] AS i CREATE (s)-[n:R {x: size([(s)-->(t) | t])}]->() RETURN n.x # [[0], [0]]
                    CREATE (s) WITH s UNWIND [1, 2] AS i CREATE (s)-[n:R {x: apoc.node.degree(s)}]->() RETURN n.x # [[0], [0]]
                    UNWIND [1, 2] AS i CREATE (n:A:$('L' + toString(COUNT { (:A) }))) RETURN n:L0 # [[true], [true]]
                    CREATE (a:A {x: 5}), (n {x: a.x + COUNT { (:A) }}) RETURN n.x # [[5]]
                    CREATE (a:A {x: 5}), (n {x: coalesce(a.x, 1 / COUNT { (:Z) })}) RETURN n.x # [[5]]
                    CREATE (a:A {x: 5}), (n {x: CASE WHEN a.x = 5 THEN COUNT { (:A) } END}) RETURN n.x # [[0]]
                    CREATE (:A) CREATE (n {x: COUNT { (:A) }}) RETURN n.x # [[1]]
                    FOREACH (i IN [1, 2] | CREATE (:A {x: COUNT { (:A) }})) WITH 1 AS one MATCH (n) RETURN n.x ORDER BY n.x # [[0], [1]]
                    """)
    void createReadsTheGraphAsItWasBeforeTheClause(String query, String rows) {
        assertThat(TestEngine.rows(graph, query)).hasToString(rows);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET a.x = 2",
                "SET a.x = a.x + 1",
                "SET a += {x: 2}",
                "SET a = {y: 2}",
                "SET a:B",
                "REMOVE a:A",
                "REMOVE a.x",
                "SET r.x = 2",
                "SET r = {}",
                "REMOVE r.x"
            })
    void changeOfADeletedElementDoesNothing(String change) {
        var _ = TestEngine.rows(graph, "CREATE (:A {x: 1})-[:R {x: 1}]->({x: 1})");

        var _ =
                TestEngine.rows(
                        graph,
                        "MATCH (a)-[r]->(b) DETACH DELETE a %s SET b.x = 3".formatted(change));

        assertThat(TestEngine.rows(graph, "MATCH (n) RETURN n.x")).hasToString("[[3]]");
    }
}
