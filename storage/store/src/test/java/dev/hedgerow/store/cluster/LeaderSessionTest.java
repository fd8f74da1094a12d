package dev.hedgerow.store.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.log.TransactionId;
import org.junit.jupiter.api.Test;

final class LeaderSessionTest {
    private static final InstanceId MEMBER = new Ids(Environment.system()).instance();

    private final LeaderSession session = new LeaderSession(7);

    private boolean accepts(long ofSession, long number) {
        return session.accept(new TransactionId(MEMBER, ofSession, number));
    }

    @Test
    void K7_repeatedRequestIsDecidedOnceInAnyOrder() {
        assertThat(accepts(7, 2)).isTrue();
        assertThat(accepts(7, 2)).isFalse();
        assertThat(accepts(7, 1)).isTrue();
        assertThat(accepts(7, 1)).isFalse();
        assertThat(accepts(7, 2)).isFalse();
        assertThat(accepts(7, 3)).isTrue();
    }

    @Test
    void transactionOfAnotherSessionIsRefused() {
        assertThat(accepts(6, 1)).isFalse();
        assertThat(accepts(7, 1)).isTrue();
    }
}
