package dev.hedgerow.raft.rpc;

import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.kernel.Environment;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/**
 * Makes Ratis use a {@link PeerTransport}. Ratis creates this class from its name, so everything
 * else arrives in the parameters.
 */
public final class PeerRpcType implements RpcType {
    private static final String CONTEXT = "hedgerow.rpc";

    /**
     * What the messages of one server need.
     *
     * @param port on which the transport listens
     * @param learned gets each member with its address, also one that is not yet in the log
     * @param hasFailed whether a write to the log of this server has failed
     * @param failed called if the log of this server has refused entries that it should accept
     * @param verify checks a request of the leader, and throws if this server must not follow it
     */
    public record Context(
            PeerTransport transport,
            int port,
            Environment environment,
            Consumer<RaftPeer> learned,
            BooleanSupplier hasFailed,
            Consumer<Throwable> failed,
            Consumer<AppendEntriesRequestProto> verify) {
        /** The parameters for the server of Ratis. */
        public Parameters parameters() {
            var parameters = new Parameters();
            parameters.put(CONTEXT, this, Context.class);
            return parameters;
        }
    }

    @Override
    public String name() {
        return getClass().getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        Context context = parameters.getNonNull(CONTEXT, Context.class);
        return new ServerFactory() {
            @Override
            public RpcType getRpcType() {
                return PeerRpcType.this;
            }

            @Override
            public RaftServerRpc newRaftServerRpc(RaftServer server) {
                return new PeerRpc(server, context);
            }

            @Override
            public LogAppender newLogAppender(
                    RaftServer.Division server, LeaderState state, FollowerInfo follower) {
                return new PeerLogAppender(server, state, follower, context.environment());
            }
        };
    }
}
