package dev.hedgerow.raft;

import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Takes a server out of its Raft groups while its disk hangs. Heartbeats need no disk, so a leader
 * that cannot sync would keep its followers from electing another one, and Ratis commits nothing
 * that the leader has not synced. While a log makes no progress, this server neither sends nor
 * answers Raft requests. The others see a partition, and the server catches up when its disk
 * answers again.
 *
 * <p>Stalls are counted in ticks of the watching thread, so a pause of the process is none.
 */
final class DiskWatch {

    /** Together with an election, well below 10 s. */
    static final Duration STALL_MAX = Duration.ofSeconds(4);

    private static final Duration TICK = Duration.ofMillis(250);
    private static final Logger LOG = System.getLogger(DiskWatch.class.getName());

    private final InstanceId self;
    private final Environment environment;
    private final List<Counter> counters = new CopyOnWriteArrayList<>();

    private volatile boolean isStalled;
    private volatile boolean isClosed;

    DiskWatch(InstanceId self, Environment environment) {
        this.self = self;
        this.environment = environment;
    }

    /** Watches an index that must advance while work is pending. */
    private static final class Counter {
        private final LongSupplier done;
        private final BooleanSupplier isPending;
        private long last;
        private long ticks;

        Counter(LongSupplier done, BooleanSupplier isPending) {
            this.done = done;
            this.isPending = isPending;
        }

        boolean isStalled() {
            long now = done.getAsLong();
            ticks = now == last && isPending.getAsBoolean() ? ticks + 1 : 0;
            last = now;
            return ticks >= STALL_MAX.dividedBy(TICK);
        }
    }

    /** Watches the syncs of a started group, and the store's writes while this server leads it. */
    void watch(RaftServer.Division group) {
        RaftLog log = group.getRaftLog();
        DivisionInfo info = group.getInfo();
        counters.add(new Counter(log::getFlushIndex, () -> log.getFlushIndex() < lastIndex(log)));
        // a follower that applies slowly delays only its own reads
        counters.add(
                new Counter(
                        info::getLastAppliedIndex,
                        () ->
                                (info.isLeader() || isStalled)
                                        && info.isAlive()
                                        && info.getLastAppliedIndex()
                                                < log.getLastCommittedIndex()));
    }

    private static long lastIndex(RaftLog log) {
        try {
            TermIndex last = log.getLastEntryTermIndex();
            return last == null ? RaftLog.INVALID_LOG_INDEX : last.getIndex();
        } catch (IllegalStateException _) {
            // the log is closed
            return RaftLog.INVALID_LOG_INDEX;
        }
    }

    void start() {
        environment.threads().startDedicated("raft-disk", this::run);
    }

    private void run() {
        while (!isClosed) {
            boolean was = isStalled;
            boolean is = false;
            for (Counter counter : counters) {
                is |= counter.isStalled();
            }
            // before the message, which can wait for the same disk
            isStalled = is;
            if (is != was) {
                LOG.log(
                        Level.WARNING,
                        is ? stalled().getMessage() : "The disk is responding again");
            }
            environment.clock().sleep(TICK);
        }
    }

    Optional<HedgerowException> failure() {
        return isStalled ? Optional.of(stalled()) : Optional.empty();
    }

    private HedgerowException stalled() {
        return HedgerowException.of(
                Failure.UNAVAILABLE,
                "The disk of %s has not completed a write for %d s; the server takes no part in its cluster until it does"
                        .formatted(self, STALL_MAX.toSeconds()));
    }

    /** A transport that fails in both directions during a stall. */
    PeerTransport gate(PeerTransport transport) {
        return new PeerTransport() {
            @Override
            public void serve(String service, Handler handler) {
                transport.serve(
                        service,
                        (from, request) -> {
                            requireProgress();
                            return handler.answer(from, request);
                        });
            }

            @Override
            public byte[] request(
                    InstanceId member, String service, byte[] request, Duration timeout) {
                requireProgress();
                return transport.request(member, service, request, timeout);
            }
        };
    }

    private void requireProgress() {
        if (isStalled) {
            throw stalled();
        }
    }

    void close() {
        isClosed = true;
    }
}
