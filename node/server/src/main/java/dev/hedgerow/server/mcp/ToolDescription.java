package dev.hedgerow.server.mcp;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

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

    /** What a tool can do to the data of others. */
    enum Effect {
        READ,
        WRITE,
        /** Changes what others see. */
        DESTROY
    }
}
