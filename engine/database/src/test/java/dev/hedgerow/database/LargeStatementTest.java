package dev.hedgerow.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.SystemTier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Statements whose changes would not fit the memory with an object for each. */
@SystemTier
class LargeStatementTest {
    private static final DatabaseOptions SMALL = DatabaseOptions.DEFAULT.withWorkingBytes(16 << 20);
    private static final String SUMS =
            "MATCH (n:N) RETURN [count(*), sum(n.i), sum(COUNT { (n)-->() })] AS sums";

    @TempDir Path folder;

    private static List<@Nullable Object> column(Session session, String cypher, String name) {
        var values = new ArrayList<@Nullable Object>();
        session.stream(cypher, Map.of(), row -> values.add(row.get(name)));
        return values;
    }

    @Test
    void storeHasWhatTheColumnsHad() {
        List<Object> expected = List.of(List.of(20_000L, 20_000L * 20_001 / 2 - 5_000, 3_000L));
        try (var db = Database.open(folder, SMALL)) {
            Session graph = db.createGraph("g");
            graph.run(
                    "UNWIND range(1, 20000) AS i CREATE (:N {i: i, name: 'node ' + toString(i)})");
            graph.run(
                    "MATCH (n:N) WHERE n.i <= 5000 SET n.i = n.i - 1 WITH n WHERE n.i < 3000 CREATE (n)-[:R]->(n)");
            assertThat(column(graph, SUMS, "sums")).isEqualTo(expected);
        }
        try (var db = Database.open(folder, SMALL)) {
            assertThat(column(db.session("g"), SUMS, "sums")).isEqualTo(expected);
        }
    }

    @Test
    void idsStillDeriveFromUniqueValuesThatAreSetLater() {
        String ids = "MATCH (n:N) RETURN elementId(n) AS id ORDER BY n.i";
        try (var db = Database.open(folder, SMALL)) {
            Session graph = db.createGraph("g");
            graph.run("CREATE CONSTRAINT FOR (n:N) REQUIRE n.i IS UNIQUE");
            graph.run("UNWIND range(1, 5000) AS i CREATE (n {i: -i}) SET n:N, n.i = i");
            var first = column(graph, ids, "id");
            graph.run("MATCH (n) DELETE n");
            graph.run("UNWIND range(1, 5000) AS i CREATE (:N {i: i})");

            assertThat(column(graph, ids, "id")).isEqualTo(first);
        }
    }

    @Test
    void changeBesideAnEmbeddingCostsOnlyItsOwnValues() {
        try (var db = Database.open(folder, SMALL)) {
            Session graph = db.createGraph("g");
            for (int i = 0; i < 4; i++) {
                graph.run(
                        "WITH [x IN range(1, 1536) | x * 0.1] AS e UNWIND range(1, 200) AS i CREATE (:N {i: 0, e: e})");
            }
            graph.run(
                    "MATCH (n) WITH collect(n) AS every UNWIND range(1, 5) AS k UNWIND every AS n SET n.i = n.i + 1");

            assertThat(column(graph, SUMS, "sums")).containsExactly(List.of(800L, 4_000L, 0L));
        }
    }
}
