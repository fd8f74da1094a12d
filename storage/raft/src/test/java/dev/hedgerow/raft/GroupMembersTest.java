package dev.hedgerow.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Tuple;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@SystemTier
class GroupMembersTest {
    private static final Subspace ROWS = new Subspace(100, "rows");

    @TempDir private Path folder;

    private static void write(TestCluster cluster, int member, long number) {
        Store store = cluster.store(member);
        cluster.ready(store).close();
        store.transact(
                        TestCluster.PATIENT,
                        tx -> {
                            tx.put(ROWS.key(number), Tuple.of(number));
                            return number;
                        })
                .committed();
    }

    private static boolean has(TestCluster cluster, int member, long number) {
        try (var now = cluster.ready(cluster.store(member))) {
            return now.get(ROWS.key(number)).isPresent();
        }
    }

    private static List<Boolean> votes(TestCluster cluster) {
        return cluster.leader().members().all().stream().map(GroupMember::isVoter).toList();
    }

    @Test
    void groupGrowsFromOneMemberToThreeAndSurvivesTheFirstOne() {
        try (var cluster = new TestCluster(folder)) {
            cluster.found(1);
            write(cluster, 0, 1);
            cluster.join(1, 0);
            // two voters would stop when either of them stops
            assertThat(votes(cluster)).containsExactly(true, false);
            write(cluster, 1, 2);
            cluster.join(2, 1);
            assertThat(votes(cluster)).containsExactly(true, true, true);
            write(cluster, 2, 3);
            cluster.close(0);
            write(cluster, 1, 4);
            for (long row = 1; row <= 4; row++) {
                assertThat(has(cluster, 2, row)).isTrue();
            }
            cluster.open(0);
            assertThat(has(cluster, 0, 4)).isTrue();
        }
    }

    @Test
    @LongTier
    void memberJoinsWhileAMemberIsDownThatTheSameLeaderHasAdded() {
        try (var cluster = new TestCluster(folder)) {
            cluster.found(1);
            write(cluster, 0, 1);
            cluster.join(1, 0);
            cluster.join(2, 0);
            cluster.close(2);

            cluster.join(3, 0);
            write(cluster, 3, 2);
            cluster.open(2);

            assertThat(votes(cluster)).containsExactly(true, true, true, false);
            assertThat(has(cluster, 2, 2)).isTrue();
        }
    }

    @Test
    @Timeout(60)
    void learnerThatIsDownGetsNoVote() {
        try (var cluster = new TestCluster(folder)) {
            cluster.found(1);
            write(cluster, 0, 1);
            cluster.join(1, 0);
            cluster.close(1);

            cluster.join(2, 0);

            assertThat(votes(cluster)).containsExactly(true, false, false);
            write(cluster, 2, 2);
        }
    }

    @Test
    @Timeout(120)
    @LongTier
    void learnersGetNoVoteWhileAVoterIsDown() {
        try (var cluster = new TestCluster(folder)) {
            cluster.found(1);
            write(cluster, 0, 1);
            for (int member = 1; member <= 3; member++) {
                cluster.join(member, 0);
            }
            cluster.close(2);
            while (cluster.leader().members().all().get(2).silence().orElseThrow().toSeconds()
                    < 2) {
                cluster.environment.clock().sleep(Duration.ofMillis(20));
            }

            cluster.join(4, 0);

            assertThat(votes(cluster)).containsExactly(true, true, true, false, false);
            cluster.open(2);
            while (votes(cluster).contains(false)) {
                cluster.leader().members().promoteLearners();
            }
        }
    }

    /** Gives a stopped server a configuration that is newer than its log. */
    private static void storeMembers(
            TestCluster cluster, int member, UnaryOperator<RaftConfigurationProto.Builder> edit)
            throws IOException {
        var file = new ConfigurationFile(cluster.log(member).resolve(cluster.group().toString()));
        var entry = LogEntryProto.parseFrom(file.read()).toBuilder().setIndex(1_000);
        entry.setConfigurationEntry(edit.apply(entry.getConfigurationEntry().toBuilder()));
        file.install(entry.build().toByteArray(), TestCluster.member(member));
    }

    @Test
    @LongTier
    void memberThatStartsInTheMiddleOfItsPromotionVotes() throws IOException {
        try (var cluster = new TestCluster(folder)) {
            cluster.found(2);
            write(cluster, 1, 1);
            cluster.close(0);
            cluster.close(1);
            storeMembers(
                    cluster,
                    1,
                    members ->
                            members.addOldPeers(
                                    RaftPeerProto.newBuilder()
                                            .setId(
                                                    ByteString.copyFromUtf8(
                                                            TestCluster.member(0).value()))
                                            .setStartupRole(RaftPeerRole.FOLLOWER)));

            cluster.open(0);
            cluster.open(1);

            assertThat(has(cluster, 0, 1)).isTrue();
        }
    }

    @Test
    void copiedMembersStayWhenOlderEntriesArrive() throws IOException {
        try (var cluster = new TestCluster(folder)) {
            cluster.found(1);
            write(cluster, 0, 1);
            cluster.join(1, 0);
            cluster.join(2, 0);
            write(cluster, 2, 2);
            Path copy = folder.resolve("copy");
            cluster.store(0).backup(copy);
            cluster.close(2);
            cluster.replaceStore(2, copy);
            storeMembers(cluster, 2, members -> members);

            cluster.open(2, false);
            write(cluster, 0, 3);

            assertThat(has(cluster, 2, 3)).isTrue();
            assertThat(cluster.ratis(2).members().all()).hasSize(3).allMatch(GroupMember::isVoter);
        }
    }

    @Test
    void removalIsRefusedIfTheRestIsNoMajority() {
        try (var cluster = new TestCluster(folder)) {
            cluster.found(3);
            write(cluster, 0, 1);
            RatisLog leader = cluster.leader();
            List<GroupMember> others =
                    leader.members().all().stream().filter(each -> !each.isLeader()).toList();
            int stopped = number(others.getFirst());
            cluster.close(stopped);
            InstanceId stoppedMember = others.getFirst().member();
            Predicate<InstanceId> isRunning = member -> !member.equals(stoppedMember);
            assertThatThrownBy(() -> leader.members().remove(others.getLast().member(), isRunning))
                    .isInstanceOfSatisfying(
                            HedgerowException.class,
                            e -> assertThat(e.failure()).isEqualTo(Failure.WRONG_STATE));
            leader.members().remove(stoppedMember, isRunning);
            assertThat(leader.members().all()).hasSize(2);
            write(cluster, number(others.getLast()), 2);
        }
    }

    @Test
    @LongTier
    void memberThatRunsAndDoesNotFollowCountsForNoMajority() {
        try (var cluster = new TestCluster(folder)) {
            cluster.found(3);
            write(cluster, 0, 1);
            RatisLog leader = cluster.leader();
            List<GroupMember> others =
                    leader.members().all().stream().filter(each -> !each.isLeader()).toList();
            int stuck = number(others.getFirst());
            cluster.ratis(stuck)
                    .transport()
                    .serve(
                            "raft-append",
                            (_, _) -> {
                                throw HedgerowException.of(
                                        Failure.UNAVAILABLE, "The disk does not answer");
                            });
            write(cluster, number(others.getLast()), 2);
            assertThatThrownBy(() -> leader.members().remove(others.getLast().member(), _ -> true))
                    .isInstanceOfSatisfying(
                            HedgerowException.class,
                            e -> assertThat(e.failure()).isEqualTo(Failure.WRONG_STATE));

            cluster.close(stuck);
            cluster.open(stuck);
            assertThat(has(cluster, stuck, 2)).isTrue();
        }
    }

    private static int number(GroupMember member) {
        return Integer.parseInt(member.member().value().substring(3));
    }

    @Test
    void leadershipMovesToAnotherMember() {
        try (var cluster = new TestCluster(folder)) {
            cluster.found(3);
            write(cluster, 0, 1);
            GroupMember next =
                    cluster.leader().members().all().stream()
                            .filter(each -> !each.isLeader())
                            .findFirst()
                            .orElseThrow();
            cluster.leader().members().transfer(next.member());
            assertThat(cluster.leader().membership().self()).isEqualTo(next.member());
            write(cluster, number(next), 2);
        }
    }

    @Test
    void leadershipMovesToAMemberThatHasJustStarted() {
        try (var cluster = new TestCluster(folder)) {
            cluster.foundWithOneRunning(3);
            cluster.open(1);
            write(cluster, 0, 1);
            GroupMembers members = cluster.leader().members();
            InstanceId late = members.all().getLast().member();
            cluster.open(2);
            members.transfer(late);
            assertThat(cluster.leader().membership().self()).isEqualTo(late);
        }
    }
}
