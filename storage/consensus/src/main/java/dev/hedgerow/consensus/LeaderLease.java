package dev.hedgerow.consensus;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Threads;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The leader lease of a Raft group (Ongaro, "Consensus: Bridging Theory and Practice", 2014,
 * section 6.4.1). It lets the leader serve linearizable reads locally, without a quorum round trip.
 * Unlike there, followers make no promise about votes; a new leader waits instead.
 *
 * <p>The leader pings the other servers, and each answers with the newest term that it knows. The
 * lease lasts for {@link #DURATION} from the time at which the leader sent the newest ping that a
 * majority has answered with the leader's own term. While it is valid, no later leader has
 * acknowledged anything:
 *
 * <ul>
 *   <li>A server stores a term before it votes in it. If it answers with the leader's term, it has
 *       not voted for a later leader before the ping was sent.
 *   <li>Quorums intersect. Therefore every later leader is elected after the ping was sent.
 *   <li>A new leader neither reads nor writes for {@link #WAIT} after it was elected. This is
 *       longer than the lease, even if both clocks drift by 2 %.
 * </ul>
 *
 * <p>Every method has the term as a parameter, so a request that began in an earlier leadership of
 * this server is rejected.
 *
 * <p>The answers also carry the wall clocks of the voters. Their {@link ClockRange} is reported
 * before the lease becomes valid, so a leader never serves with only its own clock.
 */
public final class LeaderLease {
    /** The length of the lease after the ping. */
    public static final Duration DURATION = Duration.ofMillis(600);

    /** How long a new leader waits for the end of the lease before: DURATION (1 + 3 * 2 %). */
    public static final Duration WAIT = Duration.ofMillis(636);

    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final String SERVICE = "lease";

    /** How long the last reading of a silent server's wall clock counts. */
    private static final Duration READING_VALID = Duration.ofSeconds(5);

    private final Supplier<Membership> membership;
    private final PeerTransport transport;
    private final Consumer<ClockRange> clocks;
    private final Clock clock;
    private final Threads threads;
    private final long incarnation;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private volatile @Nullable TermLease current;
    private volatile Election won = new Election(-1, 0);

    /** An election that this server has won, and when. */
    private record Election(long term, long nanos) {}

    /**
     * Answers the pings of other leaders from now on.
     *
     * @param membership what this server knows about the group now; must not call this lease
     * @param clocks receives what the wall clocks of a majority say now, while this server leads
     * @param environment with the wall clock of this machine
     */
    public LeaderLease(
            Supplier<Membership> membership,
            PeerTransport transport,
            Consumer<ClockRange> clocks,
            Environment environment) {
        this.clocks = clocks;
        this.membership = membership;
        this.transport = transport;
        clock = environment.clock();
        threads = environment.threads();
        incarnation = environment.random().nextLong();
        transport.serve(
                SERVICE,
                (_, request) ->
                        PingMessage.read(request)
                                .answer(membership.get().term(), clock.millis())
                                .bytes());
    }

    /** Starts the wait of the new leader. {@link StateMachine} has a similar method. */
    public void elected(long term) {
        won = new Election(term, clock.nanos());
    }

    /**
     * Starts the pings of the new leader, and its wait if {@link #elected} was not called. {@link
     * StateMachine} has a similar method.
     *
     * @param released the newest term whose leader has released its lease, as the log says. If it
     *     is the term before this one, no other leader was in between, and there is no wait.
     */
    public void startLeading(long term, long released) {
        var lease = new TermLease(term, released == term - 1 ? Duration.ZERO : remainingWait(term));
        replace(lease);
        threads.startDedicated("lease", lease::run);
    }

    private Duration remainingWait(long term) {
        Election election = won;
        return election.term == term
                ? WAIT.minusNanos(Math.min(WAIT.toNanos(), clock.nanos() - election.nanos))
                : WAIT;
    }

    /** Ends the lease and its pings. */
    public void stopLeading() {
        replace(null);
    }

    private void replace(@Nullable TermLease lease) {
        lock.lock();
        try {
            current = lease;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Whether this server leads in the term, and its wait is over. It can then append entries and
     * acknowledge them. Reads also need {@link #isValid}.
     */
    public boolean isReady(long term) {
        var lease = lease(term);
        return lease != null && lease.isReady(lease.now());
    }

    /** Waits until {@link #isReady}. Returns false if this server stops leading in the term. */
    public boolean awaitReady(long term) {
        lock.lock();
        try {
            for (var lease = lease(term); lease != null; lease = lease(term)) {
                long left = lease.ready - lease.now();
                if (left <= 0) {
                    return true;
                }
                clock.await(lock, changed, Duration.ofNanos(left));
            }
            return false;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Whether this server can answer a read. A read first takes the state of this server, which
     * must include everything that was applied when the term began, and then calls this method. So
     * the state contains every write that was acknowledged before the read began.
     */
    public boolean isValid(long term) {
        var lease = lease(term);
        return lease != null && lease.isValid();
    }

    /**
     * Ends the lease before a planned transfer of the leadership. This server then serves nothing
     * for the rest of the term. It appends an entry that says so, and transfers the leadership.
     *
     * @return false if this server is not ready in the term. An earlier lease may be valid, so the
     *     next leader has to wait.
     */
    public boolean release(long term) {
        lock.lock();
        try {
            if (!isReady(term)) {
                return false;
            }
            replace(null);
            return true;
        } finally {
            lock.unlock();
        }
    }

    private @Nullable TermLease lease(long term) {
        var lease = current;
        return lease != null && lease.term == term ? lease : null;
    }

    /** The lease in one term. Its times are nanoseconds since this server began to lead. */
    private final class TermLease {
        /**
         * The time of a ping that was never answered. A lease from then on has ended before the
         * start.
         */
        private static final long NEVER = -DURATION.toNanos();

        private final long term;
        private final long start = clock.nanos();

        /** When the newest ping was sent that a server has answered. */
        @GuardedBy("lock")
        private final Map<InstanceId, Long> answered = new HashMap<>();

        /** The wall clock in that answer, extrapolated back to the start. */
        @GuardedBy("lock")
        private final Map<InstanceId, ClockRange> readings = new HashMap<>();

        private final long ready;
        private volatile long end;

        TermLease(long term, Duration wait) {
            this.term = term;
            ready = wait.toNanos();
        }

        long now() {
            return clock.nanos() - start;
        }

        boolean isReady(long now) {
            return now >= ready;
        }

        boolean isValid() {
            long now = now();
            return isReady(now) && now < end;
        }

        /**
         * Pings until this server stops leading. Each ping has a thread, so none waits for another.
         */
        void run() {
            while (current == this) {
                long sent = now();
                // the leader's own answer is its term after it has read the clock
                Membership group = membership.get();
                if (group.term() == term) {
                    answered(group.self(), sent, clock.millis());
                }
                var peers = new TreeSet<InstanceId>();
                group.voters().forEach(peers::addAll);
                peers.remove(group.self());
                for (InstanceId peer : peers) {
                    threads.startPooled("lease-ping", () -> ping(peer, sent));
                }
                clock.sleep(INTERVAL);
            }
        }

        private void ping(InstanceId peer, long sent) {
            byte[] request = new PingMessage(incarnation, term, sent, clock.millis()).bytes();
            PingMessage answer;
            try {
                answer = PingMessage.read(transport.request(peer, SERVICE, request, DURATION));
            } catch (HedgerowException _) {
                // the lease ends without an answer, and other pings follow
                return;
            }
            if (answer.incarnation() == incarnation && answer.term() == term) {
                answered(peer, answer.sent(), answer.wallMillis());
            }
        }

        private void answered(InstanceId member, long sent, long wallMillis) {
            lock.lock();
            try {
                if (answered.merge(member, sent, Math::max) == sent) {
                    Instant wall = Instant.ofEpochMilli(wallMillis);
                    readings.put(
                            member,
                            new ClockRange(
                                    wall.minusNanos(now()), wall.plusMillis(1).minusNanos(sent)));
                }
                // the configuration in force after every ping that counts was sent
                List<Set<InstanceId>> voters = membership.get().voters();
                reportClocks(voters);
                long base = voters.isEmpty() ? NEVER : Long.MAX_VALUE;
                for (Set<InstanceId> members : voters) {
                    base = Math.min(base, base(members));
                }
                end = Math.max(end, base + DURATION.toNanos());
            } finally {
                lock.unlock();
            }
        }

        @GuardedBy("lock")
        private void reportClocks(List<Set<InstanceId>> voters) {
            long now = now();
            var ranges = new ArrayList<ClockRange>();
            for (Set<InstanceId> members : voters) {
                clocksOf(members, now).ifPresent(ranges::add);
            }
            if (current == this && ranges.size() == voters.size()) {
                ranges.stream()
                        .reduce(ClockRange::span)
                        .map(range -> range.plusNanos(now))
                        .ifPresent(clocks);
            }
        }

        @GuardedBy("lock")
        private Optional<ClockRange> clocksOf(Set<InstanceId> members, long now) {
            long oldest = now - READING_VALID.toNanos();
            var recent = new ArrayList<ClockRange>();
            for (InstanceId member : members) {
                if (answered.getOrDefault(member, Long.MIN_VALUE) >= oldest) {
                    recent.add(Objects.requireNonNull(readings.get(member)));
                }
            }
            return ClockRange.ofMajority(recent, members.size());
        }

        /** When the newest ping was sent that a majority of these servers has answered. */
        @GuardedBy("lock")
        private long base(Set<InstanceId> members) {
            var sent = new ArrayList<Long>();
            for (InstanceId member : members) {
                sent.add(answered.getOrDefault(member, NEVER));
            }
            Collections.sort(sent);
            return sent.get((sent.size() - 1) / 2);
        }
    }
}
