package dev.hedgerow.bolt;

import java.time.Duration;

/**
 * The limits of the Bolt port.
 *
 * @param connections open at the same time. A further one replaces one that has not logged on, or
 *     else the one that is idle longest.
 * @param messageBytes of a request
 * @param logon from the connect to a successful {@code LOGON}
 * @param idle of an open transaction between two requests, after which it is rolled back
 * @param transfer for the next chunk of a request, and for the client to read the next 32 KiB of a
 *     response
 * @param silence after which a driver gives up on this server. While a request is executed,
 *     keep-alive chunks are sent at a quarter of it.
 */
public record BoltLimits(
        int connections,
        int messageBytes,
        Duration logon,
        Duration idle,
        Duration transfer,
        Duration silence) {
    public static final BoltLimits DEFAULT =
            new BoltLimits(
                    1_024,
                    64 << 20,
                    Duration.ofSeconds(10),
                    Duration.ofMinutes(5),
                    Duration.ofSeconds(60),
                    Duration.ofSeconds(20));
}
