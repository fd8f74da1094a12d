package dev.hedgerow.store.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.commit.Change;
import dev.hedgerow.store.commit.Proposal;
import dev.hedgerow.store.log.TransactionId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class LeaderRequestsTest {
    private static final InstanceId MEMBER = new Ids(Environment.system()).instance();

    /** A link that carries 3 MiB a second, to a leader that never answers. */
    private static final class SlowLink implements PeerTransport {
        private boolean hasDelivered;
        private Duration waited = Duration.ZERO;

        @Override
        public void serve(String service, Handler handler) {}

        @Override
        public byte[] request(InstanceId member, String service, byte[] request, Duration timeout) {
            hasDelivered = request.length * 1_000L / (3 << 20) < timeout.toMillis();
            waited = timeout;
            throw HedgerowException.of(Failure.UNAVAILABLE);
        }
    }

    private static SlowLink propose(int bytes) {
        var link = new SlowLink();
        var writes =
                new Proposal.Writes(
                        Map.of(new Subspace(100, "rows").key("a"), new Change.Put(new byte[bytes])),
                        List.of(),
                        Set.of(),
                        List.of(),
                        bytes);
        var transaction =
                new ProposedTransaction(
                        new TransactionId(MEMBER, 1, 1), Proposal.Reads.NONE, writes);
        var _ = new LeaderRequests.Remote(link, MEMBER).propose(List.of(transaction));
        return link;
    }

    /** Otherwise every attempt is cut off, and the write can never commit. */
    @Test
    void largeTransactionHasTheTimeToReachTheLeader() {
        assertThat(propose(9 << 20).hasDelivered).isTrue();
    }

    @Test
    void smallTransactionSoonGivesUpOnALostLeader() {
        assertThat(propose(1_000).waited).isLessThan(Duration.ofMillis(1_010));
    }
}
