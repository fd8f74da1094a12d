package dev.hedgerow.cypher;

import dev.hedgerow.cypher.PreparedQuery.Transactions.Outcome;
import dev.hedgerow.cypher.procedure.Procedures;
import dev.hedgerow.kernel.Environment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Runs queries in tests and keeps their rows. */
public final class TestEngine {
    /** Limits that no correct test reaches. */
    public static final QueryLimits LIMITS = new QueryLimits(Duration.ofMinutes(1), 64L << 20);

    /** The files of the queries that run in its scope. */
    public static final ScopedValue<SpillSpace> SPILL = ScopedValue.newInstance();

    private TestEngine() {}

    /** The columns and rows of a result. */
    public record Table(List<String> columns, List<List<@Nullable Object>> rows) {}

    /** An engine with procedures of its own. */
    public static Cypher withProcedures(Procedures procedures) {
        return new Cypher(Environment.system(), procedures);
    }

    public static Table run(
            PreparedQuery query, GraphData graph, Map<String, @Nullable Object> parameters) {
        if (query.isBatched()) {
            PreparedQuery.Remainder rest =
                    query.runBatches(new InMemory((MemoryGraph) graph), parameters, LIMITS);
            return run(rest.query(), graph, rest.parameters());
        }
        var rows = new ArrayList<List<@Nullable Object>>();
        query.run(graph, parameters, LIMITS.spillingTo(SPILL.orElse(SpillSpace.NONE)), rows::add);
        return new Table(query.columns(), rows);
    }

    private record InMemory(MemoryGraph graph) implements PreparedQuery.Transactions {
        @Override
        public void read(
                PreparedQuery query, Map<String, @Nullable Object> parameters, RowSink sink) {
            run(query, graph, parameters).rows().forEach(sink::accept);
        }

        @Override
        public Outcome commit(PreparedQuery query, Map<String, @Nullable Object> parameters) {
            var rows = new ArrayList<List<@Nullable Object>>();
            return new Outcome(
                    rows,
                    graph.atomically(() ->
                                    query.execute(
                                            graph,
                                            parameters,
                                            LIMITS,
                                            Dbms.NONE,
                                            GraphHistory.NONE,
                                            rows::add))
                            .counters(),
                    "commit");
        }
    }

    /** The rows of a query without parameters. */
    public static List<List<@Nullable Object>> rows(GraphData graph, String query) {
        var engine = new Cypher(Environment.system());
        return run(engine.prepare(query, graph), graph, Map.of()).rows();
    }
}
