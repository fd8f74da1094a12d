package dev.hedgerow.server.status;

import dev.hedgerow.api.NodeStatus;
import dev.hedgerow.api.NodeStatus.Version;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Handler;
import dev.hedgerow.server.http.Problems;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.server.http.limit.Quota;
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

    public List<Route> routes() {
        var routes = new ArrayList<Route>();
        ConsolePages.PATHS.forEach(path -> routes.add(open(path, console::page)));
        routes.add(open("/assets/{version}/{file}", console::file));
        routes.add(open("/openapi.yaml", StatusRoutes::openapi));
        routes.add(Route.probe("/healthz", _ -> health("alive", liveness.checks())));
        routes.add(Route.probe("/readyz", _ -> health("ready", readiness.checks())));
        routes.add(open("/metrics", call -> Reply.text(METRICS, meters.scrape())));
        routes.add(open("/v1/version", call -> Reply.ok(version.get())));
        return routes;
    }

    /**
     * A route without a token. Its calls count for one quota, which all anonymous callers share.
     */
    private Route open(String path, Handler handler) {
        return Route.get(
                path,
                call -> {
                    call.chargeTo(anonymousCallers, "");
                    return handler.handle(call);
                });
    }

    private static Reply openapi(Call call) {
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

    private static Reply health(String state, List<NodeStatus.Check> checks) {
        List<Violation> failed =
                checks.stream()
                        .filter(check -> !check.ok())
                        .map(check -> new Violation(check.name(), check.detail()))
                        .toList();
        if (failed.isEmpty()) {
            return Reply.ok(new NodeStatus.Health(state, checks));
        }
        String names = String.join(", ", failed.stream().map(Violation::place).toList());
        return Problems.reply(
                HedgerowException.refused(
                        Failure.NOT_READY,
                        "The node is not %s: %s".formatted(state, names),
                        failed));
    }
}
