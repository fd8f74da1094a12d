package dev.hedgerow.store;

import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.disk.BulkIngest;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Backups.Backup;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Store.AsyncOutcome;
import dev.hedgerow.store.Store.Outcome;
import dev.hedgerow.store.Store.Range;
import dev.hedgerow.store.backup.StoreFolder;
import dev.hedgerow.store.cluster.ClusterCoordinator;
import dev.hedgerow.store.commit.IdempotencyTokens;
import dev.hedgerow.store.commit.LocalCoordinator;
import dev.hedgerow.store.commit.OldestWork;
import dev.hedgerow.store.commit.Sequencer;
import dev.hedgerow.store.commit.StoreClock;
import dev.hedgerow.store.commit.TransactionCoordinator;
import dev.hedgerow.store.commit.TransactionRunner;
import dev.hedgerow.store.gc.ClusterRetention;
import dev.hedgerow.store.gc.GarbageCollector;
import dev.hedgerow.store.gc.Retention;
import dev.hedgerow.store.gc.RetentionTracker;
import dev.hedgerow.store.load.ActiveBulkLoad;
import dev.hedgerow.store.load.BulkLoadCleaner;
import dev.hedgerow.store.load.LoadRecord;
import dev.hedgerow.store.load.RowSorter;
import dev.hedgerow.store.log.EntryLog.Entry;
import dev.hedgerow.store.log.LocalLog;
import dev.hedgerow.store.purge.Members;
import dev.hedgerow.store.purge.StoredVersions;
import dev.hedgerow.store.range.RangeCatalog;
import dev.hedgerow.store.range.RangeMove;
import dev.hedgerow.store.replica.Replica;
import dev.hedgerow.store.replica.StoredPosition;
import dev.hedgerow.store.transfer.ReplicaTransfers;
import dev.hedgerow.store.version.PinnedTimestamps;
import dev.hedgerow.store.version.RangeAt;
import dev.hedgerow.store.version.VersionScan;
import dev.hedgerow.store.version.VersionedReader;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Slice;

/**
 * The store on one server: transactions through a coordinator, and reads of this server's replica.
 */
final class ReplicaStore implements Store {
    /** How long a read waits for the leader of a cluster. */
    private static final Duration READ_MAX = Duration.ofSeconds(5);

    /**
     * The interval of the check, which is shorter than the time after which a silent server is
     * down.
     */
    private static final Duration LOADS_CHECKED = Duration.ofSeconds(5);

    private static final int CHECKSUM_BYTES = 1 << 20;

    private final Map<String, Backup.StoredFile> backedUpTables = new ConcurrentHashMap<>();
    private final Environment environment;
    private final StoreClock time;
    private final StoreOptions options;
    private final Storage storage;
    private final Replica replica;
    private final TransactionCoordinator coordinator;
    private final TransactionRunner transactionRunner;
    private final BulkLoadCleaner bulkLoadCleaner;
    private final GarbageCollector garbageCollector;
    private final StoredVersions versions;
    private volatile boolean isClosed;

    private ReplicaStore(State state, TransactionCoordinator coordinator, PinnedTimestamps open) {
        options = state.options();
        storage = state.storage();
        time = state.time();
        environment = state.environment();
        replica = state.replica();
        this.coordinator = coordinator;
        transactionRunner =
                new TransactionRunner(environment, replica.readers(), open, coordinator);
        bulkLoadCleaner = new BulkLoadCleaner(storage, this);
        Clock clock = environment.clock();
        Retention retention =
                coordinator instanceof ClusterCoordinator cluster
                        ? new ClusterRetention(
                                this, replica, cluster::isLeading, clock, options.retention())
                        : new RetentionTracker(this, clock, options.retention());
        CommitTimestamp opened = replica.visible();
        Runnable cleaner =
                coordinator instanceof ClusterCoordinator cluster
                        ? () -> endAbandonedLoads(cluster)
                        : () ->
                                bulkLoadCleaner.cleanAbandoned(
                                        load -> !load.begun().isAfter(opened));
        var parts = new GarbageCollector.Parts(storage, replica, cleaner);
        garbageCollector = new GarbageCollector(parts, retention, environment, options);
        Members members =
                coordinator instanceof ClusterCoordinator cluster
                        ? cluster.members()
                        : Members.alone();
        versions = new StoredVersions(this, parts, garbageCollector, members, environment);
        garbageCollector.start();
    }

    /** The components that a server builds before its coordinator. */
    private record State(
            Storage storage,
            Replica replica,
            StoreClock time,
            Environment machine,
            StoreOptions options) {

        Environment environment() {
            return machine.withTime(time);
        }

        static State of(Storage storage, Environment machine, StoreOptions options) {
            CommitTimestamp newest =
                    StoredPosition.newest(storage::read, RaftGroups.SYSTEM).entry().stamp();
            var time = new StoreClock(machine.clock(), newest.instant(), storage);
            var replica = new Replica(storage, machine.clock(), options.memory().recent());
            return new State(storage, replica, time, machine, options);
        }
    }

    /** Opens the store of a server without a cluster. */
    static ReplicaStore local(Storage storage, Environment machine, StoreOptions options) {
        State state = State.of(storage, machine, options);
        var open = new PinnedTimestamps();
        Replica replica = state.replica();
        if (!replica.state().hasOneGroup()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "This data belongs to a cluster member with several Raft groups and cannot run standalone; start its server as a member, or restore a backup");
        }
        state.time().startAlone(replica.visible().instant());
        var log = new LocalLog(replica, state.environment().clock());
        var oldest = new OldestWork(open::advanceFloor, replica.visible());
        var sequencer = new Sequencer(log, replica, oldest, state.environment());
        sequencer.start();
        return new ReplicaStore(
                state, new LocalCoordinator(replica.readers(), sequencer, log), open);
    }

    /** Opens the store of a cluster member. */
    static ReplicaStore member(
            Storage storage, Environment machine, StoreOptions options, RaftGroups groups) {
        State state = State.of(storage, machine, options);
        var coordinator =
                new ClusterCoordinator(storage, state.replica(), groups, state.time(), machine);
        return new ReplicaStore(state, coordinator, new PinnedTimestamps());
    }

    @Override
    public <T extends @Nullable Object> Outcome<T> transact(
            TransactionOptions options, Function<Transaction, T> function) {
        return transactionRunner.transact(options, function);
    }

    @Override
    public <T extends @Nullable Object> void transactAsync(
            Function<Transaction, T> function, Consumer<AsyncOutcome<T>> callback) {
        transactionRunner.begin(function, callback);
    }

    @Override
    public BulkLoad bulkLoad(List<KeyRange> ranges) {
        ActiveBulkLoad.checkRanges(ranges);
        bulkLoadCleaner.repeat();
        CommitTimestamp begun =
                transact(
                                TransactionOptions.DEFAULT,
                                tx -> {
                                    LoadRecord.begin(tx, ranges, owner());
                                    return ranges;
                                })
                        .stamp();
        try {
            BulkIngest files = storage.stage(begun.toString());
            var rows =
                    new RowSorter(
                            coordinator instanceof ClusterCoordinator cluster
                                    ? cluster.replicated(files)
                                    : replica.withDeltas(files),
                            environment.threads(),
                            options.loadPartBytes(),
                            ranges.size());
            return new ActiveBulkLoad(bulkLoadCleaner, begun, ranges, rows);
        } catch (RuntimeException | Error e) {
            bulkLoadCleaner.close(new LoadRecord(begun, Optional.empty(), ranges, ""));
            throw e;
        }
    }

    private String owner() {
        return coordinator instanceof ClusterCoordinator cluster ? cluster.owner() : "";
    }

    /**
     * Ends the bulk loads of dead processes. While any load is in progress, the periodic read also
     * tells the leader that this server is alive.
     */
    private void endAbandonedLoads(ClusterCoordinator cluster) {
        environment
                .threads()
                .start(
                        "store-loads",
                        () -> {
                            while (!isClosed) {
                                if (replica.loads().hasUnderWay()) {
                                    endAbandonedLoadsNow(cluster);
                                }
                                environment.clock().sleep(LOADS_CHECKED);
                            }
                        });
    }

    private void endAbandonedLoadsNow(ClusterCoordinator cluster) {
        try {
            bulkLoadCleaner.cleanAbandoned(cluster::isAbandoned);
        } catch (HedgerowException _) {
            // There is no leader, or this store is closing. The next check tries again.
        }
    }

    @Override
    public Snapshot snapshot() {
        return new OpenSnapshot(coordinator.read(environment.clock().deadline(READ_MAX)));
    }

    @Override
    public Snapshot snapshotNonBlocking() {
        return new OpenSnapshot(coordinator.readInMemory());
    }

    @Override
    public Snapshot snapshot(KeyRange keys, CommitTimestamp at) {
        if (at.isAfter(replica.state().group(RaftGroups.SYSTEM).closed())) {
            // Another server may have committed at that timestamp, so this replica catches up.
            coordinator.read(environment.clock().deadline(READ_MAX)).close();
        }
        if (at.isAfter(lastCommitted())) {
            throw inFuture(at);
        }
        return new OpenSnapshot(replica.readers().at(new RangeAt(keys, at)));
    }

    private HedgerowException inFuture(CommitTimestamp at) {
        return HedgerowException.of(
                Failure.INVALID_REQUEST,
                "The requested commit %s is in the future; the newest commit is %s"
                        .formatted(at, lastCommitted()));
    }

    @Override
    public Instant time() {
        return time.instant();
    }

    @Override
    public Instant expiryTime() {
        return time.expiryTime();
    }

    @Override
    public Optional<HedgerowException> writeFailure() {
        return coordinator.writeFailure();
    }

    @Override
    public CommitTimestamp lastCommitted() {
        return replica.state().newest();
    }

    @Override
    public CommitTimestamp oldestReadable() {
        return replica.horizon().oldest();
    }

    @Override
    public long collect() {
        return garbageCollector.collect();
    }

    @Override
    public Watch watch(List<KeyRange> ranges) {
        return replica.watches().watch(ranges);
    }

    @Override
    public LastModified lastModified(KeyRange range) {
        return replica.lastModified(range);
    }

    @Override
    public long readCacheBytes() {
        return options.memory().derived();
    }

    @Override
    public List<Range> ranges() {
        try (var now = snapshot()) {
            return RangeCatalog.read(now).all();
        }
    }

    @Override
    public void move(List<KeyRange> keys, int group) {
        if (!(coordinator instanceof ClusterCoordinator cluster)) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "This server is not in a cluster, so its store has no Raft groups");
        }
        new RangeMove(keys, group).run(this, cluster::configuration);
    }

    @Override
    public void catchUp() {
        if (coordinator instanceof ClusterCoordinator cluster) {
            cluster.catchUp(environment.clock().deadline(READ_MAX));
        }
    }

    @Override
    public void compact() {
        storage.compact();
    }

    @Override
    public Backup backup(Path folder) {
        StoreFolder.makeEmpty(folder);
        replica.storeVisible();
        storage.checkpoint(Backups.files(folder));
        return Backups.describe(folder, backedUpTables);
    }

    @Override
    public long bytes() {
        return storage.bytes();
    }

    @Override
    public Versions versions() {
        return versions;
    }

    @Override
    public Transfers transfers() {
        return new ReplicaTransfers(this, storage, replica);
    }

    @Override
    public boolean hasRoom() {
        return replica.hasRoom();
    }

    @Override
    public Checksum checksum(CommitTimestamp at) {
        var crc = new CRC32C();
        long rows = 0;
        KeyRange keys = IdempotencyTokens.otherKeys();
        try (Snapshot then = snapshot(at)) {
            // The read waits until all Raft groups have reached the timestamp.
            var _ = then.scan(keys, 1, Reader.Direction.ASCENDING);
            // Replicas remove the keys below a range tombstone at different times.
            for (KeyRange part : new VersionScan(storage, replica.loads()).uncovered(keys, at)) {
                rows += addRows(then, part, crc);
            }
        }
        return new Checksum(rows, crc.getValue());
    }

    private static long addRows(Snapshot snapshot, KeyRange keys, CRC32C crc) {
        long rows = 0;
        try (EntryBatches batches = snapshot.blocks(keys, CHECKSUM_BYTES)) {
            for (EntryBatch batch = batches.next(); batch.size() > 0; batch = batches.next()) {
                for (int i = 0; i < batch.size(); i++) {
                    crc.update(batch.bytes(), batch.key(i), batch.keyEnd(i) - batch.key(i));
                    crc.update(batch.bytes(), batch.value(i), batch.valueEnd(i) - batch.value(i));
                }
                rows += batch.size();
            }
        }
        return rows;
    }

    @Override
    public boolean isLocal() {
        return !(coordinator instanceof ClusterCoordinator);
    }

    @Override
    public Leadership leadership() {
        return coordinator instanceof ClusterCoordinator cluster
                ? cluster.leadership()
                : Leadership.NONE;
    }

    @Override
    public void close() {
        isClosed = true;
        garbageCollector.close();
        coordinator.close();
    }

    private record OpenSnapshot(VersionedReader reader) implements Snapshot {
        @Override
        public CommitTimestamp stamp() {
            return reader.stamp();
        }

        @Override
        public Optional<Entry> get(Key key) {
            return reader.get(key);
        }

        @Override
        public List<Entry> scan(KeyRange range, int limit, Direction direction) {
            return reader.scan(range, limit, direction);
        }

        @Override
        public Slice slice(KeyRange range, int limit) {
            return reader.slice(range, limit);
        }

        @Override
        public Iterable<Entry> appended(Key last, CommitTimestamp written, Key to) {
            return reader.appended(last, written, to);
        }

        @Override
        public List<KeyRange> split(KeyRange range, long bytesMin) {
            return reader.split(range, bytesMin);
        }

        @Override
        public EntryBatches blocks(KeyRange range, int bytes) {
            return reader.blocks(range, bytes);
        }

        @Override
        public void close() {
            reader.close();
        }
    }
}
