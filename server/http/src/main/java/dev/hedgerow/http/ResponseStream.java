package dev.hedgerow.http;

import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;

/**
 * Writes a response in parts of 64 KiB. The {@link ConnectionTracker} closes the connection if its
 * client takes too long for one part.
 */
final class ResponseStream extends OutputStream {
    private static final int PART = 64 << 10;

    /** The base cost of a route covers it. */
    private static final int FIRST_BUFFER = 16 << 10;

    private final EndPoint connection;
    private final Response response;
    private final ConnectionTracker connections;
    private boolean hasSent;
    private boolean closed;

    ResponseStream(Request request, Response response, ConnectionTracker connections) {
        this.connection = request.getConnectionMetaData().getConnection().getEndPoint();
        this.response = response;
        this.connections = connections;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int end = offset + length;
        for (int from = offset; from < end; from += PART) {
            send(false, ByteBuffer.wrap(bytes, from, Math.min(PART, end - from)));
        }
    }

    /** Writes the last bytes and ends the response. */
    void writeLast(byte[] bytes) throws IOException {
        int last = bytes.length - Math.min(PART, bytes.length);
        write(bytes, 0, last);
        closed = true;
        send(true, ByteBuffer.wrap(bytes, last, bytes.length - last));
    }

    @Override
    public void flush() throws IOException {
        send(false, ByteBuffer.allocate(0));
    }

    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            send(true, ByteBuffer.allocate(0));
        }
    }

    @SuppressWarnings("ThreadPriorityCheck") // a virtual thread yields only when it waits
    private void send(boolean last, ByteBuffer part) throws IOException {
        // a stream that never waits would otherwise block other calls
        if (hasSent) {
            Thread.yield();
        }
        hasSent = true;
        ResourceAccount.current().pause();
        connections.writeBegan(connection);
        try {
            Content.Sink.write(response, last, part);
        } finally {
            connections.writeEnded(connection);
        }
    }

    /**
     * Collects small writes. A response that never fills the buffer is one packet, with its length.
     * The buffer stays small if the reservation cannot grow.
     */
    OutputStream buffered(int wanted, Reservation reservation) {
        return new Buffered(wanted, reservation);
    }

    private final class Buffered extends OutputStream {
        private final int wanted;
        private final Reservation reservation;
        private int bytesMax = FIRST_BUFFER;
        private boolean hasAsked;
        private byte[] buffer = new byte[512];
        private int length;

        Buffered(int wanted, Reservation reservation) {
            this.wanted = wanted;
            this.reservation = reservation;
        }

        @Override
        public void write(int single) throws IOException {
            write(new byte[] {(byte) single}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int count) throws IOException {
            if (length + count > bytesMax && !hasAsked) {
                grow();
            }
            if (length > 0 && length + count > bytesMax) {
                flush();
            }
            if (count >= bytesMax) {
                ResponseStream.this.write(bytes, offset, count);
                return;
            }
            if (length + count > buffer.length) {
                buffer = Arrays.copyOf(buffer, Math.min(bytesMax, 2 * (length + count)));
            }
            System.arraycopy(bytes, offset, buffer, length, count);
            length += count;
        }

        @Override
        public void flush() throws IOException {
            send(false, taken());
        }

        @Override
        public void close() throws IOException {
            if (!closed) {
                closed = true;
                send(true, taken());
            }
        }

        private void grow() {
            hasAsked = true;
            try {
                reservation.takeBase(wanted);
                bytesMax = wanted;
            } catch (HedgerowException _) {
                // More and smaller writes are only slower.
            }
        }

        private ByteBuffer taken() {
            var all = ByteBuffer.wrap(buffer, 0, length);
            length = 0;
            return all;
        }
    }
}
