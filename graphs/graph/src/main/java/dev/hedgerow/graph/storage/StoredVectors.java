package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The computed vectors of a graph, addressed by the SHA-256 of their text. They belong to no branch
 * or commit: every row with the text has the vector.
 *
 * <p>Each batch has a generation, and a log entry with the {@link String#hashCode} of its texts. So
 * a reader that lacks many vectors learns which of them are worth a lookup.
 */
public final class StoredVectors {
    /** A reader that is further behind looks up all its texts. */
    private static final int LOG_READ_MAX = 4_096;

    private StoredVectors() {}

    public static KeyRange vectors(GraphId graph) {
        return KeyRange.below(GraphKeys.GRAPH, Tuple.of(graph.value(), "em"));
    }

    public static KeyRange log(GraphId graph) {
        return KeyRange.below(GraphKeys.GRAPH, Tuple.of(graph.value(), "el"));
    }

    private static Key vector(GraphId graph, String model, String text) {
        return GraphKeys.GRAPH.key(graph.value(), "em", digest(text), model);
    }

    private static Key logEntry(GraphId graph, long generation) {
        return GraphKeys.GRAPH.key(graph.value(), "el", generation);
    }

    private static Key generationKey(GraphId graph) {
        return GraphKeys.GRAPH.key(graph.value(), "en");
    }

    private static byte[] digest(String text) {
        try {
            return MessageDigest.getInstance("SHA-256")
                    .digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The first 64 bits of the digest of a text. */
    public static long fingerprint(String text) {
        return ByteBuffer.wrap(digest(text)).getLong();
    }

    /** The same for the key of a vector. */
    public static long fingerprint(Key vector) {
        return ByteBuffer.wrap(vector.tuple().bytes(2)).getLong();
    }

    /** The number of batches that were ever stored. */
    public static long generation(Reader reader, GraphId graph) {
        return reader.get(generationKey(graph)).map(entry -> entry.tuple().number(0)).orElse(0L);
    }

    /**
     * Empty also for a value that is not so many finite floats, which a dump can have brought.
     *
     * @param dimensions 0 for any
     */
    public static Optional<VectorValue> find(
            Reader reader, GraphId graph, String model, String text, int dimensions) {
        byte[] stored =
                reader.get(vector(graph, model, text)).map(Reader.Entry::value).orElse(null);
        if (stored == null
                || stored.length == 0
                || stored.length % Float.BYTES != 0
                || (dimensions != 0 && stored.length != dimensions * Float.BYTES)) {
            return Optional.empty();
        }
        var components = new float[stored.length / Float.BYTES];
        ByteBuffer.wrap(stored).asFloatBuffer().get(components);
        for (float each : components) {
            if (!Float.isFinite(each)) {
                return Optional.empty();
            }
        }
        return Optional.of(new VectorValue(components));
    }

    /** Accepts at least the hash codes of all texts that got a vector after a generation. */
    public static IntPredicate addedSince(Reader reader, GraphId graph, long after) {
        long batches = generation(reader, graph) - after;
        if (batches <= 0 || batches > LOG_READ_MAX) {
            return _ -> batches > 0;
        }
        var hashes = IntStream.builder();
        long found = 0;
        for (Reader.Entry entry : reader.stream(log(graph).after(logEntry(graph, after)))) {
            for (var each = ByteBuffer.wrap(entry.value()).asIntBuffer(); each.hasRemaining(); ) {
                hashes.add(each.get());
            }
            found++;
        }
        int[] sorted = hashes.build().sorted().toArray();
        // a sweep erases the log
        return found < batches ? _ -> true : hash -> Arrays.binarySearch(sorted, hash) >= 0;
    }

    /** See {@code Graphs.storeVectors}. */
    public static void store(
            Transaction tx,
            GraphId graph,
            long epoch,
            String model,
            Map<String, VectorValue> byText) {
        // fails for a deleted graph, whose keys nothing would remove again
        var _ = BranchRecord.read(tx, graph, Branch.MAIN);
        if (ErasedRows.epoch(tx, graph) != epoch) {
            throw HedgerowException.of(
                    Failure.LOCKED,
                    "An erasure changed the graph while embeddings were being computed; they will be recomputed");
        }
        ByteBuffer hashes = ByteBuffer.allocate(byText.size() * Integer.BYTES);
        byText.forEach((text, vector) -> {
            ByteBuffer bytes = ByteBuffer.allocate(vector.components().length * Float.BYTES);
            bytes.asFloatBuffer().put(vector.components());
            tx.put(vector(graph, model, text), bytes.array());
            hashes.putInt(text.hashCode());
        });
        long generation = generation(tx, graph) + 1;
        tx.put(generationKey(graph), Tuple.of(generation));
        tx.put(logEntry(graph, generation), hashes.array());
    }
}
