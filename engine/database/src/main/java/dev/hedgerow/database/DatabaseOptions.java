package dev.hedgerow.database;

import dev.hedgerow.kernel.HeapBudget;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * The settings of an embedded {@link Database}. Start with {@link #DEFAULT}.
 *
 * @param graphBytes the heap for the columns and search indexes of graphs, at least 8 MiB. Graphs
 *     that need more are read from files, which is slower.
 * @param workingBytes the heap for the rows that running statements sort, group and return; at
 *     least 1 MiB
 * @param threads how many statements compute at the same time; further statements share them in
 *     time slices
 * @param timeout the limit for a statement, including its waits for locks; from a millisecond to a
 *     day. Commands for indexes and constraints, migrations, merges and erasures have none.
 * @param actor the name that commits record as their author
 * @param embeddingModels the models that compute vectors for {@code @embed}, each written as in the
 *     server setting {@code embedding-models}. The first is the default. Local models need {@code
 *     hedgerow-onnx} on the class path.
 * @param embeddingHub the base URL from which models are downloaded
 */
public record DatabaseOptions(
        long graphBytes,
        long workingBytes,
        int threads,
        Duration timeout,
        String actor,
        List<String> embeddingModels,
        URI embeddingHub) {
    private static final Duration TIMEOUT_MAX = Duration.ofDays(1);
    private static final long GRAPH_BYTES_MIN = 8 << 20;
    private static final int ACTOR_MAX = 64;

    /**
     * The defaults are a quarter of the maximum heap for graphs, an eighth for statements, a thread
     * for each CPU, a day for a statement, the actor {@code embedded}, and no models.
     */
    public static final DatabaseOptions DEFAULT =
            new DatabaseOptions(
                    Math.max(GRAPH_BYTES_MIN, HeapBudget.heap() / 4),
                    HeapBudget.heap() / 8,
                    Runtime.getRuntime().availableProcessors(),
                    TIMEOUT_MAX,
                    "embedded",
                    List.of(),
                    URI.create("https://huggingface.co"));

    /**
     * Validates the options.
     *
     * @throws DatabaseException INVALID_CONFIGURATION for a value outside of its range
     */
    public DatabaseOptions {
        embeddingModels = List.copyOf(embeddingModels);
        Objects.requireNonNull(embeddingHub, "embeddingHub");
        require(graphBytes >= GRAPH_BYTES_MIN, "graphBytes must be at least 8 MiB");
        require(workingBytes >= 1 << 20, "workingBytes must be at least 1 MiB");
        require(threads > 0, "threads must be positive");
        require(
                timeout.compareTo(Duration.ofMillis(1)) >= 0 && timeout.compareTo(TIMEOUT_MAX) <= 0,
                "timeout must be between a millisecond and a day");
        require(
                !actor.isBlank() && actor.length() <= ACTOR_MAX,
                "actor must have 1 to %d characters".formatted(ACTOR_MAX));
    }

    private static void require(boolean holds, String rule) {
        if (!holds) {
            throw new DatabaseException(ErrorCode.INVALID_CONFIGURATION, "The option " + rule);
        }
    }

    /** Returns a copy with a different {@link #graphBytes()}. */
    public DatabaseOptions withGraphBytes(long graphBytes) {
        return new DatabaseOptions(
                graphBytes, workingBytes, threads, timeout, actor, embeddingModels, embeddingHub);
    }

    /** Returns a copy with a different {@link #workingBytes()}. */
    public DatabaseOptions withWorkingBytes(long workingBytes) {
        return new DatabaseOptions(
                graphBytes, workingBytes, threads, timeout, actor, embeddingModels, embeddingHub);
    }

    /** Returns a copy with a different {@link #threads()}. */
    public DatabaseOptions withThreads(int threads) {
        return new DatabaseOptions(
                graphBytes, workingBytes, threads, timeout, actor, embeddingModels, embeddingHub);
    }

    /** Returns a copy with a different {@link #timeout()}. */
    public DatabaseOptions withTimeout(Duration timeout) {
        return new DatabaseOptions(
                graphBytes, workingBytes, threads, timeout, actor, embeddingModels, embeddingHub);
    }

    /** Returns a copy with a different {@link #actor()}. */
    public DatabaseOptions withActor(String actor) {
        return new DatabaseOptions(
                graphBytes, workingBytes, threads, timeout, actor, embeddingModels, embeddingHub);
    }

    /** Returns a copy with a different {@link #embeddingModels()}. */
    public DatabaseOptions withEmbeddingModels(List<String> embeddingModels) {
        return new DatabaseOptions(
                graphBytes, workingBytes, threads, timeout, actor, embeddingModels, embeddingHub);
    }

    /** Returns a copy with a different {@link #embeddingHub()}. */
    public DatabaseOptions withEmbeddingHub(URI embeddingHub) {
        return new DatabaseOptions(
                graphBytes, workingBytes, threads, timeout, actor, embeddingModels, embeddingHub);
    }
}
