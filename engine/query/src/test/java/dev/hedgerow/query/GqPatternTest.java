package dev.hedgerow.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Random patterns on random multigraphs equal their definition: all assignments for which each
 * clause holds.
 */
class GqPatternTest {
    private static final int NODES = 6;
    private static final int VARIABLES = 3;
    private static final int FAR = 99;
    private static final String SCHEMA =
            "node N { k: I32 @key }  edge A: N -> N @multi  edge B: N -> N";

    /** A clause with its meaning for an assignment of nodes to variables. */
    private record Clause(String text, Predicate<int[]> holds) {}

    private final boolean[][][] edges = new boolean[2][NODES][NODES];

    @Test
    void patternsEqualTheirDefinition() {
        long seed = Seeds.next();
        RandomGenerator random = new Random(seed);
        try (var node = new QueryFixture()) {
            for (int graph = 0; graph < Scale.of(80); graph++) {
                GqFixture fixture = GqFixture.create(node, "g" + graph, SCHEMA, rows(random));
                for (int query = 0; query < 40; query++) {
                    var clauses = new ArrayList<Clause>();
                    random.ints(1 + random.nextInt(3)).forEach(_ -> clauses.add(clause(random)));
                    String gq =
                            "match { $v0: N $v1: N $v2: N %s } return { $v0.k, $v1.k, $v2.k } order { $v0.k }"
                                    .formatted(
                                            String.join(
                                                    " ",
                                                    clauses.stream().map(Clause::text).toList()));
                    assertThat(fixture.rows(gq))
                            .as("seed %d: %s", seed, gq)
                            .isEqualTo(expected(clauses));
                }
            }
        }
    }

    private String rows(RandomGenerator random) {
        var rows = new StringBuilder();
        for (int k = 0; k < NODES; k++) {
            rows.append("{'type': 'N', 'data': {'k': %d}}\n".formatted(k));
            Arrays.fill(edges[0][k], false);
            Arrays.fill(edges[1][k], false);
        }
        for (int i = 0; i < 14; i++) {
            int type = random.nextInt(2);
            int from = random.nextInt(NODES);
            int to = random.nextInt(NODES);
            edges[type][from][to] = true;
            rows.append(
                    "{'edge': '%s', 'from': %d, 'to': %d}\n"
                            .formatted(type == 0 ? "A" : "B", from, to)
                            .repeat(1 + random.nextInt(2)));
        }
        return rows.toString();
    }

    private Clause clause(RandomGenerator random) {
        int from = random.nextInt(VARIABLES);
        int to = random.nextInt(VARIABLES);
        int types = 1 + random.nextInt(3);
        boolean undirected = random.nextInt(3) == 0;
        int min = random.nextInt(3) == 0 ? 2 : 1;
        int max = min + (random.nextBoolean() ? 0 : random.nextInt(3));
        String names = List.of("a", "b", "a | b").get(types - 1);
        String edge =
                (undirected
                                ? "<" + names + ">"
                                : types == 3 ? (random.nextBoolean() ? "*" : "(a | b)") : names)
                        + "{%d,%d}".formatted(min, max);
        int[][] distances = distances(types, undirected);
        Predicate<int[]> linked =
                ends -> distances[ends[0]][ends[1]] >= min && distances[ends[0]][ends[1]] <= max;
        String triple = "$v%d %s $v%d".formatted(from, edge, to);
        int bound = random.nextInt(3);
        return switch (random.nextInt(6)) {
            case 0 ->
                    new Clause(
                            "not { " + triple + " }",
                            at -> !linked.test(new int[] {at[from], at[to]}));
            case 1 -> new Clause("$v%d.k = %d".formatted(from, bound), at -> at[from] == bound);
            case 2 ->
                    new Clause(
                            "count { $x: N $v%d %s $x } > %d".formatted(from, edge, bound),
                            at ->
                                    IntStream.range(0, NODES)
                                                    .filter(x ->
                                                            linked.test(new int[] {at[from], x}))
                                                    .count()
                                            > bound);
            default -> new Clause(triple, at -> linked.test(new int[] {at[from], at[to]}));
        };
    }

    /** Floyd and Warshall's shortest distances. A node reaches itself only by a loop. */
    private int[][] distances(int types, boolean undirected) {
        var distances = new int[NODES][NODES];
        for (int a = 0; a < NODES; a++) {
            for (int b = 0; b < NODES; b++) {
                distances[a][b] =
                        hasEdge(types, a, b) || (undirected && hasEdge(types, b, a)) ? 1 : FAR;
            }
        }
        for (int via = 0; via < NODES; via++) {
            for (int a = 0; a < NODES; a++) {
                for (int b = 0; b < NODES; b++) {
                    distances[a][b] =
                            a == b
                                    ? distances[a][b]
                                    : Math.min(
                                            distances[a][b], distances[a][via] + distances[via][b]);
                }
            }
        }
        return distances;
    }

    private boolean hasEdge(int types, int from, int to) {
        return ((types & 1) != 0 && edges[0][from][to]) || ((types & 2) != 0 && edges[1][from][to]);
    }

    private static String expected(List<Clause> clauses) {
        var rows = new ArrayList<String>();
        for (int i = 0; i < NODES * NODES * NODES; i++) {
            int[] assignment = {i / NODES / NODES, i / NODES % NODES, i % NODES};
            if (clauses.stream().allMatch(clause -> clause.holds().test(assignment))) {
                rows.add(Arrays.toString(assignment));
            }
        }
        return rows.toString();
    }
}
