package dev.hedgerow.bolt.cluster;

import dev.hedgerow.bolt.session.Login;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A request between the two ends of a tunnel.
 *
 * @param sequence counts the requests of a tunnel, because the transport can repeat one
 * @param body a login, or the next part of a message
 */
record TunnelRequest(Operation operation, long tunnel, long sequence, byte[] body) {
    /**
     * Requests that carry messages. The transport has a limit for each service, so statements that
     * wait for locks do not delay the holder's commit.
     */
    static final String SEND = "bolt-send";

    static final String POLL = "bolt-poll";

    /**
     * The first byte of a reply while the session works. The other three tell its state when it has
     * answered.
     */
    static final byte BUSY = 0;

    static final byte READY = 1;
    static final byte IN_TRANSACTION = 2;
    static final byte FAILED = 3;

    private static final int HEADER = 1 + 2 * Long.BYTES;

    enum Operation {
        OPEN('O'),
        PART('P'),
        LAST_PART('L'),
        POLL('?'),
        CLOSE('C');

        private final byte code;

        Operation(char code) {
            this.code = (byte) code;
        }
    }

    byte[] encode() {
        return ByteBuffer.allocate(HEADER + body.length)
                .put(operation.code)
                .putLong(tunnel)
                .putLong(sequence)
                .put(body)
                .array();
    }

    static TunnelRequest decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        byte code = in.get();
        Operation operation =
                Stream.of(Operation.values())
                        .filter(each -> each.code == code)
                        .findFirst()
                        .orElseThrow();
        return new TunnelRequest(
                operation,
                in.getLong(),
                in.getLong(),
                Arrays.copyOfRange(bytes, HEADER, bytes.length));
    }

    /** A token has no line break. */
    static byte[] encode(Login login, Optional<String> traceparent) {
        return (traceparent.orElse("")
                        + "\n"
                        + login.hidesWarnings()
                        + "\n"
                        + login.isLegacy()
                        + "\n"
                        + login.address()
                        + "\n"
                        + login.token()
                        + "\n"
                        + login.user())
                .getBytes(StandardCharsets.UTF_8);
    }

    Login login() {
        String[] parts = parts();
        return new Login(
                parts[5],
                parts[4],
                Boolean.parseBoolean(parts[1]),
                Boolean.parseBoolean(parts[2]),
                parts[3]);
    }

    /** The span of the transaction at the near end. */
    Optional<String> traceparent() {
        return Optional.of(parts()[0]).filter(text -> !text.isEmpty());
    }

    private String[] parts() {
        return new String(body, StandardCharsets.UTF_8).split("\n", 6);
    }
}
