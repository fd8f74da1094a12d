package dev.hedgerow.store;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.Backups.Backup;
import dev.hedgerow.store.log.StorageFormat;
import dev.hedgerow.store.version.DiscardFilter;
import dev.hedgerow.store.version.ProtectedTimestamps;
import dev.hedgerow.store.version.Scopes;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An ordered MVCC key-value store with strictly serializable transactions, local or replicated.
 * Thread-safe.
 *
 * <p>A transaction is a function. It runs on a snapshot and is retried after a conflict, so it must
 * have no side effects outside the transaction.
 */
public interface Store extends AutoCloseable {
    /**
     * Runs the function in a transaction and commits. After a conflict the function runs again, so
     * it must have no other effect.
     *
     * @throws HedgerowException TRANSACTION_CONFLICT with the keys after the last attempt;
     *     DEADLINE_EXCEEDED if nothing was written; OUTCOME_UNKNOWN if it may have been written,
     *     and a repetition with the token returns the outcome
     */
    <T extends @Nullable Object> Outcome<T> transact(
            TransactionOptions options, Function<Transaction, T> function);

    /** Runs a transaction with the default options, and returns the function's result. */
    default <T extends @Nullable Object> T transact(Function<Transaction, T> function) {
        return transact(TransactionOptions.DEFAULT, function).committed().value();
    }

    /**
     * Starts a transaction on a thread that must not block. The function runs once, before this
     * method returns, and its reads are limited to data in memory. The commit ends later. The
     * function must meet the conditions of {@link TransactionOptions#withCheckedReads}.
     *
     * @param callback called exactly once with the outcome, on another thread; must not block
     * @throws WouldBlockException from the function, or if other transactions wait for a key that
     *     it changes; nothing was written, and the callback is not called
     */
    <T extends @Nullable Object> void transactAsync(
            Function<Transaction, T> function, Consumer<AsyncOutcome<T>> callback);

    /**
     * Starts a bulk load, whose rows become visible with one transaction.
     *
     * @param ranges the key ranges of the rows, 1 to {@link BulkLoad#RANGES_MAX}
     * @throws HedgerowException LOCKED if another load writes there, OVERLOADED if there are too
     *     many loads
     */
    BulkLoad bulkLoad(List<KeyRange> ranges);

    /**
     * Opens a snapshot with every transaction that was acknowledged before the call. Its timestamp
     * stays readable until the snapshot is closed.
     */
    Snapshot snapshot();

    /**
     * Opens a snapshot for a thread that must not block. Reads throw {@link WouldBlockException} if
     * the data is not in memory, or is too large.
     */
    Snapshot snapshotNonBlocking();

    /**
     * Opens a snapshot of a key range at an earlier timestamp. The snapshot rejects reads of other
     * keys, whose versions may have been collected.
     *
     * @throws HedgerowException INVALID_REQUEST if the timestamp is in the future, HISTORY_GONE if
     *     it is before the horizon of any of the keys and no protection covers the range
     */
    Snapshot snapshot(KeyRange keys, CommitTimestamp at);

    /** Opens a {@linkplain #snapshot(KeyRange, CommitTimestamp) snapshot} of all keys. */
    default Snapshot snapshot(CommitTimestamp at) {
        return snapshot(KeyRange.ALL, at);
    }

    /**
     * The time of the store, which never goes back. All stored times come from it: deadlines,
     * schedules, leases, heartbeats, expiry. A wall clock that is wrong for less than ten minutes
     * does not change it.
     */
    Instant time();

    /**
     * The time up to which data can be deleted because it has expired. It is normally {@link
     * #time}. It is earlier while the wall clock is behind that time, and for ten minutes after a
     * start more than a day after the newest commit, which a wrong clock could explain. It can go
     * back.
     */
    Instant expiryTime();

    /** The newest commit that every new read sees; with several Raft groups, possibly later. */
    CommitTimestamp lastCommitted();

    /**
     * The horizon of the keys outside of every {@link Scope}: this timestamp and all later ones are
     * readable. An earlier timestamp is readable while a snapshot of it is open, or a {@linkplain
     * Transaction#protect protection} exists.
     */
    CommitTimestamp oldestReadable();

    /**
     * Advances the horizon as far as the retention allows, and removes every version that no
     * snapshot can read. The garbage collector does so continuously at a low rate; this call runs
     * one pass at full speed.
     *
     * @return the number of removed rows
     */
    long collect();

    /** Rewrites the files without obsolete data. Transactions continue. */
    void compact();

    /**
     * Copies the store at one timestamp while it runs. On the same file system the copy uses hard
     * links, which need no space. {@link Backups} verifies and restores such copies. A member of a
     * cluster copies what it has applied, so it needs no leader; see {@link #catchUp}.
     *
     * @param folder an empty or new directory
     * @throws HedgerowException ALREADY_EXISTS if the folder is not empty, DISK_FULL or
     *     INPUT_OUTPUT; the incomplete copy can be deleted
     */
    Backup backup(Path folder);

    /** The approximate size on disk. */
    long bytes();

    /** Gives access to the stored versions, regardless of snapshots. */
    Versions versions();

    /** Gives access to the export and import of scopes. */
    Transfers transfers();

    /** Whether the disk has room for writes. Otherwise they fail with DISK_FULL. */
    boolean hasRoom();

    /**
     * Returns the reason why writes through this server fail now: its log has failed or does not
     * answer, or its disk is full. The call does not wait for the disk or for other servers.
     *
     * @return NOT_READY for a stalled write, DISK_FULL, or SHUTTING_DOWN. Without a cluster, any
     *     other code is a failure of the log, which lasts until the store is opened again
     */
    Optional<HedgerowException> writeFailure();

    /**
     * Reads every row of this server that is visible at a timestamp, except idempotency tokens. The
     * servers of a cluster have the same checksum for the same timestamp, however much garbage each
     * has collected.
     *
     * @throws HedgerowException as {@link #snapshot(CommitTimestamp)}
     */
    Checksum checksum(CommitTimestamp at);

    /**
     * The checksum of a state.
     *
     * @param crc CRC-32C of the keys and values in the order of the keys
     */
    record Checksum(long rows, long crc) {}

    /** Watches a range. Create the watch, then read, then wait. */
    default Watch watch(KeyRange range) {
        return watch(List.of(range));
    }

    /** Watches several ranges. The watch signals a change in any of these ranges. */
    Watch watch(List<KeyRange> ranges);

    /** Tracks the last commit that changes a range, from now until the store is closed. */
    LastModified lastModified(KeyRange range);

    /** The limit of each {@link ReadCache} of this store. */
    long readCacheBytes();

    /** The ranges of the layers' keys with their Raft groups, in the order of their keys. */
    List<Range> ranges();

    /**
     * Gives keys to a Raft group, atomically, while reads and writes continue. Ranges are split and
     * merged as necessary. A repeated call changes nothing.
     *
     * @param group an existing group, or the next number, which creates one
     * @throws HedgerowException WRONG_STATE if this server runs alone, INVALID_REQUEST,
     *     LIMIT_EXCEEDED, or as {@link #transact}
     */
    void move(List<KeyRange> keys, int group);

    /**
     * Waits until this server has every commit of every group that was acknowledged before the
     * call.
     *
     * @throws HedgerowException NOT_READY if a group has no leader, or this server does not follow
     *     it
     */
    void catchUp();

    /** Whether every transaction begins and reads without a message to another server. */
    default boolean isLocal() {
        return false;
    }

    /** The state of this server as the leader of a cluster, for metrics. */
    default Leadership leadership() {
        return Leadership.NONE;
    }

    @Override
    void close();

    /**
     * The metrics of a cluster's leader.
     *
     * @param leads whether this server leads
     * @param hasLease whether it can answer reads
     * @param sessions the number of servers that send it transactions
     * @param intents the unresolved intents of all groups that this server leads; the other values
     *     are those of the system group
     */
    record Leadership(boolean leads, boolean hasLease, int sessions, int intents) {
        /** The metrics of a server that does not lead. */
        public static final Leadership NONE = new Leadership(false, false, 0, 0);
    }

    /**
     * An interval of keys with the Raft group that owns it.
     *
     * @param generation the commit that moved the range to this group; zero if it has never moved
     */
    record Range(KeyRange keys, int group, CommitTimestamp generation) {}

    /**
     * A key range with its own retention and horizon, like a span configuration of CockroachDB.
     * Scopes do not overlap. All other keys have the retention of the store.
     *
     * @param retention measured with {@link #expiryTime}; empty to keep all versions
     * @param horizon this timestamp and all later ones are readable. It never goes back.
     */
    record Scope(KeyRange keys, Optional<Duration> retention, CommitTimestamp horizon) {
        /** A copy of a scope gets its protections in one transaction, so it has at most so many. */
        public static final int COPIED_PROTECTIONS_MAX = 50_000;

        /** Refuses to copy a scope that could not be opened again, with LIMIT_EXCEEDED. */
        public static void requireCopyable(int protections) {
            if (protections > COPIED_PROTECTIONS_MAX) {
                throw HedgerowException.of(
                        Failure.LIMIT_EXCEEDED,
                        "The graph keeps %,d fork points, merge bases and releases, but a dump, move or hibernation supports at most %,d: delete branches or tags first"
                                .formatted(protections, COPIED_PROTECTIONS_MAX));
            }
        }

        /** The scope that contains all of the keys. */
        public static Optional<Scope> find(Reader reader, KeyRange keys) {
            return Scopes.containing(reader, keys);
        }

        /**
         * Creates a scope that keeps all versions, and is readable at every timestamp.
         *
         * @param keys a range that no earlier transaction has written
         */
        public static void create(Transaction tx, KeyRange keys) {
            Scopes.create(tx, keys);
        }

        /**
         * Creates this scope for {@linkplain BulkLoad#putVersion imported} versions.
         *
         * @param protections by name; they can be older than the horizon
         */
        public void adopt(Transaction tx, Map<Key, CommitTimestamp> protections) {
            Scopes.create(tx, keys);
            protections.forEach((name, at) -> tx.protect(name, keys, at));
            Scopes.put(tx, this);
        }

        /** The protections of exactly these keys, by name. */
        public Map<Key, CommitTimestamp> protections(Reader reader) {
            return ProtectedTimestamps.of(reader, keys);
        }

        /**
         * The newest timestamp between two, both inclusive, at which these keys can be read: the
         * second one unless it is before the horizon, else a protected one.
         */
        public Optional<CommitTimestamp> newestReadable(
                Reader reader, CommitTimestamp from, CommitTimestamp to) {
            return horizon.isAfter(to)
                    ? ProtectedTimestamps.newest(reader, keys, from, to)
                    : Optional.of(to);
        }

        /** Changes the retention. The horizon advances when garbage collection next runs. */
        public void retain(Transaction tx, Optional<Duration> next) {
            Scopes.put(tx, new Scope(keys, next, horizon));
        }

        /** Moves the horizon to the snapshot of the transaction, regardless of the retention. */
        public void dropHistory(Transaction tx) {
            Scopes.put(tx, new Scope(keys, retention, tx.stamp()));
        }

        /** Removes the scope. Its keys must have no versions, or none that anything reads. */
        public void remove(Transaction tx) {
            Scopes.remove(tx, this);
        }
    }

    /**
     * The stored versions: their size, and their removal from the files of all servers. To erase
     * data, a layer calls {@link #settle}, finds its versions with {@link #scan}, changes them with
     * {@link Transaction#erase} and {@link Transaction#rewrite}, and calls {@link #purge}.
     *
     * <p>A method that waits calls {@code waiting} about once a second, with the reason. An
     * exception from that callback ends the method, which can be called again.
     */
    interface Versions {
        /** The approximate size of a range on this server's disk. Reads no rows. */
        long bytes(KeyRange keys);

        /** Measures a range by reading all of its versions on this server. */
        Usage usage(KeyRange keys);

        /**
         * Returns a current timestamp up to which versions can be scanned and changed. With several
         * Raft groups it waits for all members, because their logs have no common order.
         */
        CommitTimestamp settle(Consumer<String> waiting);

        /**
         * Scans the versions that were committed up to a timestamp from {@link #settle}, including
         * those that no snapshot can read. They come page by page, ordered by key and then newest
         * first.
         */
        Iterable<Version> scan(KeyRange keys, CommitTimestamp upTo);

        /**
         * Advances the horizons in a range, removes its garbage and rewrites its files, on every
         * member that answers.
         *
         * @return the members that did not answer
         */
        List<InstanceId> compact(KeyRange keys, Consumer<String> waiting);

        /**
         * Removes the unreadable versions of the ranges from every file of every member: SST files,
         * write-ahead logs, manifests and Raft logs. The call waits for members that are down, and
         * for open snapshots that hold such data.
         *
         * @return the members; empty if this server runs alone
         */
        List<InstanceId> purge(List<KeyRange> ranges, Consumer<String> waiting);

        /**
         * Sets how this server removes what the layers have derived from purged ranges. A member of
         * a cluster takes no part in a purge before this call.
         *
         * @param remove returns false if it has to be called again
         */
        void onPurge(Predicate<List<KeyRange>> remove);
    }

    /**
     * The bytes of keys and values, before compression.
     *
     * @param state the bytes of the newest versions, without tombstones
     * @param history the bytes of all other stored versions
     */
    record Usage(long state, long history) {}

    /**
     * One stored version of a key.
     *
     * @param stamp the timestamp under which it is stored: its commit, or the start of its bulk
     *     load
     * @param value empty for a tombstone
     * @param commit the transaction that made it visible; later than the stamp for a row of a bulk
     *     load
     * @param keptUpTo the bound of a tombstone from {@link Transaction#discard}; otherwise MAX
     */
    record Version(
            Key key,
            CommitTimestamp stamp,
            CommitTimestamp commit,
            Optional<byte[]> value,
            CommitTimestamp keptUpTo) {
        public Version(
                Key key, CommitTimestamp stamp, CommitTimestamp commit, Optional<byte[]> value) {
            this(key, stamp, commit, value, CommitTimestamp.MAX);
        }

        /** Whether this version is a tombstone that discards all versions of its key. */
        public boolean keepsNothing() {
            return keptUpTo.equals(CommitTimestamp.ZERO) || isRangeTombstone();
        }

        /** Whether {@link Transaction#discardBelow} has written this version. */
        public boolean isRangeTombstone() {
            return keptUpTo.equals(StorageFormat.RANGE_TOMBSTONE);
        }

        /**
         * Omits the discarded versions from a {@linkplain Versions#scan scan}, as a copy should.
         */
        public static Iterable<Version> withoutDiscarded(Iterable<Version> scan) {
            return DiscardFilter.apply(scan);
        }

        /** The same version with another value, for {@link Transaction#rewrite}. */
        public Version with(Optional<byte[]> next) {
            return new Version(key, stamp, commit, next);
        }
    }

    /**
     * A reader that keeps its timestamp readable until it is closed. The first read in the range of
     * another Raft group can wait for that group's leader, and fail with NOT_READY. Not
     * thread-safe.
     */
    interface Snapshot extends Reader, AutoCloseable {
        @Override
        void close();
    }

    /** Signals commits that change its range, after they are visible to reads. */
    interface Watch extends AutoCloseable {
        /**
         * Waits for a change since the creation of the watch or the last signal.
         *
         * @return false after the time limit
         */
        boolean await(Duration max);

        /** Ends the watch, and wakes a thread that waits in {@link #await}. */
        @Override
        void close();
    }

    /** The last change of a range, for callers that cache its content. */
    @FunctionalInterface
    interface LastModified {
        /**
         * The timestamp of the last commit that changed the range, as far as readers created before
         * the call can see it. Content that was read at or after this timestamp is still valid.
         */
        CommitTimestamp stamp();
    }

    /** The outcome of an asynchronous transaction. */
    sealed interface AsyncOutcome<T extends @Nullable Object> {
        /** The transaction has committed, as in {@link Outcome.Committed}. */
        record Committed<T extends @Nullable Object>(T value, CommitTimestamp stamp)
                implements AsyncOutcome<T> {}

        /** The transaction conflicted with a concurrent transaction. Nothing was written. */
        record Refused<T extends @Nullable Object>() implements AsyncOutcome<T> {}

        /** The failure that {@link #transact} would throw. */
        record Failed<T extends @Nullable Object>(HedgerowException failure)
                implements AsyncOutcome<T> {}
    }

    /** The outcome of a transaction. */
    sealed interface Outcome<T extends @Nullable Object> {
        /**
         * The commit is durable, and every new read sees it. A read-only transaction has its read
         * timestamp.
         */
        record Committed<T extends @Nullable Object>(T value, CommitTimestamp stamp)
                implements Outcome<T> {}

        /** The result of an earlier transaction with the same token. Nothing was executed. */
        record Replayed<T extends @Nullable Object>(byte[] receipt, CommitTimestamp stamp)
                implements Outcome<T> {}

        CommitTimestamp stamp();

        /** Returns this outcome as committed, which it always is for a caller without a token. */
        default Committed<T> committed() {
            return switch (this) {
                case Committed<T> committed -> committed;
                case Replayed<T> _ -> throw new IllegalStateException("replayed by its token");
            };
        }
    }
}
