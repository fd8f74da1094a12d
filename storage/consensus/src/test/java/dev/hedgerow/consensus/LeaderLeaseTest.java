package dev.hedgerow.consensus;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.simulationruntime.SimulatedWorld;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The lease of a leader whose peers a test controls, in simulated time. */
final class LeaderLeaseTest {
    private static final long TERM = 7;

    private static void play(Consumer<TestGroup> test) {
        for (long seed = 0; seed < 20; seed++) {
            var world = new SimulatedWorld(seed);
            world.play(() -> test.accept(new TestGroup(world.outside(), 5)));
        }
    }

    /** A leader of the first three servers, 2 s after it was elected. */
    private static void playLeader(Consumer<TestGroup> test) {
        play(group -> {
            group.lease().startLeading(TERM, 0);
            group.sleepUntil(2000);
            assertThat(group.lease().isValid(TERM)).isTrue();
            test.accept(group);
        });
    }

    @Test
    void K1_newLeaderWaitsForTheEndOfTheLeaseBefore() {
        play(group -> {
            var lease = group.lease();
            lease.startLeading(TERM, 0);
            group.sleepUntil(635);
            assertThat(lease.isReady(TERM)).isFalse();
            assertThat(lease.isValid(TERM)).isFalse();
            assertThat(lease.awaitReady(TERM)).isTrue();
            assertThat(group.millis()).isEqualTo(636);
            assertThat(lease.isReady(TERM)).isTrue();
            assertThat(lease.isValid(TERM)).isTrue();
        });
    }

    @Test
    void K1_waitOfTheNewLeaderBeginsWithItsElection() {
        play(group -> {
            var lease = group.lease();
            lease.elected(TERM);
            group.sleepUntil(300);
            lease.startLeading(TERM, 0);
            assertThat(lease.awaitReady(TERM)).isTrue();
            assertThat(group.millis()).isEqualTo(636);
            group.sleepUntil(1000);
            lease.startLeading(TERM + 1, 0);
            assertThat(lease.awaitReady(TERM + 1)).isTrue();
            assertThat(group.millis()).as("the election of another term").isEqualTo(1636);
        });
    }

    @Test
    void K1_leaseBeginsWhenThePingWasSentAndNotWithTheAnswer() {
        playLeader(group -> {
            group.answerDelay = Duration.ofMillis(400);
            group.sleepUntil(3000);
            group.silent.addAll(group.members());
            group.sleepUntil(3450);
            assertThat(group.lease().isValid(TERM)).isTrue();
            group.sleepUntil(3601);
            assertThat(group.lease().isValid(TERM)).isFalse();
        });
    }

    @Test
    void K1_answerWithALaterTermDoesNotExtendTheLease() {
        playLeader(group -> {
            group.terms.put(group.member(1), TERM + 1);
            group.sleepUntil(3000);
            assertThat(group.lease().isValid(TERM)).as("two members are a majority").isTrue();
            group.terms.put(group.member(0), TERM + 1);
            group.sleepUntil(3601);
            assertThat(group.lease().isValid(TERM)).as("the leader has voted").isFalse();
        });
    }

    @Test
    void K1_leaseNeedsAMajorityOfBothConfigurations() {
        playLeader(group -> {
            group.silent.addAll(List.of(group.member(3), group.member(4)));
            group.voters =
                    List.of(
                            Set.of(group.member(0), group.member(1), group.member(2)),
                            Set.of(group.member(0), group.member(3), group.member(4)));
            group.sleepUntil(2601);
            assertThat(group.lease().isValid(TERM)).as("second one is silent").isFalse();
            group.voters = group.voters.reversed();
            group.sleepUntil(3300);
            assertThat(group.lease().isValid(TERM)).as("first one is silent").isFalse();
            group.silent.remove(group.member(4));
            group.sleepUntil(3410);
            assertThat(group.lease().isValid(TERM)).isTrue();
        });
    }

    @Test
    void leaderThatIsNoVoterNeedsAMajorityOfTheOthers() {
        playLeader(group -> {
            group.voters = List.of(Set.of(group.member(1), group.member(2), group.member(3)));
            group.silent.addAll(List.of(group.member(2), group.member(3)));
            group.sleepUntil(2601);
            assertThat(group.lease().isValid(TERM)).isFalse();
        });
    }

    @Test
    void leaderOfOneMemberNeedsNoAnswer() {
        play(group -> {
            group.voters = List.of(Set.of(group.member(0)));
            group.lease().startLeading(TERM, 0);
            group.sleepUntil(5000);
            assertThat(group.lease().isValid(TERM)).isTrue();
        });
    }

    @Test
    void silentMemberDoesNotDelayLaterPings() {
        playLeader(group -> {
            group.silent.addAll(List.of(group.member(1), group.member(2)));
            group.sleepUntil(3000);
            assertThat(group.lease().isValid(TERM)).isFalse();
            group.silent.clear();
            group.sleepUntil(3110);
            assertThat(group.lease().isValid(TERM)).isTrue();
        });
    }

    @Test
    void K1_answersToAnEarlierProcessDoNotCount() {
        playLeader(group -> {
            // the peers are silent, but answers to the first process arrive again
            group.repeated = group.lastAnswer;
            var restarted = new LeaderLease(group::membership, group, _ -> {}, group.environment());
            restarted.startLeading(TERM, 0);
            group.sleepUntil(2700);
            assertThat(restarted.isReady(TERM)).isTrue();
            assertThat(restarted.isValid(TERM)).isFalse();
            group.repeated = null;
            group.sleepUntil(2810);
            assertThat(restarted.isValid(TERM)).isTrue();
        });
    }

    @Test
    void memberAnswersPingsWithItsNewestTerm() {
        play(group -> {
            group.terms.put(group.member(0), TERM + 4);
            var answer =
                    requireNonNull(group.handler)
                            .answer(group.member(1), new PingMessage(1, TERM, 3, 0).bytes());
            assertThat(PingMessage.read(answer))
                    .isEqualTo(
                            new PingMessage(1, TERM + 4, 3, group.environment().clock().millis()));
        });
    }

    @Test
    void leaseEndsWithTheLeadership() {
        playLeader(group -> {
            var lease = group.lease();
            lease.startLeading(TERM + 2, 0);
            assertThat(lease.isReady(TERM)).isFalse();
            assertThat(lease.isValid(TERM)).isFalse();
            group.environment()
                    .threads()
                    .start(
                            "election",
                            () -> {
                                group.sleepUntil(2300);
                                lease.stopLeading();
                            });
            assertThat(lease.awaitReady(TERM + 2)).isFalse();
            assertThat(group.millis()).isEqualTo(2300);
            int pings = group.pings;
            group.sleepUntil(5000);
            assertThat(group.pings).as("pings after the end").isEqualTo(pings);
        });
    }

    @Test
    void K2_releasedLeaseServesNothingAndTheNextLeaderNeedsNoWait() {
        play(group -> {
            var lease = group.lease();
            lease.startLeading(TERM, 0);
            group.sleepUntil(600);
            assertThat(lease.release(TERM)).as("an earlier lease may be valid").isFalse();
            group.sleepUntil(1000);
            assertThat(lease.release(TERM)).isTrue();
            assertThat(lease.isReady(TERM)).isFalse();
            assertThat(lease.isValid(TERM)).isFalse();
            assertThat(lease.awaitReady(TERM)).isFalse();
            group.terms.replaceAll((_, _) -> TERM + 1);
            lease.startLeading(TERM + 1, TERM);
            assertThat(lease.isReady(TERM + 1)).isTrue();
            group.sleepUntil(1010);
            assertThat(lease.isValid(TERM + 1)).isTrue();
            lease.startLeading(TERM + 2, TERM);
            assertThat(lease.isReady(TERM + 2)).as("there was a leader in between").isFalse();
        });
    }
}
