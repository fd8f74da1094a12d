package dev.hedgerow.simulation.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.consensus.LeaderLease;
import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.simulation.lease.DeposedLeader.Cut;
import java.time.Duration;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Reads at a leader that does not know its successor yet. */
final class DeposedLeaderTest {
    private static final int SEEDS = 40;

    @Test
    void K3_deposedLeaderReturnsNoOldValueAndRefusesReadsWithinTheLease() {
        for (long seed = 0; seed < SEEDS; seed++) {
            var cutOff = DeposedLeader.play(seed, LeaseFault.NONE, DeposedLeader::cutOff);
            assertThat(cutOff.lateAnswers).as("seed %d", seed).containsOnly(-1L);
            assertThat(cutOff.served)
                    .as("the old leader answers until its lease ends")
                    .isBetween(Duration.ofMillis(450), LeaderLease.DURATION);
            assertThat(
                            DeposedLeader.play(
                                            seed,
                                            LeaseFault.NONE,
                                            (cluster, leader) ->
                                                    cluster.cutLog(leader, RaftGroups.SYSTEM))
                                    .lateAnswers)
                    .containsOnly(-1L);
            assertThat(
                            DeposedLeader.play(seed, LeaseFault.NONE, DeposedLeader::slowDown)
                                    .lateAnswers)
                    .containsOnly(-1L);
        }
    }

    /** A message of the failed transfer arrives late, and starts the election of the successor. */
    @Test
    void K17_leaderAfterALateTransferWaitsForTheLeaseOfTheOneBetween() {
        for (long seed = 0; seed < SEEDS; seed++) {
            var play =
                    DeposedLeader.playAfterFailedTransfer(
                            seed, LeaseFault.NONE, DeposedLeader::cutOff);
            assertThat(play.lateAnswers).as("seed %d", seed).containsOnly(-1L);
        }
        assertThat(
                        returnsOldValue(seed ->
                                DeposedLeader.playAfterFailedTransfer(
                                        seed,
                                        LeaseFault.IGNORES_LEADERS_BETWEEN,
                                        DeposedLeader::cutOff)))
                .isTrue();
    }

    private static boolean returnsOldValue(LeaseFault fault, Cut cut) {
        return returnsOldValue(seed -> DeposedLeader.play(seed, fault, cut));
    }

    private static boolean returnsOldValue(LongFunction<DeposedLeader> play) {
        return LongStream.range(0, SEEDS)
                .mapToObj(play)
                .anyMatch(each -> each.lateAnswers.contains(DeposedLeader.BEFORE));
    }

    @Test
    void K3_deposedLeaderWithoutAProtectionReturnsAnOldValue() {
        assertThat(returnsOldValue(LeaseFault.NO_WAIT, DeposedLeader::cutOff)).isTrue();
        assertThat(
                        returnsOldValue(
                                LeaseFault.IGNORES_TERMS,
                                (cluster, leader) -> cluster.cutLog(leader, RaftGroups.SYSTEM)))
                .isTrue();
        assertThat(returnsOldValue(LeaseFault.STARTS_WITH_ANSWER, DeposedLeader::slowDown))
                .isTrue();
    }
}
