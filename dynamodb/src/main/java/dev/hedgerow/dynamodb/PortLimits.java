package dev.hedgerow.dynamodb;

import dev.hedgerow.kernel.HeapBudget;
import java.time.Duration;

/**
 * Limits of the server for connections, requests and memory.
 *
 * @param bodyBytesMax of a request, before and after decompression
 * @param headerBytesMax of all headers of a request
 * @param connectionsMax open at the same time; more are closed at once
 * @param requestsMax in progress, from their last byte to the last byte of the response; more get a
 *     retryable error
 * @param bufferedBytesMax of bodies, their parsed form, and responses that are being sent; above
 *     the limit, requests get a retryable error
 * @param timeouts of connections
 */
public record PortLimits(
        int bodyBytesMax,
        int headerBytesMax,
        int connectionsMax,
        int requestsMax,
        long bufferedBytesMax,
        Timeouts timeouts) {
    /**
     * Timeouts of connections.
     *
     * @param idle from the connect or a response until the header of the next request is complete
     * @param arriving from the header of a request to its last byte
     * @param leaving for the client to read a response
     * @param grace for running requests when the server closes
     */
    public record Timeouts(Duration idle, Duration arriving, Duration leaving, Duration grace) {}

    /**
     * DynamoDB's 16 MiB of a body; 16 KiB of headers, 4,096 connections, 1,024 requests, {@link
     * HeapBudget#TABLES} for bodies and responses, 60 s of silence, 30 s to arrive and 30 s to
     * leave, 20 s of grace.
     */
    public static final PortLimits DEFAULT =
            new PortLimits(
                    16 << 20,
                    16 << 10,
                    4096,
                    1024,
                    Math.max(32L << 20, HeapBudget.TABLES.bytes()),
                    new Timeouts(
                            Duration.ofSeconds(60),
                            Duration.ofSeconds(30),
                            Duration.ofSeconds(30),
                            Duration.ofSeconds(20)));
}
