package dev.hedgerow.cypher.apoc;

import dev.hedgerow.cypher.function.FunctionRegistry;
import java.util.function.BiFunction;

/** The registry of APOC's functions. */
public final class ApocFunctions {
    private ApocFunctions() {}

    /**
     * @param categories gives the registry for a title, and for whether a null argument makes the
     *     result null
     */
    public static void register(BiFunction<String, Boolean, FunctionRegistry> categories) {
        ApocListFunctions.register(categories.apply("APOC: lists", false));
        ApocMapFunctions.register(categories.apply("APOC: maps", false));
        ApocDateFunctions.register(categories.apply("APOC: dates", true));
        ApocTextFunctions.register(categories.apply("APOC: strings", true));
        StringMetrics.register(categories.apply("APOC: strings", true));
        StringParts.register(categories.apply("APOC: strings", false));
        ApocTypes.register(categories.apply("APOC: types and nodes", false));
        FunctionRegistry others = categories.apply("APOC: JSON, Cypher and utilities", false);
        JsonInput.register(others);
        JsonOutput.register(others);
        DynamicCypher.register(others);
        VirtualEntities.register(others);
        Utilities.register(others);
    }
}
