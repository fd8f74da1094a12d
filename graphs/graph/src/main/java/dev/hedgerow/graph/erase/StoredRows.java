package dev.hedgerow.graph.erase;

import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store.Version;
import java.util.List;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The stored versions of rows on all branches, also on deleted ones, up to a timestamp. */
final class StoredRows {
    private final GraphContext graph;
    private final CommitTimestamp upTo;
    private final List<BranchKeys> spaces;

    StoredRows(GraphContext graph, CommitTimestamp upTo) {
        this.graph = graph;
        this.upTo = upTo;
        try (var now = graph.store().snapshot()) {
            spaces =
                    LongStream.range(0, GraphKeys.branchCount(now, graph.id()))
                            .mapToObj(number -> new BranchKeys(graph.id(), number))
                            .toList();
        }
    }

    /** The key spaces of all branches, beginning with main. */
    List<BranchKeys> spaces() {
        return spaces;
    }

    /** The versions in a range, ordered by key, and then newest first. */
    Stream<Version> versions(KeyRange keys) {
        return StreamSupport.stream(graph.store().versions().scan(keys, upTo).spliterator(), false);
    }

    /** The versions in a range of each branch, without deletions. */
    Stream<Version> rows(Function<BranchKeys, KeyRange> keys) {
        return spaces.stream()
                .flatMap(space -> versions(keys.apply(space)))
                .filter(StoredRows::isRow);
    }

    /** The encoded values that a row has had. */
    Stream<byte[]> of(Ref row) {
        return rows(space -> KeyRange.single(space.row(row)))
                .map(each -> each.value().orElseThrow());
    }

    static boolean isRow(Version version) {
        return version.value().filter(row -> row.length > 0).isPresent();
    }
}
