package dev.hedgerow.cypher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cypher in strings, and other parts of APOC, stay within the limits of their query. */
@Timeout(60)
final class NestedQueryTest {
    private static final long MEMORY = 8 << 20;

    private final MemoryGraph graph = new MemoryGraph();

    private List<List<@Nullable Object>> run(String text, Duration timeout) {
        return run(text, timeout, MEMORY);
    }

    private List<List<@Nullable Object>> run(String text, Duration timeout, long memory) {
        var rows = new ArrayList<List<@Nullable Object>>();
        var limits =
                new QueryLimits(timeout, memory, new Cancellation(), ResourceAccount.upTo(memory));
        new Cypher(Environment.system())
                .prepare(text, graph)
                .run(graph, Map.of(), limits, rows::add);
        return rows;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CALL apoc.cypher.run('UNWIND range(1, 50000) AS i RETURN i', {}) YIELD value RETURN count(value)",
                "UNWIND range(1, 50000) AS i RETURN sum(apoc.cypher.runFirstColumnSingle('RETURN i / i', {i: i}))",
                "UNWIND range(1, 50000) AS i CALL apoc.when(true, 'RETURN 1') YIELD value RETURN count(value)",
                "CALL apoc.cypher.run('UNWIND range(1, 2000000000) AS i RETURN i', {}) YIELD value WITH value LIMIT 50000 RETURN count(value)"
            })
    void nestedRowsAndRunsReturnTheirMemory(String text) {
        assertThat(run(text, Duration.ofMinutes(1), 2 << 20)).containsExactly(List.of(50_000L));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CALL apoc.cypher.run('UNWIND range(1, 2000000000) AS i RETURN collect(i)', {})",
                "CALL apoc.cypher.doIt('UNWIND range(1, 2000000) AS i CREATE ({i: i})', {})",
                "RETURN apoc.cypher.runFirstColumnMany('UNWIND range(1, 2000000000) AS i RETURN i', {})",
                "CALL apoc.export.csv.query('UNWIND range(1, 2000000000) AS i RETURN i', null, {stream: true})",
                "UNWIND range(1, 2000000000) AS i RETURN count(apoc.create.vNode(['A'], {i: i}))",
                "RETURN apoc.convert.toJson(range(1, 2000000000))",
                "RETURN apoc.util.md5([range(1, 2000000000)])",
                "RETURN apoc.text.format(apoc.text.rpad('', 9000, ' ') + reduce(s = '', i IN range(1, 3000) | s + '%1$9999s'), [1])"
            })
    void largeResultIsRefused(String text) {
        assertThatThrownBy(() -> run(text, Duration.ofMinutes(1)))
                .isInstanceOfSatisfying(
                        HedgerowException.class,
                        e -> assertThat(e.failure()).isEqualTo(Failure.LIMIT_EXCEEDED));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CALL apoc.cypher.run('UNWIND range(1, 2000000000) AS i UNWIND range(1, 99) AS j RETURN sum(j)', {})",
                "WITH apoc.text.rpad('', 900000, 'a') AS a RETURN apoc.text.jaroWinklerDistance(a, replace(a, 'a', 'b'))"
            })
    void longWorkEndsAtTheDeadline(String text) {
        assertThatThrownBy(() -> run(text, Duration.ofMillis(200)))
                .isInstanceOfSatisfying(
                        HedgerowException.class,
                        e -> assertThat(e.failure()).isEqualTo(Failure.DEADLINE_EXCEEDED));
    }

    @Test
    void recursionAndWideFormatsAreRefused() {
        Duration time = Duration.ofMinutes(1);
        assertThatThrownBy(() ->
                        run(
                                "WITH 'RETURN apoc.cypher.runFirstColumnSingle(q, {q: q})' AS q RETURN apoc.cypher.runFirstColumnSingle(q, {q: q})",
                                time))
                .hasMessageContaining("more than 8 levels");
        assertThatThrownBy(() -> run("RETURN apoc.text.format('%.2000000000f', [1.0])", time))
                .hasMessageContaining("at most 4 digits");
    }
}
