package dev.hedgerow.http;

import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Problems;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.kernel.AdmissionControl;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InlineThread;
import dev.hedgerow.kernel.MemoryWaiters;
import dev.hedgerow.kernel.Span;
import dev.hedgerow.kernel.Tracer;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Passes requests from Jetty to their handlers, and responses back.
 *
 * <p>Each call runs on a virtual thread. Jetty's threads parse headers, write data that is ready,
 * and lend themselves to short statements as to an {@link InlineThread}. So slow calls and clients
 * never prevent Jetty from accepting connections, from enforcing timeouts and from answering
 * probes.
 */
final class JettyHandler extends Handler.Abstract.NonBlocking {
    private static final System.Logger LOG = System.getLogger("dev.hedgerow.requests");
    private static final Duration SLOW = Duration.ofSeconds(1);
    private static final int INLINE_BYTES_MAX = 8 << 10;
    private static final ThreadLocal<Streak> STREAK = ThreadLocal.withInitial(Streak::new);

    private final HttpServer.Settings settings;
    private final Routes routes;
    private final Environment environment;
    private final Clock clock;
    private final Ids ids;
    private final AdmissionControl admissionControl;
    private final ConnectionTracker connections;
    private final Quota memory;
    private final MemoryWaiters memoryWaiters;
    private final JsonBodies json;
    private final Meters meters;

    JettyHandler(
            HttpServer.Settings settings,
            Routes routes,
            Environment environment,
            AdmissionControl admissionControl,
            ConnectionTracker connections,
            MeterRegistry registry) {
        this.settings = settings;
        this.routes = routes;
        this.environment = environment;
        this.clock = environment.clock();
        this.ids = new Ids(environment);
        this.admissionControl = admissionControl;
        this.connections = connections;
        Limits.Bodies bodies = settings.limits().bodies();
        this.memory = Quota.ofHeap("the server", Integer.MAX_VALUE, bodies.memoryMax());
        this.memoryWaiters = new MemoryWaiters(clock);
        this.json = JsonBodies.of(bodies.depthMax());
        this.meters =
                new Meters(registry, admissionControl::running, connections::count, memory::bytes);
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        EndPoint connection = connection(request);
        var active = new ActiveCall(request.getConnectionMetaData().getConnection());
        connections.requestBegan(connection, active);
        Request.addCompletionListener(request, _ -> connections.requestEnded(connection));
        Routes.Match match = match(request);
        var writer = new ReplyWriter(request, response, json, admissionControl, connections);
        if (match instanceof Routes.Match.Found found && found.route().probe()) {
            long begun = clock.nanos();
            Reply reply = probe(request, found, active);
            Duration took = Duration.ofNanos(clock.nanos() - begun);
            meters.count(request.getMethod(), found.route().path(), reply.status(), took);
            writer.writeLater(reply, callback);
        } else {
            Runnable call =
                    () ->
                            active.request()
                                    .run(() ->
                                            run(
                                                    request, match, response, writer, active,
                                                    callback));
            if (startsInline(request, match)) {
                var _ = environment.threads().startInline("http", call);
            } else {
                environment.threads().start("http", call);
            }
        }
        return true;
    }

    private static boolean startsInline(Request request, Routes.Match match) {
        return match instanceof Routes.Match.Found found
                && found.route().inline()
                && request.getLength() >= 0
                && request.getLength() <= INLINE_BYTES_MAX
                && STREAK.get().allows(System.identityHashCode(connection(request)));
    }

    private static EndPoint connection(Request request) {
        return request.getConnectionMetaData().getConnection().getEndPoint();
    }

    private Routes.Match match(Request request) {
        return routes.match(request.getMethod(), request.getHttpURI().getPath());
    }

    /** Answers a probe on Jetty's thread. */
    private Reply probe(Request request, Routes.Match.Found found, ActiveCall active) {
        try (var reservation = new Reservation()) {
            checkAddress(request);
            admissionControl.checkOpen();
            return found.route().handler().handle(call(request, found, reservation, active));
        } catch (HedgerowException e) {
            return Problems.reply(e);
        } catch (RuntimeException | AssertionError e) {
            return Problems.reply(unexpected(e, request));
        }
    }

    private void run(
            Request request,
            Routes.Match match,
            Response response,
            ReplyWriter writer,
            ActiveCall active,
            Callback callback) {
        long begun = clock.nanos();
        Outcome outcome = new Outcome();
        Throwable failure = null;
        Span span = span(request, match);
        try {
            serve(request, match, writer, active, outcome);
        } catch (ClientDisconnected | IOException e) {
            outcome.disconnected = true;
            failure = e;
        } catch (RuntimeException | Error e) {
            LOG.log(Level.ERROR, "request %s could not be answered".formatted(line(request)), e);
            failure = e;
        }
        active.end();
        outcome.disconnected |= active.request().isAbandoned();
        span.set("http.response.status_code", response.getStatus());
        span.close();
        // after that, request and response belong to the next call
        Duration took = Duration.ofNanos(clock.nanos() - begun);
        meters.count(request.getMethod(), outcome.route, response.getStatus(), took);
        log(request, response.getStatus(), outcome, took);
        if (failure == null) {
            if (!BodyRest.endsWithWhatArrived(request)) {
                connections.requestEnded(connection(request));
                long bytesMax = settings.limits().bodies().jsonBytesMax();
                BodyRest.discard(request, bytesMax, clock);
            }
            callback.succeeded();
        } else {
            callback.failed(failure);
        }
    }

    /** It has the route and not the path, which can contain the key of a row. */
    private Span span(Request request, Routes.Match match) {
        Tracer tracer = environment.tracer();
        if (tracer.equals(Tracer.NONE)
                || !(match instanceof Routes.Match.Found found)
                || !found.route().traced()) {
            return Span.NONE;
        }
        HttpRoute route = found.route();
        Span span =
                tracer.begin(
                        Tracer.Kind.SERVER,
                        route.method() + " " + route.path(),
                        Optional.ofNullable(request.getHeaders().get(Tracer.TRACEPARENT)));
        span.set("http.request.method", route.method());
        span.set("http.route", route.path());
        return span;
    }

    private void serve(
            Request request,
            Routes.Match match,
            ReplyWriter writer,
            ActiveCall active,
            Outcome outcome)
            throws IOException {
        boolean entered = false;
        try (var reservation = new Reservation(memoryWaiters)) {
            checkAddress(request);
            if (!(match instanceof Routes.Match.Found found)) {
                writer.write(notFound(request, match), reservation);
                return;
            }
            outcome.route = found.route().path();
            admissionControl.acquire();
            entered = true;
            reservation.join(memory, "");
            HttpCall call = call(request, found, reservation, active);
            writer.write(
                    writer.encoded(found.route().handler().handle(call), reservation), reservation);
        } catch (HedgerowException e) {
            writeProblem(writer, e, request);
        } catch (RuntimeException | AssertionError | StackOverflowError e) {
            if (e instanceof ClientDisconnected disconnected) {
                throw disconnected;
            }
            writeProblem(writer, unexpected(e, request), request);
        } finally {
            if (entered) {
                admissionControl.release();
            }
        }
    }

    private void checkAddress(Request request) {
        boolean isSecure = request.getConnectionMetaData().isSecure();
        if (settings.tls().isPresent() && !isSecure) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST, "This port uses TLS: use an https:// URL");
        }
        String host = Request.getServerName(request);
        if (!settings.hosts().isEmpty() && !settings.hosts().contains(host)) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "The host '%s' is not allowed: connect to this server through localhost or its loopback address"
                            .formatted(host));
        }
    }

    private Reply notFound(Request request, Routes.Match match) {
        String path = request.getHttpURI().getPath();
        if (match instanceof Routes.Match.NoMethod other) {
            String allowed = String.join(", ", other.allowed());
            HedgerowException e =
                    Call.invalid(
                            "Method %s is not allowed for %s; use %s"
                                    .formatted(request.getMethod(), path, allowed));
            var document = Problems.document(e).withStatus(405);
            return new Reply.Json(405, document, Problems.TYPE, Map.of("Allow", allowed));
        }
        return Problems.reply(
                HedgerowException.of(
                        Failure.NOT_FOUND,
                        "Unknown route %s: /openapi.yaml lists all routes".formatted(path)));
    }

    private HttpCall call(
            Request request, Routes.Match.Found found, Reservation reservation, ActiveCall active) {
        Map<String, String> headers = new LinkedHashMap<>();
        for (HttpField field : request.getHeaders()) {
            headers.putIfAbsent(field.getName().toLowerCase(Locale.ROOT), field.getValue());
        }
        String query = request.getHttpURI().getQuery();
        String origin =
                (request.isSecure() || "https".equals(headers.get("x-forwarded-proto"))
                                ? "https://"
                                : "http://")
                        + request.getHttpURI().getAuthority();
        var head =
                new HttpCall.Head(
                        request.getMethod(),
                        request.getHttpURI().getPath(),
                        headers,
                        origin,
                        Optional.of(Request.getRemoteAddr(request)));
        return new HttpCall(
                head,
                found.parameters(),
                HttpCall.parsed(query == null ? "" : query),
                new RequestContent(request, json, settings, reservation, active, clock));
    }

    private HedgerowException unexpected(Throwable e, Request request) {
        String id = ids.body();
        LOG.log(Level.ERROR, "request %s %s failed: %s".formatted(id, line(request), e), e);
        return HedgerowException.of(
                Failure.INTERNAL,
                "Internal server error. Please report this bug; the server log has details under the id "
                        + id,
                Map.of("request", id));
    }

    private void writeProblem(ReplyWriter writer, HedgerowException e, Request request)
            throws IOException {
        environment.tracer().current().fail(e.failure());
        if (e.failure().kind().ours() && e.getCause() != null && e.failure() != Failure.MOVED) {
            LOG.log(Level.WARNING, "%s: %s".formatted(line(request), e.getMessage()), e);
        }
        writer.fail(e);
    }

    private void log(Request request, int status, Outcome outcome, Duration took) {
        String end = outcome.disconnected ? " (client disconnected)" : "";
        if (status == 500) {
            LOG.log(
                    Level.WARNING,
                    "%s %s %s ms%s".formatted(line(request), status, took.toMillis(), end));
        } else if (took.compareTo(SLOW) > 0) {
            LOG.log(
                    Level.INFO,
                    "%s %s %s ms%s".formatted(line(request), status, took.toMillis(), end));
        } else if (LOG.isLoggable(Level.DEBUG)) {
            LOG.log(
                    Level.DEBUG,
                    "%s %s %s ms%s".formatted(line(request), status, took.toMillis(), end));
        }
    }

    private static String line(Request request) {
        return request.getMethod() + " " + request.getHttpURI().getPath();
    }

    /**
     * The requests in a row that a thread of Jetty has had from one connection. The thread stays
     * with a connection for as long as that has a further request and each is answered at once, so
     * its other connections would wait without end.
     */
    private static final class Streak {
        private static final int MAX = 32;

        /** The connection's hash, so that an idle thread does not keep the connection in memory. */
        private int connection;

        private int requests;

        boolean allows(int next) {
            requests = next == connection ? requests + 1 : 1;
            connection = next;
            return requests % MAX != 0;
        }
    }

    /** The outcome of a request, for the log and metrics. */
    private static final class Outcome {
        String route = "none";
        boolean disconnected;
    }

    Quota memory() {
        return memory;
    }
}
