package dev.hedgerow.graph.storage;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Tuple;
import java.util.Optional;

/**
 * Translates the commit ids of a clone's origin to local timestamps. Below the ownership key of
 * main, {@code (generation, origin's commit)} is an empty row, at whose timestamp main had that
 * state. {@code ("generation")} changes when the origin's history is no longer the one that was
 * pulled.
 */
public record OriginIndex(Reader reader, Key prefix) {
    private static Key root(GraphId graph) {
        return new BranchKeys(graph, BranchRecord.MAIN).ownership();
    }

    /** The row that only clones have. */
    public static Key generation(GraphId graph) {
        return root(graph).with(Tuple.of("generation"));
    }

    /** Empty unless the graph is a clone. */
    public static Optional<OriginIndex> of(Reader reader, GraphId graph) {
        return reader.get(generation(graph))
                .map(row -> new OriginIndex(reader, root(graph).with(row.tuple())));
    }

    public Key key(CommitTimestamp origin) {
        return prefix.with(Tuple.of(origin));
    }

    /** When main had exactly this commit. */
    public Optional<CommitTimestamp> exactly(CommitTimestamp origin) {
        return reader.get(key(origin)).map(Reader.Entry::stamp);
    }

    /** When main first contained this commit. */
    public Optional<CommitTimestamp> ceiling(CommitTimestamp origin) {
        return first(KeyRange.below(prefix).startingAt(key(origin)), Reader.Direction.ASCENDING);
    }

    /** When main had the last commit up to this timestamp of the origin. */
    public Optional<CommitTimestamp> floor(CommitTimestamp origin) {
        return first(
                KeyRange.below(prefix).before(key(origin.next())), Reader.Direction.DESCENDING);
    }

    private Optional<CommitTimestamp> first(KeyRange keys, Reader.Direction direction) {
        return reader.scan(keys, 1, direction).stream().findFirst().map(Reader.Entry::stamp);
    }
}
