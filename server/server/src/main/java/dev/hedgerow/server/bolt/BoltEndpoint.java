package dev.hedgerow.server.bolt;

import dev.hedgerow.bolt.Admission;
import dev.hedgerow.bolt.BoltServer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.http.Quota;
import dev.hedgerow.http.Reservation;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.server.rest.RestContext;
import dev.hedgerow.server.runtime.ServerRuntime;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The Bolt port of a server. */
public final class BoltEndpoint {
    private BoltEndpoint() {}

    /** The labels of a request. */
    private record Kind(String request, String status) {}

    /**
     * Starts the server.
     *
     * @param rest has the quotas of tokens and tenants
     * @param memory for the bodies of REST, and for the messages and buffered rows of all
     *     connections
     * @throws dev.hedgerow.kernel.HedgerowException INVALID_CONFIGURATION if the port is in use
     */
    public static BoltServer open(
            BoltServer.Settings settings,
            ServerRuntime runtime,
            RestContext rest,
            Quota memory,
            MeterRegistry meters,
            Environment environment) {
        // It limits nothing, and measures the part that Bolt has.
        var own = new Quota("Bolt", Integer.MAX_VALUE, Long.MAX_VALUE);
        Map<Kind, Timer> timers = new ConcurrentHashMap<>();
        BoltServer.Observer observer =
                (request, status, took) ->
                        timers.computeIfAbsent(
                                        new Kind(request, status), kind -> timer(kind, meters))
                                .record(took);
        BoltServer server =
                BoltServer.start(
                        settings,
                        runtime.core(),
                        runtime.membership(),
                        principal -> admit(principal, List.of(memory, own), rest),
                        observer,
                        environment);
        Gauge.builder("hedgerow.bolt.connections", server::connections)
                .description("Connections to the Bolt port")
                .strongReference(true)
                .register(meters);
        Gauge.builder("hedgerow.bolt.buffered.bytes", own::bytes)
                .description("Memory used for large Bolt messages and buffered rows")
                .baseUnit("bytes")
                .strongReference(true)
                .register(meters);
        return server;
    }

    private static Timer timer(Kind kind, MeterRegistry meters) {
        return Timer.builder("hedgerow.bolt.requests")
                .description("Bolt requests by message type and failure code")
                .tag("request", kind.request())
                .tag("status", kind.status().isEmpty() ? "success" : kind.status())
                .register(meters);
    }

    private static Admission.Ticket admit(
            Principal principal, List<Quota> ofServer, RestContext rest) {
        var reservation = new Reservation();
        try {
            ofServer.forEach(each -> reservation.join(each, ""));
            rest.charge(reservation, principal);
        } catch (RuntimeException e) {
            reservation.close();
            throw e;
        }
        return new Admission.Ticket() {
            @Override
            public void reserve(long bytes) {
                reservation.take(bytes);
            }

            @Override
            public void release(long bytes) {
                reservation.give(bytes);
            }

            @Override
            public void close() {
                reservation.close();
            }
        };
    }
}
