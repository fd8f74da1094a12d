package dev.hedgerow.bench.served;

import dev.hedgerow.bench.served.Protocol.Request;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Sends the encoded requests of one client, each after the response to the one before. All clients
 * of a round share the calling thread and one selector.
 */
final class Replay {
    private static final long SILENCE_MILLIS_MAX = 300_000;
    private static final int RESPONSE_BYTES_MAX = 64 << 10;

    private final Protocol protocol;
    private final SocketChannel channel;
    private final List<Request> requests;
    private final int kept;
    private final long[] nanos;
    private final List<byte[]> responses = new ArrayList<>();
    private final byte[] response = new byte[RESPONSE_BYTES_MAX];
    private final ByteBuffer in = ByteBuffer.wrap(response);
    private ByteBuffer out = ByteBuffer.allocate(0);
    private int answered;
    private long sentAt;

    /**
     * @param requests at least one
     * @param kept how many of the first responses to keep
     */
    Replay(Protocol protocol, SocketChannel channel, List<Request> requests, int kept) {
        this.protocol = protocol;
        this.channel = channel;
        this.requests = requests;
        this.kept = kept;
        this.nanos = new long[requests.size()];
    }

    /** Returns the elapsed nanoseconds. No client begins a further request after the limit. */
    static long run(List<Replay> clients, long nanosMax) throws IOException {
        try (var selector = Selector.open()) {
            long begin = System.nanoTime();
            for (Replay client : clients) {
                client.send(client.channel.register(selector, SelectionKey.OP_READ, client));
            }
            int busy = clients.size();
            while (busy > 0) {
                if (selector.select(SILENCE_MILLIS_MAX) == 0) {
                    throw new IOException("The server does not answer");
                }
                for (SelectionKey key : selector.selectedKeys()) {
                    if (!((Replay) key.attachment()).advance(key, begin, nanosMax)) {
                        key.cancel();
                        busy--;
                    }
                }
                selector.selectedKeys().clear();
            }
            return System.nanoTime() - begin;
        }
    }

    /** Returns whether the client goes on. */
    private boolean advance(SelectionKey key, long begin, long nanosMax) throws IOException {
        if (out.hasRemaining()) {
            write(key);
            return true;
        }
        if (!in.hasRemaining()) {
            throw new IOException("A response must have at most " + in.capacity() + " bytes");
        }
        if (channel.read(in) < 0) {
            throw new IOException("The server closed the connection");
        }
        if (!protocol.isComplete(requests.get(answered), response, in.position())) {
            return true;
        }
        long now = System.nanoTime();
        nanos[answered++] = now - sentAt;
        if (responses.size() < kept) {
            responses.add(Arrays.copyOf(response, in.position()));
        }
        if (answered == requests.size() || now - begin >= nanosMax) {
            return false;
        }
        send(key);
        return true;
    }

    private void send(SelectionKey key) throws IOException {
        in.clear();
        out = ByteBuffer.wrap(requests.get(answered).bytes());
        sentAt = System.nanoTime();
        write(key);
    }

    private void write(SelectionKey key) throws IOException {
        channel.write(out);
        key.interestOps(out.hasRemaining() ? SelectionKey.OP_WRITE : SelectionKey.OP_READ);
    }

    int answered() {
        return answered;
    }

    /** The nanoseconds of each answered request. */
    LongStream latencies() {
        return Arrays.stream(nanos, 0, answered);
    }

    List<byte[]> firstResponses() {
        return responses;
    }
}
