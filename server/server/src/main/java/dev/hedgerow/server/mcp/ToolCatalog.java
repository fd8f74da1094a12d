package dev.hedgerow.server.mcp;

import dev.hedgerow.server.mcp.ToolDescription.Effect;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * The descriptions of a file such as {@code tools.yaml}.
 *
 * @param instructions for the model, about all tools
 */
record ToolCatalog(String instructions, List<ToolDescription> tools) {

    ToolCatalog {
        tools = List.copyOf(tools);
    }

    static ToolCatalog read(String name) {
        try (InputStream file = ToolCatalog.class.getResourceAsStream(name)) {
            if (file == null) {
                throw new IllegalStateException("The distribution lacks " + name);
            }
            Map<String, Object> page =
                    new YAMLMapper().readValue(file, new TypeReference<Map<String, Object>>() {});
            Map<String, Object> types = object(page, "types");
            var tools = new ArrayList<ToolDescription>();
            for (Object each : (List<?>) page.getOrDefault("tools", List.of())) {
                Map<String, Object> tool = object(each);
                tools.add(
                        new ToolDescription(
                                text(tool, "name"),
                                text(tool, "title"),
                                text(tool, "description"),
                                Effect.valueOf(text(tool, "effect").toUpperCase(Locale.ROOT)),
                                schema(object(tool, "input"), types, true),
                                tool.containsKey("output")
                                        ? schema(object(tool, "output"), types, false)
                                        : Map.of()));
            }
            return new ToolCatalog(text(page, "instructions"), tools);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The JSON Schema of an object.
     *
     * @param closed whether other properties are refused
     */
    private static Map<String, Object> schema(
            Map<String, Object> properties, Map<String, Object> types, boolean closed) {
        var all = new LinkedHashMap<String, Object>();
        var required = new ArrayList<String>();
        properties.forEach((name, value) -> {
            var property = new LinkedHashMap<String, Object>(object(value));
            if (!Boolean.TRUE.equals(property.remove("optional"))) {
                required.add(name);
            }
            if (property.remove("is") instanceof String type) {
                var named = new LinkedHashMap<String, Object>(object(types, type));
                named.putAll(property);
                property = named;
            }
            all.put(name, property);
        });
        var schema = new LinkedHashMap<String, Object>();
        schema.put("type", "object");
        schema.put("properties", all);
        schema.put("required", required);
        if (closed) {
            schema.put("additionalProperties", false);
        }
        return schema;
    }

    private static Map<String, Object> object(Map<String, Object> of, String name) {
        return object(of.get(name));
    }

    private static Map<String, Object> object(@Nullable Object value) {
        var object = new LinkedHashMap<String, Object>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, each) -> object.put(String.valueOf(key), each));
        }
        return object;
    }

    private static String text(Map<String, Object> of, String name) {
        return String.valueOf(of.get(name)).strip();
    }
}
