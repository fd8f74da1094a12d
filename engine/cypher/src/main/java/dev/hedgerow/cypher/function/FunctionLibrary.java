package dev.hedgerow.cypher.function;

import dev.hedgerow.cypher.ValueTypes;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** All functions by their names. */
public final class FunctionLibrary {
    private static final Map<String, ScalarFunction> ALL = new HashMap<>();

    private static final int MANY = 1_000;

    static {
        EntityFunctions.register(FunctionLibrary::strict);
        ListFunctions.register(FunctionLibrary::strict);
        TextFunctions.register(FunctionLibrary::strict);
        NumberFunctions.register(FunctionLibrary::strict);
        ConversionFunctions.register(FunctionLibrary::strict);
        TemporalFunctions.register(FunctionLibrary::strict);
        VectorFunctions.register(FunctionLibrary::strict);
        lenient("coalesce", 1, MANY, (_, arguments) -> firstPresent(arguments));
        lenient("valuetype", 1, 1, (_, arguments) -> ValueTypes.name(arguments[0]));
    }

    private FunctionLibrary() {}

    /** Adds functions of one group. */
    interface Registry {
        void add(String name, int min, int max, ScalarFunction.Body body);
    }

    private static void strict(String name, int min, int max, ScalarFunction.Body body) {
        ALL.put(name, new ScalarFunction(name, min, max, true, body));
    }

    private static void lenient(String name, int min, int max, ScalarFunction.Body body) {
        ALL.put(name, new ScalarFunction(name, min, max, false, body));
    }

    private static @Nullable Object firstPresent(@Nullable Object[] values) {
        for (Object value : values) {
            if (value != null) {
                return value;
            }
        }
        return null;
    }

    /**
     * The function with a name.
     *
     * @param name in lower case
     */
    public static Optional<ScalarFunction> find(String name) {
        return Optional.ofNullable(ALL.get(name));
    }

    /** The names of all functions, in lower case. */
    public static Set<String> names() {
        return Set.copyOf(ALL.keySet());
    }
}
