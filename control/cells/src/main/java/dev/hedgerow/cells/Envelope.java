package dev.hedgerow.cells;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The answer of a handler between servers: the generation of the control cell as the sender has it
 * (8 bytes), a byte that tells success from failure, then the result or the failure.
 */
final class Envelope {
    private static final byte RESULT = 0;
    private static final byte FAILURE = 1;

    private record Failed(
            Failure failure,
            String message,
            Map<String, Object> context,
            List<Violation> violations) {}

    private Envelope() {}

    static byte[] seal(long generation, Supplier<byte[]> handler) {
        try {
            return prefixed(generation, RESULT, handler.get());
        } catch (HedgerowException e) {
            return prefixed(
                    generation,
                    FAILURE,
                    Rows.JSON.writeValueAsBytes(
                            new Failed(
                                    e.failure(),
                                    String.valueOf(e.getMessage()),
                                    e.context(),
                                    e.violations())));
        }
    }

    private static byte[] prefixed(long generation, byte kind, byte[] rest) {
        return ByteBuffer.allocate(Long.BYTES + 1 + rest.length)
                .putLong(generation)
                .put(kind)
                .put(rest)
                .array();
    }

    static long generation(byte[] answer) {
        return ByteBuffer.wrap(answer).getLong();
    }

    static byte[] open(byte[] answer) {
        byte[] rest = Arrays.copyOfRange(answer, Long.BYTES + 1, answer.length);
        if (answer[Long.BYTES] == RESULT) {
            return rest;
        }
        Failed failed = Rows.JSON.readValue(rest, Failed.class);
        throw HedgerowException.refused(
                failed.failure(), failed.message(), failed.context(), failed.violations());
    }
}
