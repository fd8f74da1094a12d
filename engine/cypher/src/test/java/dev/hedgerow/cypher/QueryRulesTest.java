package dev.hedgerow.cypher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules that an engine breaks easily when it plans a query; random queries found most of them. */
class QueryRulesTest {
    private static MemoryGraph graph() {
        var graph = new MemoryGraph();
        long a = graph.createNode(Set.of("P"), Map.of("name", "a", "n", 1L));
        long b = graph.createNode(Set.of("P"), Map.of("name", "b", "n", 2L));
        long c = graph.createNode(Set.of("P"), Map.of("name", "c", "n", 3L));
        graph.createRelationship("K", a, b, Map.of("w", 1L));
        graph.createRelationship("K", b, c, Map.of("w", 2L));
        graph.createRelationship("K", a, c, Map.of("w", 3L));
        return graph;
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " # ",
            commentCharacter = '§',
            quoteCharacter = '^',
            textBlock =
                    """
                    UNWIND [[1, 20], [2, 10]] AS p WITH p[0] AS a, p[1] AS b WITH a AS b, b AS a ORDER BY a RETURN collect(b) # [2, 1]
                    UNWIND [[1, 20], [2, 10]] AS p WITH p[0] AS a, p[1] AS b WITH a AS b, b AS a WHERE a = 10 RETURN b # 2
                    UNWIND range(1, 20000) AS x WITH x ORDER BY x % 100 DESC, x SKIP 2 LIMIT 3 RETURN collect(x) # [299, 399, 499]
                    UNWIND range(20000, 1, -1) AS x WITH x ORDER BY x / 5000 LIMIT 3 RETURN collect(x) # [4999, 4998, 4997]
                    UNWIND [2, 1, 0] AS x WITH 10 / x AS y ORDER BY x DESC LIMIT 2 RETURN collect(y) # [5, 10]
                    UNWIND range(1, 100) AS x WITH DISTINCT rand() AS r RETURN count(r) # 100
                    MATCH (n {n: 1}) OPTIONAL CALL (n) { MATCH (n)-->({n: 9}) RETURN n AS x } RETURN n.name # a
                    MATCH (n:P) WITH *, count(*) AS c RETURN sum(c) # 3
                    MATCH (n:P)-->(m) WITH n, n {.name, c: count(m)} AS x ORDER BY n.name RETURN collect(x.c) # [2, 1]
                    MATCH (n:P {name: 'a'}) CALL { WITH n RETURN n.n AS x UNION MATCH (n) RETURN n.n AS x } RETURN collect(x) # [1, 2, 3]
                    MATCH (a {n: 1})-[r]->(c {n: 3}), p = shortestPath((a)-[*]->(c)) RETURN length(p) # 1
                    MATCH (a {n: 1})-[r:K*1..2 {w: b.n}]->(b) RETURN count(*) # 1
                    MATCH (a:P)-->(b {n: COUNT { (b)-->() } + 1}) RETURN b.name # b
                    MATCH ({n: 1})-[r*2]->() MATCH ()-[r* {w: size(r) - 1}]->() RETURN count(*) # 0
                    MATCH ({n: 2})-[r*]->() MATCH ()-[r* {w: size(r) + 1}]->(b) RETURN b.name # c
                    MATCH (s) ((a)-->(b))+ (z) WHERE NOT EXISTS { FILTER true } RETURN count(*) # 0
                    MATCH ()-->()-->() RETURN count(*) # 1
                    MATCH ()<--()-->() RETURN count(*) # 2
                    MATCH ()<-[:K]-()-[:X|K]->() RETURN count(*) # 2
                    MATCH (a)<--(b)-->(c) RETURN count(c) # 2
                    MATCH ({n: 2})-[r*]->() MATCH ()-[r* {w: size(r) + 1} WHERE r.w > 1]->(b) RETURN b.name # c
                    MATCH (a:P)-->(b) WHERE EXISTS { (b)-->() } RETURN a.name + b.name # ab
                    MATCH (n:P) WHERE n {.name} = {name: 'a'} RETURN n.n # 1
                    RETURN [left('😀a', 1), right('a😀', 1), substring('a😀b', 1, 1), trim('😁', '😀')] # [😀, 😀, 😀, 😁]
                    UNWIND [1, 2] AS x WITH x, size([x IN collect(5) WHERE x = 5]) AS s RETURN sum(s) # 2
                    UNWIND [1, 2] AS x WITH x, reduce(x = 0, y IN collect(3) | x + y) AS s RETURN sum(s) # 6
                    UNWIND [1, 2] AS x WITH x, any(x IN collect(3) WHERE x = 3) AS s RETURN collect(s) # [true, true]
                    UNWIND [1, 2] AS x WITH x, size([x IN collect([x, 5]) WHERE all(x IN x WHERE x > 0)]) AS s RETURN sum(s) # 2
                    MATCH (n:P) WITH n, count(*) + COUNT { (n)-->() } AS c RETURN sum(c) # 6
                    MATCH (n:P) WITH n, count(*) + size([(n)-->(m) | m.n]) AS c ORDER BY n.n RETURN collect(c) # [3, 2, 1]
                    MATCH (n:P)-->() WITH n.n AS k, 0 - sum(n.n * n.n) AS s ORDER BY sum(n.n * n.n) DESC LIMIT 1 RETURN k # 2
                    MATCH (n:P) WITH n.n AS k, count(*) AS c WHERE EXISTS { (n)-->() } RETURN collect(k) # [1, 2, 3]
                    UNWIND range(1, 25000) AS x CALL (x) { UNWIND range(1, 100) AS y RETURN collect(y) AS l } RETURN sum(size(l)) # 2500000
                    """)
    void queryReturnsTheRightValue(String query, String expected) {
        List<?> row = TestEngine.rows(graph(), query).getFirst();
        assertThat(String.valueOf(row.getFirst())).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " # ",
            commentCharacter = '§',
            quoteCharacter = '^',
            textBlock =
                    """
                    RETURN 1 + 1 / 0                                   # 1:12
                    MATCH (n) WHERE n.n > 1 AND n.name RETURN n        # 1:30
                    MATCH (n) RETURN sum(n.name)                       # 1:18
                    RETURN 1, date('tomorrow')                         # 1:11
                    MATCH (n) RETURN DISTINCT count(*) AS c ORDER BY sum(n.n) # 1:50
                    RETURN any(x IN [1] WHERE x = count(x))            # 1:27
                    RETURN reduce(a = 0, x IN [1] | a + count(x))      # 1:33
                    MATCH (n) RETURN [(n)-->(m) | count(m)]            # 1:31
                    MATCH (a)-->(b)-->(c) WHERE 1 / (a.n - 1) = 1 RETURN count(*) # 1:29
                    MATCH (a)-[*]-(b) WHERE 1 / (a.n - 1) = 1 RETURN DISTINCT b # 1:25
                    MATCH (a), (b) WHERE 1 / (b.n - 1) = 1 AND a.n = b.n RETURN a # 1:22
                    MATCH ANY (a)-->()-->(b) WHERE 1 / (a.n - 1) = 1 RETURN a # 1:32
                    RETURN $missing                                    # 1:8
                    MATCH (n)-->(m) RETURN size([x IN collect(n) WHERE m <> null]) # 1:52
                    MATCH (n) RETURN count(*) + COUNT { (n)-->() }     # 1:1
                    MATCH p = (a)-[r* WHERE length(p) > 1]->(b) RETURN p   # 1:14
                    MATCH (a)-[r* {w: size(r)}]->(b) RETURN r          # 1:10
                    """)
    void errorNamesThePlaceOfTheExpression(String query, String place) {
        assertThatThrownBy(() -> TestEngine.rows(graph(), query))
                .isInstanceOfSatisfying(
                        HedgerowException.class,
                        e -> {
                            assertThat(e.failure()).isEqualTo(Failure.CYPHER_INVALID);
                            assertThat(e.context().get("line") + ":" + e.context().get("column"))
                                    .isEqualTo(place);
                            assertThat(e).hasMessageStartingWith(place + ": ");
                        });
    }

    /** Each predicate divides by zero for one node or relationship, and the pattern excludes it. */
    @ParameterizedTest
    @CsvSource(
            delimiterString = " # ",
            textBlock =
                    """
                    MATCH (a)-->(b) WHERE 2 / (3 - a.n) = 2 # 1
                    MATCH (a)-->(b) WHERE 2 / (b.n - 1) = 2 # 1
                    MATCH (a)-[r]->(b)-[s]->(c) WHERE 2 / (3 - r.w) = 1 AND 2 / (3 - s.w) = 2 # 1
                    MATCH (a)-[*2]->(b) WHERE 2 / (3 - a.n) = 1 AND 2 / (b.n - 1) = 1 # 1
                    MATCH (a) OPTIONAL MATCH (a)-->(b) WHERE 2 / (3 - a.n) = 1 # 4
                    MATCH (a) WITH a LIMIT 5 MATCH (a)-->(b) WHERE 2 / (3 - a.n) = 2 # 1
                    MATCH (a) WHERE EXISTS { (a)-->() WHERE 2 / (3 - a.n) = 2 } # 1
                    MATCH (a), (b) WHERE a.n + 1 = b.n AND 2 / (3 - a.n) > 0 AND 2 / (b.n - 1) > 0 # 2
                    MATCH p = shortestPath((a)-[*]->(b)) WHERE 2 / (3 - a.n) = 2 # 1
                    MATCH p = ANY SHORTEST (a)-->()-->(b) WHERE 2 / (3 - a.n) = 1 # 1
                    MATCH p = shortestPath(({n: 1})-[r*]->({n: 2})) WHERE all(e IN r WHERE 2 / (3 - e.w) = 1) # 1
                    MATCH p = ACYCLIC (a)-[*3]-(b) WHERE 2 / (a.n - b.n) = 1 # 0
                    """)
    void predicateDoesNotFailForRowsThatThePatternExcludes(String match, long rows) {
        assertThat(TestEngine.rows(graph(), match + " RETURN count(*)"))
                .containsExactly(List.of(rows));
    }

    @Test
    void resultsContainNoListThatIsComputedLater() {
        Object range = TestEngine.rows(graph(), "RETURN range(1, 3)").getFirst().getFirst();
        assertThat(range).isEqualTo(List.of(1L, 2L, 3L)).isInstanceOf(java.util.ArrayList.class);
    }

    /** A graph that only queries read, and that counts the scans of its nodes. */
    private static GraphData counted(GraphData graph, AtomicInteger scans) {
        InvocationHandler nodes =
                (_, method, arguments) -> {
                    scans.addAndGet(method.getName().equals("scan") ? 1 : 0);
                    return method.invoke(graph.nodes(_ -> true), arguments);
                };
        InvocationHandler all =
                (_, method, arguments) ->
                        switch (method.getName()) {
                            case "nodes" -> proxy(GraphData.NodeSet.class, nodes);
                            case "writer" -> Optional.empty();
                            default -> method.invoke(graph, arguments);
                        };
        return proxy(GraphData.class, all);
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @Test
    void subqueryWithoutVariablesOfTheRowRunsOnce() {
        var scans = new AtomicInteger();
        String query = "UNWIND range(1, 100) AS x WITH x, COUNT { (p) } AS c RETURN sum(c)";
        assertThat(TestEngine.rows(counted(graph(), scans), query).getFirst())
                .containsExactly(300L);
        assertThat(scans).hasValue(1);
    }

    @Test
    void randomSubqueryRunsForEachRow() {
        String query =
                "UNWIND range(1, 100) AS x WITH COUNT { (p) WHERE rand() < 0.5 } AS c RETURN count(DISTINCT c) > 1";
        assertThat(TestEngine.rows(graph(), query).getFirst()).containsExactly(true);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    UNWIND [1, 2, 3] AS x WITH x + 1 AS x WHERE x + 1 = 3 RETURN x | 2
                    WITH {id: 1} AS a, {id: 2} AS b WITH b AS a, a.id AS k WHERE a.id = 2 RETURN k | 1
                    UNWIND [1, 2] AS x WITH -x AS x ORDER BY -x LIMIT 1 RETURN x | -1
                    """)
    void columnHidesTheVariableInAnExpressionThatIsAlsoProjected(String query, long expected) {
        assertThat(TestEngine.rows(graph(), query)).containsExactly(List.of(expected));
    }

    @Test
    void integerBeyond64BitsIsReferredToParameters() {
        assertThatThrownBy(() -> TestEngine.rows(graph(), "RETURN 18446744073709551615"))
                .hasMessageContaining("as a parameter");
    }
}
