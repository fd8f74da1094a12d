package dev.hedgerow.cypher.function;

import dev.hedgerow.cypher.ValueTypes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The registry of scalar and aggregate functions. */
public final class FunctionLibrary {
    private static final Map<String, ScalarFunction> SCALARS = new HashMap<>();
    private static final Map<String, Signature> SIGNATURES = new HashMap<>();
    private static final Map<String, List<Signature>> CATEGORIES = new LinkedHashMap<>();

    static {
        Accumulators.SIGNATURES.forEach(signature -> declare("Aggregates", signature));
        EntityFunctions.register(strict("Nodes, relationships and paths"));
        ListFunctions.register(strict("Lists"));
        TextFunctions.register(strict("Strings"));
        NumberFunctions.register(strict("Numbers"));
        ConversionFunctions.register(strict("Conversions"));
        TemporalFunctions.register(strict("Dates, times and durations"));
        VectorFunctions.register(strict("Vectors"));
        Registry lenient = registry("Nulls and types", false);
        lenient.add(
                "coalesce(value: ANY, ...): ANY",
                "The first argument that is not null.",
                (_, arguments) -> firstPresent(arguments));
        lenient.add(
                "valueType(value: ANY): STRING",
                "The name of the value's type.",
                (_, arguments) -> ValueTypes.name(arguments[0]));
    }

    private FunctionLibrary() {}

    /** Adds functions of one category. */
    interface Registry {
        /**
         * @param signature in the notation of {@link Signature}
         */
        void add(String signature, String description, ScalarFunction.Body body);
    }

    private static Registry strict(String category) {
        return registry(category, true);
    }

    private static Registry registry(String category, boolean strict) {
        return (text, description, body) -> {
            var signature = new Signature(text, description);
            declare(category, signature);
            SCALARS.put(signature.name(), new ScalarFunction(strict, body));
        };
    }

    private static void declare(String category, Signature signature) {
        SIGNATURES.put(signature.name(), signature);
        CATEGORIES.computeIfAbsent(category, _ -> new ArrayList<>()).add(signature);
    }

    private static @Nullable Object firstPresent(@Nullable Object[] values) {
        for (Object value : values) {
            if (value != null) {
                return value;
            }
        }
        return null;
    }

    /** The scalar function with a name in lower case. */
    public static Optional<ScalarFunction> find(String name) {
        return Optional.ofNullable(SCALARS.get(name));
    }

    /** The signature of the scalar or aggregate function with a name in lower case. */
    public static Optional<Signature> signature(String name) {
        return Optional.ofNullable(SIGNATURES.get(name));
    }

    /** Whether a name in lower case is that of an aggregate function. */
    public static boolean isAggregate(String name) {
        return SIGNATURES.containsKey(name) && !SCALARS.containsKey(name);
    }

    /** The names of all functions, in lower case. */
    public static Set<String> names() {
        return Set.copyOf(SIGNATURES.keySet());
    }

    /** All signatures by the title of their category, in the order of the reference. */
    public static Map<String, List<Signature>> categories() {
        var copy = new LinkedHashMap<String, List<Signature>>();
        CATEGORIES.forEach((title, signatures) -> copy.put(title, List.copyOf(signatures)));
        return copy;
    }
}
