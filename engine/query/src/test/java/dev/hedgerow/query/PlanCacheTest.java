package dev.hedgerow.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cypher.Cypher;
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
}
