package dev.hedgerow.http;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Map;

/**
 * The body of a request with limits of length and of the time that the sender takes. Only the time
 * of waiting for the sender counts, so a slow consumer of an upload does not end it.
 */
final class Body extends FilterInputStream {
    /**
     * A fast sender never makes the reader wait, so the reader takes a turn after this many bytes.
     * A turn for each packet would starve uploads on a busy server.
     */
    private static final int TURN_BYTES = 1 << 20;

    private final long bytesMax;
    private final MinimumRate minimumRate;
    private final Clock clock;
    private long count;
    private long paced;
    private long waitedNanos;

    /**
     * The minimum speed of a body.
     *
     * @param bytes that must arrive in the time; the complete body if it is shorter
     */
    record MinimumRate(long bytes, Duration time) {}

    Body(InputStream in, long bytesMax, MinimumRate minimumRate, Clock clock) {
        super(in);
        this.bytesMax = bytesMax;
        this.minimumRate = minimumRate;
        this.clock = clock;
    }

    @Override
    public int read() throws IOException {
        ResourceAccount.current().pause();
        long begun = clock.nanos();
        int read = super.read();
        count(read < 0 ? -1 : 1, begun);
        return read;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        ResourceAccount.current().pause();
        long begun = clock.nanos();
        int read = super.read(target, offset, length);
        long before = count;
        count(read, begun);
        if (count / TURN_BYTES > before / TURN_BYTES) {
            ResourceAccount.current().checkpoint();
        }
        return read;
    }

    /**
     * Leaves the rest to {@link BodyRest}. Otherwise Jetty would fail the request and reset the
     * connection.
     */
    @Override
    public void close() {}

    private void count(int read, long begun) {
        if (read < 0) {
            return;
        }
        count += read;
        if (count > bytesMax) {
            throw tooLarge(bytesMax);
        }
        paced += read;
        waitedNanos += clock.nanos() - begun;
        if (paced >= minimumRate.bytes()) {
            paced = 0;
            waitedNanos = 0;
        } else if (waitedNanos > minimumRate.time().toNanos()) {
            throw HedgerowException.of(
                    Failure.DEADLINE_EXCEEDED,
                    "The request body did not arrive within %d seconds: try again, or send it in parts"
                            .formatted(minimumRate.time().toSeconds()));
        }
    }

    static HedgerowException tooLarge(long bytesMax) {
        return HedgerowException.of(
                Failure.REQUEST_TOO_LARGE,
                "The request body exceeds this route's limit of %,d bytes".formatted(bytesMax),
                Map.of("bytesMax", bytesMax));
    }
}
