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
 * The answer of a handler between nodes: a byte that tells success from failure, then the result or
 * the failure.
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

    static byte[] seal(Supplier<byte[]> handler) {
        try {
            return prefixed(RESULT, handler.get());
        } catch (HedgerowException e) {
            return prefixed(
                    FAILURE,
                    Rows.JSON.writeValueAsBytes(
                            new Failed(
                                    e.failure(),
                                    String.valueOf(e.getMessage()),
                                    e.context(),
                                    e.violations())));
        }
    }

    private static byte[] prefixed(byte kind, byte[] rest) {
        return ByteBuffer.allocate(1 + rest.length).put(kind).put(rest).array();
    }

    static byte[] open(byte[] answer) {
        byte[] rest = Arrays.copyOfRange(answer, 1, answer.length);
        if (answer[0] == RESULT) {
            return rest;
        }
        Failed failed = Rows.JSON.readValue(rest, Failed.class);
        throw HedgerowException.refused(
                failed.failure(), failed.message(), failed.context(), failed.violations());
    }
}
