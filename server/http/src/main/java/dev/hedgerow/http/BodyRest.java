package dev.hedgerow.http;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;

/**
 * Reads the unread rest of a request's body. Otherwise the connection would parse it as the next
 * request.
 */
final class BodyRest {
    private static final int PARTS_MAX = 16;

    /** The maximum time for the rest of a refused body. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private BodyRest() {}

    /**
     * Discards the received bytes without waiting, and returns whether the body is complete.
     * Jetty's {@code consumeAvailable} does the same, but prevents later reads.
     */
    static boolean endsWithWhatArrived(Request request) {
        for (int i = 0; i < PARTS_MAX; i++) {
            Content.Chunk part = request.read();
            if (part == null || Content.Chunk.isFailure(part)) {
                return false;
            }
            part.release();
            if (part.isLast()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Waits for the rest and discards it. If the connection closed earlier, it would be reset, and
     * the client could lose the response with the reason.
     */
    static void discard(Request request, long bytesMax, Clock clock) {
        var minimumRate = new Body.MinimumRate(Long.MAX_VALUE, PATIENCE);
        try (var rest =
                new Body(Content.Source.asInputStream(request), bytesMax, minimumRate, clock)) {
            var _ = rest.transferTo(OutputStream.nullOutputStream());
        } catch (IOException | HedgerowException e) {
            // too long, too slow or disconnected: the connection closes in any case
        }
    }
}
