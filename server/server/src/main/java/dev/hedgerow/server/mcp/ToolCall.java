package dev.hedgerow.server.mcp;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.http.LocalRequests;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.server.rest.RestContext;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A call of a tool, and requests to the REST API in the name of its caller. The arguments follow
 * the input schema of the tool.
 *
 * @param decisions of the user about conflicts, by {@code entity.property}
 */
record ToolCall(
        Map<String, Object> arguments,
        Map<String, String> decisions,
        ToolSet.Caller caller,
        LocalRequests requests) {
    private static final String KEY = "idempotency_key";

    String text(String name) {
        return String.valueOf(arguments.get(name));
    }

    Optional<String> optional(String name) {
        return Optional.ofNullable(arguments.get(name)).map(String::valueOf);
    }

    boolean flag(String name) {
        return Boolean.TRUE.equals(arguments.get(name));
    }

    int number(String name, int otherwise) {
        return arguments.get(name) instanceof Number number ? number.intValue() : otherwise;
    }

    List<?> list(String name) {
        return arguments.get(name) instanceof List<?> list ? list : List.of();
    }

    /** A part of a path. */
    static String encoded(String segment) {
        return URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /**
     * A command for the caller's user that runs as printed, also when the server is that of a
     * directory.
     *
     * @see ShellWords#of
     */
    String command(String literal, Object... arguments) {
        String command = "hedgerow " + ShellWords.of(literal, arguments);
        return caller.directory()
                .map(path -> ShellWords.of(command, "--open", path))
                .orElse(command);
    }

    /** The address of a review in the console. */
    String link(String graph, String reviewId) {
        return "%s/g/%s/reviews/%s".formatted(caller.origin(), encoded(graph), reviewId);
    }

    /** The graph of a memory, or the argument {@code graph}. */
    String graph() {
        return caller.memory().map(MemoryTools.Target::graph).orElseGet(() -> text("graph"));
    }

    /** The argument {@code parameters}. */
    @SuppressWarnings("unchecked") // the keys of a JSON object are strings
    Optional<Map<String, @Nullable Object>> parameters() {
        return Optional.ofNullable((Map<String, @Nullable Object>) arguments.get("parameters"));
    }

    /** An argument that is a list of objects. */
    @SuppressWarnings("unchecked") // by the input schema of the tool
    List<Map<String, @Nullable Object>> objects(String name) {
        return (List<Map<String, @Nullable Object>>) list(name);
    }

    /** Returns the JSON object of the response, from which a tool selects what fits its answer. */
    <Q> Map<String, Object> send(Endpoint<Q, ?> endpoint, Q request) {
        return requests.send(endpoint, request, headers(), caller.principal().tenant());
    }

    private Map<String, String> headers() {
        var headers = new LinkedHashMap<String, String>();
        headers.put("authorization", "Bearer " + caller.token());
        headers.put(RestContext.CLIENT, caller.principal().credential().address());
        optional(KEY).or(caller::key).ifPresent(key -> headers.put("idempotency-key", key));

        return headers;
    }
}
