package dev.hedgerow.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.HeapBudget;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PlanCacheTest {
    @Test
    void plansStayWithinTheirShareOfTheHeap() {
        String comment = "/* %s */".formatted("x".repeat(9_900));
        long most = HeapBudget.PLANS.bytes() / Cypher.planBytes(comment);
        try (var node = new QueryFixture()) {
            for (int i = 0; i < 2 * most + 2; i++) {
                var request =
                        new QueryRequest(
                                "RETURN %d %s".formatted(i, comment),
                                Map.of(),
                                Optional.empty(),
                                QueryRequest.Limits.INTERACTIVE);
                var _ = node.queries.run(node.graph, ViewAddress.MAIN, request);
            }

            assertThat(node.queries.clearPlans(node.graph.id())).isBetween(1L, most);
        }
    }

    private static Graph graph(QueryFixture server, String tenant, String name, String schema) {
        return server.graphs.create(new Graphs.CreateGraph(tenant, name, schema, "test.pg", "ann"));
    }

    private static boolean isPlanned(QueryFixture server, Graph graph, String text) {
        long before = server.queries.planMisses();
        var _ =
                server.queries.run(
                        graph,
                        ViewAddress.MAIN,
                        new QueryRequest(
                                text, Map.of(), Optional.empty(), QueryRequest.Limits.INTERACTIVE));
        return server.queries.planMisses() > before;
    }

    @Test
    void plansAreSharedOnlyWithinATenantAndASchema() {
        String query = "MATCH (m:Mark) RETURN m.number, count(*)";
        String marks = "node Mark { number: I64 @key }";
        try (var server = new QueryFixture()) {
            Graph twin = graph(server, "default", "twin", marks);
            assertThat(isPlanned(server, server.graph, query)).isTrue();
            assertThat(isPlanned(server, twin, query)).isFalse();
            assertThat(isPlanned(server, graph(server, "acme", "marks", marks), query)).isTrue();
            String otherKey = "node Mark { id: I64 @key  number: I64 }";
            assertThat(isPlanned(server, graph(server, "default", "other", otherKey), query))
                    .isTrue();

            assertThat(isPlanned(server, server.graph, "EXPLAIN " + query)).isTrue();
            assertThat(isPlanned(server, twin, "EXPLAIN " + query)).isTrue();
        }
    }
}
