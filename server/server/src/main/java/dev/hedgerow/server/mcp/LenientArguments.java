package dev.hedgerow.server.mcp;

import io.modelcontextprotocol.modern.JsonRpc;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts what models and their clients send into what the schema of a tool declares, so that the
 * schema need not list these forms. A value without an evident meaning stays, and fails the
 * validation.
 */
final class LenientArguments {
    private LenientArguments() {}

    /** Any other request than the call of a known tool is returned as it is. */
    static JsonRpc.JSONRPCRequest normalized(JsonRpc.JSONRPCRequest request, ToolCatalog catalog) {
        if (request.method().equals("tools/call") && request.params() instanceof Map<?, ?> params) {
            for (ToolDescription tool : catalog.tools()) {
                if (tool.name().equals(params.get("name"))) {
                    var normal = new LinkedHashMap<Object, Object>(params);
                    normal.put(
                            "arguments",
                            Objects.requireNonNullElse(
                                    value(params.get("arguments"), tool.input()), Map.of()));
                    return new JsonRpc.JSONRPCRequest(
                            request.jsonrpc(), request.method(), request.id(), normal);
                }
            }
        }
        return request;
    }

    /** Returns null for a value that says nothing. */
    private static @Nullable Object value(@Nullable Object given, Map<?, ?> schema) {
        if (given == null
                || (given instanceof String text && text.isBlank())
                || given.equals(List.of())
                || given.equals(Map.of())) {
            return null;
        }
        if (schema.containsKey("anyOf")) {
            return given;
        }
        Object type = schema.get("type");
        if ("string".equals(type)) {
            // A year, or an id that has only digits
            return given instanceof Integer || given instanceof Long ? given.toString() : given;
        }
        if (given instanceof String text && isJson(text.strip(), type)) {
            try {
                return value(JsonMapper.shared().readValue(text, Object.class), schema);
            } catch (JacksonException _) {
                return given;
            }
        }
        if ("boolean".equals(type)
                && given instanceof String text
                && text.matches("(?i)true|false")) {
            return Boolean.valueOf(text);
        }
        if (schema.get("items") instanceof Map<?, ?> items) {
            return (given instanceof List<?> all ? all : List.of(given))
                    .stream().map(each -> value(each, items)).filter(Objects::nonNull).toList();
        }
        return given instanceof Map<?, ?> members
                        && schema.get("properties") instanceof Map<?, ?> properties
                ? object(
                        members,
                        properties,
                        schema.get("required") instanceof List<?> names ? names : List.of())
                : given;
    }

    /** A single name can look like a number. */
    private static boolean isJson(String text, @Nullable Object type) {
        return text.equals("null")
                || text.startsWith("[")
                || text.startsWith("{")
                || ("integer".equals(type) && text.matches("-?[0-9]+"));
    }

    private static Map<Object, Object> object(
            Map<?, ?> members, Map<?, ?> properties, List<?> required) {
        var normal = new LinkedHashMap<Object, Object>();
        members.forEach((name, given) -> {
            Object value =
                    value(
                            given,
                            properties.get(name) instanceof Map<?, ?> schema ? schema : Map.of());
            if (value != null) {
                normal.put(name, value);
            } else if (given != null && required.contains(name)) {
                // The tool says better than the validation what is wrong with an empty text.
                normal.put(name, given);
            }
        });
        return normal;
    }
}
