package dev.hedgerow.store.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.consensus.ClockRange;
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
    private final MemoryDisk storage = new MemoryDisk(machine);
    private final StoreClock clock = unset(Instant.EPOCH);

    private StoreClock unset(Instant newest) {
        return new StoreClock(machine, newest, storage.attach());
    }

    private StoreClock started(Instant newest) {
        StoreClock started = unset(newest);
        started.startAlone(newest);
        return started;
    }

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
    void memberWhoseClockIsWrongHasTheTimeOfItsLeader() {
        Instant leader = machine.instant();
        machine.jumps(Duration.ofDays(3));
        var follower = unset(Instant.EPOCH);
        follower.follow(leader, leader, machine.nanos());
        assertThat(follower.instant()).isBetween(leader, leader.plus(SOON));
        machine.passes(Duration.ofMinutes(20));
        assertThat(follower.instant())
                .isBetween(leader.plusSeconds(1_200), leader.plusSeconds(1_200).plus(SOON));
        // as the only voter it does not trust its own clock at once
        follower.lead(ClockRange.of(machine.instant()), leader);
        assertThat(follower.instant())
                .isBetween(leader.plusSeconds(1_200), leader.plusSeconds(1_200).plus(SOON));
    }

    @Test
    void answerOfTheLeaderFromBeforeAPauseDoesNotSlowTheTime() {
        Instant leader = machine.instant();
        clock.follow(leader, leader, machine.nanos());
        long asked = machine.nanos();
        machine.passes(Duration.ofHours(1));

        clock.follow(leader, leader, asked);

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
        var reopened = started(wrong);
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

    @Test
    void nothingExpiresForTenMinutesAfterALongGap() {
        Instant newest = machine.instant();
        machine.jumps(Duration.ofDays(40));
        StoreClock later = started(newest);

        machine.passes(Duration.ofMinutes(9));
        assertThat(later.instant()).isAfter(newest.plus(Duration.ofDays(40)));
        assertThat(later.expiryTime()).isEqualTo(newest);
        machine.passes(Duration.ofMinutes(1));
        assertThat(later.expiryTime()).isAfter(newest.plus(Duration.ofDays(40)));
    }

    @Test
    void shortGapDelaysNoExpiry() {
        Instant newest = machine.instant();
        machine.jumps(Duration.ofHours(23));

        assertThat(started(newest).expiryTime()).isAfter(newest.plus(Duration.ofHours(22)));
    }

    @Test
    void restartAfterALongGapStillDelaysExpiry() {
        Instant newest = machine.instant();
        machine.jumps(Duration.ofDays(40));
        StoreClock first = started(newest);
        machine.passes(Duration.ofMinutes(2));

        StoreClock second = started(first.instant());
        assertThat(second.expiryTime()).isBeforeOrEqualTo(newest);
        machine.passes(Duration.ofMinutes(11));
        assertThat(started(second.instant()).expiryTime())
                .isAfter(newest.plus(Duration.ofDays(40)));
    }

    @Test
    void expiryFollowsAClockThatIsCorrectedAfterALongGap() {
        Instant newest = machine.instant();
        machine.jumps(Duration.ofDays(40));
        StoreClock wrong = started(newest);
        machine.jumps(Duration.ofDays(-40));
        machine.passes(Duration.ofHours(1));

        Instant now = newest.plus(Duration.ofHours(1));
        assertThat(wrong.expiryTime()).isBetween(now, now.plus(SOON));
        assertThat(started(wrong.instant()).expiryTime()).isBetween(now, now.plus(SOON));
    }
}
