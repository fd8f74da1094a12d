package dev.hedgerow.raft.rpc;

import java.lang.reflect.Method;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;

/**
 * Ends the bootstrap of a learner when it becomes a member.
 *
 * <p>Ratis 3.3.0 ends it only for a node that is added as a voter. Any other node stays in its
 * bootstrap for the rest of the term, also after its promotion. The next addition then waits for
 * all of these nodes, and fails if one is down. After this failure, the leader sends entries to
 * none of them. Ratis has no public method for this state.
 */
final class FollowerBootstrap {
    private static final Method CATCH_UP = find();

    private FollowerBootstrap() {}

    private static Method find() {
        try {
            Method method =
                    Class.forName("org.apache.ratis.server.impl.FollowerInfoImpl")
                            .getDeclaredMethod("catchUp");
            method.setAccessible(true);
            return method;
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("This version of Apache Ratis is not supported", e);
        }
    }

    /**
     * Has to be called when Ratis appends a configuration, so that no other addition is in
     * progress.
     */
    static void endIfMember(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
        if (leader.isFollowerBootstrapping(follower)
                && server.getRaftConf()
                                .getPeer(
                                        follower.getId(),
                                        RaftPeerRole.FOLLOWER,
                                        RaftPeerRole.LISTENER)
                        != null) {
            try {
                CATCH_UP.invoke(follower);
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("This version of Apache Ratis is not supported", e);
            }
        }
    }
}
