package dev.hedgerow.server.mcp;

import dev.hedgerow.server.http.LocalRequests;
import dev.hedgerow.server.http.LocalRequests.LocalRequest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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

    /** The path of something in the graph that the argument {@code graph} names. */
    String ofGraph(String path) {
        return "/v1/graphs/" + encoded(text("graph")) + path;
    }

    Map<String, Object> get(String path, Map<String, Optional<String>> query) {
        var all = new StringBuilder(path);
        query.forEach((name, value) ->
                value.ifPresent(text ->
                        all.append(all.indexOf("?") < 0 ? '?' : '&')
                                .append(name)
                                .append('=')
                                .append(encoded(text))));
        return requests.send(new LocalRequest("GET", all.toString(), headers(), Optional.empty()));
    }

    /** Sends the fields that have a value. */
    Map<String, Object> post(String path, Map<String, Optional<?>> fields) {
        var body = new LinkedHashMap<String, Object>();
        fields.forEach((name, value) -> value.ifPresent(each -> body.put(name, each)));
        return requests.send(new LocalRequest("POST", path, headers(), Optional.of(body)));
    }

    Map<String, Object> delete(String path) {
        return requests.send(new LocalRequest("DELETE", path, headers(), Optional.empty()));
    }

    private Map<String, String> headers() {
        var headers = new LinkedHashMap<String, String>();
        headers.put("authorization", "Bearer " + caller.token());
        optional(KEY).or(caller::key).ifPresent(key -> headers.put("idempotency-key", key));
        optional("lock_token")
                .ifPresent(token -> headers.put("x-materialization-lock-token", token));
        return headers;
    }
}
