package dev.hedgerow.store.group;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.cluster.GroupClient;
import dev.hedgerow.store.cluster.GroupClients;
import dev.hedgerow.store.commit.Change;
import dev.hedgerow.store.commit.Intent;
import dev.hedgerow.store.commit.Proposal;
import dev.hedgerow.store.commit.Proposal.Verdict;
import dev.hedgerow.store.range.SystemKeys;
import dev.hedgerow.store.replica.Replica;
import dev.hedgerow.store.replica.ReplicaState;
import dev.hedgerow.store.version.VersionedReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Resolves the intents of failed coordinators, advances this server's resolved timestamp, and
 * deletes transaction records that no intent refers to. Every server runs it, and an idle one sends
 * nothing.
 *
 * <p>As in Percolator (Peng and Dabek, OSDI 2010, section 2.2), one key decides: a transaction has
 * committed if its record exists. Otherwise a write conflict on the record's key aborts it, because
 * its commit reads that key. A coordinator that was only slow then retries its transaction.
 */
public final class IntentRecovery {
    private static final System.Logger LOG = System.getLogger(IntentRecovery.class.getName());
    private static final Duration INTERVAL = Duration.ofMillis(250);
    private static final Duration ATTEMPT_MAX = Duration.ofSeconds(3);

    /** The age of an intent from which the leader of its group recovers it. */
    private static final Duration LEADER_AGE = Duration.ofMillis(750);

    /** The age from which every server does, because the leader may not reach the other group. */
    private static final Duration FOLLOWER_AGE = Duration.ofSeconds(2);

    private static final int RECOVERIES_MAX = 256;
    private static final int DELETES_MAX = 10_000;

    private final Replica replica;
    private final GroupClients clients;
    private final GroupReads reads;
    private final Function<Deadline, VersionedReader> snapshots;
    private final Environment environment;
    private final Clock clock;
    private final Set<Intent> inProgress = ConcurrentHashMap.newKeySet();

    /** When this server first saw each intent. One thread owns it. */
    private Map<Intent, Long> seen = Map.of();

    /** The last deletion of records by this server. A scan before it would find them again. */
    private CommitTimestamp deleted = CommitTimestamp.ZERO;

    /**
     * @param snapshots opens a reader at a new read timestamp
     */
    public IntentRecovery(
            Replica replica,
            GroupClients clients,
            GroupReads reads,
            Function<Deadline, VersionedReader> snapshots,
            Environment environment) {
        this.replica = replica;
        this.clients = clients;
        this.reads = reads;
        this.snapshots = snapshots;
        this.environment = environment;
        clock = environment.clock();
    }

    /** Runs until the groups are closed. */
    public void start() {
        repeat("store-intents", this::recoverOldIntents);
        repeat(
                "store-resolved",
                () -> reads.awaitResolved(replica.state().newest(), clock.deadline(ATTEMPT_MAX)));
        repeat("store-records", this::deleteRecords);
    }

    private void repeat(String name, Runnable work) {
        Runnable loop =
                () -> {
                    while (!clients.isClosed()) {
                        attempt(work);
                        clock.sleep(INTERVAL);
                    }
                };
        environment.threads().start(name, loop);
    }

    private static void attempt(Runnable work) {
        try {
            work.run();
        } catch (HedgerowException e) {
            LOG.log(System.Logger.Level.DEBUG, "The recovery of transactions is postponed", e);
        }
    }

    private void recoverOldIntents() {
        ReplicaState state = replica.state();
        long now = clock.nanos();
        var present = new HashMap<Intent, Long>();
        for (int group = 0; group < state.groups(); group++) {
            GroupClient client = clients.get(group, clock.deadline(ATTEMPT_MAX));
            long ageMin = (client.isLeading() ? LEADER_AGE : FOLLOWER_AGE).toNanos();
            for (Intent intent : state.group(group).intents().values()) {
                long since = seen.getOrDefault(intent, now);
                present.put(intent, since);
                if (now - since >= ageMin
                        && inProgress.size() < RECOVERIES_MAX
                        && inProgress.add(intent)) {
                    environment
                            .threads()
                            .start("store-recovery", () -> attempt(() -> recover(intent, client)));
                }
            }
        }
        seen = present;
    }

    private void recover(Intent intent, GroupClient participant) {
        Deadline deadline = clock.deadline(ATTEMPT_MAX);
        Key record = intent.record();
        try (var now = snapshots.apply(deadline)) {
            Optional<CommitTimestamp> commit = now.get(record).map(Reader.Entry::stamp);
            if (commit.isPresent() || abort(record, now.stamp(), deadline)) {
                var _ =
                        participant.propose(
                                Proposal.Reads.NONE,
                                Proposal.Writes.resolve(record, commit),
                                deadline);
            }
        } finally {
            inProgress.remove(intent);
        }
    }

    /** Returns true if the transaction has not committed since the read, and never will. */
    private boolean abort(Key record, CommitTimestamp read, Deadline deadline) {
        GroupClient home = clients.get(replica.state().catalog().route(record).group(), deadline);
        var conflict = new Proposal.Writes(Map.of(), List.of(), Set.of(record), List.of(), 0);
        return home.propose(new Proposal.Reads(read, Set.of(record), List.of()), conflict, deadline)
                instanceof Verdict.Accepted;
    }

    /**
     * The intents of a transaction are before its commit. So a record at the resolved timestamp has
     * none left.
     */
    private void deleteRecords() {
        if (deleted.isAfter(replica.visible())) {
            return;
        }
        for (int group = 0; group < replica.state().groups(); group++) {
            Optional<GroupClient> home = clients.find(group).filter(GroupClient::isLeading);
            if (home.isEmpty()) {
                continue;
            }
            var deletes = new HashMap<Key, Change>();
            try (var resolved = replica.readers().now()) {
                resolved.scan(SystemKeys.records(group), DELETES_MAX, Reader.Direction.ASCENDING)
                        .forEach(record -> deletes.put(record.key(), new Change.Delete()));
            }
            var writes = new Proposal.Writes(deletes, List.of(), Set.of(), List.of(), 0);
            if (!deletes.isEmpty()
                    && home.get().propose(Proposal.Reads.NONE, writes, clock.deadline(ATTEMPT_MAX))
                            instanceof Verdict.Accepted(var stamp)) {
                deleted = stamp;
            }
        }
    }
}
