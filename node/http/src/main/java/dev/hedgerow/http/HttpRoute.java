package dev.hedgerow.http;

import dev.hedgerow.api.Endpoint;
import java.util.List;

/**
 * A method and a path with their handler.
 *
 * @param path segments separated by {@code /}; a segment in braces is a parameter
 * @param probe answered even if other calls have reached their limits; its handler must not block
 */
public record HttpRoute(String method, String path, Handler handler, boolean probe) {

    public static HttpRoute of(Endpoint<?, ?> endpoint, Handler handler) {
        return new HttpRoute(endpoint.method(), endpoint.path(), handler, false);
    }

    /** A route for health checks, which are answered under every load. */
    public static HttpRoute probe(String path, Handler handler) {
        return new HttpRoute("GET", path, handler, true);
    }

    public static HttpRoute get(String path, Handler handler) {
        return new HttpRoute("GET", path, handler, false);
    }

    public static HttpRoute post(String path, Handler handler) {
        return new HttpRoute("POST", path, handler, false);
    }

    List<String> segments() {
        return Routes.split(path);
    }
}
