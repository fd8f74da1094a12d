package dev.hedgerow.store.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.log.TransactionId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ContendedKeysTest {
    private static final Key FIRST = new Subspace(100, "rows").key(1);
    private static final Key SECOND = new Subspace(100, "rows").key(2);

    private final StoppedClock clock = new StoppedClock();
    private final ContendedKeys keys = new ContendedKeys(clock);

    /** Writes both keys, after it has read these. */
    private static Proposal write(int member, Key... reads) {
        Map<Key, Change> changes =
                Map.of(FIRST, new Change.Put(new byte[0]), SECOND, new Change.Put(new byte[0]));
        return new Proposal(
                new Proposal.Reads(CommitTimestamp.ZERO, Set.of(reads), List.of()),
                new Proposal.Writes(changes, List.of(), Set.of(), List.of(), 0),
                new TransactionId(new InstanceId("in_%026d".formatted(member)), 1, 1),
                _ -> {});
    }

    private void lose(int member, Key key) {
        for (int i = 0; i < 3; i++) {
            keys.recordConflict(write(member, key), key);
        }
    }

    @Test
    void reservationStopsOtherMembersUntilTheCommitAndNoBlindWrite() {
        lose(1, FIRST);
        assertThat(keys.check(write(2, FIRST))).isPresent();
        assertThat(keys.check(write(2))).isEmpty();

        keys.recordCommit(write(1, FIRST));
        assertThat(keys.check(write(2, FIRST))).isEmpty();
    }

    @Test
    void olderOfTwoReservationsWins() {
        lose(1, FIRST);
        lose(2, SECOND);

        assertThat(keys.check(write(1, FIRST, SECOND))).isEmpty();
        assertThat(keys.check(write(2, FIRST, SECOND))).isPresent();
    }

    @Test
    void reservationEndsAlthoughItsMemberGoesOnLosing() {
        for (int i = 0; i < 2; i++) {
            lose(1, FIRST);
            clock.sleep(Duration.ofMillis(60));
        }

        assertThat(keys.check(write(2, FIRST))).isEmpty();
    }
}
