package dev.hedgerow.cypher.tck;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.MemoryGraph;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.QueryLimits;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.DurationValue;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.VectorValue;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Queries of the openCypher test suite with random changes, and with parameters of any type, have
 * an answer or an error of the closed list. {@code -Dscale=10} runs more of them.
 */
class MutatedQueriesTest {
    private static final int TEXTS = Scale.of(10_000);
    private static final int FAULTS_MAX = Integer.getInteger("faults", 1);
    private static final QueryLimits LIMITS = new QueryLimits(Duration.ofMillis(500), 16L << 20);
    private static final List<String> PIECES =
            List.of(
                    "$p",
                    "$q",
                    "null",
                    "-1",
                    "0",
                    "9223372036854775807",
                    "1e308",
                    "''",
                    "[]",
                    "{}",
                    "(",
                    ")",
                    "[",
                    "]",
                    "{",
                    "}",
                    "*",
                    "|",
                    "NOT",
                    "DISTINCT",
                    "é",
                    "\\u0000",
                    "`",
                    "'",
                    "\"",
                    "..",
                    "0x",
                    "1e",
                    "//",
                    "/*",
                    "-",
                    "+",
                    "=~",
                    "%",
                    "RETURN",
                    "WITH *",
                    "MATCH (n)",
                    "UNWIND",
                    "ORDER BY",
                    "LIMIT 1",
                    "count(*)",
                    "collect(x)",
                    "EXISTS");

    /** The first pieces are values. */
    private static final int VALUE_PIECES = 10;

    private static final List<Object> VALUES =
            List.of(
                    Long.MIN_VALUE,
                    Long.MAX_VALUE,
                    0L,
                    Double.NaN,
                    Double.NEGATIVE_INFINITY,
                    1e300,
                    new BigDecimal("1E+999999999"),
                    new BigDecimal("1E-999999999"),
                    new BigDecimal("0.10"),
                    "",
                    "😀x",
                    "((a+)+)+b",
                    true,
                    List.of(List.of(1L), Map.of("a", 1L)),
                    Map.of("year", Long.MAX_VALUE, "days", 1e300, "hours", 1L),
                    LocalDate.MAX,
                    ZonedDateTime.parse("2024-01-01T00:00:00Z"),
                    new DurationValue(Long.MAX_VALUE, 1, Long.MIN_VALUE, 1),
                    new VectorValue(new float[] {1, Float.NaN}));

    private final Cypher cypher = new Cypher(Environment.system());

    private static List<String> queries() throws IOException {
        return TestSuite.read().scenarios().stream()
                .flatMap(scenario -> scenario.steps().stream())
                .filter(step -> step.text().startsWith("executing"))
                .map(step -> String.valueOf(step.document()))
                .toList();
    }

    private static MemoryGraph graph() {
        var graph = new MemoryGraph();
        var nodes = new ArrayList<Long>();
        for (long i = 0; i < 5; i++) {
            nodes.add(
                    graph.createNode(
                            i % 2 == 0 ? Set.of("A") : Set.of("A", "B"),
                            Map.of("name", "n" + i, "num", i)));
        }
        for (int i = 0; i < 8; i++) {
            graph.createRelationship(
                    i % 2 == 0 ? "T" : "KNOWS",
                    nodes.get(i % 5),
                    nodes.get(i * 3 % 5),
                    Map.of("since", (long) i));
        }
        return graph;
    }

    @Test
    void mutatedQueryHasAnAnswerOrAnError() throws IOException {
        long seed = Seeds.next();
        System.out.println("seed " + seed);
        var random = new Random(seed);
        List<String> queries = queries();
        Map<Failure, Integer> failures = new EnumMap<>(Failure.class);
        var faults = new ArrayList<String>();
        MemoryGraph graph = graph();
        for (int i = 0; i < TEXTS && faults.size() < FAULTS_MAX; i++) {
            if (i % 50 == 0) {
                graph = graph();
            }
            String text = mutated(random, queries);
            try {
                run(text, graph, random);
            } catch (HedgerowException e) {
                failures.merge(e.failure(), 1, Integer::sum);
                if (!isExpected(e)) {
                    faults.add(text + "\n  " + e.failure() + " " + e.getMessage());
                }
            } catch (RuntimeException | Error e) {
                faults.add(
                        text
                                + "\n  "
                                + e
                                + "\n  "
                                + Arrays.stream(e.getStackTrace()).limit(4).toList());
            }
        }
        System.out.printf("%,d mutated queries; errors: %s%n", TEXTS, failures);
        assertThat(faults).isEmpty();
    }

    private static boolean isExpected(HedgerowException e) {
        return switch (e.failure()) {
            case CYPHER_INVALID -> e.context().containsKey("line");
            case LIMIT_EXCEEDED, DEADLINE_EXCEEDED -> true;
            default -> false;
        };
    }

    private void run(String text, MemoryGraph graph, Random random) {
        PreparedQuery query = cypher.prepare(text, graph);
        var parameters = new HashMap<String, @Nullable Object>();
        for (String name : List.of("p", "q", "param", "idx", "list", "props", "skip", "limit")) {
            parameters.put(name, VALUES.get(random.nextInt(VALUES.size())));
        }
        query.run(
                graph,
                parameters,
                LIMITS,
                values -> {
                    values.forEach(ValueText::of);
                    return true;
                });
    }

    /** Most of these texts are valid, so that they fail while they run, if at all. */
    private static String withOtherValues(Random random, List<String> words) {
        List<Integer> values =
                IntStream.range(0, words.size())
                        .filter(i -> words.get(i).matches("\\d+|null|true|false|[a-z]"))
                        .boxed()
                        .toList();
        for (int i = random.nextInt(2); i >= 0 && !values.isEmpty(); i--) {
            int at = values.get(random.nextInt(values.size()));
            words.set(at, PIECES.get(random.nextInt(VALUE_PIECES)));
        }
        return String.join("", words);
    }

    private static String mutated(Random random, List<String> queries) {
        String query = queries.get(random.nextInt(queries.size()));
        List<String> words = new ArrayList<>(List.of(query.split("\\b", -1)));
        if (random.nextInt(3) > 0) {
            return withOtherValues(random, words);
        }
        for (int i = random.nextInt(3); i >= 0; i--) {
            int at = random.nextInt(words.size());
            switch (random.nextInt(6)) {
                case 0 -> words.remove(at);
                case 1 -> words.add(at, PIECES.get(random.nextInt(PIECES.size())));
                case 2, 3 -> words.set(at, PIECES.get(random.nextInt(PIECES.size())));
                case 4 -> {
                    String[] other = queries.get(random.nextInt(queries.size())).split("\\b", -1);
                    words.set(at, other[random.nextInt(other.length)]);
                }
                default -> words.set(at, words.get(random.nextInt(words.size())));
            }
            if (words.isEmpty()) {
                return "";
            }
        }
        return String.join("", words);
    }
}
