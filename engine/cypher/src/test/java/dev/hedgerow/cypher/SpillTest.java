package dev.hedgerow.cypher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.FloatList;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.VectorValue;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A query that spills has the same rows, in the same order, as one that does not. */
class SpillTest {
    private static final String NUMBERS =
            "UNWIND range(1, 3000) AS i WITH i, i * 7919 % 1009 AS k ";
    private static final String VALUES =
"""
MATCH p = (n:N {i: 1})-[r]->() UNWIND range(1, 20) AS i UNWIND [null, true, 1, 1.0, -0.0, 0.0 / 0.0, 'é', '日本', '', [1, [null]], range(1, 3),
  {a: {b: i}}, n, r, p, [n, r], date('2024-02-29'), localtime('10:00:00.000000001'), time('10:00+02:00'), localdatetime('1900-01-01T00:00:01.5'),
  datetime('2024-10-27T02:30+01:00[Europe/Oslo]'), datetime('2024-10-27T02:30+02:00[Europe/Oslo]'), duration('P1M-2DT0.5S'),
  point({x: 1, y: 2}), $decimal, $vector, $floats, $doubles, $surrogate, $other, i] AS v
""";
    private static final Map<String, @Nullable Object> PARAMETERS =
            Map.of(
                    "decimal",
                    new BigDecimal("1.50"),
                    "vector",
                    new VectorValue(new float[] {1, 2}),
                    "floats",
                    new FloatList(new double[] {0.5, 2}),
                    "doubles",
                    new FloatList(new double[] {0.1}),
                    "surrogate",
                    "\uD800",
                    "other",
                    new Object());

    private final MemoryGraph graph = new MemoryGraph();

    SpillTest() {
        var _ =
                TestEngine.rows(
                        graph,
                        "UNWIND range(1, 300) AS i CREATE (:N {i: i, k: i % 50})-[:R]->(:M {i: i, k: CASE WHEN i % 7 > 0 THEN toString(i % 60) END, f: i % 60 * 1.0})");
    }

    static Stream<String> queries() {
        return Stream.of(
                NUMBERS + "RETURN i, k ORDER BY k DESC",
                NUMBERS + "RETURN i ORDER BY toString(k % 10), k SKIP 5 LIMIT 2500",
                NUMBERS + "RETURN DISTINCT k, i % 2",
                NUMBERS
                        + "WITH i, k ORDER BY i DESC RETURN k, toString(i % 2), collect(i), count(*), avg(i), percentileDisc(i, 0.5)",
                NUMBERS
                        + "RETURN k % 500, collect(DISTINCT i % 4), count(DISTINCT toString(i)), sum(i)",
                NUMBERS + "RETURN count(DISTINCT toString(k)), collect(DISTINCT k), count(*)",
                NUMBERS + "RETURN k UNION UNWIND range(1, 3000) AS k RETURN k",
                "UNWIND [1500, 3, 1500] AS n CALL (n) { UNWIND range(1, n) AS i WITH i % 1200 AS k, count(*) AS c WITH DISTINCT k, c RETURN k, c ORDER BY c, k } RETURN n, k, c",
                "MATCH (a:N), (b:M) WHERE a.k = b.f RETURN a.i, b.i",
                "MATCH (a:N), (b:M) WHERE toString(a.k) = b.k RETURN a.i, b.i",
                "MATCH (a:N), (b:M) WHERE b.f > 0 AND a.k = 60 / toInteger(b.f) RETURN a.i, b.i",
                "MATCH (a:N), (b:M) RETURN a.i, b.i LIMIT 2000",
                VALUES + "RETURN v, i ORDER BY -i",
                VALUES + "WITH v WHERE NOT v IN [$other] OR v IS NULL RETURN v ORDER BY v",
                VALUES + "RETURN DISTINCT v",
                VALUES + "RETURN v, collect(DISTINCT v), count(*)");
    }

    private List<List<@Nullable Object>> rows(String query, long bytes, SpillSpace spill) {
        var rows = new ArrayList<List<@Nullable Object>>();
        var limits = new QueryLimits(Duration.ofMinutes(1), bytes).spillingTo(spill);
        new Cypher(Environment.system())
                .prepare(query, graph)
                .run(graph, PARAMETERS, limits, rows::add);
        return rows;
    }

    @ParameterizedTest
    @MethodSource("queries")
    void rowsAreTheSameWithAnyMemory(String query) {
        var expected = rows(query, 64 << 20, SpillSpace.NONE);
        long records = 0;

        for (long threshold : new long[] {MemorySpill.ALWAYS, 4_000, 100_000}) {
            var spill = new MemorySpill(threshold);
            assertThat(rows(query, 64 << 20, spill)).as("at %d", threshold).isEqualTo(expected);
            assertThat(spill.open).isZero();
            records += spill.records;
        }
        assertThat(records).isPositive();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "WITH key ORDER BY key RETURN count(*)",
                "WITH key, min(key) AS m RETURN count(m)",
                "WITH DISTINCT key RETURN count(*)",
                "RETURN count(DISTINCT key)"
            })
    void queryBeyondItsMemorySucceedsOnlyWithFiles(String end) {
        String query =
                "UNWIND range(1, 34000) AS i WITH 'key-' + toString(i * 7919 % 100003) AS key "
                        + end;

        assertThat(rows(query, 1 << 20, new MemorySpill(1 << 19)))
                .containsExactly(List.of(34_000L));
        assertThatThrownBy(() -> rows(query, 1 << 20, SpillSpace.NONE))
                .hasMessageContaining("needs more than 1 MiB");
    }

    @Test
    void failureClosesTheFiles() {
        var spill = new MemorySpill(MemorySpill.ALWAYS);

        assertThatThrownBy(() ->
                        rows(NUMBERS + "RETURN 1 / (i - 2999) AS x ORDER BY x", 64 << 20, spill))
                .isInstanceOf(HedgerowException.class);

        assertThat(spill.records).isPositive();
        assertThat(spill.open).isZero();
    }
}
