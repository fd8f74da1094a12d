package dev.hedgerow.server.mcp;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A tool as clients see it.
 *
 * @param input the JSON Schema of the arguments
 * @param output the JSON Schema of the result; empty if it is not declared
 */
record ToolDescription(
        String name,
        String title,
        String description,
        Effect effect,
        Map<String, Object> input,
        Map<String, Object> output) {
    ToolDescription {
        input = Collections.unmodifiableMap(new LinkedHashMap<>(input));
        output = Collections.unmodifiableMap(new LinkedHashMap<>(output));
    }

    /**
     * The description for a list of tools. google-genai cannot convert a boolean {@code
     * additionalProperties} or a list of types, so the first is left out and the second becomes
     * {@code anyOf}. Calls are validated against the original.
     */
    ToolDescription published() {
        return new ToolDescription(name, title, description, effect, portable(input), output);
    }

    private static Map<String, Object> portable(Map<?, ?> schema) {
        var copy = new LinkedHashMap<String, Object>();
        schema.forEach((keyword, value) -> copy.put(keyword.toString(), value));
        copy.remove("additionalProperties", false);
        copy.computeIfPresent("items", (_, items) -> portable((Map<?, ?>) items));
        if (copy.get("properties") instanceof Map<?, ?> properties) {
            var members = new LinkedHashMap<Object, Object>();
            properties.forEach((member, each) -> members.put(member, portable((Map<?, ?>) each)));
            copy.put("properties", members);
        }
        if (copy.get("type") instanceof List<?> types) {
            copy.remove("type");
            var constraints = new LinkedHashMap<>(copy);
            copy.keySet().retainAll(List.of("description", "default"));
            constraints.keySet().removeAll(copy.keySet());
            constraints.computeIfPresent(
                    "enum",
                    (_, words) -> ((List<?>) words).stream().filter(Objects::nonNull).toList());
            copy.put(
                    "anyOf",
                    types.stream()
                            .map(type -> {
                                var choice =
                                        new LinkedHashMap<String, Object>(
                                                type.equals("null") ? Map.of() : constraints);
                                choice.put("type", type);
                                return choice;
                            })
                            .toList());
        }
        return copy;
    }

    /** What a tool can do to the data of others. */
    enum Effect {
        READ,
        WRITE,
        /** Changes what others see. */
        DESTROY
    }
}
