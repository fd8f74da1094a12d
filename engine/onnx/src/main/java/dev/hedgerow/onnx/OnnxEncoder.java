package dev.hedgerow.onnx;

import ai.djl.huggingface.tokenizers.jni.TokenizersLibrary;
import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtLoggingLevel;
import ai.onnxruntime.OrtSession;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.embeddings.Model;
import dev.hedgerow.embeddings.ModelSettings;
import dev.hedgerow.embeddings.ProviderFailure;
import dev.hedgerow.kernel.Failure;
import java.nio.FloatBuffer;
import java.nio.LongBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Tokenizes a text, runs the transformer, pools its token vectors and normalizes the result to
 * length 1. Thread-safe.
 *
 * <p>Each text runs alone. That needs no padding, bounds the memory, and makes a vector independent
 * of the other texts of its batch, which is not so for dynamically quantized networks.
 */
final class OnnxEncoder {
    private static final TokenizersLibrary TOKENIZERS = TokenizersLibrary.LIB;
    private static final Set<String> INPUTS =
            Set.of("input_ids", "attention_mask", "token_type_ids");

    /** The output of a network that has its own pooling. */
    private static final String POOLED = "sentence_embedding";

    private static final int THREADS_MAX = 4;

    private final OrtEnvironment runtime =
            OrtEnvironment.getEnvironment(OrtLoggingLevel.ORT_LOGGING_LEVEL_FATAL, "hedgerow");
    private final EncoderFiles files;
    private final OrtSession session;
    private final String output;
    private final long tokenizer;

    /** Native memory is freed only while no text is encoded. */
    private final ReentrantReadWriteLock use = new ReentrantReadWriteLock();

    @GuardedBy("use")
    private boolean isClosed;

    OnnxEncoder(EncoderFiles files, ModelSettings settings) {
        this.files = files;
        tokenizer = TOKENIZERS.createTokenizerFromString(files.tokenizer());
        TOKENIZERS.disablePadding(tokenizer);
        TOKENIZERS.setTruncation(tokenizer, files.maxTokens(), "LONGEST_FIRST", 0);
        try (var options = new OrtSession.SessionOptions()) {
            int half = Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, THREADS_MAX);
            options.setIntraOpNumThreads(settings.number("threads").orElse(half));
            options.addConfigEntry("session.intra_op.allow_spinning", "0");
            session = runtime.createSession(files.network().toString(), options);
        } catch (OrtException e) {
            TOKENIZERS.deleteTokenizer(tokenizer);
            throw new ProviderFailure(
                    Failure.WRONG_STATE,
                    "ONNX Runtime cannot load it. See the server log for the reason.",
                    e);
        }
        output =
                session.getOutputNames().contains(POOLED)
                        ? POOLED
                        : session.getOutputNames().iterator().next();
        if (!INPUTS.containsAll(session.getInputNames())) {
            throw unsupported("its ONNX inputs are not those of a text encoder");
        }
        if (output.equals(POOLED) && settings.option("pooling").isPresent()) {
            throw unsupported("it has its own pooling: remove the option 'pooling'");
        }
        if (!output.equals(POOLED) && !Set.of("mean", "cls").contains(files.pooling())) {
            throw unsupported(
                    "it needs '%s' pooling, but only mean and CLS pooling are supported: use another model"
                            .formatted(files.pooling()));
        }
    }

    private ProviderFailure unsupported(String reason) {
        close();
        return new ProviderFailure(Failure.WRONG_STATE, reason);
    }

    float[] encode(String text, Model.Purpose purpose) {
        var inputs = new LinkedHashMap<String, OnnxTensor>();
        use.readLock().lock();
        try {
            if (isClosed) {
                throw new ProviderFailure(Failure.SHUTTING_DOWN, "the server is shutting down");
            }
            tokenize(
                    (purpose == Model.Purpose.QUERY ? files.queryPrefix() : files.textPrefix())
                            + text,
                    inputs);
            try (OrtSession.Result result = session.run(inputs, Set.of(output))) {
                var tensor = (OnnxTensor) result.get(0);
                long[] shape = tensor.getInfo().getShape();
                return pooled(tensor.getFloatBuffer(), Math.toIntExact(shape[shape.length - 1]));
            }
        } catch (OrtException e) {
            throw new ProviderFailure(
                    Failure.INVALID_REQUEST,
                    "ONNX Runtime rejected an input. Is 'max-tokens' too large?",
                    e);
        } finally {
            inputs.values().forEach(OnnxTensor::close);
            use.readLock().unlock();
        }
    }

    private void tokenize(String text, Map<String, OnnxTensor> inputs) throws OrtException {
        long encoding = TOKENIZERS.encode(tokenizer, text, true);
        try {
            for (String name : session.getInputNames()) {
                long[] values =
                        switch (name) {
                            case "input_ids" -> TOKENIZERS.getTokenIds(encoding);
                            case "attention_mask" -> TOKENIZERS.getAttentionMask(encoding);
                            default -> TOKENIZERS.getTypeIds(encoding);
                        };
                inputs.put(
                        name,
                        OnnxTensor.createTensor(
                                runtime, LongBuffer.wrap(values), new long[] {1, values.length}));
            }
        } finally {
            TOKENIZERS.deleteEncoding(encoding);
        }
    }

    /** A normalized sum is a normalized mean. The CLS token is the first one. */
    private float[] pooled(FloatBuffer tokens, int dimensions) {
        var sum = new double[dimensions];
        int end = files.pooling().equals("cls") ? dimensions : tokens.limit();
        for (int i = 0; i < end; i++) {
            sum[i % dimensions] += tokens.get(i);
        }
        double length = Math.sqrt(Arrays.stream(sum).map(each -> each * each).sum());
        var vector = new float[dimensions];
        for (int i = 0; i < dimensions; i++) {
            vector[i] = (float) (sum[i] / length);
        }
        return vector;
    }

    void close() {
        use.writeLock().lock();
        try {
            if (!isClosed) {
                isClosed = true;
                TOKENIZERS.deleteTokenizer(tokenizer);
                session.close();
            }
        } catch (OrtException e) {
            throw new IllegalStateException("The ONNX session was not closed", e);
        } finally {
            use.writeLock().unlock();
        }
    }
}
