package dev.hedgerow.store.cluster;

import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.consensus.ReplicatedLog;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.commit.StoreClock;
import dev.hedgerow.store.range.SystemKeys;
import dev.hedgerow.store.replica.Replica;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The groups that this server takes part in. It opens a new one when it has applied its creation.
 */
public final class GroupClients {
    private static final Duration PAUSE = Duration.ofMillis(5);

    private final Storage storage;
    private final Replica replica;
    private final RaftGroups groups;
    private final StoreClock time;
    private final Environment machine;
    private final Environment environment;
    private final List<GroupClient> clients = new CopyOnWriteArrayList<>();

    /** The number of groups that are open, or that a thread will open. */
    private final AtomicInteger known = new AtomicInteger(1);

    private final CompletableFuture<Boolean> second = new CompletableFuture<>();
    private final ReentrantLock lock = new ReentrantLock();
    private volatile boolean isClosed;

    GroupClients(
            Storage storage,
            Replica replica,
            RaftGroups groups,
            StoreClock time,
            Environment machine) {
        this.storage = storage;
        this.replica = replica;
        this.groups = groups;
        this.time = time;
        this.machine = machine;
        environment = machine.withTime(time);
        clients.add(client(RaftGroups.SYSTEM, groups.system()));
    }

    private GroupClient client(int group, ReplicatedLog log) {
        var context = new GroupContext(group, log, replica, () -> system().leader(), time, machine);
        return new GroupClient(
                storage, context, groups.transport().ofGroup(group), this::checkForNewGroups);
    }

    /**
     * @param whenSeveral called once, as soon as a second group is open
     */
    void start(Runnable whenSeveral) {
        var _ = second.thenRun(whenSeveral);
        system().start();
        checkForNewGroups();
    }

    private void checkForNewGroups() {
        int count = replica.state().groups();
        if (count > known.getAndAccumulate(count, Math::max)) {
            environment.threads().startDedicated("store-groups", this::openNewGroups);
        }
    }

    private void openNewGroups() {
        lock.lock();
        try {
            for (int group = clients.size(); !isClosed && group < known.get(); group++) {
                byte[] configuration =
                        replica.latest(RaftGroups.SYSTEM, SystemKeys.group(group)).orElseThrow();
                GroupClient client = client(group, groups.open(group, configuration));
                client.start();
                clients.add(client);
                second.complete(true);
            }
        } finally {
            lock.unlock();
        }
    }

    public GroupClient system() {
        return clients.getFirst();
    }

    /** A group, if it is open already. */
    public Optional<GroupClient> find(int group) {
        return group < clients.size() ? Optional.of(clients.get(group)) : Optional.empty();
    }

    /** Waits until a group is open, or throws NOT_READY. */
    public GroupClient get(int group, Deadline deadline) {
        while (group >= clients.size()) {
            if (isClosed || deadline.passed(environment.clock())) {
                throw HedgerowException.of(
                        Failure.NOT_READY,
                        "This server has not opened the log of group %d; try again, or ask another server"
                                .formatted(group));
            }
            environment.clock().sleep(PAUSE);
        }
        return clients.get(group);
    }

    public boolean isClosed() {
        return isClosed;
    }

    void close() {
        lock.lock();
        try {
            isClosed = true;
            List.copyOf(clients).reversed().forEach(GroupClient::close);
        } finally {
            lock.unlock();
        }
    }
}
