package dev.hedgerow.http;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds routes by method and path. */
public final class Routes {
    private final Place root = new Place();

    /** Creates the table. Two routes with the same method and path are a bug. */
    public Routes(List<HttpRoute> all) {
        all.forEach(this::add);
    }

    private void add(HttpRoute route) {
        Place place = root;
        for (String segment : route.segments()) {
            place =
                    segment.startsWith("{")
                            ? place.parameter(segment.substring(1, segment.length() - 1))
                            : place.literals.computeIfAbsent(segment, _ -> new Place());
        }
        HttpRoute other = place.routes.put(route.method(), route);
        assert other == null : route.method() + " " + route.path() + " has two routes";
    }

    /** Finds the route for an encoded path. */
    Match match(String method, String path) {
        Map<String, String> parameters = new LinkedHashMap<>();
        Place place = root;
        for (String encoded : split(path)) {
            String segment = decoded(encoded);
            Place next = place.literals.get(segment);
            if (next == null && place.any != null && !segment.isEmpty()) {
                next = place.any;
                parameters.put(place.name, segment);
            }
            if (next == null) {
                return new Match.NoPath();
            }
            place = next;
        }
        // every resource with GET also has HEAD, RFC 9110, 9.1
        HttpRoute route = place.routes.get(method.equals("HEAD") ? "GET" : method);
        if (route != null) {
            return new Match.Found(route, parameters);
        }
        return place.routes.isEmpty()
                ? new Match.NoPath()
                : new Match.NoMethod(allowed(place.routes.keySet()));
    }

    private static Set<String> allowed(Set<String> methods) {
        var allowed = new TreeSet<>(methods);
        if (allowed.contains("GET")) {
            allowed.add("HEAD");
        }
        return allowed;
    }

    static List<String> split(String path) {
        List<String> segments = new ArrayList<>();
        int from = 1;
        while (from < path.length()) {
            int slash = path.indexOf('/', from);
            int end = slash < 0 ? path.length() : slash;
            segments.add(path.substring(from, end));
            from = end + 1;
        }
        return segments;
    }

    private static String decoded(String segment) {
        if (segment.indexOf('%') < 0) {
            return segment;
        }
        try {
            return URLDecoder.decode(segment.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return segment;
        }
    }

    /** The result of matching a path and a method. */
    sealed interface Match {
        record Found(HttpRoute route, Map<String, String> parameters) implements Match {}

        record NoMethod(Set<String> allowed) implements Match {}

        record NoPath() implements Match {}
    }

    private static final class Place {
        final Map<String, Place> literals = new TreeMap<>();
        final Map<String, HttpRoute> routes = new TreeMap<>();
        @Nullable Place any;
        String name = "";

        Place parameter(String called) {
            Place place = any;
            if (place == null) {
                place = new Place();
                any = place;
                name = called;
            }
            assert name.equals(called) : "{" + name + "} is {" + called + "} elsewhere";
            return place;
        }
    }
}
