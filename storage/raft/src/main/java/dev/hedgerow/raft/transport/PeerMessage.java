package dev.hedgerow.raft.transport;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The form of requests and answers, which the description of this package shows. */
final class PeerMessage {
    private static final byte ANSWER = 0;
    private static final byte FAILURE = 1;

    /** A request that has arrived. */
    record Request(String service, byte[] body) {}

    private PeerMessage() {}

    static byte[] request(String service, byte[] body) {

        byte[] name = service.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(Short.BYTES + name.length + body.length)
                .putShort((short) name.length)
                .put(name)
                .put(body)
                .array();
    }

    static Request request(byte[] message) {
        ByteBuffer in = ByteBuffer.wrap(message);
        return new Request(text(in), rest(in));
    }

    private static String text(ByteBuffer in) {
        var text = new byte[in.getShort()];
        in.get(text);
        return new String(text, StandardCharsets.UTF_8);
    }

    private static byte[] rest(ByteBuffer in) {
        var rest = new byte[in.remaining()];
        in.get(rest);
        return rest;
    }

    static byte[] answer(byte[] body) {
        return ByteBuffer.allocate(1 + body.length).put(ANSWER).put(body).array();
    }

    static byte[] failure(HedgerowException failure) {
        byte[] name = failure.failure().name().getBytes(StandardCharsets.UTF_8);
        byte[] text = String.valueOf(failure.getMessage()).getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(1 + Short.BYTES + name.length + text.length)
                .put(FAILURE)
                .putShort((short) name.length)
                .put(name)
                .put(text)
                .array();
    }

    /**
     * The body of an answer.
     *
     * @throws HedgerowException the failure of the other server
     */
    static byte[] result(byte[] message) {
        ByteBuffer in = ByteBuffer.wrap(message);
        if (in.get() == ANSWER) {
            return rest(in);
        }
        Failure failure = Failure.valueOf(text(in));
        throw HedgerowException.of(failure, new String(rest(in), StandardCharsets.UTF_8));
    }
}
