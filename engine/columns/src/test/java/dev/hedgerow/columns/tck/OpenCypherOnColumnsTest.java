package dev.hedgerow.columns.tck;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.MemoryGraph;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.TestEngine;
import dev.hedgerow.cypher.TestEngine.Table;
import dev.hedgerow.cypher.tck.Scenario;
import dev.hedgerow.cypher.tck.ScenarioGraph;
import dev.hedgerow.cypher.tck.ScenarioRunner;
import dev.hedgerow.cypher.tck.TestSuite;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Stores;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Runs the openCypher test suite on graphs in the store. Each scenario gets a schema for the data
 * that it creates.
 */
@SystemTier
class OpenCypherOnColumnsTest {
    private static final int PASSED_MIN = 3_780;
    private static final int PASSED_WITH_DATA_MIN = 920;

    private final Map<String, String> problems = new ConcurrentSkipListMap<>();
    private final Map<String, Integer> skipped = new ConcurrentSkipListMap<>();
    private final AtomicInteger passed = new AtomicInteger();
    private final AtomicInteger withData = new AtomicInteger();

    /** A graph without a schema that collects the schema of its data. */
    private record Recorder(MemoryGraph graph, ScenarioSchema schema) implements ScenarioGraph {
        @Override
        public GraphData data() {
            return graph;
        }

        @Override
        public Table run(PreparedQuery query, Map<String, @Nullable Object> parameters) {
            try {
                return TestEngine.run(query, graph, parameters);
            } finally {
                schema.add(graph);
            }
        }
    }

    @Test
    void scenariosThatFitASchemaPass() throws IOException {
        TestSuite suite = TestSuite.read();
        Environment environment = Environment.system();
        try (var store = Stores.open(new MemoryDisk(environment.clock()).attach(), environment)) {
            var place = new StoredGraph.Place(store, environment);
            suite.scenarios().parallelStream().forEach(each -> run(suite, each, place));
        }
        System.out.printf(
                "openCypher test suite on columns: %,d scenarios pass, %,d of them with data; skipped: %s%n",
                passed.get(), withData.get(), skipped);
        assertThat(problems).isEmpty();
        assertThat(passed.get()).isGreaterThanOrEqualTo(PASSED_MIN);
        assertThat(withData.get()).isGreaterThanOrEqualTo(PASSED_WITH_DATA_MIN);
    }

    private void run(TestSuite suite, Scenario scenario, StoredGraph.Place place) {
        var schema = new ScenarioSchema();
        try {
            var recorder = new Recorder(new MemoryGraph(), schema);
            if (!new ScenarioRunner(suite.graphs(), recorder).run(scenario).isEmpty()) {
                throw new UnsupportedScenarioException("fails without a schema too");
            }
            var graph = new StoredGraph(place, schema);
            String problem = new ScenarioRunner(suite.graphs(), graph).run(scenario);
            if (!problem.isEmpty()) {
                problems.put(scenario.name(), problem);
                return;
            }
            passed.incrementAndGet();
            withData.addAndGet(schema.isEmpty() ? 0 : 1);
        } catch (UnsupportedScenarioException e) {
            skipped.merge(String.valueOf(e.getMessage()), 1, Integer::sum);
        }
    }
}
