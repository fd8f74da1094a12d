package dev.hedgerow.raft.rpc;

import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/**
 * Sends and answers the four requests of Raft.
 *
 * <p>Ratis 3.3.0 checks the term of entries under its lock, and appends them after it has released
 * the lock. A vote in between would elect a candidate without entries that this server then
 * acknowledges. A repeated request would find its entries in memory and acknowledge them before
 * their sync. Therefore this class answers one request at a time, except for heartbeats of the
 * current term.
 */
final class PeerRpc implements RaftServerRpc {
    private static final String VOTE = "raft-vote";
    private static final String APPEND = "raft-append";
    private static final String HEARTBEAT = "raft-heartbeat";
    private static final String SNAPSHOT = "raft-snapshot";
    private static final String ELECTION = "raft-election";

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** Entries also need a transfer and a sync. */
    private static final Duration ENTRIES_TIMEOUT = Duration.ofSeconds(3);

    private final RaftServer server;
    private final PeerRpcType.Context context;
    private final List<RaftServer.Division> started = new CopyOnWriteArrayList<>();
    private final ReentrantLock turn = new ReentrantLock();

    private interface Call {
        MessageLite answer(byte[] request) throws IOException;
    }

    PeerRpc(RaftServer server, PeerRpcType.Context context) {
        this.server = server;
        this.context = context;
    }

    @Override
    public void start() throws IOException {
        for (RaftGroupId group : server.getGroupIds()) {
            RaftServer.Division division = server.getDivision(group);
            RatisInternals.startNewVoter(division);
            started.add(division);
        }
        serve(VOTE, alone(in -> server.requestVote(RequestVoteRequestProto.parseFrom(in))));
        serve(APPEND, alone(this::append));
        serve(HEARTBEAT, this::heartbeat);
        serve(
                SNAPSHOT,
                alone(in -> server.installSnapshot(InstallSnapshotRequestProto.parseFrom(in))));
        serve(
                ELECTION,
                alone(in ->
                        server.startLeaderElection(StartLeaderElectionRequestProto.parseFrom(in))));
    }

    private void serve(String service, Call call) {
        PeerTransport.Handler handler =
                (_, request) -> {
                    try {
                        return call.answer(request).toByteArray();
                    } catch (IOException e) {
                        throw HedgerowException.causedBy(
                                e, Failure.UNAVAILABLE, String.valueOf(e.getMessage()));
                    }
                };
        context.transport().serve(service, handler);
    }

    private Call alone(Call call) {
        return request -> {
            try {
                if (!turn.tryLock(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                    throw new IOException(
                            "The member %s is still writing to its disk; check that disk if this persists"
                                    .formatted(server.getId()));
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("The request was interrupted", e);
            }
            try {
                return call.answer(request);
            } finally {
                turn.unlock();
            }
        };
    }

    private MessageLite append(byte[] message) throws IOException {
        if (context.hasFailed().getAsBoolean()) {
            // the entries of the failed write are still in memory, and Ratis would acknowledge them
            throw new IOException(
                    "The Raft log of the member %s has failed; see that member's server log"
                            .formatted(server.getId()));
        }
        try {
            return appendVerified(AppendEntriesRequestProto.parseFrom(message));
        } catch (IOException e) {
            if (e.getCause() instanceof IllegalStateException cause) {
                context.failed().accept(cause);
            }
            throw e;
        }
    }

    private RaftServer.Division division(AppendEntriesRequestProto request) throws IOException {
        return server.getDivision(
                RaftGroupId.valueOf(request.getServerRequest().getRaftGroupId().getId()));
    }

    private MessageLite appendVerified(AppendEntriesRequestProto request) throws IOException {
        RaftLog log = division(request).getRaftLog();
        try {
            context.verify().accept(request);
        } catch (HedgerowException e) {
            context.failed().accept(e);
            throw new IOException(e.getMessage(), e);
        }
        AppendEntriesReplyProto reply = server.appendEntries(request);
        // the leader takes this index as durable here, so it must not include unsynced entries
        long committed = log.getLastCommittedIndex();
        return reply.getFollowerCommit() <= committed
                ? reply
                : reply.toBuilder().setFollowerCommit(committed).build();
    }

    private MessageLite heartbeat(byte[] message) throws IOException {
        var request = AppendEntriesRequestProto.parseFrom(message);

        return request.getLeaderTerm() == division(request).getInfo().getCurrentTerm()
                ? appendVerified(request)
                : alone(this::append).answer(message);
    }

    private byte[] send(
            String service, RaftRpcRequestProto header, MessageLite request, Duration timeout)
            throws IOException {
        var member = new InstanceId(header.getReplyId().toStringUtf8());
        try {
            return context.transport().request(member, service, request.toByteArray(), timeout);
        } catch (HedgerowException e) {
            if (e.failure() == Failure.WRONG_STATE) {
                // the other server refuses this one, because it was removed
                context.failed().accept(e);
            }
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        return RequestVoteReplyProto.parseFrom(
                send(VOTE, request.getServerRequest(), request, TIMEOUT));
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request)
            throws IOException {
        RaftRpcRequestProto header = request.getServerRequest();
        return AppendEntriesReplyProto.parseFrom(
                request.getEntriesCount() == 0
                        ? send(HEARTBEAT, header, request, TIMEOUT)
                        : send(APPEND, header, request, ENTRIES_TIMEOUT));
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request)
            throws IOException {
        return InstallSnapshotReplyProto.parseFrom(
                send(SNAPSHOT, request.getServerRequest(), request, TIMEOUT));
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(
            StartLeaderElectionRequestProto request) throws IOException {
        return StartLeaderElectionReplyProto.parseFrom(
                send(ELECTION, request.getServerRequest(), request, TIMEOUT));
    }

    @Override
    public RpcType getRpcType() {
        return server.getFactory().getRpcType();
    }

    @Override
    public InetSocketAddress getInetSocketAddress() {
        return new InetSocketAddress(context.port());
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {
        peers.forEach(context.learned());
        started.forEach(RatisInternals::detachElectionTimer);
    }

    @Override
    public void handleException(RaftPeerId peer, Exception failure, boolean reconnect) {
        // the transport replaces its connections itself
    }

    @Override
    public void close() {
        // the owner of the transport closes it
    }
}
