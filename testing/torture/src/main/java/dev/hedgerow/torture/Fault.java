package dev.hedgerow.torture;

/** What happens to a cluster. */
public enum Fault {
    /** SIGSTOP of a server, then SIGCONT. The process does not know that time has passed. */
    STOP(false),
    /**
     * SIGSTOP of the leader while clients go on sending it reads. After its successor has written,
     * it continues, and no other server reaches it until it has answered or refused them.
     */
    STOP_LEADER(false),
    /** SIGKILL of a server, then a start. */
    KILL(false),
    /** SIGKILL of two servers, so that no majority is left. */
    KILL_TWO(false),
    /** Another server becomes the leader as planned. */
    TRANSFER(false),

    /**
     * The graphs and parts of the tables move between three Raft groups. Without it, the cluster
     * has one group.
     */
    MOVE(false),
    /** A server is removed and goes on for some time, and a new one joins. */
    REPLACE(false),

    /** SIGKILL of a server. A new one joins while it is down, and then it is removed. */
    REPLACE_LOST(false),

    /**
     * A server is stopped or killed while the others write more than their logs keep. It then has
     * to copy the store.
     */
    FALL_BEHIND(false),
    /** SIGKILL of a server, then a start with monotonic clocks that show another time. */
    SHIFT_CLOCKS(true),
    /** The wall clock of a running server jumps forward and back. It needs libfaketime. */
    JUMP_CLOCK(false),
    /**
     * SIGKILL of all servers. Two start again, one of them with a wall clock that is weeks off, and
     * the time of their commits must stay right. It needs libfaketime.
     */
    WRONG_CLOCK_AT_START(false),
    /** The syncs of a server hang. The others must write within 10 s. It needs a C compiler. */
    HANG_DISK(false),
    /** A server and the others lose all packets to each other. */
    ISOLATE(true),
    /** No server reaches another one. */
    ISOLATE_ALL(true),
    /** A server receives packets of the others, and they receive none of it. */
    LOSE_SENT(true),
    /** The others receive packets of a server, and it receives none of them. */
    LOSE_RECEIVED(true),
    /** Two servers reach only the third one. */
    BRIDGE(true),
    /** One server has no room on its disk. */
    FILL_DISK(true);

    private final boolean needsRoot;

    Fault(boolean needsRoot) {
        this.needsRoot = needsRoot;
    }

    /** Whether it needs Linux and root. */
    public boolean needsRoot() {
        return needsRoot;
    }
}
