package dev.hedgerow.consensus;

import java.nio.ByteBuffer;

/**
 * A ping of a leader. The answer has the same form, with the term of the server that answers.
 *
 * @param incarnation of the leader's process. A process ignores answers to an earlier one, because
 *     the clock may have started again.
 * @param sent on the leader's clock, since it began to lead in the term
 * @param wallMillis the wall clock of the server that wrote the message, since 1970
 */
record PingMessage(long incarnation, long term, long sent, long wallMillis) {
    static PingMessage read(byte[] message) {
        var in = ByteBuffer.wrap(message);
        return new PingMessage(in.getLong(), in.getLong(), in.getLong(), in.getLong());
    }

    byte[] bytes() {
        return ByteBuffer.allocate(4 * Long.BYTES)
                .putLong(incarnation)
                .putLong(term)
                .putLong(sent)
                .putLong(wallMillis)
                .array();
    }

    PingMessage answer(long term, long wallMillis) {
        return new PingMessage(incarnation, term, sent, wallMillis);
    }
}
