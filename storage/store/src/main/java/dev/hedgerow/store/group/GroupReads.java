package dev.hedgerow.store.group;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store.Range;
import dev.hedgerow.store.cluster.GroupClients;
import dev.hedgerow.store.range.RangeCatalog;
import dev.hedgerow.store.range.SystemKeys;
import dev.hedgerow.store.replica.Replica;
import dev.hedgerow.store.replica.ReplicaState;
import dev.hedgerow.store.version.GroupBarrier;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Follower reads: serves all groups from this server's replica. A reader confirms a group lazily,
 * at the timestamp that it already has (K19). Up to the group's closed timestamp this needs no RPC
 * (Taft et al., "CockroachDB", SIGMOD 2020, section 3.5).
 */
public final class GroupReads {
    private static final Duration WAIT_MAX = Duration.ofSeconds(5);

    private final Replica replica;
    private final GroupClients clients;
    private final Clock clock;

    public GroupReads(Replica replica, GroupClients clients, Clock clock) {
        this.replica = replica;
        this.clients = clients;
        this.clock = clock;
    }

    /**
     * @param at a timestamp that the oracle has issued
     */
    public GroupBarrier barrier(CommitTimestamp at) {
        return new Barrier(at);
    }

    /** Waits until this server has all commits up to a timestamp that the oracle has issued. */
    public void awaitResolved(CommitTimestamp at, Deadline deadline) {
        for (int group = 0; group < replica.state().groups(); group++) {
            clients.get(group, deadline).awaitClosed(at, deadline);
        }
        awaitIntents(state -> !at.isAfter(state.resolved()), deadline);
    }

    private void awaitIntents(Predicate<ReplicaState> isComplete, Deadline deadline) {
        if (!replica.progress().await(isComplete, deadline)) {
            throw HedgerowException.of(
                    Failure.NOT_READY,
                    "This server is still waiting for the outcome of another transaction across Raft groups; try again");
        }
    }

    /** A state that is older than the cursors with this version. */
    private record Confirmation(ReplicaState state, int version) {}

    private final class Barrier implements GroupBarrier {
        private final CommitTimestamp at;

        /** Several threads can scan parts of one snapshot. */
        private final AtomicReference<Confirmation> confirmed =
                new AtomicReference<>(new Confirmation(replica.state(), 0));

        Barrier(CommitTimestamp at) {
            this.at = at;
        }

        @Override
        public int await(Key key) {
            return await(state -> state.has(key, at), catalog -> List.of(catalog.route(key)));
        }

        @Override
        public int await(KeyRange keys) {
            if (keys.intersects(SystemKeys.ALL_RECORDS)) {
                awaitResolved(at, clock.deadline(WAIT_MAX));
            }
            return await(state -> state.has(keys, at), catalog -> catalog.route(keys));
        }

        private int await(
                Predicate<ReplicaState> isComplete, Function<RangeCatalog, List<Range>> owners) {
            Confirmation known = confirmed.get();
            if (isComplete.test(known.state)) {
                return known.version;
            }
            Deadline deadline = clock.deadline(WAIT_MAX);
            clients.system().awaitClosed(at, deadline);
            for (Range owner : owners.apply(replica.state().catalog())) {
                clients.get(owner.group(), deadline).awaitClosed(at, deadline);
            }
            awaitIntents(isComplete, deadline);
            return confirmed.updateAndGet(
                            last -> new Confirmation(replica.state(), last.version + 1))
                    .version;
        }
    }
}
