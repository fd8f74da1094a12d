package dev.hedgerow.http;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.kernel.InlineThread;
import java.util.List;

/**
 * A method and a path with their handler.
 *
 * @param path segments separated by {@code /}; a segment in braces is a parameter
 * @param probe answered even if other calls have reached their limits; its handler must not block
 * @param traced whether its calls get spans; scrapes, files and heartbeats would drown the others
 * @param inline whether calls with a small body begin on Jetty's thread, as an {@link InlineThread}
 */
public record HttpRoute(
        String method,
        String path,
        Handler handler,
        boolean probe,
        boolean traced,
        boolean inline) {

    public static HttpRoute of(Endpoint<?, ?> endpoint, Handler handler) {
        return new HttpRoute(
                endpoint.method(), endpoint.path(), handler, false, endpoint.needsToken(), false);
    }

    /** A route for health checks, which are answered under every load. */
    public static HttpRoute probe(String path, Handler handler) {
        return new HttpRoute("GET", path, handler, true, false, false);
    }

    public static HttpRoute get(String path, Handler handler) {
        return new HttpRoute("GET", path, handler, false, false, false);
    }

    public static HttpRoute post(String path, Handler handler) {
        return new HttpRoute("POST", path, handler, false, false, false);
    }

    public HttpRoute withTraces() {
        return new HttpRoute(method, path, handler, probe, true, inline);
    }

    public HttpRoute startingInline() {
        return new HttpRoute(method, path, handler, probe, traced, true);
    }

    List<String> segments() {
        return Routes.split(path);
    }
}
