package dev.hedgerow.cluster;

import dev.hedgerow.cluster.upkeep.Upkeep;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Threads;
import dev.hedgerow.store.ForwardingStore;
import dev.hedgerow.store.Store;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The store of a member, with periodic checks of its groups, its lag and its disk.
 *
 * <p>The server gives up the leadership while the disk of this server is full. The others could
 * write, but only a leader with room accepts writes. Without any room, the server cannot vote
 * either, and ends.
 */
final class MemberChecks extends ForwardingStore {
    private static final System.Logger LOG = System.getLogger(MemberChecks.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** How long this server waits before it asks the other members again. */
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofSeconds(10);

    /** With less free space, the next vote can fail, and the log after it. */
    private static final long ROOM_MIN = 1L << 20;

    private final Path data;
    private final MemberRequests members;
    private final Clock clock;
    private final Consumer<HedgerowException> failed;
    private final ReplicaLag lag;
    private final RemovedMembers removed;
    private final Upkeep upkeep;
    private volatile boolean isClosed;

    /**
     * @param failed called when this server cannot go on
     */
    MemberChecks(
            Store store,
            Path data,
            MemberRequests members,
            RemovedMembers removed,
            Upkeep upkeep,
            Clock clock,
            Consumer<HedgerowException> failed) {
        super(store);
        this.data = data;
        this.members = members;
        this.removed = removed;
        this.upkeep = upkeep;
        this.clock = clock;
        this.failed = failed;
        lag = new ReplicaLag(store, clock);
    }

    /** The free space for the files of a server, in bytes. */
    static long room(Path data) {
        try {
            return Files.getFileStore(data).getUsableSpace();
        } catch (IOException e) {
            throw HedgerowException.ofFile(
                    e, "Cannot determine the free disk space of %s".formatted(data));
        }
    }

    /** Runs the checks until the store is closed. */
    void start(Threads threads) {
        threads.start("cluster-disk", this::checkDisk);
        threads.start("cluster-groups", this::checkGroups);
        threads.start("cluster-lag", this::checkLag);
    }

    /** See {@link Cluster#lag}. */
    Duration lag() {
        return lag.get();
    }

    private void checkLag() {
        while (!isClosed) {
            lag.probe();
            clock.sleep(INTERVAL);
        }
    }

    private void checkGroups() {
        while (!isClosed) {
            members.tryReconcile();
            clock.sleep(INTERVAL);
        }
    }

    private void checkDisk() {
        Deadline pause = clock.deadline(Duration.ZERO);
        while (!isClosed) {
            clock.sleep(INTERVAL);
            try {
                boolean isLast = room(data) < ROOM_MIN;
                if ((isLast || pause.passed(clock)) && !hasRoom() && members.leads()) {
                    pause = clock.deadline(BETWEEN_ATTEMPTS);
                    handOver();
                }
                if (isLast) {
                    failed.accept(
                            HedgerowException.of(
                                    Failure.DISK_FULL,
                                    "There is no space left for %s: free disk space, and start the server again"
                                            .formatted(data)));
                    return;
                }
            } catch (HedgerowException e) {
                LOG.log(Level.WARNING, "The free space of the disk could not be checked", e);
            }
        }
    }

    private void handOver() {
        LOG.log(
                Level.WARNING,
                "The disk of this server is full, so it hands leadership to another member if possible. Free some space");
        members.stepDown();
    }

    @Override
    public Optional<HedgerowException> writeFailure() {
        return members.groups().stall().or(super::writeFailure);
    }

    @Override
    public void close() {
        isClosed = true;
        removed.close();
        upkeep.close();
        super.close();
    }
}
