package dev.hedgerow.store.cluster;

import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.disk.BulkIngest;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.WouldBlockException;
import dev.hedgerow.store.commit.Proposal;
import dev.hedgerow.store.commit.Proposal.Verdict;
import dev.hedgerow.store.commit.StoreClock;
import dev.hedgerow.store.commit.TransactionCoordinator;
import dev.hedgerow.store.group.GroupReads;
import dev.hedgerow.store.group.IntentRecovery;
import dev.hedgerow.store.group.TwoPhaseCommit;
import dev.hedgerow.store.load.LoadRecord;
import dev.hedgerow.store.log.EntryLog.Versioned;
import dev.hedgerow.store.purge.Members;
import dev.hedgerow.store.replica.Replica;
import dev.hedgerow.store.replica.ReplicaState;
import dev.hedgerow.store.version.VersionedReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Transactions on a server of a cluster. The function of a transaction runs on this server, at a
 * timestamp from the leader, and the leaders of its groups decide about it.
 */
public final class ClusterCoordinator implements TransactionCoordinator {
    /** How long some rows of a bulk load wait for a leader. */
    private static final Duration LOAD_MAX = Duration.ofSeconds(30);

    /** A server that has sent no request for this time counts as stopped. */
    private static final Duration SILENCE_MAX = Duration.ofSeconds(15);

    private static final String OWNER_PARTS = " ";

    private final Replica replica;
    private final RaftGroups groups;
    private final GroupClients clients;
    private final GroupClient system;
    private final GroupReads reads;
    private final TwoPhaseCommit commits;
    private final StoreClock time;
    private final Environment environment;
    private final InstanceId self;
    private final String owner;

    /**
     * Takes part in the cluster from now on.
     *
     * @param time follows the clocks of the cluster
     * @param machine with the wall clock of this machine
     */
    public ClusterCoordinator(
            Storage storage,
            Replica replica,
            RaftGroups groups,
            StoreClock time,
            Environment machine) {
        this.replica = replica;
        this.groups = groups;
        this.time = time;

        environment = machine.withTime(time);
        self = groups.system().membership().self();
        owner = self + OWNER_PARTS + Long.toHexString(environment.random().nextLong());
        clients = new GroupClients(storage, replica, groups, time, machine);
        system = clients.system();
        reads = new GroupReads(replica, clients, environment.clock());
        commits = new TwoPhaseCommit(clients, environment);
        replica.readers().useBarriers(reads::barrier);
        clients.start(new IntentRecovery(replica, clients, reads, this::read, environment)::start);
    }

    /** The first configuration for a new group. */
    public byte[] configuration() {
        return groups.configuration();
    }

    public Members members() {
        return new ClusterMembers(groups, clients, replica, environment.clock());
    }

    /** See {@link Store#catchUp}. */
    public void catchUp(Deadline deadline) {
        try (var now = read(deadline)) {
            reads.awaitResolved(now.stamp(), deadline);
        }
    }

    /**
     * Sends the rows of a bulk load through the log instead of writing them to this server only.
     */
    public BulkIngest replicated(BulkIngest files) {
        return new LogIngest(files, this::load);
    }

    private void load(List<Versioned> rows) {
        long bytes = rows.stream().mapToLong(row -> row.value().length).sum();
        var writes = new Proposal.Writes(Map.of(), List.of(), Set.of(), rows, bytes);
        Deadline deadline = environment.clock().deadline(LOAD_MAX);
        while (true) {
            switch (system.propose(Proposal.Reads.NONE, writes, deadline)) {
                case Verdict.Accepted _ -> {
                    return;
                }
                // the leader changed; rows that are written twice are the same rows
                case Verdict.Conflicted _, Verdict.RangeMoved _ -> {}
                case Verdict.Failed(var failure) -> throw failure;
            }
        }
    }

    /** Identifies this process in the records of its bulk loads. */
    public String owner() {
        return owner;
    }

    /**
     * Whether the process that owns a bulk load has ended: an earlier process of this server, or
     * one on a server that does not answer any more. Only the leader knows the latter.
     */
    public boolean isAbandoned(LoadRecord load) {
        String member = load.owner().split(OWNER_PARTS, -1)[0];
        if (member.equals(self.value())) {
            return !load.owner().equals(owner);
        }
        return system.leadership()
                .filter(here ->
                        !InstanceId.matches(member)
                                || here.isSilent(new InstanceId(member), SILENCE_MAX))
                .isPresent();
    }

    /** What this server does as the leader. */
    public Store.Leadership leadership() {
        ReplicaState state = replica.state();
        int intents =
                IntStream.range(0, state.groups())
                        .filter(group ->
                                clients.find(group).filter(GroupClient::isLeading).isPresent())
                        .map(group -> state.group(group).intents().size())
                        .sum();
        return system.leadership()
                .map(here -> here.status(intents))
                .orElse(new Store.Leadership(false, false, 0, intents));
    }

    /** Whether this server leads the cluster. */
    public boolean isLeading() {
        return system.isLeading();
    }

    @Override
    public VersionedReader read(Deadline deadline) {
        while (true) {
            try {
                return readOnce(deadline);
            } catch (HedgerowException e) {
                // the horizon of a scope can pass a timestamp before its reader has pinned it
                if (e.failure() != Failure.HISTORY_GONE || deadline.passed(environment.clock())) {
                    throw e;
                }
            }
        }
    }

    private VersionedReader readOnce(Deadline deadline) {
        // the leader sends no request, so its reads need not wait for each other
        Optional<CommitTimestamp> here = system.leadership().flatMap(Leadership::stamp);
        if (here.isPresent()) {
            replica.progress().close(RaftGroups.SYSTEM, here.get());
            return replica.readers().at(here.get());
        }
        long asked = environment.clock().nanos();
        ReadTimestamp read = system.read(deadline);
        if (!isLeading()) {
            time.follow(read.time(), read.expiry(), asked);
        }
        return replica.readers().at(read.stamp());
    }

    /**
     * With several groups, what all of them have applied is older than the commits of this server.
     */
    private boolean usesApplied() {
        return !isLeading() && replica.state().hasOneGroup();
    }

    @Override
    public Optional<VersionedReader> readApplied() {
        return usesApplied() ? Optional.of(replica.readers().now()) : Optional.empty();
    }

    @Override
    public Optional<VersionedReader> readAppliedInMemory() {
        return usesApplied() && system.hasSession()
                ? Optional.of(replica.readers().nowInMemory())
                : Optional.empty();
    }

    @Override
    public VersionedReader readInMemory() {
        // with several groups, the timestamp can wait for an entry
        if (!system.hasLocalSession() || !replica.state().hasOneGroup()) {
            throw new WouldBlockException();
        }
        return replica.readers()
                .inMemoryAt(
                        system.leadership()
                                .flatMap(Leadership::stamp)
                                .orElseThrow(WouldBlockException::new));
    }

    @Override
    public void submit(Proposal proposal, Deadline deadline) {
        ReplicaState state = replica.state();
        if (state.hasOneGroup()) {
            system.submit(proposal, deadline);
        } else {
            commits.submit(proposal, state, deadline);
        }
    }

    @Override
    public Optional<HedgerowException> writeFailure() {
        return IntStream.range(0, replica.state().groups())
                .mapToObj(group ->
                        clients.find(group)
                                .flatMap(GroupClient::leadership)
                                .flatMap(Leadership::failure))
                .flatMap(Optional::stream)
                .findFirst();
    }

    @Override
    public void close() {
        clients.close();
        replica.close();
    }
}
