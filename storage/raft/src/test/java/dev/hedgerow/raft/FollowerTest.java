package dev.hedgerow.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.raft.rpc.PeerRpcType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One server of a group of three. The test sends the requests of the two others. */
@SystemTier
final class FollowerTest {

    private static final int LEADER = 1;
    private static final int CANDIDATE = 2;

    private final Map<String, PeerTransport.Handler> handlers = new HashMap<>();
    private final List<Throwable> failures = new ArrayList<>();

    @TempDir private Path folder;

    private static RaftRpcRequestProto.Builder header(TestCluster cluster, int sender) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(TestCluster.member(sender).value()))
                .setReplyId(ByteString.copyFromUtf8(TestCluster.member(0).value()))
                .setRaftGroupId(
                        RaftGroupIdProto.newBuilder()
                                .setId(cluster.ratis(0).group().toByteString()));
    }

    /** Starts the server. Its handlers run on the thread of the caller. */
    private void start(TestCluster cluster) throws IOException {
        cluster.foundWithOneRunning(3);
        serve(cluster);
        var _ = append(cluster, 0, 2);
    }

    private void serve(TestCluster cluster) throws IOException {
        var direct =
                new PeerTransport() {
                    @Override
                    public void serve(String service, Handler handler) {
                        handlers.put(service, handler);
                    }

                    @Override
                    public byte[] request(
                            InstanceId member, String service, byte[] request, Duration timeout) {
                        throw new AssertionError("a follower sends no request");
                    }
                };
        var context =
                new PeerRpcType.Context(
                        direct,
                        0,
                        cluster.environment,
                        _ -> {},
                        () -> !failures.isEmpty(),
                        failures::add,
                        request ->
                                cluster.ratis(0)
                                        .mark()
                                        .checkRequest(request, cluster.ratis(0).division()));
        ServerFactory.cast(new PeerRpcType().newFactory(context.parameters()))
                .newRaftServerRpc(cluster.ratis(0).server())
                .start();
    }

    private byte[] send(String service, int sender, MessageLite request) {
        return Objects.requireNonNull(handlers.get(service))
                .answer(TestCluster.member(sender), request.toByteArray());
    }

    /** Appends an entry of this term after an entry of term 2. */
    private byte[] append(TestCluster cluster, long index, long term) {
        var entry =
                LogEntryProto.newBuilder()
                        .setTerm(term)
                        .setIndex(index)
                        .setStateMachineLogEntry(
                                StateMachineLogEntryProto.newBuilder()
                                        .setClientId(ClientId.randomId().toByteString()));
        return append(cluster, entry.build());
    }

    /** Appends a configuration in which this server is a learner or a voter. */
    private void appendMembers(TestCluster cluster, long index, RaftPeerRole role) {
        var members = RaftConfigurationProto.newBuilder();
        for (RaftPeer peer : cluster.ratis(0).division().getGroup().getPeers()) {
            boolean isLearner =
                    role == RaftPeerRole.LISTENER
                            && peer.getId().equals(cluster.ratis(0).server().getId());
            if (isLearner) {
                members.addListeners(peer.getRaftPeerProto().toBuilder().setStartupRole(role));
            } else {
                members.addPeers(
                        peer.getRaftPeerProto().toBuilder().setStartupRole(RaftPeerRole.FOLLOWER));
            }
        }
        var _ =
                append(
                        cluster,
                        LogEntryProto.newBuilder()
                                .setTerm(2)
                                .setIndex(index)
                                .setConfigurationEntry(members)
                                .build());
    }

    private byte[] append(TestCluster cluster, LogEntryProto entry) {
        long index = entry.getIndex();
        var request =
                AppendEntriesRequestProto.newBuilder()
                        .setServerRequest(header(cluster, LEADER))
                        .setLeaderTerm(2)
                        .setLeaderCommit(-1)
                        .addEntries(entry);
        if (index > 0) {
            request.setPreviousLog(TermIndexProto.newBuilder().setTerm(2).setIndex(index - 1));
        }
        return send("raft-append", LEADER, request.build());
    }

    private interface Vote {
        boolean isGranted(RequestVoteRequestProto request) throws IOException;
    }

    /**
     * Asks for a vote for a candidate with one entry, while the follower appends the second one.
     * The follower acknowledges this entry.
     */
    private boolean votesDuringAnAppend(TestCluster cluster, Vote vote) throws IOException {
        var request =
                RequestVoteRequestProto.newBuilder()
                        .setServerRequest(header(cluster, CANDIDATE))
                        .setCandidateTerm(3)
                        .setCandidateLastEntry(TermIndexProto.newBuilder().setTerm(2).setIndex(0));
        var reply = new CompletableFuture<byte[]>();
        boolean isGranted;
        try (var _ = ((RaftLogBase) cluster.ratis(0).division().getRaftLog()).readLock()) {
            Thread thread =
                    cluster.environment
                            .threads()
                            .startDedicated("append", () -> reply.complete(append(cluster, 1, 2)));
            // until the entry has passed the check of its term, and waits for the log
            while (Stream.of(thread.getStackTrace())
                    .noneMatch(frame -> frame.getMethodName().equals("appendImpl"))) {
                assertThat(thread.isAlive()).isTrue();
            }
            isGranted = vote.isGranted(request.build());
        }
        assertThat(AppendEntriesReplyProto.parseFrom(reply.join()).getResult())
                .isEqualTo(AppendResult.SUCCESS);
        return isGranted;
    }

    /** With both, the leader commits an entry that its successor does not have. */
    @Test
    void K12_followerDoesNotAcknowledgeAnEntryAndVoteForACandidateWithoutIt() throws IOException {
        try (var cluster = new TestCluster(folder)) {
            start(cluster);
            Vote vote =
                    request -> {
                        try {
                            return RequestVoteReplyProto.parseFrom(
                                            send("raft-vote", CANDIDATE, request))
                                    .getServerReply()
                                    .getSuccess();
                        } catch (HedgerowException e) {
                            assertThat(e).hasMessageContaining("is still writing");
                            return false;
                        }
                    };

            assertThat(votesDuringAnAppend(cluster, vote)).isFalse();
        }
    }

    /** If a later version of Ratis fails this test, votes need not wait for appends any more. */
    @Test
    void K12_ratisAloneAcknowledgesAnEntryAndVotesForACandidateWithoutIt() throws IOException {
        try (var cluster = new TestCluster(folder)) {
            start(cluster);
            Vote vote =
                    request ->
                            cluster.ratis(0)
                                    .server()
                                    .requestVote(request)
                                    .getServerReply()
                                    .getSuccess();

            assertThat(votesDuringAnAppend(cluster, vote)).isTrue();
        }
    }

    @Test
    void learnerIsPromotedWhileItsElectionTimerExpires() throws IOException {
        try (var cluster = new TestCluster(folder)) {
            start(cluster);
            appendMembers(cluster, 1, RaftPeerRole.LISTENER);
            cluster.close(0);
            cluster.open(0);
            serve(cluster);
            RaftServer.Division member = cluster.ratis(0).division();
            assertThat(member.getInfo().isListener()).isTrue();
            Thread timer =
                    Thread.getAllStackTraces().keySet().stream()
                            .filter(thread ->
                                    thread.getName()
                                            .equals(member.getMemberId() + "-FollowerState"))
                            .findFirst()
                            .orElseThrow();

            // Ratis holds this lock while it appends
            synchronized (member) {
                while (timer.getState() != Thread.State.BLOCKED) {
                    assertThat(timer.isAlive()).isTrue();
                    cluster.environment.clock().sleep(Duration.ofMillis(5));
                }
                appendMembers(cluster, 2, RaftPeerRole.FOLLOWER);
            }

            assertThat(member.getInfo().isListener()).isFalse();
        }
    }

    @Test
    void failedLogIsReportedAndAcknowledgesNothing() throws IOException {
        try (var cluster = new TestCluster(folder)) {
            start(cluster);

            assertThatThrownBy(() -> append(cluster, 1, 1)).hasMessageContaining("last term");
            assertThat(failures).hasSize(1);
            assertThatThrownBy(() -> append(cluster, 0, 2)).hasMessageContaining("has failed");
        }
    }

    @Test
    void logThatRatisClosesByItselfIsReported() {
        try (var cluster = new TestCluster(folder)) {
            cluster.foundWithOneRunning(3);
            cluster.close(0);
            assertThat(cluster.failure(0)).isEmpty();

            cluster.open(0);
            cluster.ratis(0).division().close();
            assertThat(cluster.failure(0).orElseThrow()).hasMessageContaining("log has stopped");
        }
    }

    @Test
    void pauseOfTheProcessDoesNotCloseTheLog() {
        try (var cluster = new TestCluster(folder)) {
            cluster.foundWithOneRunning(3);

            assertThat(
                            RaftServerConfigKeys.closeThreshold(
                                            cluster.ratis(0).server().getProperties())
                                    .toLong(TimeUnit.DAYS))
                    .isGreaterThan(365);
        }
    }

    private static AppendEntriesRequestProto.Builder request(TestCluster cluster, long term) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header(cluster, LEADER))
                .setLeaderTerm(term);
    }

    @Test
    void committedEntryIsNotOverwrittenAfterARestart() throws IOException {
        try (var cluster = new TestCluster(folder)) {
            start(cluster);
            var _ = append(cluster, 1, 2);
            cluster.ratis(0).mark().raise(1);
            cluster.close(0);
            cluster.open(0);
            serve(cluster);
            var conflict =
                    request(cluster, 3)
                            .setPreviousLog(TermIndexProto.newBuilder().setTerm(2).setIndex(0))
                            .addEntries(
                                    LogEntryProto.newBuilder()
                                            .setTerm(3)
                                            .setIndex(1)
                                            .setMetadataEntry(MetadataProto.getDefaultInstance()));

            assertThatThrownBy(() -> send("raft-append", LEADER, conflict.build()))
                    .hasMessageContaining("would overwrite the committed entry 1");
            assertThat(failures).hasSize(1);
            assertThat(cluster.ratis(0).division().getRaftLog().getTermIndex(1).getTerm())
                    .isEqualTo(2);
        }
    }

    @Test
    void followerStopsForGoodIfTheLeaderKnowsALaterStateOfIt() throws IOException {
        try (var cluster = new TestCluster(folder)) {
            start(cluster);
            var self =
                    RaftPeerProto.newBuilder()
                            .setId(cluster.ratis(0).server().getId().toByteString());
            var heartbeat =
                    request(cluster, 2)
                            .addCommitInfos(
                                    CommitInfoProto.newBuilder().setServer(self).setCommitIndex(7));

            assertThatThrownBy(() -> send("raft-heartbeat", LEADER, heartbeat.build()))
                    .hasMessageContaining("had committed entry 7");
            assertThat(failures).hasSize(1);
            cluster.close(0);
            assertThatThrownBy(() -> cluster.open(0)).hasMessageContaining("had committed entry 7");
            cluster.ratis(0).close();
        }
    }
}
