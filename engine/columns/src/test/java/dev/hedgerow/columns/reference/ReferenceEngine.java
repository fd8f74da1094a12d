package dev.hedgerow.columns.reference;

import dev.hedgerow.columns.reference.ReferenceGraph.Node;
import dev.hedgerow.columns.reference.ReferenceGraph.Relationship;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.EntitySet.Cursor;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.GraphHistory;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Projection;
import dev.hedgerow.cypher.ast.Query;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.function.StatementContext;
import dev.hedgerow.cypher.parser.CypherParser;
import dev.hedgerow.cypher.plan.NestedQueries;
import dev.hedgerow.cypher.procedure.Procedures;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.kernel.Environment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Runs queries row by row on a copy of a small graph, for tests of other modules. */
public final class ReferenceEngine {
    private static final int WORK_MAX = 1_000_000_000;

    private final Environment environment = Environment.system();
    private final GraphData source;
    private final ReferenceGraph graph;

    public ReferenceEngine(GraphData graph) {
        this.source = graph;
        this.graph = copy(graph);
    }

    private static ReferenceGraph copy(GraphData from) {
        var numbers = new HashMap<Long, Integer>();
        var nodes = new ArrayList<Node>();
        Cursor scan = from.nodes(_ -> true).scan();
        var found = new long[100];
        for (int count = scan.next(found); count > 0; count = scan.next(found)) {
            for (int i = 0; i < count; i++) {
                Set<String> labels = from.labels(found[i]);
                numbers.put(found[i], nodes.size());
                nodes.add(
                        new Node(labels.iterator().next(), labels, from.nodeProperties(found[i])));
            }
        }
        var relationships = new ArrayList<Relationship>();
        NeighbourCursor neighbours = from.relationships(_ -> true).neighbours(Direction.OUTGOING);
        var ends = new long[found.length];
        numbers.forEach((node, source) -> {
            neighbours.open(node);
            for (int count = neighbours.next(found, ends, 0);
                    count > 0;
                    count = neighbours.next(found, ends, 0)) {
                for (int i = 0; i < count; i++) {
                    relationships.add(
                            new Relationship(
                                    from.type(found[i]),
                                    source,
                                    numbers.get(ends[i]),
                                    from.relationshipProperties(found[i])));
                }
            }
        });
        return new ReferenceGraph(nodes, relationships);
    }

    /** The rows of a query that ends with RETURN and has no UNION. */
    public List<List<@Nullable Object>> rows(
            String text, Map<String, @Nullable Object> parameters) {
        var clock = environment.clock();
        var budget = new Budget(clock, clock.deadline(Duration.ofMinutes(5)), Long.MAX_VALUE);
        var context =
                new CallContext(
                        source,
                        budget,
                        clock,
                        environment.random(),
                        new StatementContext(
                                "",
                                Dbms.NONE,
                                GraphHistory.NONE,
                                new NestedQueries(Procedures.STANDARD),
                                budget));
        Query query = CypherParser.parse(text, budget).statement().query();
        var last = (Clause.Return) query.parts().getFirst().clauses().getLast();
        List<String> columns =
                last.projection().items().stream().map(Projection.Item::name).toList();
        var rows = new ArrayList<List<@Nullable Object>>();
        for (Row row :
                new Interpreter(graph, parameters, context, Set.of(), WORK_MAX).rows(query)) {
            var values = new ArrayList<@Nullable Object>();
            columns.forEach(name -> values.add(row.get(name)));
            rows.add(values);
        }
        return rows;
    }
}
