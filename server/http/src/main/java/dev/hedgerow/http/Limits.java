package dev.hedgerow.http;

import dev.hedgerow.kernel.HeapBudget;
import java.time.Duration;

/**
 * Limits for requests and connections.
 *
 * @param bodies size and memory of bodies
 * @param headerBytesMax of the request line and all headers
 * @param connectionsMax open at the same time; above the limit, the one that is idle longest is
 *     closed
 * @param callsMax running at the same time; further ones are refused with {@code overloaded}
 * @param timeouts for clients
 */
public record Limits(
        Bodies bodies, int headerBytesMax, int connectionsMax, int callsMax, Timeouts timeouts) {
    /**
     * Limits of bodies.
     *
     * @param jsonBytesMax of a JSON body
     * @param uploadBytesMax of a form with files, or of streamed rows
     * @param depthMax of nested JSON
     * @param valuesMax values and names in a JSON body
     * @param memoryMax for the bodies and large responses of all requests together, as {@link
     *     dev.hedgerow.kernel.JsonSize} estimates it
     */
    public record Bodies(
            long jsonBytesMax, long uploadBytesMax, int depthMax, int valuesMax, long memoryMax) {
        /**
         * 16 MiB of JSON, 64 GiB of files, 64 levels, 2 million values, {@link HeapBudget#BODIES}.
         */
        public static final Bodies DEFAULT =
                new Bodies(16L << 20, 64L << 30, 64, 2_000_000, HeapBudget.BODIES.bytes());
    }

    /**
     * Timeouts for clients.
     *
     * @param idle from the connect or a response until the header of the next request is complete;
     *     also the maximum time without progress in a read or write
     * @param transfer for a complete JSON body, for each 64 KiB of an upload, and for each 64 KiB
     *     of a response
     * @param grace for running calls when the server shuts down
     */
    public record Timeouts(Duration idle, Duration transfer, Duration grace) {
        /** 30 s, 30 s, 20 s. */
        public static final Timeouts DEFAULT =
                new Timeouts(
                        Duration.ofSeconds(30), Duration.ofSeconds(30), Duration.ofSeconds(20));
    }

    /** 16 KiB of headers, 4,096 connections, 1,024 calls. */
    public static final Limits DEFAULT =
            new Limits(Bodies.DEFAULT, 16 << 10, 4096, 1024, Timeouts.DEFAULT);

    /** The same limits with other timeouts. */
    public Limits with(Timeouts other) {
        return new Limits(bodies, headerBytesMax, connectionsMax, callsMax, other);
    }
}
