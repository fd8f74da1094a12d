package dev.hedgerow.raft.rpc;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.util.LifeCycle;

/**
 * Corrects states of Apache Ratis 3.3.0 for which it has no public method
 * (docs/internals/replication.md).
 */
final class RatisInternals {
    private static final String PACKAGE = "org.apache.ratis.server.";
    static final String UNSUPPORTED = "This version of Apache Ratis is not supported";
    private static final Method CATCH_UP = find("impl.FollowerInfoImpl", "catchUp");
    private static final Method START_AS_PEER =
            find("impl.RaftServerImpl", "startAsPeer", RaftPeerRole.class);

    private static final Method ROLE = find("impl.RaftServerImpl", "getRole");
    private static final Method FOLLOWER_STATE = find("impl.RoleInfo", "getFollowerState");
    private static final Field STOPPED = field("impl.FollowerState", "stopped");

    private RatisInternals() {}

    static Field field(String type, String name) {
        try {
            Field field = Class.forName(PACKAGE + type).getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(UNSUPPORTED, e);
        }
    }

    static Method find(String type, String name, Class<?>... parameters) {
        try {
            Method method = Class.forName(PACKAGE + type).getDeclaredMethod(name, parameters);
            method.setAccessible(true);
            return method;
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(UNSUPPORTED, e);
        }
    }

    private static void call(Method method, Object target, Object... arguments) {
        try {
            method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(UNSUPPORTED, e);
        }
    }

    /**
     * Ends the bootstrap of a learner when it becomes a member. Has to be called when Ratis appends
     * a configuration, so that no other addition is in progress.
     *
     * <p>Ratis ends it only for a server that is added as a voter. Any other server stays in its
     * bootstrap for the rest of the term, also after its promotion. The next addition then waits
     * for all of these servers, and fails if one is down. After this failure, the leader sends
     * entries to none of them.
     */
    static void endBootstrap(
            RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
        if (leader.isFollowerBootstrapping(follower)
                && server.getRaftConf()
                                .getPeer(
                                        follower.getId(),
                                        RaftPeerRole.FOLLOWER,
                                        RaftPeerRole.LISTENER)
                        != null) {
            call(CATCH_UP, follower);
        }
    }

    /**
     * Lets a server vote that has started in the middle of its promotion. Ratis waits for a leader
     * then, although no leader can be elected without this vote. Has to be called after the start
     * of the group, and before its first request.
     */
    static void startNewVoter(RaftServer.Division server) {
        if (server.getInfo().getLifeCycleState() == LifeCycle.State.STARTING
                && server.getRaftConf().getPeer(server.getId(), RaftPeerRole.FOLLOWER) != null) {
            call(START_AS_PEER, server, RaftPeerRole.FOLLOWER);
        }
    }

    /**
     * Lets the promotion of a learner go on while the thread of its election timer still runs. Has
     * to be called when Ratis takes over a configuration.
     *
     * <p>Ratis holds the lock of the server while it waits for the end of this thread, and the
     * thread needs the same lock at each timeout. A timer that was stopped starts no election, so
     * the wait is not necessary.
     */
    static void detachElectionTimer(RaftServer.Division server) {
        if (!server.getInfo().isListener()) {
            return;
        }
        try {
            var timer = (Optional<?>) FOLLOWER_STATE.invoke(ROLE.invoke(server));
            if (timer.isPresent()) {
                ((CompletableFuture<?>) STOPPED.get(timer.get())).complete(null);
            }
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(UNSUPPORTED, e);
        }
    }
}
