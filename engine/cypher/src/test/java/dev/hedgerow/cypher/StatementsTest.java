package dev.hedgerow.cypher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.cypher.SchemaRule.Command;
import dev.hedgerow.cypher.SchemaRule.Kind;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What a prepared statement tells its caller besides rows: commands, types, counters and warnings.
 */
final class StatementsTest {
    private final Cypher cypher = new Cypher(Environment.system());
    private final MemoryGraph graph = new MemoryGraph();

    private Command command(String text) {
        return cypher.prepare(text, graph).command(Map.of("name", "given")).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " # ",
            textBlock =
                    """
                    CREATE INDEX FOR (n:A) ON (n.x, n.y) # '' # RANGE_INDEX # true # x y # ''
                    create range index `a b` for ()-[r:A]->() on r.x; # a b # RANGE_INDEX # false # x # ''
                    CYPHER 5 CREATE TEXT INDEX $name FOR (n:A) ON (n.x) OPTIONS {} # given # TEXT_INDEX # true # x # ''
                    CREATE POINT INDEX p FOR (n:`A`) ON (n.x) OPTIONS {indexProvider: "point-1.0"} # p # POINT_INDEX # true # x # ''
                    CREATE CONSTRAINT FOR (n:A) REQUIRE (n.x, n.y) IS NODE UNIQUE # '' # UNIQUENESS # true # x y # ''
                    CREATE CONSTRAINT $name FOR ()<-[r:A]-() REQUIRE r.x IS REL KEY # given # KEY # false # x # ''
                    CREATE CONSTRAINT c FOR (n:A) REQUIRE n.x IS NOT NULL # c # EXISTENCE # true # x # ''
                    CREATE CONSTRAINT c FOR (n:A) REQUIRE n.x :: LIST<INT!> | BOOL # c # PROPERTY_TYPE # true # x # BOOLEAN | LIST<INTEGER NOT NULL>
                    """)
    void ruleIsParsed(
            String text,
            String name,
            Kind kind,
            boolean isOfNodes,
            String properties,
            String type) {
        var rule = new SchemaRule(name, kind, isOfNodes, "A", List.of(properties.split(" ")), type);
        assertThat(command(text)).isEqualTo(new Command.Create(rule, false));
        assertThat(command(text.replaceFirst("(?i) FOR ", " IF NOT EXISTS FOR ")))
                .isEqualTo(new Command.Create(rule, true));
    }

    @Test
    void dropsAndDatabasesAreParsed() {
        assertThat(command("DROP INDEX $name IF EXISTS"))
                .isEqualTo(new Command.Drop("given", true, true));
        assertThat(command("DROP CONSTRAINT `a``b`"))
                .isEqualTo(new Command.Drop("a`b", false, false));
        assertThat(command("CREATE DATABASE `shop@a`.b IF NOT EXISTS WAIT 5 SECONDS"))
                .isEqualTo(new Command.CreateDatabase("shop@a.b", true));
        assertThat(command("CREATE DATABASE $name"))
                .isEqualTo(new Command.CreateDatabase("given", false));
        assertThat(cypher.prepare("EXPLAIN DROP INDEX a", graph).command(Map.of())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " # ",
            textBlock =
                    """
                    CREATE FULLTEXT INDEX FOR (n:A) ON EACH [n.x, n.x] # a property twice
                    CREATE VECTOR INDEX FOR (n:A) ON (n.x, n.y) # one property
                    CREATE LOOKUP INDEX FOR (n) ON EACH labels(n) # always indexed
                    CREATE INDEX FOR (n:A) ON n.x OPTIONS {a: 1} # no options
                    CREATE INDEX FOR (n:A) ON m.x # not defined
                    CREATE INDEX FOR (n:A) ON (n.x, n.x) # a property twice
                    CREATE TEXT INDEX FOR (n:A) ON (n.x, n.y) # one property
                    CREATE OR REPLACE INDEX a FOR (n:A) ON n.x # IF NOT EXISTS
                    CREATE CONSTRAINT FOR (n:A) REQUIRE n.x IS REL KEY # relationship pattern
                    CREATE CONSTRAINT FOR (n:A) REQUIRE n.x IS :: MAP # not a valid property type
                    CREATE DATABASE a TOPOLOGY 1 PRIMARY # only a name
                    DROP INDEX $other # has no value
                    STOP DATABASE a # administration command
                    """)
    void commandIsRefused(String text, String message) {
        assertThatThrownBy(() -> command(text)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " # ",
            textBlock =
                    """
                    MATCH (n) RETURN n # READ # false
                    MATCH (n) SET n.x = 1 # WRITE # true
                    PROFILE CREATE (n) RETURN n # READ_WRITE # true
                    EXPLAIN CREATE () # WRITE # false
                    DROP INDEX a # SCHEMA # true
                    """)
    void typeIsThatOfNeo4j(String text, PreparedQuery.Type type, boolean isUpdate) {
        assertThat(cypher.prepare(text, graph))
                .extracting(PreparedQuery::type, PreparedQuery::isUpdate)
                .containsExactly(type, isUpdate);
    }

    /**
     * The columns: created and deleted nodes and relationships, properties, added and removed
     * labels.
     */
    @ParameterizedTest
    @CsvSource(
            delimiterString = " # ",
            textBlock =
                    """
                    CREATE (:A:B {x: 1, y: null})-[:R {x: 1}]->() # 2 0 1 0 2 2 0
                    MATCH (n:A) SET n.x = 1, n.y = null, n.z = null # 0 0 0 0 2 0 0
                    MATCH (n:A) SET n = {x: 2, z: 3} # 0 0 0 0 3 0 0
                    MATCH (n:A) SET n:A:B REMOVE n:A:C # 0 0 0 0 0 1 1
                    MATCH (n)--() DETACH DELETE n DELETE n # 0 2 0 1 0 0 0
                    """)
    void countersAreThoseOfNeo4j(String text, String expected) {
        TestEngine.rows(graph, "CREATE (:A {x: 1, y: 2})-[:R]->()");
        Counters counted =
                cypher.prepare(text, graph)
                        .execute(
                                graph,
                                Map.of(),
                                TestEngine.LIMITS,
                                Dbms.NONE,
                                GraphHistory.NONE,
                                _ -> true)
                        .counters();
        assertThat(counted.toString().replaceAll("\\D+", " ").strip()).isEqualTo(expected);
    }

    @Test
    void unknownNameIsAWarningUntilTheGraphHasIt() {
        TestEngine.rows(graph, "CREATE (:Person {name: 'a'})");
        PreparedQuery query =
                cypher.prepare("MATCH (n:Persn)-[:R]->() SET n.seen = n.nam, n:New", graph);
        assertThat(query.warnings(graph.vocabulary(), Map.of()))
                .extracting(Notification::message)
                .containsExactly(
                        "The label 'Persn' does not exist; did you mean `Person`?",
                        "The relationship type 'R' does not exist.",
                        "No node has the property 'nam'; did you mean `name`?");

        TestEngine.rows(graph, "CREATE (:Persn {nam: 1})-[:R]->()");
        assertThat(query.warnings(graph.vocabulary(), Map.of())).isEmpty();
    }

    @Test
    void numericIdIsSought() {
        assertThat(
                        cypher.prepare("MATCH (n) WHERE id(n) IN $ids RETURN n", graph)
                                .plan()
                                .getFirst()
                                .getFirst())
                .isEqualTo("NodeSeek");
    }

    @Test
    void hintIsAnsweredWithAWarning() {
        TestEngine.rows(graph, "CREATE (:A)");
        PreparedQuery query = cypher.prepare("MATCH (n:A) USING SCAN n:A RETURN 1", graph);

        for (int run = 0; run < 2; run++) {
            assertThat(query.warnings(graph.vocabulary(), Map.of()))
                    .extracting(Notification::kind)
                    .containsExactly(Notification.Kind.HINT);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " # ",
            quoteCharacter = '^',
            textBlock =
                    """
                    RETURN toUpper(1) # SyntaxError
                    UNWIND [1, 'a'] AS x RETURN toUpper(x) # TypeError
                    UNWIND [1, 'a'] AS x MATCH (x)-->() RETURN 1 # TypeError
                    OPTIONAL MATCH (a) CREATE (a)-[:R]->() # ArgumentError
                    MERGE ({x: 0.0 / 0.0}) # SemanticError
                    """)
    void errorHasTheTypeOfNeo4j(String text, String type) {
        assertThatThrownBy(() -> TestEngine.rows(graph, text))
                .isInstanceOfSatisfying(
                        HedgerowException.class,
                        e -> assertThat(e.context()).containsEntry("type", type));
    }
}
