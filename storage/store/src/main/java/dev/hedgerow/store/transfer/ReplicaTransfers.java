package dev.hedgerow.store.transfer;

import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Transfers;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.commit.TransactionAttempt;
import dev.hedgerow.store.load.Fences;
import dev.hedgerow.store.log.EntryLog;
import dev.hedgerow.store.range.RangeCatalog;
import dev.hedgerow.store.range.SystemKeys;
import dev.hedgerow.store.replica.Replica;
import dev.hedgerow.store.version.ProtectedTimestamps;
import dev.hedgerow.store.version.Scopes;
import dev.hedgerow.store.version.VersionEdit;
import dev.hedgerow.store.version.VersionScan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Exports from this server's replica, and imports and drops with edits of versions. */
public final class ReplicaTransfers implements Transfers {
    private static final int DROPPED_KEYS_MAX = 1_024;

    private final Store store;
    private final Replica replica;
    private final VersionScan scan;

    public ReplicaTransfers(Store store, Storage storage, Replica replica) {
        this.store = store;
        this.replica = replica;
        scan = new VersionScan(storage, replica.loads());
    }

    @Override
    public Transfers.Export export(List<Extent> extents) {
        return new ExtentExport(store, scan, replica.watches(), extents);
    }

    @Override
    public void seal(Transaction tx, Extent extent) {
        fence(tx, extent, false);
    }

    /** Only the sequencer of the system group sees fences. */
    private static void fence(Transaction tx, Extent extent, boolean isHidden) {
        RangeCatalog catalog = RangeCatalog.read(tx);
        if (Stream.concat(extent.ranges().stream(), extent.guarded().stream())
                .flatMap(keys -> catalog.route(keys).stream())
                .anyMatch(part -> part.group() != RaftGroups.SYSTEM)) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Cannot transfer data that is outside Raft group 0: first move it back with 'hedgerow cluster move --range KEY --group 0'");
        }
        Fences.put(tx, extent, isHidden);
    }

    @Override
    public void unseal(Transaction tx, Extent extent) {
        tx.delete(Fences.key(extent));
    }

    @Override
    public boolean isHidden(KeyRange scope) {
        return replica.loads().fences().hides(scope.from());
    }

    @Override
    public void hide(Transaction tx, Extent extent) {
        fence(tx, extent, true);
        extent.ranges().forEach(tx::unprotect);
        Scopes.put(tx, uncollected(extent));
    }

    private static Store.Scope uncollected(Extent extent) {
        return new Store.Scope(extent.scope(), Optional.empty(), CommitTimestamp.ZERO);
    }

    @Override
    public byte[] history(Reader reader, Extent extent) {
        Store.Scope scope = Scopes.containing(reader, extent.scope()).orElseThrow();
        var protections = new ArrayList<Tuple>();
        extent.ranges()
                .forEach(names ->
                        ProtectedTimestamps.withNames(reader, names)
                                .forEach(
                                        (name, at) -> protections.add(Tuple.of(name.bytes(), at))));
        Store.Scope.requireCopyable(protections.size());
        return Tuple.of(
                        scope.retention().map(Duration::toMillis).orElse(null),
                        scope.horizon(),
                        Tuple.ofAll(protections))
                .encode();
    }

    @Override
    public void open(Transaction tx, Extent extent, byte[] history) {
        Tuple row = Tuple.decode(history);
        Scopes.put(tx, uncollected(extent));
        for (int i = 0; i < row.tuple(2).size(); i++) {
            Tuple each = row.tuple(2).tuple(i);
            tx.protect(Key.wrap(each.bytes(0)), extent.scope(), each.stamp(1));
        }
        CommitTimestamp horizon = row.stamp(1);
        Scopes.put(
                tx,
                new Store.Scope(
                        extent.scope(),
                        row.isNull(0)
                                ? Optional.empty()
                                : Optional.of(Duration.ofMillis(row.number(0))),
                        horizon));
        unseal(tx, extent);
    }

    @Override
    public void store(List<Extent> extents, byte[] page, Predicate<Transaction> guard) {
        List<EntryLog.Versioned> versions = PageFormat.decode(page);
        List<KeyRange> ranges = extents.stream().flatMap(each -> each.ranges().stream()).toList();
        KeyRange range = ranges.getFirst();
        CommitTimestamp newest = CommitTimestamp.ZERO;
        for (EntryLog.Versioned each : versions) {
            if (!range.contains(each.key())) {
                range =
                        ranges.stream()
                                .filter(keys -> keys.contains(each.key()))
                                .findFirst()
                                .orElseThrow(() ->
                                        HedgerowException.of(
                                                Failure.CORRUPT,
                                                "A transferred page contains rows of another graph, so the copy was rejected; repeat the transfer, or use another copy"));
            }
            newest = newest.max(each.stamp());
        }
        // caches and backups assume that no version is newer than the last commit
        raise(newest);
        var _ =
                store.transact(tx -> {
                    if (guard.test(tx)) {
                        versions.forEach(each ->
                                ((TransactionAttempt) tx)
                                        .edit(
                                                each.key(),
                                                new VersionEdit.Insert(
                                                        each.stamp(), each.value())));
                    }
                    return page;
                });
    }

    @Override
    public void raise(CommitTimestamp floor) {
        var _ =
                store.transact(tx -> {
                    if (!tx.stamp().isAfter(floor)) {
                        tx.put(SystemKeys.TIMESTAMP_FLOOR, Tuple.of(floor));
                    }
                    return floor;
                });
    }

    @Override
    public Drop drop(Extent extent) {
        var left = new ArrayList<>(extent.ranges());
        return guard -> {
            // this replica must have all versions
            store.snapshot().close();
            var keys = new TreeSet<Key>();
            for (KeyRange range : List.copyOf(left)) {
                int later = left.size() - left.indexOf(range);
                for (Store.Version each : scan.scan(range, CommitTimestamp.MAX)) {
                    if (keys.add(each.key()) && keys.size() == DROPPED_KEYS_MAX) {
                        erase(keys, guard);
                        left.subList(0, left.size() - later).clear();
                        left.set(0, range.startingAt(each.key()));
                    }
                }
            }
            erase(keys, guard);
            left.clear();
        };
    }

    private void erase(Set<Key> keys, Consumer<Transaction> guard) {
        var _ =
                store.transact(tx -> {
                    guard.accept(tx);
                    keys.forEach(key -> tx.erase(key, tx.stamp()));
                    return keys;
                });
        keys.clear();
    }

    @Override
    public void forget(Transaction tx, Extent extent) {
        Scopes.remove(tx, uncollected(extent));
        unseal(tx, extent);
    }

    @Override
    public boolean wasFenced(KeyRange scope, CommitTimestamp since) {
        return scan.between(
                        Fences.key(new Extent(scope, List.of(), List.of())),
                        since.next(),
                        CommitTimestamp.MAX)
                .iterator()
                .hasNext();
    }
}
