package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.StreamSupport;

/**
 * Frees the space of the branches that {@link BranchRetention} has dropped
 * (docs/internals/graphs.md).
 *
 * <p>No view, tag or merge reads a dropped branch. Only the history of a value follows a merge into
 * it, from its one successor, the <em>holder</em>, and reads it as of that merge. So its versions
 * after the last merge are {@linkplain Transaction#discard discarded}, and all of them if it has no
 * holder. The others are history of the graph, like those of any deleted row. When a holder is
 * dropped in turn, the branches that it holds keep no more than it does.
 *
 * <p>A running reader is safe, because it has a snapshot from before the deletion.
 */
final class DroppedBranches {
    private static final int BATCH = 2_000;

    private DroppedBranches() {}

    /** Queues a branch in the transaction that drops it. */
    static void add(Transaction tx, GraphId graph, long number, Optional<Long> holder) {
        // every merge writes the row of the successor, which can be a write of this transaction
        CommitTimestamp keptUpTo =
                holder.flatMap(each -> tx.get(new BranchKeys(graph, number).successor(each)))
                        .map(row -> row.stamp().min(tx.stamp()))
                        .orElse(CommitTimestamp.ZERO);
        holder.filter(each -> each != BranchRecord.MAIN)
                .ifPresent(each ->
                        tx.put(GraphKeys.heldBranch(graph, each, number), Tuple.of(keptUpTo)));
        tx.put(GraphKeys.deletedBranch(graph, number), Tuple.of(keptUpTo));
    }

    /** Works off the queue in small transactions. Can be repeated, and run concurrently. */
    static void purge(Store store, GraphId graph, int bulkRows) {

        for (List<Entry> queue = queue(store, graph);
                !queue.isEmpty();
                queue = queue(store, graph)) {
            store.catchUp();
            var batch = new HashMap<Key, CommitTimestamp>();
            for (Entry dropped : queue) {
                while (store.transact(tx -> new HeldBases(tx, graph).purge(number(dropped)))) {
                    // A branch can have merged thousands of others.
                }
                var space = new BranchKeys(graph, number(dropped));
                for (KeyRange rest :
                        keptUpTo(dropped).equals(CommitTimestamp.ZERO)
                                ? discardRanges(store, space, bulkRows)
                                : List.of(space.all())) {
                    discard(store, graph, space, rest, keptUpTo(dropped), batch);
                }
                queueHeld(store, graph, number(dropped), keptUpTo(dropped));
            }
            List<Entry> done = queue;
            store.transact(tx -> {
                batch.forEach(tx::discard);
                done.forEach(dropped -> dequeue(tx, graph, dropped));
                return graph;
            });
        }
    }

    private static void dequeue(Transaction tx, GraphId graph, Entry dropped) {
        // the purge of its holder can have queued it again
        if (tx.get(dropped.key())
                .filter(row -> keptUpTo(row).equals(keptUpTo(dropped)))
                .isPresent()) {
            tx.delete(dropped.key());
        }
        // the history of a merged fork needs the bases of its ancestors
        Key base = GraphKeys.forkedBranch(graph, number(dropped));
        if (keptUpTo(dropped).equals(CommitTimestamp.ZERO) && tx.get(base).isPresent()) {
            tx.delete(base);
        }
    }

    private static long number(Entry dropped) {
        return dropped.key().tuple().number(2);
    }

    private static List<Entry> queue(Store store, GraphId graph) {
        try (var now = store.snapshot()) {
            return now.scan(
                    GraphKeys.deletedBranch(graph), Reader.PAGE, Reader.Direction.ASCENDING);
        }
    }

    private static CommitTimestamp keptUpTo(Entry row) {
        return row.tuple().stamp(0);
    }

    private static void queueHeld(
            Store store, GraphId graph, long holder, CommitTimestamp keptUpTo) {
        try (var now = store.snapshot()) {
            for (Entry held : now.stream(GraphKeys.heldBranches(graph, holder))) {
                if (keptUpTo(held).isAfter(keptUpTo)) {
                    store.transact(tx -> lower(tx, graph, held.key(), keptUpTo));
                }
            }
        }
    }

    private static boolean lower(
            Transaction tx, GraphId graph, Key held, CommitTimestamp keptUpTo) {
        if (tx.get(held).filter(row -> keptUpTo(row).isAfter(keptUpTo)).isEmpty()) {
            return false;
        }
        tx.put(GraphKeys.deletedBranch(graph, held.tuple().number(3)), Tuple.of(keptUpTo));
        if (keptUpTo.equals(CommitTimestamp.ZERO)) {
            tx.delete(held);
        } else {
            tx.put(held, Tuple.of(keptUpTo));
        }
        return true;
    }

    /**
     * Covers the rows and index entries of a large branch with range tombstones, and returns its
     * other keys. A small branch gets none, because many of them slow RocksDB's reads down.
     */
    private static List<KeyRange> discardRanges(Store store, BranchKeys space, int bulkRows) {
        if (StreamSupport.stream(
                                store.versions()
                                        .scan(space.all(), CommitTimestamp.MAX)
                                        .spliterator(),
                                false)
                        .limit(bulkRows)
                        .count()
                < bulkRows) {
            return List.of(space.all());
        }
        List<Key> prefixes =
                space.bulkPrefixes().stream()
                        .filter(prefix ->
                                store.versions()
                                        .scan(KeyRange.below(prefix), CommitTimestamp.MAX)
                                        .iterator()
                                        .hasNext())
                        .toList();
        store.transact(tx -> {
            prefixes.forEach(tx::discardBelow);
            return prefixes;
        });
        var others = new ArrayList<KeyRange>();
        KeyRange rest = space.all();
        for (Key prefix : prefixes) {
            others.add(rest.before(prefix));
            rest = rest.startingAt(KeyRange.below(prefix).to());
        }
        others.add(rest);
        return others;
    }

    /** It scans versions, because keys that are deleted already can have some to discard. */
    private static void discard(
            Store store,
            GraphId graph,
            BranchKeys space,
            KeyRange keys,
            CommitTimestamp keptUpTo,
            Map<Key, CommitTimestamp> batch) {

        KeyRange log = space.log();
        Key previous = null;
        for (Store.Version each : store.versions().scan(keys, CommitTimestamp.MAX)) {
            if (each.key().equals(previous)) {
                continue;
            }
            previous = each.key();
            if (!each.keepsNothing()
                    && (each.value().isPresent() || each.keptUpTo().isAfter(keptUpTo))) {
                batch.put(each.key(), keptUpTo);
                if (log.contains(each.key())) {
                    batch.put(
                            GraphKeys.commitBranch(graph, CommitCodec.stamp(each.key())), keptUpTo);
                }
            }
            if (batch.size() >= BATCH) {
                store.transact(tx -> {
                    batch.forEach(tx::discard);
                    return graph;
                });
                batch.clear();
            }
        }
    }
}
