package dev.hedgerow.server.http;

import java.util.List;

/**
 * A method and a path with their handler.
 *
 * @param path segments separated by {@code /}; a segment in braces is a parameter
 * @param probe answered even if other calls have reached their limits; its handler must not block
 * @param isUpload whether its body is a stream, which no node keeps
 */
public record Route(String method, String path, Handler handler, boolean probe, boolean isUpload) {
    public Route(String method, String path, Handler handler) {
        this(method, path, handler, false, false);
    }

    /** A route for health checks, which are answered under every load. */
    public static Route probe(String path, Handler handler) {
        return new Route("GET", path, handler, true, false);
    }

    public static Route get(String path, Handler handler) {
        return new Route("GET", path, handler);
    }

    public static Route post(String path, Handler handler) {
        return new Route("POST", path, handler);
    }

    public static Route put(String path, Handler handler) {
        return new Route("PUT", path, handler);
    }

    public static Route delete(String path, Handler handler) {
        return new Route("DELETE", path, handler);
    }

    List<String> segments() {
        return Routes.split(path);
    }

    public Route asUpload() {
        return new Route(method, path, handler, probe, true);
    }

    public Route with(Handler other) {
        return new Route(method, path, other, probe, isUpload);
    }
}
