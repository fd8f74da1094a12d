package dev.hedgerow.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.harness.AlsoReplicated;
import dev.hedgerow.kernel.Failure;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Plans count against the memory of their token. */
@AlsoReplicated
@Timeout(120)
final class PlanMemoryTest extends TransactionFixture {
    @Test
    void plansOfUnreadResultsAreChargedUntilTheyAreRead() {
        QueryRequest large =
                request("UNWIND [1] AS a RETURN size([%sa])".formatted("a+a,".repeat(5_000)));
        try (var transaction = begin()) {
            QueryStream first = transaction.run(large, ANN);
            long one = queries.load().bytes();
            var _ = first.run(_ -> {});
            assertThat(queries.load().bytes()).isLessThan(one / 4);

            QueryFixture.refused(
                    Failure.LIMIT_EXCEEDED,
                    () -> {
                        for (int i = 0; i < 30; i++) {
                            var _ = transaction.run(large, ANN);
                        }
                    });
        }
    }

    @Test
    void planOfARunningRequestIsCharged() {
        QueryRequest large =
                request("CREATE (:Log {n: size([%s1])})".formatted("1+1,".repeat(5_000)));
        var charged = new AtomicLong();
        beforeCommit.set(() -> charged.set(queries.load().bytes()));

        var _ = QueryFixture.autoCommit(queries, graph, ViewAddress.MAIN, large, ANN);

        assertThat(charged).hasValueGreaterThan(1 << 20);
    }
}
