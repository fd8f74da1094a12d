package dev.hedgerow.columns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.columns.read.TablesGraph;
import dev.hedgerow.columns.write.WritableGraph;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.TestEngine;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.search.SearchIndexes;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An element id names one entity, is the same in reads and writes, and finds its entity again. */
class ElementIdsTest {
    private static final String IDS =
            "MATCH (n) RETURN elementId(n) AS id UNION ALL MATCH ()-[r]->() RETURN elementId(r) AS id";
    private static final String FOUND =
            "UNWIND $ids AS id RETURN COUNT { MATCH (n) WHERE elementId(n) = id } + COUNT { MATCH ()-[r]->() WHERE elementId(r) = id }";
    private final Environment environment = Environment.system();
    private final Cypher cypher = new Cypher(environment);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    a: String @key | {a: 'x]->[y'}, {a: 'x'}, {a: ''}, {a: ' \\\\'}, {a: 'Doe, J'}
                    a: String  b: String  @key(a, b) | {a: 'x, y', b: 'z'}, {a: 'x', b: 'y, z'}, {a: '', b: ']'}
                    a: U64 @key | {a: 0}, {a: '18446744073709551615'}
                    a: Date  b: Bool  @key(a, b) | {a: date('2020-01-02'), b: true}, {a: date('0001-01-01'), b: false}
                    a: DateTime @key | {a: datetime('2020-01-02T03:04:05.000006Z')}, {a: datetime('1900-01-01T00:00Z')}
                    a: Decimal(12,9) @key | {a: '0.000000001'}, {a: -100}, {a: 0}
                    a: Uuid @key | {a: '0A000000-0000-4000-8000-000000000001'}
                    a: I32 | {a: 1}, {a: 1}
                    """)
    void idFindsItsEntity(String properties, String rows, @TempDir Path folder) {
        try (Store store = Stores.open(folder, environment)) {
            String schema =
                    "node N { %s }\nedge E: N -> N @multi\nedge F: N -> N".formatted(properties);
            Graph graph =
                    new Graphs(store, environment)
                            .create(new CreateGraph("default", "g", schema, "g.pg", "ann"));
            GraphVersion empty =
                    new GraphVersions(environment.clock(), 64 << 20)
                            .get(
                                    graph,
                                    ViewAddress.MAIN,
                                    environment.clock().deadline(Duration.ofMinutes(1)));
            var writable = new WritableVersion(empty, environment);
            GraphData data = writable.data();
            String values = properties.contains("b:") ? "a: row.a, b: row.b" : "a: row.a";
            var _ =
                    column(
                            data,
                            "UNWIND [%s] AS row CREATE (:N {%s}) RETURN 1".formatted(rows, values),
                            List.of());
            var _ =
                    column(
                            data,
                            "MATCH (m:N), (n:N) CREATE (m)-[:E]->(n), (m)-[:E]->(n), (m)-[:F]->(n) RETURN 1",
                            List.of());
            List<@Nullable Object> ids = column(data, IDS, List.of());

            assertThat(ids).doesNotHaveDuplicates();
            assertThat(column(data, FOUND, ids)).containsOnly(1L);
            GraphData stored =
                    new TablesGraph(((WritableGraph) data).finish(), SearchIndexes.OfGraph.NONE);
            assertThat(column(stored, IDS, List.of())).isEqualTo(ids);
            assertThat(column(stored, FOUND, ids)).containsOnly(1L);
        }
    }

    private List<@Nullable Object> column(
            GraphData data, String query, List<@Nullable Object> ids) {
        return TestEngine.run(cypher.prepare(query, data), data, Map.of("ids", ids)).rows().stream()
                .<@Nullable Object>map(List::getFirst)
                .toList();
    }
}
