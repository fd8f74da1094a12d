package dev.hedgerow.cypher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Queries that need endless time or memory, or that are nested too deeply, end soon after their
 * deadline with an answer or with an error of the closed list.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SystemTier
class HostileQueriesTest {
    private static final Duration TIMEOUT = Duration.ofMillis(Long.getLong("timeout", 200));

    /** How much later than its deadline a query may end, in processor time. */
    private static final Duration LATE_MAX = Duration.ofMillis(50);

    /** The first runs of a query are slow until its code is compiled. */
    private static final int RUNS = 20;

    private static final long MEMORY = 64L << 20;

    /** For the queries that fill their memory, which full garbage collections then measure. */
    private static final long SMALL_MEMORY = 16L << 20;

    private static final String ENDLESS = "range(0, 1000000000)";

    private final CheckClock clock = new CheckClock(Long.MAX_VALUE);
    private final Cypher cypher = new Cypher(clock.environment());
    private final MemoryGraph graph = new MemoryGraph();
    private final Map<Long, String> latest = new TreeMap<>();

    @BeforeAll
    void fill() {
        fill(graph);
    }

    @AfterAll
    void report() {
        System.out.println("longest milliseconds between two checks of the deadline: " + latest);
    }

    private static String list(int count, String separator, String element) {
        return IntStream.range(0, count)
                .mapToObj(i -> element.replace("#", String.valueOf(i)))
                .collect(Collectors.joining(separator));
    }

    static Stream<String> procedures() {
        return Stream.of(
                "RETURN apoc.coll.toSet(" + ENDLESS + ")",
                "RETURN apoc.coll.sum(" + ENDLESS + ")",
                "RETURN apoc.coll.pairs(" + ENDLESS + ")",
                "RETURN apoc.coll.partition(" + ENDLESS + ", 1)",
                "RETURN apoc.coll.intersection(" + ENDLESS + ", [1])",
                "RETURN apoc.map.fromLists(" + ENDLESS + ", " + ENDLESS + ")",
                "RETURN apoc.map.clean({a: -1}, [], " + ENDLESS + ")",
                "RETURN apoc.meta.cypher.type(" + ENDLESS + ")",
                "RETURN apoc.text.lpad('', 2000000000)",
                "RETURN apoc.text.distance(apoc.text.lpad('', 500000, 'a'), apoc.text.lpad('', 500000))",
                "CALL apoc.util.sleep(1000000000)",
                "CALL apoc.create.addLabels([], " + ENDLESS + ")",
                "MATCH (a:Dense {i: 1}) CALL apoc.path.expand(a, '', '', 1000, 1000) YIELD path RETURN count(*)",
                "MATCH (a:Dense {i: 1}) CALL apoc.path.expandConfig(a, {uniqueness: 'NONE', bfs: false}) YIELD path RETURN count(*)",
                "MATCH (a), (b) CALL apoc.path.subgraphAll(a, {}) YIELD nodes RETURN count(*)",
                "UNWIND "
                        + ENDLESS
                        + " AS i CALL apoc.meta.data({sample: -1}) YIELD label RETURN count(*)",
                "UNWIND "
                        + ENDLESS
                        + " AS i CALL db.schema.visualization() YIELD nodes RETURN count(*)");
    }

    static Stream<String> values() {
        return Stream.of(
                "RETURN '" + "a".repeat(5_000) + "' =~ '(a+)+b'",
                "RETURN 'a' =~ '((){1000}){1000}){1000}a'",
                "RETURN '' =~ '" + "(|)".repeat(60) + "x'",
                "RETURN string.regexReplace('" + "a".repeat(50_000) + "', '(a.*b)?', '')",
                "RETURN coll.sort(" + ENDLESS + ")",
                "RETURN coll.max(" + ENDLESS + ")",
                "RETURN valueType(" + ENDLESS + ")",
                "RETURN " + ENDLESS + " IS :: LIST<INTEGER>",
                "RETURN 'a' =~ '(((){1000}){1000}){1000}a'",
                "RETURN " + ENDLESS,
                "RETURN [" + ENDLESS + "]",
                "UNWIND " + ENDLESS + " AS x RETURN count(x)",
                "RETURN size(" + ENDLESS + " + 1)",
                "UNWIND [1] AS x WITH DISTINCT " + ENDLESS + " AS r RETURN 1",
                "RETURN size(reverse(" + ENDLESS + "))",
                "RETURN -1 IN " + ENDLESS,
                "RETURN " + ENDLESS + " = " + ENDLESS,
                "RETURN " + ENDLESS + " < " + ENDLESS,
                "UNWIND [1, 2] AS x WITH " + ENDLESS + " AS r ORDER BY r RETURN 1",
                "RETURN size(toStringList(" + ENDLESS + "))",
                "RETURN vector.similarity.cosine(" + ENDLESS + ", " + ENDLESS + ")",
                "RETURN size([x IN " + ENDLESS + " | x])",
                "RETURN all(x IN " + ENDLESS + " WHERE x >= 0)",
                "UNWIND " + ENDLESS + " AS x RETURN x ORDER BY -x",
                "UNWIND " + ENDLESS + " AS x RETURN collect(x)",
                "UNWIND " + ENDLESS + " AS x RETURN x, count(*)",
                "UNWIND " + ENDLESS + " AS x RETURN DISTINCT x",
                "UNWIND " + ENDLESS + " AS x RETURN percentileDisc(x, 0.5)",
                "RETURN size(reduce(s = 'a', x IN range(1, 100) | s + s))",
                "RETURN size(reduce(s = [1], x IN range(1, 100) | s + s))",
                "RETURN reduce(l = [1], x IN range(1, 100) | [l, l]) AS l",
                "RETURN reduce(l = {}, x IN range(1, 100) | {a: l, b: l}) AS l",
                "RETURN reduce(l = [], x IN " + ENDLESS + " | [l]) AS l",
                "UNWIND range(1, 1000) AS x WITH [y IN range(1, 1000000) | y + x] AS l "
                        + "RETURN sum(size(l))",
                "RETURN size([x IN range(1, 10000000) | [x, x, x, x, x, x, x, x, x, x, x, x]])",
                "RETURN size([x IN range(1, 10000000) | {a: x, b: x, c: {d: x}}])",
                "WITH reduce(s = 'abcdefgh', x IN range(1, 21) | s + s) AS t RETURN split(t, '')",
                "WITH reduce(s = 'a', x IN range(1, 24) | s + s) AS t, "
                        + "reduce(s = 'a', x IN range(1, 22) | s + s) + 'b' AS p "
                        + "RETURN t CONTAINS p, size(replace(t, p, '')), size(split(t, p))",
                "WITH range(1, 1000000) AS r UNWIND range(1, 1000) AS x RETURN sum(size(r + x))",
                "WITH [x IN range(1, 1000000) | x] AS r "
                        + "RETURN all(x IN range(1, 100000) WHERE r = r + [] OR x > 0 AND r = r)",
                "RETURN toInteger('1e-100000000'), toInteger('1e100000000')",
                "RETURN duration({days: 0.0 / 0.0})",
                "RETURN date({year: 99999999999})",
                "RETURN round(1.55, 1, 'UNNECESSARY')",
                "RETURN duration({seconds: 9000000000000000000}).milliseconds",
                "UNWIND [1, 2] AS x RETURN sum(duration({seconds: 9000000000000000000}))",
                "WITH duration({seconds: 9000000000000000000}) AS d RETURN d + d",
                "RETURN datetime.fromEpoch(9000000000000000000, 0)");
    }

    /** An expression for 2^doublings copies of a string. */
    private static String copies(String text, int doublings) {
        return "reduce(s = '%s', i IN range(1, %d) | s + s)".formatted(text, doublings);
    }

    /** Single calls that are quadratic if written simply, and loops over linear ones. */
    static Stream<String> operations() {
        String loop = "RETURN any(x IN " + ENDLESS + " WHERE (%s) IS NULL)";
        String strings = "WITH %1$s AS s, %1$s AS t ".formatted(copies("a", 21));
        String marks = copies("\u0301", 14) + " + " + copies("\u0323", 14);
        String zeros = "0, ".repeat(17);
        return Stream.of(
                "RETURN btrim(%s, %s + 'a')".formatted(copies("a", 17), copies("b", 17)),
                "RETURN rtrim(%s, %s + 'a')".formatted(copies("a", 17), copies("b", 17)),
                "RETURN toUpper(%s)".formatted(copies("ß", 16)),
                "RETURN apoc.text.sorensenDiceSimilarity(%s, 'a')".formatted(copies("ß", 16)),
                "RETURN apoc.text.clean(%s)".formatted(copies("İ", 16)),
                "RETURN toLower(%s)".formatted(copies("İ", 16)),
                "RETURN toLower(%s)".formatted(copies("Σ", 12)),
                "RETURN toBoolean(%s)".formatted(copies("İ", 16)),
                "RETURN round(1.5, 0, %s)".formatted(copies("ß", 16)),
                "RETURN date.truncate(%s, date())".formatted(copies("İ", 16)),
                "RETURN date()[%s]".formatted(copies("İ", 16)),
                "RETURN normalize(%s)".formatted(marks),
                "RETURN (%s) IS NORMALIZED".formatted(marks),
                "RETURN normalize(%s, NFKC)".formatted(copies("\uFDFA", 20)),
                "RETURN " + "ß".repeat(1 << 16) + " " + "ß".repeat(1 << 16),
                "RETURN " + "İ".repeat(1 << 16) + "()",
                strings + loop.formatted("s STARTS WITH t"),
                strings + loop.formatted("s + t"),
                strings + "WITH s, apoc.map.fromValues([t, 1]) AS m " + loop.formatted("m[s]"),
                strings + loop.formatted("'a' <= s <= t"),
                strings + "WITH s, [t] AS l " + loop.formatted("s IN l"),
                strings + "UNWIND " + ENDLESS + " AS x RETURN max(s)",
                "WITH %s AS s, %s + 'b' AS t ".formatted(copies("a", 10), copies("a", 9))
                        + loop.formatted("s CONTAINS t"),
                "WITH reduce(l = [1], i IN range(1, 24) | tail([%sl, l])) AS l RETURN l = l"
                        .formatted(zeros),
                "WITH [%s[i IN range(1, 50000) | i]][1..] AS l ".formatted(zeros)
                        + loop.formatted("l = l"),
                "WITH [j IN [1, 2] | reduce(l = range(1, 100000) + j, i IN range(1, 500) | [l])] AS p"
                        + " RETURN p[0] < p[1]",
                "UNWIND " + ENDLESS + " AS x RETURN count(DISTINCT [" + zeros + "x, -31 * x])");
    }

    static Stream<String> patterns() {
        return Stream.of(
                "MATCH (a), (b), (c) RETURN count(*)",
                "MATCH (a), (b), (c) WHERE a.i + b.i + c.i < 0 RETURN count(*)",
                "MATCH p = (a:Chain)-[:Next*]->(b) RETURN count(p)",
                "MATCH p = (a:Chain {i: 0})-[:Next*]->(b) RETURN collect(p)",
                "MATCH p = (a:Dense)-[:Dense*]->(b) RETURN count(p)",
                "MATCH (a:Dense)-[:Dense*]->(b:Dense) WITH DISTINCT a, b RETURN count(*)",
                "MATCH p = SHORTEST 10000 (a:Dense {i: 0})-[:Dense]->+(b:Dense {i: 0}) "
                        + "RETURN count(*)",
                "MATCH p = allShortestPaths((a:Chain)-[*]->(b:Chain)) RETURN count(*)",
                "UNWIND range(1, 1000000) AS x WITH x WHERE EXISTS { (a:Chain {i: -x}) } "
                        + "RETURN count(*)",
                "MATCH (a:Chain) RETURN count { MATCH (b), (c) WHERE b.i = a.i }");
    }

    static Stream<String> texts() {
        return Stream.of(
                "RETURN " + "(".repeat(99) + "1" + ")".repeat(99),
                "RETURN " + "[".repeat(99) + "1" + "]".repeat(99),
                "RETURN " + "{a: ".repeat(99) + "1" + "}".repeat(99),
                "RETURN " + "(".repeat(500_000),
                "RETURN " + "CASE WHEN true THEN ".repeat(99) + "1" + " END".repeat(99),
                "RETURN " + "CASE WHEN true THEN ".repeat(30_000) + "1" + " END".repeat(30_000),
                "RETURN " + "NOT ".repeat(99) + "true",
                "RETURN " + "NOT ".repeat(200_000) + "true",
                "RETURN " + "+ -".repeat(300_000) + "1",
                "RETURN 1" + " + 1".repeat(499),
                "RETURN 1" + "+1".repeat(400_000),
                "RETURN true" + " AND true".repeat(45_000),
                "RETURN 1" + "<1".repeat(45_000),
                "RETURN " + "EXISTS { RETURN ".repeat(30) + "1 AS x" + " }".repeat(30),
                "WITH {a: 1} AS m RETURN m" + "[0]".repeat(30_000),
                "WITH null AS m RETURN m" + ".a".repeat(499),
                "MATCH (n:" + "!".repeat(50_000) + "A) RETURN 1",
                "RETURN size([" + list(49_000, ",", "#") + "])",
                "RETURN size([" + list(130_000, ",", "#") + "])",
                "RETURN size([" + list(49_000, ",", "#") + "] AND )))",
                "RETURN size('" + "x".repeat(1_000_000) + "')",
                list(80_000, " ", "WITH 1 AS a") + " RETURN a",
                list(900, " ", "UNWIND [1] AS a#") + " RETURN 1",
                list(900, " ", "UNWIND [1] AS a#") + " RETURN " + list(900, "+", "a#"),
                "MATCH " + list(20_000, ",", "(a#)") + " RETURN 1",
                "MATCH (a)" + list(10_000, "", "-->(a#)") + " RETURN 1",
                "RETURN " + list(20_000, ",", "1 AS a#"),
                "WITH " + list(10_000, ",", "1 AS a#") + " RETURN a1 ORDER BY a1",
                list(65_000, " UNION ", "RETURN 1 AS a"),
                "UNWIND [" + list(9_000, ",", "{a: #, b: 'x'}") + "] AS r RETURN count(r)",
                "RETURN [" + list(10_000, ",", "[x IN [1] | x]") + "]",
                "MATCH (n) WHERE n.i = 1" + list(15_000, "", " OR n.i = #") + " RETURN 1",
                "RETURN 1 /*" + "*".repeat(1_000_000),
                "RETURN " + "'".repeat(999_999),
                "RETURN " + "9".repeat(1_000_000),
                "a ".repeat(500_000),
                "RETURN " + "()".repeat(500_000),
                "MATCH " + "()--".repeat(200_000),
                "x".repeat(2_000_000));
    }

    /** Statements that change the graph. Each runs on a new graph. */
    static Stream<String> updates() {
        return Stream.of(
                "UNWIND range(1, 500000) AS i CALL apoc.merge.node(['New'], {i: i}) YIELD node RETURN count(*)",
                "UNWIND " + ENDLESS + " AS x CREATE (:A {i: x})",
                "UNWIND range(1, 1000000) AS x CREATE (:A {i: x})-[:R {i: x}]->(:B)",
                "FOREACH (x IN " + ENDLESS + " | CREATE (:A {i: x}))",
                "UNWIND range(1, 1000) AS x CALL (x) { UNWIND range(1, 1000000) AS y CREATE (:A) }",
                "UNWIND " + ENDLESS + " AS x MERGE (:A {i: x})",
                "MATCH (a:Chain), (b:Chain) CREATE (a)-[:R]->(b)",
                "MATCH (a:Chain), (b:Chain) SET a.i = b.i",
                "UNWIND range(1, 1000000) AS x MATCH (a:Chain {i: 5}) SET a.i = 5",
                "MATCH (a:Chain) SET a.list = range(1, 100000)",
                "MATCH p = (a:Dense)-[:Dense*]->(b) DETACH DELETE p",
                "MATCH (a:Chain), (b:Chain) DETACH DELETE a, b",
                "MATCH (a:Chain) DETACH DELETE a",
                "MATCH (a:Chain) SET a.t = 'x' REMOVE a.i");
    }

    private void fill(MemoryGraph target) {
        long before = GraphData.NONE;
        for (long i = 0; i < 20_000; i++) {
            long node = target.createNode(Set.of("Chain"), Map.of("i", i));
            if (before != GraphData.NONE) {
                target.createRelationship("Next", before, node, Map.of());
            }
            before = node;
        }
        var nodes = new long[10];
        for (int i = 0; i < nodes.length; i++) {
            nodes[i] = target.createNode(Set.of("Dense"), Map.of("i", (long) i));
        }
        for (long from : nodes) {
            for (long to : nodes) {
                target.createRelationship("Dense", from, to, Map.of());
            }
        }
    }

    @ParameterizedTest
    @MethodSource({"values", "procedures", "operations", "patterns", "texts"})
    void queryEndsInTime(String text) {
        long late = Long.MAX_VALUE;
        for (int run = 0; run < RUNS && late > LATE_MAX.toMillis(); run++) {
            late = Math.min(late, run(text, graph, TIMEOUT));
        }
        require(text, late);
    }

    @ParameterizedTest
    @MethodSource("updates")
    void updateEndsInTime(String text) {
        long late = Long.MAX_VALUE;
        for (int run = 0; run < RUNS && late > LATE_MAX.toMillis(); run++) {
            var changed = new MemoryGraph();
            fill(changed);
            late = Math.min(late, run(text, changed, TIMEOUT));
        }
        require(text, late);
    }

    @Test
    void deletionOfManyRowsChecksTheDeadline() {
        String text = "MATCH (a:Dense {i: 1}) UNWIND range(1, 4000000) AS x DETACH DELETE a";
        long late = Long.MAX_VALUE;
        for (int run = 0; run < RUNS && late > LATE_MAX.toMillis(); run++) {
            var changed = new MemoryGraph();
            fill(changed);
            late = Math.min(late, run(text, changed, Duration.ofMinutes(1)));
        }
        require(text, late);
    }

    private void require(String text, long late) {
        String shown = text.length() <= 90 ? text : text.substring(0, 90) + "…";
        if (late > 5) {
            latest.merge(late, shown, (one, other) -> one + "; " + other);
        }
        assertThat(late).as(shown).isLessThanOrEqualTo(LATE_MAX.toMillis());
    }

    /** Runs a query, and returns the longest milliseconds between two checks of its deadline. */
    private long run(String text, MemoryGraph on, Duration timeout) {
        clock.reset();
        Deadline deadline = clock.deadline(timeout);
        try {
            PreparedQuery query =
                    cypher.prepare(
                            text,
                            Cypher.Language.CYPHER,
                            on,
                            Set.of(),
                            deadline,
                            ResourceAccount.UNLIMITED);
            Duration left = deadline.left(clock);
            var limits = new QueryLimits(left.toMillis() < 1 ? Duration.ofMillis(1) : left, MEMORY);
            query.run(on, new LinkedHashMap<>(), limits, _ -> true);
        } catch (HedgerowException e) {
            assertThat(e.failure())
                    .isIn(
                            Failure.CYPHER_INVALID,
                            Failure.LIMIT_EXCEEDED,
                            Failure.DEADLINE_EXCEEDED);
            if (e.failure() == Failure.CYPHER_INVALID) {
                assertThat(e.context()).containsKeys("line", "column");
            }
        }
        return clock.longest().toMillis();
    }

    static Stream<String> largeValues() {
        return Stream.of(
                "UNWIND " + ENDLESS + " AS x RETURN x ORDER BY -x",
                "UNWIND " + ENDLESS + " AS x RETURN collect(x)",
                "UNWIND " + ENDLESS + " AS x RETURN collect(toString(x))",
                "UNWIND " + ENDLESS + " AS x RETURN collect([x, {a: x}])",
                "UNWIND " + ENDLESS + " AS x RETURN x, count(*)",
                "UNWIND " + ENDLESS + " AS x RETURN DISTINCT toString(x)",
                "UNWIND " + ENDLESS + " AS x RETURN count(DISTINCT x)",
                "UNWIND " + ENDLESS + " AS x RETURN percentileDisc(x, 0.5)",
                "RETURN [x IN " + ENDLESS + " | toString(x)] AS l",
                "RETURN size(reduce(s = [1], x IN range(1, 100) | s + s))",
                "MATCH (a), (b) RETURN collect([a, b])",
                "MATCH p = (a:Dense)-[:Dense*]->(b) RETURN collect(p)",
                "MATCH p = (a:Chain {i: 0})-[:Next*]->(b) RETURN collect(p)",
                "MATCH p = SHORTEST 10000 (a:Dense)-[:Dense]->+(b:Dense) RETURN collect(p)",
                "UNWIND " + ENDLESS + " AS x CREATE (:A {i: x})",
                "FOREACH (x IN " + ENDLESS + " | CREATE (:A {i: x}))",
                "MATCH (a:Chain), (b:Chain) CREATE (a)-[:R]->(b)",
                "MATCH (a:Chain) SET a.list = [x IN range(1, 100000) | x]");
    }

    /** The estimate of the memory that a query keeps is about right. */
    @ParameterizedTest
    @MethodSource("largeValues")
    void queryStaysWithinItsMemory(String text) {
        var changed = new MemoryGraph();
        fill(changed);
        System.gc();
        long before = CheckClock.used();
        var heap = new CheckClock(before + 2 * SMALL_MEMORY);
        var limits = new QueryLimits(Duration.ofSeconds(20), SMALL_MEMORY);
        heap.reset();
        assertThatThrownBy(
                        () -> {
                            PreparedQuery query =
                                    new Cypher(heap.environment()).prepare(text, changed);
                            query.run(changed, new LinkedHashMap<>(), limits, _ -> true);
                        })
                .isInstanceOfSatisfying(
                        HedgerowException.class,
                        e -> assertThat(e.failure()).isEqualTo(Failure.LIMIT_EXCEEDED));
        assertThat(heap.live()).isLessThan(before + 2 * SMALL_MEMORY);
    }
}
