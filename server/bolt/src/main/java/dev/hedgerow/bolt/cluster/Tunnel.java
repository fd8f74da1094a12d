package dev.hedgerow.bolt.cluster;

import dev.hedgerow.bolt.cluster.TunnelRequest.Operation;
import dev.hedgerow.bolt.packstream.PackStreamWriter;
import dev.hedgerow.bolt.session.Link;
import dev.hedgerow.bolt.session.Login;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The near end of a tunnel: it runs one transaction in a session on another member. One thread uses
 * it.
 */
public final class Tunnel implements AutoCloseable {
    /** How often an idle tunnel has to be {@linkplain #keepAlive kept alive}. */
    public static final Duration KEEP_ALIVE = Duration.ofSeconds(2);

    private static final Duration REQUEST_MAX = Duration.ofSeconds(5);
    private static final int PART_BYTES = 256 << 10;

    private final Channel channel;
    private final String member;
    private final long id;
    private long sequence;
    private boolean hasEnded;
    private boolean isInMessage;

    private Tunnel(Channel channel, String member, long id) {
        this.channel = channel;
        this.member = member;
        this.id = id;
    }

    /** Requests to the server at the far end. */
    interface Channel {
        byte[] request(String service, byte[] request, Duration timeout);
    }

    /** Fails if the member does not answer. */
    static Tunnel open(Channel channel, String member, Login login, Environment environment) {
        var tunnel = new Tunnel(channel, member, environment.random().nextLong());
        var _ =
                tunnel.request(
                        Operation.OPEN,
                        TunnelRequest.encode(login, environment.tracer().current().traceparent()));
        return tunnel;
    }

    private byte[] request(Operation operation, byte[] body) {
        String service = operation == Operation.POLL ? TunnelRequest.POLL : TunnelRequest.SEND;
        try {
            return channel.request(
                    service,
                    new TunnelRequest(operation, id, ++sequence, body).encode(),
                    REQUEST_MAX);
        } catch (HedgerowException e) {
            // the other end notices the silence
            hasEnded = true;
            throw e;
        }
    }

    /**
     * Sends a request, and passes on its responses.
     *
     * @param responses gets whole chunks
     * @return the state of the other session
     * @throws HedgerowException UNAVAILABLE; CANCELLED
     */
    public Link.State exchange(
            byte[] message, Consumer<byte[]> responses, BooleanSupplier isCancelled) {
        if (hasEnded) {
            throw HedgerowException.of(
                    Failure.UNAVAILABLE, "%s stopped responding".formatted(member));
        }
        int at = 0;
        for (; message.length - at > PART_BYTES; at += PART_BYTES) {
            var _ = request(Operation.PART, Arrays.copyOfRange(message, at, at + PART_BYTES));
        }
        byte[] reply =
                request(Operation.LAST_PART, Arrays.copyOfRange(message, at, message.length));
        for (relay(reply, responses); reply[0] == TunnelRequest.BUSY; relay(reply, responses)) {
            if (isCancelled.getAsBoolean()) {
                throw HedgerowException.of(Failure.CANCELLED, "The query was cancelled.");
            }
            reply = request(Operation.POLL, new byte[0]);
        }
        hasEnded = reply[0] != TunnelRequest.IN_TRANSACTION;
        return !hasEnded
                ? Link.State.IN_TRANSACTION
                : reply[0] == TunnelRequest.READY ? Link.State.READY : Link.State.FAILED;
    }

    private void relay(byte[] reply, Consumer<byte[]> responses) {
        if (reply.length == 1) {
            return;
        }
        byte[] chunks = Arrays.copyOfRange(reply, 1, reply.length);
        isInMessage = PackStreamWriter.endsInMessage(chunks);
        responses.accept(chunks);
    }

    /** Whether only a part of a response has been passed on. */
    public boolean isInMessage() {
        return isInMessage;
    }

    /**
     * Tells the other end that this member is alive. A failure is reported by the next exchange.
     */
    public void keepAlive() {
        tell(Operation.POLL);
    }

    private void tell(Operation operation) {
        try {
            if (!hasEnded) {
                var _ = request(operation, new byte[0]);
            }
        } catch (HedgerowException _) {
            // the tunnel has ended
        }
    }

    /** Rolls back the transaction, if it is still open. */
    @Override
    public void close() {
        tell(Operation.CLOSE);
        hasEnded = true;
    }
}
