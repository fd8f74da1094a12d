package dev.hedgerow.bench.ldbc;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.bench.ldbc.SocialNetwork.Size;
import dev.hedgerow.columns.GraphVersions;
import dev.hedgerow.columns.reference.ReferenceEngine;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.QueryLimits;
import dev.hedgerow.files.JsonLines;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The queries of the benchmark have the rows that the reference finds on a small network. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LdbcQueriesTest {
    private static final int RUNS = 12;

    /** Some queries seldom find something on a small network. */
    private static final int RUNS_MAX = 400;

    private static final long SEED = 7;
    private static final QueryLimits LIMITS = new QueryLimits(Duration.ofMinutes(1), 64 << 20);

    private final Environment environment = Environment.system();
    private final Store store =
            Stores.open(new MemoryDisk(environment.clock()).attach(), environment);
    private GraphData data;
    private ReferenceEngine reference;

    @BeforeAll
    void load() {
        Graph graph =
                new Graphs(store, environment)
                        .create(
                                new CreateGraph(
                                        "default", "ldbc", Workload.schema(), "schema.pg", "ann"));
        var lines = new StringBuilder();
        new SocialNetwork(Size.TINY, SEED, lines).write();
        var input = new ByteArrayInputStream(lines.toString().getBytes(StandardCharsets.UTF_8));
        var source = JsonLines.of(input, "network", OptionalLong.empty());
        var _ = graph.load(TRUSTED, LoadRequest.of("main", List.of(source), "ann")).orThrow();
        data =
                new GraphVersions(environment.clock(), 64 << 20)
                        .get(
                                graph,
                                ViewAddress.MAIN,
                                environment.clock().deadline(Duration.ofMinutes(1)))
                        .data();
        reference = new ReferenceEngine(data);
    }

    @AfterAll
    void close() {
        store.close();
    }

    static Stream<String> names() {
        return Workload.queries().keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("names")
    void queryHasTheRowsOfTheReference(String name) {
        String text = String.valueOf(Workload.queries().get(name));
        var query = new Cypher(environment).prepare(text, data);
        var workload = new Workload(Size.TINY, SEED);
        int found = 0;
        for (int i = 0; i < RUNS || (found == 0 && i < RUNS_MAX); i++) {
            var parameters = workload.parameters();
            // a short time has no messages of most persons
            if (i % 2 == 1) {
                parameters.put("endDate", Long.MAX_VALUE);
            }
            var rows = new ArrayList<List<@Nullable Object>>();
            query.run(data, parameters, LIMITS, rows::add);
            assertThat(rows).as("%s", parameters).isEqualTo(reference.rows(text, parameters));
            assertThat(query.warnings(data.vocabulary(), parameters)).isEmpty();
            found += rows.size();
        }
        assertThat(found).isPositive();
    }
}
