package dev.hedgerow.columns.tck;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.columns.GraphVersions;
import dev.hedgerow.columns.OpenStore;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.MemorySpill;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.SpillSpace;
import dev.hedgerow.cypher.TestEngine;
import dev.hedgerow.cypher.TestEngine.Table;
import dev.hedgerow.cypher.tck.ScenarioGraph;
import dev.hedgerow.cypher.tck.ScenarioRunner;
import dev.hedgerow.cypher.tck.TestSuite;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Stores;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every scenario of the openCypher test suite that passes on a graph of maps passes on an open
 * graph in the store.
 */
@LongTier
class OpenCypherOnOpenGraphsTest {
    private final Map<String, String> problems = new ConcurrentSkipListMap<>();
    private final AtomicInteger graphs = new AtomicInteger();

    /** Scenarios without data share one graph, because creating one takes most of the time. */
    private final class Stored implements ScenarioGraph {
        private final OpenStore empty;
        private final SpillSpace spill;
        private OpenStore own;

        Stored(OpenStore empty, SpillSpace spill) {
            this.spill = spill;
            this.empty = empty;
            own = empty;
        }

        /** The query of a scenario runs on tables from a scan, and later ones on derived tables. */
        @Override
        public void begin() {
            if (!own.equals(empty)) {
                own.versions().drop(own.graph().id());
            }
        }

        @Override
        public GraphData data() {
            return own.version("main").data();
        }

        @Override
        public Table run(PreparedQuery query, Map<String, @Nullable Object> parameters) {
            if (query.isUpdate() && own.equals(empty)) {
                own =
                        OpenStore.create(
                                empty.store(),
                                empty.versions(),
                                "g" + graphs.getAndIncrement(),
                                "");
            }
            return ScopedValue.where(TestEngine.SPILL, spill)
                    .call(() -> own.run("main", query, parameters));
        }
    }

    /** An operator that spills, and a writer that compacts each change. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void scenariosPass(boolean lacksMemory) throws IOException {
        TestSuite suite = TestSuite.read();
        Environment environment = Environment.system();
        try (var store = Stores.open(new MemoryDisk(environment.clock()).attach(), environment)) {
            var empty =
                    OpenStore.create(
                            store, new GraphVersions(environment.clock(), 16 << 20), "empty", "");
            suite.scenarios().parallelStream()
                    .forEach(scenario -> {
                        String problem =
                                new ScenarioRunner(
                                                suite.graphs(),
                                                new Stored(
                                                        empty,
                                                        lacksMemory
                                                                ? new MemorySpill(
                                                                        MemorySpill.ALWAYS)
                                                                : SpillSpace.NONE))
                                        .run(scenario);
                        if (!problem.isEmpty()
                                && new ScenarioRunner(suite.graphs(), new ScenarioGraph.Untyped())
                                        .run(scenario)
                                        .isEmpty()) {
                            problems.put(scenario.name(), problem);
                        }
                    });
        }
        assertThat(problems).isEmpty();
        assertThat(graphs.get()).isGreaterThan(1_000);
    }
}
