package dev.hedgerow.cypher.tck;

import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.MemoryGraph;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.TestEngine;
import dev.hedgerow.cypher.TestEngine.Table;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The graph of one scenario. */
public interface ScenarioGraph {
    /** The present state. */
    GraphData data();

    /** Called before each query whose result is checked. Statements before it create the data. */
    default void begin() {}

    default PreparedQuery prepare(Cypher cypher, String text) {
        return cypher.prepare(text, data());
    }

    /** Runs a query on the present state, and keeps its changes. */
    Table run(PreparedQuery query, Map<String, @Nullable Object> parameters);

    /** A graph without a schema. */
    record Untyped(MemoryGraph data) implements ScenarioGraph {
        public Untyped() {
            this(new MemoryGraph());
        }

        @Override
        public Table run(PreparedQuery query, Map<String, @Nullable Object> parameters) {
            return TestEngine.run(query, data, parameters);
        }
    }
}
