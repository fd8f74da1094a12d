package dev.hedgerow.embeddings;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** An embedding model. Thread-safe. */
public final class Model {
    /** The most texts of one call. */
    public static final int BATCH_MAX = 32;

    private static final int CHARS_MAX = 16_000;

    private final ModelSettings settings;
    private final Provider provider;
    private final String id;
    private final LongAdder texts = new LongAdder();
    private final LongAdder failures = new LongAdder();

    /** Many retrieval models are trained with different prefixes for the two sides. */
    public enum Purpose {
        QUERY,
        STORED_TEXT
    }

    Model(ModelSettings settings, Provider provider) {
        this.settings = settings;
        this.provider = provider;
        this.id = settings.id();
    }

    public String name() {
        return settings.name();
    }

    /**
     * Identifies the function from stored texts to vectors. Vectors of different ids must not be
     * compared.
     */
    public String id() {
        return id;
    }

    /**
     * Waits until the model is downloaded and loaded. That continues if the caller gives up.
     *
     * @param status is told several times a second what is being done; it can end the wait with an
     *     exception
     * @throws HedgerowException like {@link #embed}
     */
    public void prepare(Consumer<String> status) {
        var _ =
                counted(() -> {
                    provider.prepare(ResourceAccount.UNLIMITED, status);
                    return true;
                });
    }

    /**
     * Computes one finite, non-zero vector for each text. A text is truncated to the length that
     * the model takes.
     *
     * @param input at most {@link #BATCH_MAX} texts
     * @param account gives up its CPU while the call waits; its checkpoint can end the call
     * @throws HedgerowException UNAVAILABLE or OVERLOADED if a later call can succeed;
     *     INVALID_REQUEST if the provider rejects the texts; WRONG_STATE if the files or settings
     *     of the model are wrong
     */
    public List<float[]> embed(List<String> input, Purpose purpose, ResourceAccount account) {
        if (input.size() > BATCH_MAX) {
            throw new IllegalArgumentException(
                    "Internal error, please report it: too many texts in one embedding batch: "
                            + input.size());
        }
        List<String> bounded = input.stream().map(this::bounded).toList();
        List<float[]> vectors = counted(() -> validated(provider.embed(bounded, purpose, account)));
        texts.add(vectors.size());
        return vectors;
    }

    /**
     * The round trip replaces unpaired surrogates, which neither JSON parsers nor the tokenizer
     * accept.
     */
    private String bounded(String text) {
        int length = Math.min(text.length(), settings.number("max-chars").orElse(CHARS_MAX));
        return new String(
                text.substring(0, length).getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }

    private List<float[]> validated(List<float[]> vectors) {
        for (float[] vector : vectors) {
            double squares = 0;
            for (float element : vector) {
                squares += (double) element * element;
            }
            if (!Double.isFinite(squares) || squares == 0) {
                throw new ProviderFailure(
                        Failure.UNAVAILABLE,
                        "it returned a vector that is zero, or has NaN or an infinity. Check the model, or use another one.");
            }
        }
        return vectors;
    }

    private <T> T counted(Supplier<T> call) {
        try {
            return call.get();
        } catch (ProviderFailure e) {
            failures.increment();
            throw HedgerowException.causedBy(
                    e,
                    e.failure(),
                    "The embedding model '%s' failed: %s".formatted(name(), e.getMessage()));
        }
    }

    long texts() {
        return texts.sum();
    }

    long failures() {
        return failures.sum();
    }

    void close() {
        provider.close();
    }
}
