package dev.hedgerow.store.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.MovableClock;
import dev.hedgerow.store.Stores;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** The store's time with wrong wall clocks. */
final class StoreClockTest {
    private static final Duration SOON = Duration.ofSeconds(5);

    private final MovableClock machine = new MovableClock();
    private final StoreClock clock = new StoreClock(machine, Instant.EPOCH);

    /** Checks the difference between the store's time and the time without the jump. */
    private void assertIsAt(Instant expected) {
        assertThat(clock.instant()).isBetween(expected, expected.plus(SOON));
    }

    @Test
    void clockThatIsFortyDaysAheadForAMinuteDoesNotMoveTheTime() {
        Instant before = clock.instant();
        machine.jumps(Duration.ofDays(40));
        assertIsAt(before);
        machine.passes(Duration.ofMinutes(1));
        assertIsAt(before.plusSeconds(60));
        machine.jumps(Duration.ofDays(-40));
        assertIsAt(before.plusSeconds(60));
        machine.passes(Duration.ofHours(1));
        assertIsAt(before.plusSeconds(3_660));
    }

    @Test
    void clockThatStaysAheadIsFollowedAfterTenMinutes() {
        Instant before = clock.instant();
        machine.jumps(Duration.ofHours(8));
        assertIsAt(before);
        machine.passes(StoreClock.CONFIRMED.minusSeconds(10));
        assertIsAt(before.plus(StoreClock.CONFIRMED).minusSeconds(10));
        machine.passes(Duration.ofSeconds(10));
        assertIsAt(before.plus(StoreClock.CONFIRMED).plus(Duration.ofHours(8)));
    }

    @Test
    void nodeWhoseClockIsWrongHasTheTimeOfItsLeader() {
        Instant leader = machine.instant();
        machine.jumps(Duration.ofDays(3));
        var follower = new StoreClock(machine, Instant.EPOCH);
        follower.follow(leader, machine.nanos());
        assertThat(follower.instant()).isBetween(leader, leader.plus(SOON));
        machine.passes(Duration.ofMinutes(20));
        assertThat(follower.instant())
                .isBetween(leader.plusSeconds(1_200), leader.plusSeconds(1_200).plus(SOON));
        // as a leader it does not trust its own clock at once
        follower.lead();
        assertThat(follower.instant())
                .isBetween(leader.plusSeconds(1_200), leader.plusSeconds(1_200).plus(SOON));
    }

    @Test
    void answerOfTheLeaderFromBeforeAPauseDoesNotSlowTheTime() {
        Instant leader = machine.instant();
        clock.follow(leader, machine.nanos());
        long asked = machine.nanos();
        machine.passes(Duration.ofHours(1));

        clock.follow(leader, asked);

        Instant expected = leader.plus(Duration.ofHours(1));
        assertThat(clock.instant()).isBetween(expected.minus(SOON), expected.plus(SOON));
    }

    @Test
    void smallCorrectionIsFollowedAtOnce() {
        Instant before = clock.instant();
        machine.jumps(Duration.ofSeconds(9));
        assertIsAt(before.plusSeconds(9));
    }

    @Test
    void timeNeverGoesBackAndRunsSlowerUntilTheWallClockAgrees() {
        Instant before = clock.instant();
        machine.jumps(Duration.ofMinutes(-1));
        assertIsAt(before);
        machine.passes(Duration.ofSeconds(100));
        assertIsAt(before.plusSeconds(90));
        machine.passes(Duration.ofMinutes(30));
        assertIsAt(before.plusSeconds(1_840));
    }

    @Test
    void timeContinuesFromTheNewestCommitOfAWrongClock() {
        Instant wrong = machine.instant().plus(Duration.ofDays(40));
        var reopened = new StoreClock(machine, wrong);
        assertThat(reopened.instant()).isBetween(wrong, wrong.plus(SOON));
        machine.passes(Duration.ofMinutes(10));
        Instant later = wrong.plus(Duration.ofMinutes(9));
        assertThat(reopened.instant()).isBetween(later, later.plus(SOON));
    }

    @Test
    void commitTimestampsFollowTheTimeOfTheStore() {
        var disk = new MemoryDisk(machine);
        try (var store = Stores.open(disk.attach(), machine.environment())) {
            Instant before = store.time();
            machine.jumps(Duration.ofDays(40));
            store.transact(tx -> {
                tx.put(new Subspace(100, "test").key(1), Tuple.of(1));
                return 1;
            });
            assertThat(store.lastCommitted().instant())
                    .isBefore(before.plus(Duration.ofMinutes(5)));
        }
    }
}
