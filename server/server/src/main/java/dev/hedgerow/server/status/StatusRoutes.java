package dev.hedgerow.server.status;

import dev.hedgerow.api.ConsoleEndpoints;
import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.Endpoints;
import dev.hedgerow.api.ServerEndpoints;
import dev.hedgerow.api.ServerStatus;
import dev.hedgerow.api.ServerStatus.Version;
import dev.hedgerow.core.route.Problems;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.http.Handler;
import dev.hedgerow.http.HttpCall;
import dev.hedgerow.http.HttpRoute;
import dev.hedgerow.http.Quota;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Routes for health, readiness, version, metrics and the console: {@code /}, {@code /healthz},
 * {@code /readyz}, {@code /metrics}, {@code /v1/version}.
 */
public final class StatusRoutes {
    private static final String METRICS = "text/plain; version=0.0.4; charset=utf-8";
    private static final int STRANGERS_CALLS_MAX = 64;
    private static final long STRANGERS_BYTES_MAX = 8 << 20;

    private final Quota anonymousCallers =
            new Quota("clients without a token", STRANGERS_CALLS_MAX, STRANGERS_BYTES_MAX);
    private final Liveness liveness;
    private final Readiness readiness;
    private final Supplier<Version> version;
    private final PrometheusMeterRegistry meters;
    private final ConsolePages console;

    /**
     * @param random for the nonces of pages
     */
    public StatusRoutes(
            Liveness liveness,
            Readiness readiness,
            Supplier<Version> version,
            PrometheusMeterRegistry meters,
            RandomGenerator random) {
        this.liveness = liveness;
        this.readiness = readiness;
        this.version = version;
        this.meters = meters;
        this.console = new ConsolePages(random);
    }

    public List<HttpRoute> routes() {
        var routes = new ArrayList<HttpRoute>();
        for (Endpoint<?, ?> each : Endpoints.of(ConsoleEndpoints.class).values()) {
            routes.add(
                    open(
                            each,
                            each.equals(ConsoleEndpoints.CONSOLE_FILE)
                                    ? console::file
                                    : console::page));
        }
        routes.add(open(ServerEndpoints.OPENAPI, StatusRoutes::openapi));
        routes.add(
                HttpRoute.probe(
                        ServerEndpoints.HEALTH.path(), _ -> health("alive", liveness.checks())));
        routes.add(
                HttpRoute.probe(
                        ServerEndpoints.READINESS.path(),
                        _ -> health("ready", readiness.checks())));
        routes.add(open(ServerEndpoints.METRICS, _ -> Reply.text(METRICS, meters.scrape())));
        routes.add(open(ServerEndpoints.VERSION, _ -> Reply.ok(version.get())));
        return routes;
    }

    /**
     * A route without a token. Its calls count for one quota, which all anonymous callers share.
     */
    private HttpRoute open(Endpoint<?, ?> endpoint, Handler handler) {
        return HttpRoute.of(
                endpoint,
                call -> {
                    call.chargeTo(anonymousCallers, "");
                    return handler.handle(call);
                });
    }

    private static Reply openapi(HttpCall call) {
        return Reply.text("application/yaml", text("/dev/hedgerow/server/openapi/openapi.yaml"));
    }

    private static String text(String resource) {
        try (InputStream stream = StatusRoutes.class.getResourceAsStream(resource)) {
            if (stream == null) {
                throw new IllegalStateException(resource + " is not in the archive");
            }
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Reply health(String state, List<ServerStatus.Check> checks) {
        List<Violation> failed =
                checks.stream()
                        .filter(check -> !check.ok())
                        .map(check -> new Violation(check.name(), check.detail()))
                        .toList();
        if (failed.isEmpty()) {
            return Reply.ok(new ServerStatus.Health(state, checks));
        }
        String names = String.join(", ", failed.stream().map(Violation::place).toList());
        return Problems.reply(
                HedgerowException.refused(
                        Failure.NOT_READY,
                        "The server is not %s: %s".formatted(state, names),
                        failed));
    }
}
