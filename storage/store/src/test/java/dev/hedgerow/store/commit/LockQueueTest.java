package dev.hedgerow.store.commit;

import static dev.hedgerow.store.replica.ReplicaStates.withIntents;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.range.SystemKeys;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class LockQueueTest {
    private static final Subspace ROWS = new Subspace(100, "rows");
    private static final Key HOT = ROWS.key("hot");

    private final LockQueue queue = new LockQueue(0, new StoppedClock());

    private static Proposal prepare(String name, Key key) {
        var writes =
                new Proposal.Writes(
                        Map.of(key, new Change.Delete()),
                        List.of(),
                        Set.of(),
                        List.of(),
                        0,
                        new Proposal.Phase.Prepare(ROWS.key(name)));
        return new Proposal(Proposal.Reads.NONE, writes, _ -> {});
    }

    private static Intent intent() {
        return new Intent(
                ROWS.key("holder"),
                CommitTimestamp.ZERO,
                Proposal.Reads.NONE,
                prepare("holder", HOT).writes());
    }

    @Test
    void waitersForAKeyAreAdmittedInTheOrderOfArrival() {
        Proposal first = prepare("first", HOT);
        Proposal second = prepare("second", HOT);
        assertThat(queue.admit(List.of(first, second), withIntents(intent()))).isEmpty();

        assertThat(queue.admit(List.of(), withIntents())).containsExactly(first);
        assertThat(queue.admit(List.of(), withIntents())).containsExactly(second);
    }

    @Test
    void moveOfARangeWaitsOnlyForIntentsThatExist() {
        Proposal earlier = prepare("earlier", HOT);
        Proposal move = prepare("move", SystemKeys.CATALOG);
        assertThat(queue.admit(List.of(earlier, move), withIntents(intent()))).isEmpty();

        assertThat(queue.admit(List.of(), withIntents())).containsExactly(move);
        assertThat(queue.admit(List.of(), withIntents())).containsExactly(earlier);
    }

    @Test
    void waiterIsOvertakenOnlyOnce() {
        Proposal earlier = prepare("earlier", HOT);
        Proposal move = prepare("move", SystemKeys.CATALOG);
        Proposal next = prepare("next", SystemKeys.CATALOG);
        assertThat(queue.admit(List.of(earlier, move, next), withIntents(intent()))).isEmpty();

        assertThat(queue.admit(List.of(), withIntents())).containsExactly(move);
        assertThat(queue.admit(List.of(), withIntents())).containsExactly(earlier);
        assertThat(queue.admit(List.of(), withIntents())).containsExactly(next);
    }
}
