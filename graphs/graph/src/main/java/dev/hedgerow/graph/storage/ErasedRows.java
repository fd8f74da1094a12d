package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.Segment;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.Optional;

/** What erasures leave for the readers of old commits. */
public final class ErasedRows {
    private ErasedRows() {}

    /** Grows when old commits change. Whatever was derived from them earlier is invalid. */
    public static long epoch(Reader now, GraphId graph) {
        return now.get(epochKey(graph)).map(Transaction::counter).orElse(0L);
    }

    public static void nextEpoch(Transaction tx, GraphId graph) {
        tx.add(epochKey(graph), 1);
    }

    /** Makes the epoch at least a number. */
    public static void raiseEpoch(Transaction tx, GraphId graph, long least) {
        long missing = least - epoch(tx, graph);
        if (missing > 0) {
            tx.add(epochKey(graph), missing);
        }
    }

    /** The commit that last changed the epoch; empty if none has. */
    public static Optional<CommitTimestamp> epochChanged(Reader now, GraphId graph) {
        return now.get(epochKey(graph)).map(Reader.Entry::stamp);
    }

    /**
     * The number of transactions that have changed old versions. It is the fencing token of
     * erasures.
     */
    public static long edits(Reader reader, GraphId graph) {
        return reader.get(editsKey(graph)).map(entry -> entry.tuple().number(0)).orElse(0L);
    }

    public static void setEdits(Transaction tx, GraphId graph, long edits) {
        tx.put(editsKey(graph), Tuple.of(edits));
    }

    /** Records that old commits have lost the values of a property. */
    public static void markProperty(Transaction tx, GraphId graph, int type, int property) {
        tx.put(GraphKeys.GRAPH.key(graph.value(), "ep", type, property), Tuple.of());
    }

    /**
     * Whether the commits with a schema version can have lost the values of a property. A version
     * that is newer than the erasure has added the property again.
     */
    public static boolean hasProperty(
            Reader reader, GraphId graph, int version, int type, int property) {
        return reader.get(GraphKeys.GRAPH.key(graph.value(), "ep", type, property))
                .filter(mark ->
                        mark.stamp()
                                .isAfter(
                                        reader.get(GraphKeys.schema(graph, version))
                                                .orElseThrow()
                                                .stamp()))
                .isPresent();
    }

    private static Key editsKey(GraphId graph) {
        return GraphKeys.GRAPH.key(graph.value(), "ef");
    }

    private static Key epochKey(GraphId graph) {
        return GraphKeys.GRAPH.key(graph.value(), "ee");
    }

    /**
     * Takes erased rows out of the counter of a type. The counter can have a version for every
     * commit, so only its newest one changes, and a row corrects the others.
     *
     * @param delta the erased rows that the commit has inserted, less those that it has deleted
     */
    public static void uncount(
            Transaction tx, BranchKeys space, int type, CommitTimestamp commit, long delta) {
        tx.add(space.count(type), -delta);
        tx.putVersionstamped(
                GraphKeys.GRAPH,
                space.corrections(type).with(Tuple.COMMIT_STAMP, commit),
                Tuple.of(delta));
    }

    /** The number of erased rows that the counter of a type includes in a segment. */
    public static long counted(Reader now, GraphId graph, Segment segment, int type) {
        CommitTimestamp at = segment.upTo();
        if (!now.stamp().isAfter(at)) {
            return 0;
        }
        Tuple prefix = new BranchKeys(graph, segment.branch()).corrections(type);
        long rows = 0;
        for (var entry :
                now.stream(
                        KeyRange.below(GraphKeys.GRAPH, prefix)
                                .startingAt(Key.of(GraphKeys.GRAPH, prefix.with(at.next()))))) {
            rows +=
                    GraphKeys.inBranch(entry.key()).stamp(3).isAfter(at)
                            ? 0
                            : entry.tuple().number(0);
        }
        return rows;
    }
}
