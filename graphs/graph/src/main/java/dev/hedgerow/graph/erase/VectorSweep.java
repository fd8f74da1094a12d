package dev.hedgerow.graph.erase;

import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.StoredVectors;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store.Version;
import dev.hedgerow.store.Tuple;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Mark-and-sweep collection of computed vectors: erases those whose text is in no stored version of
 * a row. It so also finds the vectors of texts that the retention or a deleted branch has removed
 * before an erasure.
 *
 * <p>Any string of a type that ever had computed vectors keeps its vector, so rows need not be
 * decoded with their schemas. It needs 8 bytes of memory for each vector. A vector that is swept
 * while a writer brings its text back is computed again.
 */
public final class VectorSweep {
    private static final int VERSIONS_PER_CHECK = 4_096;
    private static final int ERASURES_PER_TRANSACTION = 2_000;

    private final GraphContext graph;
    private final CommitTimestamp upTo;
    private final LongConsumer progress;

    /**
     * The sorted fingerprints of the texts that have a vector, and those among them that a row has.
     */
    private final long[] embedded;

    private final BitSet live = new BitSet();
    private long scanned;

    private VectorSweep(GraphContext graph, CommitTimestamp upTo, LongConsumer progress) {
        this.graph = graph;
        this.upTo = upTo;
        this.progress = progress;
        this.embedded =
                keys(StoredVectors.vectors(graph.id()))
                        .mapToLong(StoredVectors::fingerprint)
                        .sorted()
                        .toArray();
    }

    /** See {@code Graphs.sweepVectors}. */
    public static long run(GraphContext graph, LongConsumer progress, Consumer<String> waiting) {
        if (graph.store().transact(tx -> StoredVectors.generation(tx, graph.id())) == 0) {
            return 0;
        }
        var sweep = new VectorSweep(graph, graph.store().versions().settle(waiting), progress);
        sweep.markRows();
        var _ = sweep.erase(sweep.keys(StoredVectors.log(graph.id())));
        return sweep.erase(sweep.keys(StoredVectors.vectors(graph.id())).filter(sweep::isGarbage));
    }

    private void markRows() {
        long branches;
        TypeHistory history;
        try (var now = graph.store().snapshot()) {
            branches = GraphKeys.branchCount(now, graph.id());
            history = new TypeHistory(now, graph);
        }
        for (EntityType type : history.types()) {
            if (hadVectors(history, type)) {
                for (long number = 0; number < branches; number++) {
                    versions(new BranchKeys(graph.id(), number).rows(type)).forEach(this::markRow);
                }
            }
        }
    }

    private static boolean hadVectors(TypeHistory history, EntityType type) {
        return history.of(type.number()).stream()
                .anyMatch(each -> Schema.embeddedIn(each).findAny().isPresent());
    }

    private void markRow(Version version) {
        version.value()
                .filter(row -> row.length > 0)
                .ifPresent(row -> {
                    mark(version.key().tuple());
                    TypeRowCodec.elements(row).values().forEach(this::mark);
                });
    }

    private void mark(@Nullable Object element) {
        if (element instanceof Tuple tuple) {
            IntStream.range(0, tuple.size()).forEach(i -> mark(tuple.get(i)));
        } else if (element instanceof String text) {
            int index = Arrays.binarySearch(embedded, StoredVectors.fingerprint(text));
            if (index >= 0) {
                live.set(index);
            }
        }
    }

    private boolean isGarbage(Key vector) {
        int index = Arrays.binarySearch(embedded, StoredVectors.fingerprint(vector));
        return index >= 0 && !live.get(index);
    }

    private long erase(Stream<Key> keys) {
        return keys.gather(Gatherers.windowFixed(ERASURES_PER_TRANSACTION))
                .mapToLong(page ->
                        graph.store()
                                .transact(tx -> {
                                    page.forEach(key -> tx.erase(key, upTo));
                                    return page.size();
                                }))
                .sum();
    }

    private Stream<Key> keys(KeyRange range) {
        return versions(range).filter(each -> each.value().isPresent()).map(Version::key);
    }

    private Stream<Version> versions(KeyRange range) {
        return StreamSupport.stream(graph.store().versions().scan(range, upTo).spliterator(), false)
                .map(this::counted);
    }

    private Version counted(Version version) {
        if (scanned++ % VERSIONS_PER_CHECK == 0) {
            progress.accept(scanned);
        }
        return version;
    }
}
