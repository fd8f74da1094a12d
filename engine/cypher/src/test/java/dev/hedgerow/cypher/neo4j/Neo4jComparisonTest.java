package dev.hedgerow.cypher.neo4j;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Differential test (McKeeman, 1998) against Neo4j Community. {@code -Dseconds=300} stops earlier.
 */
@LongTier
@Timeout(value = 2, unit = TimeUnit.HOURS)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class Neo4jComparisonTest {
    private static final int STATEMENTS = Scale.of(5_000);
    private static final int STATEMENTS_OF_GRAPH = 25;

    /** Longer answers come from Cartesian products, which take long and show nothing new. */
    private static final int ANSWER_MAX = 20_000;

    private final List<String> failures = new ArrayList<>();
    private Neo4jProcess neo4j;
    private int compared;
    private int withRows;
    private int withChanges;
    private int skipped;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException, InterruptedException {
        neo4j = new Neo4jProcess(folder);
    }

    @AfterAll
    void stop() {
        neo4j.close();
    }

    @Test
    void recordedAnswersAreThoseOfNeo4j() {
        String graph = RecordedAnswers.graph();
        neo4j.load(graph);
        var answers = new LinkedHashMap<String, String>();
        RecordedAnswers.ofNeo4j()
                .keySet()
                .forEach(query -> answers.put(query, neo4j.answer(query, graph)));
        assertThat(RecordedAnswers.ofNeo4j()).containsAllEntriesOf(answers);
    }

    @Test
    void randomStatementsHaveTheAnswersAndEffectsOfNeo4j() {
        long seed = Seeds.next();

        Clock clock = Environment.system().clock();
        Deadline end = clock.deadline(Duration.ofSeconds(Long.getLong("seconds", 3_600)));
        for (int i = 0;
                i < STATEMENTS / STATEMENTS_OF_GRAPH && failures.size() < 10 && !end.passed(clock);
                i++) {
            compare(new Random(seed + i));
        }
        System.out.printf(
                "%,d statements compared, %,d with rows, %,d with changes; %,d skipped%n",
                compared, withRows, withChanges, skipped);
        assertThat(failures).isEmpty();
        assertThat(withRows).isGreaterThan(compared / 3);
        assertThat(withChanges).isGreaterThan(compared / 20);
        assertThat(skipped).isLessThan(compared / 10);
    }

    /**
     * Sorts the rows of the first reading clauses, which changes no answer. But it keeps Neo4j from
     * two faulty optimizations: a missing eager operator, and the pruning of a quantified path with
     * a predicate. It also {@linkplain #isolateSubqueries isolates subqueries}, including the
     * pattern comprehensions that only count.
     */
    private static String withBarrier(String original) {
        String statement =
                isolateSubqueries(
                        original.replaceAll("size\\(\\[(\\(.*?) \\| 1]\\)", "COUNT { MATCH $1 }"));
        Matcher next =
                Pattern.compile("[{}]| (WITH|RETURN|(DETACH )?DELETE|SET|REMOVE|CREATE|MERGE) ")
                        .matcher(statement);
        for (int depth = 0; next.find(); ) {
            if (next.group(1) == null) {
                depth += next.group().equals("{") ? 1 : -1;
            } else if (depth == 0) {
                return statement.substring(0, next.start())
                        + " WITH * ORDER BY rand()"
                        + statement.substring(next.start());
            }
        }
        return statement;
    }

    /**
     * Neo4j can lose the row of a subquery expression in which a {@code CALL} or a {@code MATCH}
     * matches nothing, so that even {@code COUNT {…} >= 0} fails. It keeps the row behind {@code
     * SKIP 0} in a list comprehension, neither of which changes an answer.
     */
    private static String isolateSubqueries(String statement) {
        Matcher start =
                Pattern.compile("(COUNT|COLLECT|EXISTS) \\{ (?=(OPTIONAL|CALL|WITH|MATCH) )")
                        .matcher(statement);
        if (!start.find()) {
            return statement;
        }
        int end = start.end();
        for (int depth = 1; depth > 0; end++) {
            depth +=
                    switch (statement.charAt(end)) {
                        case '{' -> 1;
                        case '}' -> -1;
                        default -> 0;
                    };
        }
        return isolateSubqueries(
                "%shead([once%d IN [0] | %sSKIP 0 %s])%s"
                        .formatted(
                                statement.substring(0, start.start()),
                                start.start(),
                                start.group(),
                                statement.substring(start.end(), end),
                                statement.substring(end)));
    }

    @Test
    void barrierCorrectsKnownFaultsOfNeo4j() {
        Map.of(
                        "CREATE (a:B {id: 0}), (b:B {id: 1}), (c:B {id: 2}), (b)-[:R {id: 0}]->(a), (c)-[:R {id: 1}]->(a), (a)-[:R {id: 2}]->(c), (c)-[:R {id: 3}]->(a), (b)-[:R {id: 4}]->(c)",
                        "MATCH (v:B) MATCH (v) ((x)-[:R]-(y) WHERE x.id >= y.id)+ (w:A|B) WITH w, count(DISTINCT w.id) AS n RETURN n, w.id",
                        "CREATE (a:B {id: 0}), (b:A {id: 1}), (c:B {id: 2}), (d:B {id: 3}), (d)-[:R {id: 0}]->(a), (d)-[:R {id: 1}]->(b), (a)-[:R {id: 2}]->(b), (b)-[:R {id: 3}]->(a), (b)-[:R {id: 4}]->(c)",
                        "MATCH (v)-[r:R|S]-(w) DETACH DELETE w RETURN count(*) AS c",
                        "CREATE (a:A {id: 0}), (b:A {id: 1}), (c:A {id: 2}), (a)-[:S {id: 0}]->(b), (c)-[:S {id: 1}]->(b)",
                        "MATCH (v {id: 0}) OPTIONAL MATCH (w)-[:S]->() WHERE COUNT { CALL (*) { MATCH (v) WHERE w.id > 0 RETURN count(*) AS c } MATCH (x) } >= 0 RETURN DISTINCT w.id",
                        "CREATE (n0:A {id: 0, a: 0}), (n1:B {id: 1, a: 1}), (n2:B {id: 2, a: 1}), (n3:A {id: 3, a: 1}), (n3)-[:S {id: 0, a: null}]->(n1), (n2)-[:R {id: 1, a: 2}]->(n3), (n3)-[:S {id: 2, a: 2}]->(n0)",
                        "MATCH p0 = SHORTEST 2  (v1)<-[:!N]-*()-[:R|S]-(v2) WITH v1, v2, length(p0) AS v3 RETURN v3, v1.id, v2.id, coll.min(COLLECT { OPTIONAL CALL (*) { MATCH ACYCLIC (v1) WHERE v1.id = v3 RETURN v3 AS v5 } MATCH REPEATABLE ELEMENTS (v2) RETURN v2.a AS v4 }) AS last",
                        "CREATE (n0:B {id: 0, a: null}), (n1:B {id: 1, a: 1}), (n2:A {id: 2, a: 2}), (n1)-[:S {id: 0, a: 2}]->(n1), (n2)-[:S {id: 1, a: 0}]->(n1), (n2)-[:S {id: 2, a: 2}]->(n1)",
                        "MATCH (v0) OPTIONAL MATCH ACYCLIC ()-[v1:R|S]->(v0) WHERE COUNT { OPTIONAL MATCH REPEATABLE ELEMENTS (v0)-[:S]-(v0) MATCH () WHERE 1 IN [0, 1, null] MATCH ACYCLIC ()-[v2:R]->(v0)-[:S]->() } <> v1.a WITH DISTINCT v0, CASE WHEN (0 <> v0.a AND v0.id >= v0.a) THEN v1.id ELSE v1.a END AS v3 RETURN v3, v0.id, sum(v0.a) AS last",
                        "CREATE (n0:A {id: 0, a: 0}), (n1:B {id: 1, a: 2}), (n2:A {id: 2, a: null}), (n3:B {id: 3, a: 1}), (n4:B {id: 4, a: null}), (n1)-[:R {id: 0, a: 2}]->(n4), (n1)-[:S {id: 1, a: 0}]->(n0), (n2)-[:R {id: 2, a: null}]->(n2), (n3)-[:R {id: 3, a: 1}]->(n2)",
                        "MATCH (v0) OPTIONAL MATCH (v0)<-[:!N]-(v1) WHERE NOT EXISTS { WITH DISTINCT v1, size(collect(v1.id)) + 2 AS v2 CALL () { MATCH (v4)-[v5:R]->(v4) WHERE v5.a <= v4.id RETURN count(*) AS v3 } MATCH ()-[:S]->{0,2}(v1) } RETURN v0.id, v1.id, sum(v1.a) AS last",
                        "CREATE (n0:A {id: 0}), (n1:A {id: 1}), (n2:B {id: 2}), (n1)-[:S {id: 0}]->(n0), (n1)-[:S {id: 1}]->(n2), (n1)-[:R {id: 2}]->(n2), (n0)-[:S {id: 3}]->(n2), (n1)-[:R {id: 4}]->(n1)",
                        "MATCH (v0) OPTIONAL MATCH () WHERE COUNT { MATCH p1 = ALL SHORTEST (v2) ((g4)-[:!N]-(g5) WHERE g4.id >= g5.id)+ (v3) WITH v0, v2, v3, length(p1) AS v6 WITH DISTINCT v0, v3, CASE WHEN NOT (v0)-[:S]->() THEN v6 ELSE 1 END AS v7 MATCH (v0)-[:R]-(v8:B) } <> v0.id RETURN count(*) AS c",
                        "CREATE (n0:A {id: 0, a: 0, s: 1, t: 2}), (n1:A {id: 1, a: 2, s: 1, t: 2}), (n2:A {id: 2, a: 2, s: 1, t: 2}), (n0)-[:R {id: 0, a: 0}]->(n1), (n2)-[:R {id: 1, a: 0}]->(n1), (n1)-[:S {id: 2, a: null}]->(n1), (n1)-[:R {id: 3, a: 0}]->(n0), (n1)-[:R {id: 4, a: 0}]->(n1)",
                        "MATCH (v1), (v2) WHERE v1 <> v2 WITH * SKIP 0 MATCH p0 = allShortestPaths((v1)-[*..3]-(v2)) WHERE length(p0) > 1 WITH v1, v2, length(p0) AS v3 OPTIONAL MATCH (v4)-[v5:R]->(v2) WHERE (size([(v6:B)-[:R]-(v7) | 1]) * v5.id) <= v2.id RETURN v3, v1.id, v2.id, v4.id, v5.id, count(DISTINCT v3) AS last")
                .forEach((graph, statement) -> {
                    var own = new OwnDatabase();
                    own.load(graph);
                    neo4j.load(graph);
                    assertThat(neo4j.answer(withBarrier(statement), graph))
                            .isEqualTo(own.answer(statement, graph))
                            .isNotEqualTo(neo4j.answer(statement, graph));
                });
    }

    private void compare(Random random) {
        List<List<String>> patterns = new RandomStatement(random).graph();
        String graph =
                "CREATE "
                        + String.join(", ", patterns.getFirst())
                        + ", "
                        + String.join(", ", patterns.getLast());
        String reversed =
                "CREATE "
                        + String.join(", ", patterns.getFirst().reversed())
                        + ", "
                        + String.join(", ", patterns.getLast().reversed());
        neo4j.load(graph);
        for (int i = 0; i < STATEMENTS_OF_GRAPH; i++) {
            String statement = new RandomStatement(random).statement();
            var own = new OwnDatabase();
            own.load(graph);
            String answer = own.answer(statement, graph);
            own.load(reversed);
            // an answer that depends on the order of the rows is not defined
            if (answer.length() > ANSWER_MAX || !answer.equals(own.answer(statement, reversed))) {
                skipped++;
                continue;
            }
            String expected = neo4j.answer(statement, graph);
            if (expected.equals(Database.ERROR)) {
                // the statement is valid, so this is a limit or a fault of Neo4j
                System.out.printf("Neo4j fails: %s%n  %.300s%n", statement, neo4j.problem());
                skipped++;
                continue;
            }
            if (!answer.equals(expected)
                    && answer.equals(neo4j.answer(withBarrier(statement), graph))) {
                System.out.println("Neo4j contradicts itself: " + statement);
                skipped++;
                continue;
            }
            compared++;
            withRows += expected.contains(": [") ? 1 : 0;
            withChanges += expected.contains(" +[") || expected.contains(" -[") ? 1 : 0;
            if (!answer.equals(expected)) {
                failures.add(
                        "%n%s%n%s%n  Neo4j %.400s%n  ours  %.400s %s"
                                .formatted(graph, statement, expected, answer, own.problem()));
                System.out.println(failures.getLast());
            }
        }
    }
}
