package dev.hedgerow.query;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.harness.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Comparisons of query results, also on merges that are not made. */
@Timeout(300)
class ComparisonTest {
    private static final String SCHEMA =
            """
            node Person { name: String @key  age: I64?  city: String? }
            node City { name: String @key }
            edge Knows: Person -> Person { since: I64? }
            edge In: Person -> City
            """;
    private static final List<String> QUERIES =
            List.of(
                    "MATCH (p:Person) RETURN p.name, p.age, p.city",
                    "MATCH (n) RETURN n",
                    "MATCH (a:Person)-[k:Knows]->(b:Person) RETURN a.name, b.name, k.since, k",
                    "MATCH (p:Person)-[:In]->(c:City) RETURN c.name, count(*)",
                    "MATCH (p:Person) RETURN p.age",
                    "MATCH (p:Person) RETURN count(*), sum(p.age)");

    /** A merge reads the log since its base, so one long history would take quadratic time. */
    private static final int HISTORIES = 5;

    private static final int ROUNDS = 30;
    private static final Duration LONG = Duration.ofMinutes(1);

    private static QueryRequest request(String cypher) {
        return new QueryRequest(
                cypher, Map.of(), Optional.empty(), QueryRequest.Limits.INTERACTIVE);
    }

    /** Random changes on both branches, and merges between them. */
    @Test
    void comparisonWithAMergeEqualsAMergeIntoACopy() {
        long seed = Seeds.next();
        try (var test = new QueryFixture()) {
            var random = new Random(seed);
            int compared = 0;
            for (int history = 0; history < HISTORIES; history++) {
                var created = new CreateGraph("default", "g" + history, SCHEMA, "g.pg", "ann");
                compared += play(test, test.graphs.create(created), random);
            }
            assertThat(compared).isGreaterThan(HISTORIES * ROUNDS / 2);
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("failed with -Dseed=" + seed, e);
        }
    }

    /** Returns the number of merges that were compared. */
    private static int play(QueryFixture test, Graph graph, Random random) {
        change(graph, Branch.MAIN, random);
        graph.createBranch(CreateBranch.of("dev", "ann"));
        int compared = 0;
        for (int round = 0; round < ROUNDS; round++) {
            change(graph, random.nextBoolean() ? Branch.MAIN : "dev", random);
            if (random.nextInt(10) == 0) {
                var back = MergeRequest.of(Branch.MAIN, "dev", "ann");
                var _ = graph.merge(TRUSTED, back.otherwise(new Resolution.Theirs()));
            }
            compared += compare(test, graph, random, round) ? 1 : 0;
        }
        return compared;
    }

    private static boolean compare(QueryFixture test, Graph graph, Random random, int round) {
        MergeRequest merge =
                MergeRequest.of("dev", Branch.MAIN, "ann").resolving(resolutions(graph, random));
        Comparison.Versions versions = test.queries.versions(graph, Optional.empty(), merge, LONG);
        String copy = "copy" + round;
        graph.createBranch(CreateBranch.of(copy, "ann"));
        var made =
                MergeRequest.of("dev", copy, "ann")
                        .resolving(merge.resolutions())
                        .otherwise(new Resolution.Ours());
        if (graph.merge(TRUSTED, made) instanceof MergeOutcome.Rejected) {
            return false;
        }
        for (String cypher : QUERIES) {
            Comparison found = test.queries.compare(graph, versions, request(cypher), 1_000);
            List<String> before = rows(test, graph, ViewAddress.MAIN, cypher);
            List<String> after = rows(test, graph, new ViewAddress.Head(copy), cypher);
            assertThat(found.fromRows()).isEqualTo(before.size());
            assertThat(found.toRows()).as(cypher).isEqualTo(after.size());
            var difference = found.difference();
            assertThat(
                            Stream.concat(
                                    texts(difference.removed()).stream(),
                                    difference.changed().stream().map(row -> text(row.from()))))
                    .as("%s: removed", cypher)
                    .containsExactlyInAnyOrderElementsOf(without(before, after));
            assertThat(
                            Stream.concat(
                                    texts(difference.added()).stream(),
                                    difference.changed().stream().map(row -> text(row.to()))))
                    .as("%s: added", cypher)
                    .containsExactlyInAnyOrderElementsOf(without(after, before));
        }
        return true;
    }

    /** Random choices for some conflicts. The others have the value of main. */
    private static Map<String, Resolution> resolutions(Graph graph, Random random) {
        var resolutions = new LinkedHashMap<String, Resolution>();
        for (MergeConflict conflict : graph.previewMerge("dev", Branch.MAIN).conflicts()) {
            Resolution.Choice choice =
                    switch (random.nextInt(5)) {
                        case 0 -> new Resolution.Ours();
                        case 1 -> new Resolution.Theirs();
                        case 2 -> new Resolution.Base();
                        case 3 ->
                                conflict.id().endsWith(".age")
                                        ? new Resolution.Value(random.nextInt(100))
                                        : new Resolution.Theirs();
                        default -> null;
                    };
            if (choice != null) {
                resolutions.put(
                        conflict.id(), new Resolution.Decision(conflict.digest(), choice, "ann"));
            }
        }
        return resolutions;
    }

    private static void change(Graph graph, String branch, Random random) {
        var rows = new ArrayList<Row>();
        for (int i = 0; i < 6; i++) {
            String name = "p" + random.nextInt(12);
            String other = "p" + random.nextInt(12);
            String city = "c" + random.nextInt(3);
            rows.add(node("Person", "name", other));
            rows.add(node("City", "name", city));
            rows.add(
                    switch (random.nextInt(4)) {
                        case 0 -> node("Person", "name", name, "age", random.nextInt(5));
                        case 1 -> node("Person", "name", name, "city", city);
                        case 2 -> edge("Knows", other, other, "since", random.nextInt(3));
                        default -> edge("In", other, city);
                    });
        }
        var _ = graph.write(TRUSTED, WriteRequest.of(branch, rows, "ann")).orThrow();
        if (random.nextInt(3) == 0) {
            Row gone = row(RowOperation.DELETE, "Person", "name", "p" + random.nextInt(12));
            var _ = graph.write(TRUSTED, WriteRequest.of(branch, List.of(gone), "ann"));
        }
    }

    private static Row node(String type, Object... values) {
        return row(RowOperation.MERGE, type, values);
    }

    private static Row row(RowOperation operation, String type, Object... values) {
        return new Row.NodeRow(
                new SourceLocation("test", 1),
                operation,
                type,
                Optional.empty(),
                Optional.empty(),
                map(values));
    }

    private static Row edge(String type, String from, String to, Object... values) {
        return new Row.EdgeRow(
                new SourceLocation("test", 1),
                RowOperation.MERGE,
                type,
                Optional.empty(),
                List.of(from),
                List.of(to),
                Optional.empty(),
                map(values));
    }

    private static Map<String, @Nullable Object> map(Object... values) {
        var map = new LinkedHashMap<String, @Nullable Object>();
        for (int i = 0; i < values.length; i += 2) {
            map.put(String.valueOf(values[i]), values[i + 1]);
        }
        return map;
    }

    private static List<String> rows(
            QueryFixture test, Graph graph, ViewAddress at, String cypher) {
        return texts(test.queries.run(graph, at, request(cypher)).rows());
    }

    private static List<String> texts(List<List<@Nullable Object>> rows) {
        return rows.stream().map(ComparisonTest::text).toList();
    }

    private static String text(List<@Nullable Object> row) {
        return row.stream()
                .map(value ->
                        switch (value) {
                            case NodeValue node -> node.id() + new TreeMap<>(node.properties());
                            case RelationshipValue edge ->
                                    edge.id() + new TreeMap<>(edge.properties());
                            case null, default -> String.valueOf(value);
                        })
                .toList()
                .toString();
    }

    private static List<String> without(List<String> rows, List<String> other) {
        var rest = new ArrayList<String>(rows);
        other.forEach(rest::remove);
        return rest;
    }

    @Test
    void changedRowHasTheKeyOfBothResults() {
        try (var test = new QueryFixture()) {
            test.mark(Branch.MAIN, 1);
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            test.mark("dev", 2);
            Comparison.Versions versions =
                    test.queries.versions(
                            test.graph, ViewAddress.MAIN, new ViewAddress.Head("dev"), LONG);

            Comparison count = compare(test, versions, "MATCH (m:Mark) RETURN count(*)");
            assertThat(count.difference().changed())
                    .containsExactly(new Comparison.ChangedRow(List.of(1L), List.of(2L)));
            Comparison marks = compare(test, versions, "MATCH (m:Mark) RETURN m.number");
            assertThat(marks.difference().added()).containsExactly(List.of(2L));
            assertThat(marks.difference().counts()).isEqualTo(new Comparison.Counts(1, 0, 0));
            String many = "UNWIND range(1, 100001) AS i RETURN i";
            assertThat(compare(test, versions, many))
                    .extracting(Comparison::fromRows, Comparison::truncated)
                    .containsExactly(100_001L, true);
        }
    }

    private static Comparison compare(
            QueryFixture test, Comparison.Versions versions, String cypher) {
        return test.queries.compare(test.graph, versions, request(cypher), 10);
    }
}
