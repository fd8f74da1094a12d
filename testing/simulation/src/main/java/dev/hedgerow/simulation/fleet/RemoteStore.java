package dev.hedgerow.simulation.fleet;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Backups.Backup;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Store.Range;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import dev.hedgerow.store.Transfers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The store as a remote machine sees it. Calls take time and can stay without a response, also when
 * they succeeded. A call continues when its caller has crashed.
 */
final class RemoteStore implements Store {
    private static final Duration PATIENCE = Duration.ofSeconds(8);
    private static final int LOST_ONE_OF = 60;

    private final Network network;
    private final Clock clock;
    private final RandomGenerator random;

    /** The timestamp of the last response of each thread. Only used for lookups. */
    private final Map<Thread, CommitTimestamp> stamps = new HashMap<>();

    private volatile @Nullable ObservedTime observedTime;

    /** The time of the store at a time of this machine's monotonic clock. */
    private record ObservedTime(Instant time, long nanos) {}

    RemoteStore(Network network, Environment environment, RandomGenerator random) {
        this.network = network;
        this.clock = environment.clock();
        this.random = random;
    }

    /** The connection to the store. */
    static final class Network {
        private @Nullable Server server;

        void lead(Server to) {
            server = to;
        }

        /** The current server; empty while the store is down. */
        @Nullable Server server() {
            Server there = server;
            return there != null && there.isAlive() ? there : null;
        }
    }

    /**
     * A store in one run of its machine.
     *
     * @param audit checks the state after each transaction, at its timestamp
     */
    record Server(
            Store store,
            Environment environment,
            java.util.function.Supplier<Environment> now,
            FleetInvariants audit) {
        /** Whether the run has not ended. No thread can start afterwards. */
        boolean isAlive() {
            return now.get().equals(environment);
        }
    }

    /** The timestamp of the last response to the calling thread. */
    CommitTimestamp lastStamp() {
        return stamps.getOrDefault(Thread.currentThread(), CommitTimestamp.ZERO);
    }

    @Override
    public <T extends @Nullable Object> Outcome<T> transact(
            TransactionOptions options, Function<Transaction, T> function) {
        Outcome<T> outcome =
                call(server -> {
                    Outcome<T> done = server.store().transact(options, function);
                    server.audit().look(server.store(), done.stamp());
                    return done;
                });
        stamps.put(Thread.currentThread(), outcome.stamp());
        return outcome;
    }

    private <T> T call(Function<Server, T> work) {
        travel();
        Server server = network.server();
        if (server == null) {
            throw HedgerowException.of(Failure.UNAVAILABLE, "The store cannot be reached");
        }
        var call =
                new Call<>(
                        server,
                        there -> {
                            learn(there.store().time());
                            return work.apply(there);
                        });
        server.environment().threads().start("call", call);
        T result = call.await(clock);
        travel();
        if (random.nextInt(LOST_ONE_OF) == 0) {
            throw HedgerowException.of(Failure.OUTCOME_UNKNOWN, "The answer got lost");
        }
        return result;
    }

    private void learn(Instant time) {
        Instant known = time();
        observedTime =
                new ObservedTime(
                        time.isBefore(known) && observedTime != null ? known : time, clock.nanos());
    }

    /** The time of the store at the last call, advanced with this machine's monotonic clock. */
    @Override
    public Instant time() {
        ObservedTime last = observedTime;
        return last == null
                ? clock.instant()
                : last.time().plusNanos(Math.max(0, clock.nanos() - last.nanos()));
    }

    @Override
    public Instant expiryTime() {
        return time();
    }

    @Override
    public Optional<HedgerowException> writeFailure() {
        return Optional.empty();
    }

    private void travel() {
        clock.sleep(Duration.ofNanos(random.nextLong(2_000_000)));
    }

    /** One call. Only its two ends use the lock. */
    private static final class Call<T> implements Runnable {
        private final Server server;
        private final Function<Server, T> work;
        private final ReentrantLock lock = new ReentrantLock();
        private final Condition answered = lock.newCondition();
        private @Nullable T result;
        private @Nullable HedgerowException failure;
        private boolean done;

        Call(Server server, Function<Server, T> work) {
            this.server = server;
            this.work = work;
        }

        @Override
        public void run() {
            T gives = null;
            HedgerowException fails = null;
            try {
                gives = work.apply(server);
            } catch (HedgerowException e) {
                fails = e;
            }
            lock.lock();
            try {
                result = gives;
                failure = fails;
                done = true;
                answered.signalAll();
            } finally {
                lock.unlock();
            }
        }

        T await(Clock clock) {
            var deadline = clock.deadline(PATIENCE);
            lock.lock();
            try {
                while (!done && !deadline.passed(clock)) {
                    clock.await(lock, answered, deadline.left(clock));
                }
                if (failure != null) {
                    throw failure;
                }
                T given = result;
                if (!done || given == null) {
                    throw HedgerowException.of(Failure.OUTCOME_UNKNOWN, "No answer came");
                }
                return given;
            } finally {
                lock.unlock();
            }
        }
    }

    @Override
    public Snapshot snapshot() {
        return call(server -> server.store().snapshot());
    }

    @Override
    public Snapshot snapshotNonBlocking() {
        throw near();
    }

    @Override
    public <T extends @Nullable Object> void transactAsync(
            Function<Transaction, T> function, Consumer<AsyncOutcome<T>> callback) {
        throw near();
    }

    @Override
    public long readCacheBytes() {
        return StoreOptions.Memory.DEFAULT.derived();
    }

    @Override
    public LastModified lastModified(KeyRange range) {
        throw near();
    }

    @Override
    public Snapshot snapshot(KeyRange keys, CommitTimestamp at) {
        return call(server -> server.store().snapshot(keys, at));
    }

    @Override
    public CommitTimestamp lastCommitted() {
        return call(server -> server.store().lastCommitted());
    }

    @Override
    public CommitTimestamp oldestReadable() {
        return call(server -> server.store().oldestReadable());
    }

    private static UnsupportedOperationException near() {
        return new UnsupportedOperationException("that is done where the store is");
    }

    @Override
    public BulkLoad bulkLoad(List<KeyRange> ranges) {
        throw near();
    }

    @Override
    public long collect() {
        throw near();
    }

    @Override
    public void compact() {
        throw near();
    }

    @Override
    public Backup backup(Path folder) {
        throw near();
    }

    @Override
    public long bytes() {
        throw near();
    }

    @Override
    public Versions versions() {
        throw near();
    }

    @Override
    public Transfers transfers() {
        throw near();
    }

    @Override
    public boolean hasRoom() {
        throw near();
    }

    @Override
    public Checksum checksum(CommitTimestamp at) {
        throw near();
    }

    @Override
    public Watch watch(List<KeyRange> ranges) {
        throw near();
    }

    @Override
    public List<Range> ranges() {
        throw near();
    }

    @Override
    public void move(List<KeyRange> keys, int group) {
        throw near();
    }

    @Override
    public void catchUp() {
        throw near();
    }

    /** Ends the connection. */
    @Override
    public void close() {}
}
