/**
 * An ordered MVCC key-value store with strictly serializable transactions, modelled on FoundationDB
 * (Zhou et al., SIGMOD 2021).
 *
 * <p>{@link Stores} opens a {@link Store}. A {@link Transaction} reads and writes {@link Key}s,
 * which are {@link Tuple}s in a {@link Subspace} that one layer owns. Transactions read a snapshot
 * and use optimistic concurrency control. One sequencer validates them in order against the writes
 * since their snapshots, gives each a {@link dev.hedgerow.kernel.CommitTimestamp}, and proposes all
 * waiting transactions as one entry of the replicated log. With this group commit, one fsync serves
 * many transactions.
 *
 * <p>A {@link BulkLoad} ingests sorted files instead of writing its rows in a transaction. Its rows
 * have the timestamp of the transaction that began the load. Their kind byte says that they become
 * visible with the transaction that publishes the load. That transaction writes one row, the
 * marker. All markers are in memory, so a reader decides about a loaded row without another read. A
 * seek by timestamp finds the right version, because no other transaction writes in the ranges of
 * the load between the two timestamps. Rows without a marker are never visible and are deleted. So
 * a crash can happen at any point of a load.
 *
 * <p>An {@link ExternalSorter} sorts the rows of bulk loads, and those of large loads and merges of
 * graphs. It keeps runs in {@link SpillFile}s.
 *
 * <p>Versions are kept for the retention of {@link StoreOptions}, and longer where a protection
 * exists. The <i>horizon</i> ({@link Store#oldestReadable}) depends on the time for which the store
 * was open, never on a wall clock. Before the horizon, a timestamp can be read while a snapshot of
 * it is open or a protection names it ({@link Transaction#protect}). A layer writes the protection
 * in the transaction that begins to need the timestamp, for example for a fork, and deletes it when
 * the need ends. Other reads fail with HISTORY_GONE. A {@link Store.Scope} has its own retention
 * and horizon, and protections and past snapshots name their key range. {@code GarbageCollector}
 * scans all keys in small steps and removes the versions that no snapshot can read.
 *
 * <p>If the disk is almost full, writes are rejected while there is still space for acknowledged
 * writes. If the log itself reaches the end of the disk, its last entry is in doubt until there is
 * space again, and writes are rejected until then. No restart is needed. Any other failure of the
 * log stops writes until the store is opened again. A wrong checksum stops reads too.
 *
 * <p>A {@link Backup} is a directory with a copy of all files and a manifest with their checksums,
 * which is written last. {@link Backups} verifies and restores it.
 *
 * <p>Metadata records are {@link dev.hedgerow.store.NamedFields}; the overviews of all layers write
 * them in braces.
 *
 * <p>Stored format 11 ({@link dev.hedgerow.store.DataFormat}). The file {@code FORMAT} in the
 * directory names it:
 *
 * <pre>
 * 00 'applied'                                        [8 B index][8 B stamp]   with every entry
 * 00 'format'                                         [4 B version]            once
 * 00 'gap'                                            the last long gap at a start, on this server
 * 00 'swept'                                          progress of garbage collection
 * 00 'probe'                                          nothing                  after a full disk
 * 00 'stretches'                                      (from, to, since, …)     tombstone ranges
 * 00 'resolved'                                       (stamp)                  with several groups
 * 00 'group/N/applied'                                as 'applied'             for N from 1
 * 00 'group/N/intent/' [key of the record]            a prepared transaction   until it is resolved
 * 01 [4 B subspace][tuple] 00 01 [8 B ~commit stamp]  01 value, or 00 for a deletion
 * 01 [4 B subspace][tuple] 00 01 [8 B ~commit stamp]  00 [8 B stamp]: discards the versions after it
 * 01 [4 B subspace][tuple] 00 01 [8 B ~commit stamp]  00 [8 B 1]: discards all keys that extend the tuple
 * 01 [4 B subspace][tuple] 00 01 [8 B ~load's stamp]  02 value, or 03 for a deletion, of a load
 * 01 [4 B subspace][tuple] 00 01 [8 B ~commit stamp]  05 value, or 06, then [8 B load's stamp]: imported
 * 01 [4 B subspace][tuple] 00 01 [8 B ~commit stamp]  07 (08 in a load) and a {@code Delta}
 * </pre>
 *
 * <p>Tombstone ranges can be missing. They are deleted before a put into one of them; {@code
 * TombstoneRangeCache} explains why. Their ends are positions between stored keys.
 *
 * <p>{@link TupleEncoder} defines the encoding of tuples. No element begins with 00 or 01, so 00 01
 * ends a tuple: the versions of a key are adjacent, newest first, before the versions of any longer
 * key. Subspaces of the store: 1 has idempotency tokens, {@code (home, token) → (timestamp, result,
 * created)}. 2 has loads, {@code (timestamp of the begin) → (timestamp of the publication or null,
 * from, to, from, to …)}. 3 has scopes, {@code (scope, from) → (to, retention in ms or null,
 * horizon)}, the horizon of other keys, {@code (oldest) → (timestamp)}, the retention of a cluster,
 * {@code (retention) → (ms)}, the gaps of {@link LostCommits}, and the timestamps that the horizon
 * will follow, {@code (seen or tokens, nanoseconds open) → (timestamp)}. 4 has protections, {@code
 * (name, key) → (timestamp)} and {@code (moment, timestamp, key) → (from, to)}. 5 has {@code
 * (catalog) → (end, group, generation, …)}, {@code (group, number) → first voters} and {@code
 * (timestamp bound) → (timestamp)}. 6 has transaction records, {@code (group, read timestamp,
 * random, random) → nothing}. 7 has the fences of {@link Transfers}.
 */
@NullMarked
package dev.hedgerow.store;

import dev.hedgerow.store.Backups.Backup;
import org.jspecify.annotations.NullMarked;
