package dev.hedgerow.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.Page;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The cost of an operation does not depend on the number of finished operations. */
@Timeout(300)
@LongTier
class FinishedOperationsCostTest {
    private static final TestRequest.Type TYPE = TestRequest.Type.of("work", (_, _) -> {});

    /** Runs an operation with two shared targets to its end. */
    private static OperationId run(Fixture fixture) {
        OperationId id = fixture.enqueue(TYPE, "x", "~y");
        fixture.ended(id);
        fixture.pass(Duration.ofMillis(20));
        return id;
    }

    /** The number of disk reads for some operations and for some idle time. */
    private static long cost(Fixture fixture) {
        long before = fixture.disk.steps();
        for (int i = 0; i < 10; i++) {
            run(fixture);
        }
        fixture.pass(Duration.ofSeconds(30));
        return fixture.disk.steps() - before;
    }

    @Test
    void operationCostsTheSameHoweverManyHaveEnded() {
        Fixture.play(
                1,
                fixture -> {
                    fixture.runner(TYPE);
                    run(fixture);
                    long first = cost(fixture);
                    List<Long> costs = new ArrayList<>();
                    for (int round = 0; round < 4; round++) {
                        for (int i = 0; i < 500; i++) {
                            run(fixture);
                        }
                        costs.add(cost(fixture));
                    }
                    fixture.jump(Duration.ofDays(40));
                    fixture.pass(Duration.ofMinutes(2));
                    assertThat(fixture.operations.list(Page.Request.first(10)).items()).isEmpty();
                    run(fixture);
                    costs.add(cost(fixture));

                    assertThat(costs).allSatisfy(cost -> assertThat(cost).isLessThan(5 * first));
                });
    }
}
