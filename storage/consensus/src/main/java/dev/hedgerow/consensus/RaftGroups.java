package dev.hedgerow.consensus;

/**
 * The Raft groups of a cluster, seen by one server. They have consecutive numbers, and every server
 * has a replica of each.
 */
public interface RaftGroups {
    /** The first group. It exists from the start, and its log records the others. */
    int SYSTEM = 0;

    /** The maximum number of groups. Each one costs threads, pings and syncs on every server. */
    int GROUPS_MAX = 8;

    /** The log of the system group. The caller starts and closes it. */
    ReplicatedLog system();

    /** The first configuration for a new group: the present voters of the system group. */
    byte[] configuration();

    /**
     * Opens the log of another group, once in each process. The caller starts and closes it.
     *
     * @param configuration from {@link #configuration}; the same on all servers and at each start
     */
    ReplicatedLog open(int group, byte[] configuration);

    /** Requests between the servers. */
    PeerTransport transport();

    /** Whether this server holds a copy of its store for another one. */
    default boolean hasCopies() {
        return false;
    }
}
