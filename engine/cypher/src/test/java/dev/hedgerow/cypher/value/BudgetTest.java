package dev.hedgerow.cypher.value;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.ResourceAccount;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class BudgetTest {
    @Test
    void visitOfALargeByteArrayNoticesACancellation() {
        Clock clock = Environment.system().clock();
        var cancellation = new Cancellation();
        var budget =
                new Budget(
                        clock,
                        clock.deadline(Duration.ofHours(1)),
                        1 << 20,
                        cancellation,
                        ResourceAccount.UNLIMITED);
        cancellation.request();

        assertThatThrownBy(() -> budget.visit(new Blob(new byte[1 << 20])))
                .hasMessageContaining("cancelled");
    }
}
