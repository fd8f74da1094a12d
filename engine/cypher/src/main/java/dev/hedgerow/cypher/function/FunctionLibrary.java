package dev.hedgerow.cypher.function;

import dev.hedgerow.cypher.apoc.ApocAggregates;
import dev.hedgerow.cypher.apoc.ApocFunctions;
import dev.hedgerow.cypher.gds.Gds;
import dev.hedgerow.cypher.value.Comparisons;
import dev.hedgerow.cypher.value.CypherType;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The registry of scalar and aggregate functions. */
public final class FunctionLibrary {
    /** {@code value IS :: type}. Like the next two, it is no name that a query writes. */
    public static final String IS_TYPED = "is typed";

    /** {@code value IS form NORMALIZED}. */
    public static final String IS_NORMALIZED = "is normalized";

    /** A value of {@code MERGE}, as the graph would store it. */
    public static final String AS_STORED = "as stored";

    /**
     * A literal with more digits than a float holds is parsed as a call of this function with a
     * decimal argument.
     */
    public static final String LONG_FLOAT = "tofloat";

    /**
     * Calls its first argument, a {@link ScalarFunction.Body} of another front end, with the
     * others.
     */
    public static final String APPLY = "apply body";

    /** Other names of functions, most of them from GQL. */
    public static final Map<String, String> ALIASES =
            Map.ofEntries(
                    Map.entry("ceiling", "ceil"),
                    Map.entry("collect_list", "collect"),
                    Map.entry("duration_between", "duration.between"),
                    Map.entry("local_datetime", "localdatetime"),
                    Map.entry("local_time", "localtime"),
                    Map.entry("path_length", "length"),
                    Map.entry("percentile_cont", "percentilecont"),
                    Map.entry("percentile_disc", "percentiledisc"),
                    Map.entry("stdev_pop", "stdevp"),
                    Map.entry("stdev_samp", "stdev"),
                    Map.entry("zoned_datetime", "datetime"),
                    Map.entry("zoned_time", "time"));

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
        PointFunctions.register(strict("Points"));
        FunctionRegistry lenient = registry("Nulls and types", false);
        lenient.add(
                "coalesce(value: ANY, ...): ANY",
                "The first argument that is not null.",
                (_, arguments) -> firstPresent(arguments));
        lenient.add(
                "valueType(value: ANY): STRING",
                "The value's type as `IS ::` writes it, such as `LIST<INTEGER NOT NULL> NOT NULL`.",
                (context, a) -> CypherType.of(a[0], context.budget()).toString());
        lenient.add(
                "nullIf(value: ANY, other: ANY): ANY",
                "Null if both are equal, otherwise the first.",
                (_, a) -> Objects.equals(Comparisons.equal(a[0], a[1]), true) ? null : a[0]);
        ListFunctions.registerLenient(lenient);
        ApocFunctions.register(FunctionLibrary::registry);
        ApocAggregates.SIGNATURES.forEach(signature -> declare("APOC: aggregates", signature));
        Gds.register(strict("Graph Data Science"));
        declare("Graph Data Science", Gds.PROJECT);
        FunctionRegistry operators =
                (text, description, body) -> {
                    var signature = new Signature(text, description);
                    SIGNATURES.put(signature.name(), signature);
                    SCALARS.put(signature.name(), new ScalarFunction(false, body));
                };
        EntityFunctions.registerOperators(operators);
        operators.add(
                APPLY + "(body: ANY, ...)",
                "",
                (context, a) ->
                        Arguments.require(ScalarFunction.Body.class, APPLY, a[0])
                                .call(context, Arrays.copyOfRange(a, 1, a.length)));
        operators.add(
                IS_TYPED + "(value: ANY, type: TYPE)",
                "",
                (context, a) ->
                        Arguments.require(CypherType.class, "IS ::", a[1])
                                .accepts(a[0], context.budget()));
        operators.add(
                IS_NORMALIZED + "(value: ANY, form: STRING)",
                "",
                (context, a) ->
                        a[0] instanceof String text
                                ? (Object)
                                        UnicodeConversions.normalized(
                                                        text,
                                                        Arguments.keyword(
                                                                Normalizer.Form.class,
                                                                "IS NORMALIZED",
                                                                a[1]),
                                                        context.budget())
                                                .equals(text)
                                : null);
    }

    private FunctionLibrary() {}

    private static FunctionRegistry strict(String category) {
        return registry(category, true);
    }

    private static FunctionRegistry registry(String category, boolean strict) {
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

    /** The name under which a function is registered, for a name in lower case. */
    public static String canonical(String name) {
        return ALIASES.getOrDefault(name, name);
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
        return SIGNATURES.keySet().stream()
                .filter(name -> !name.contains(" "))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** All signatures by the title of their category, in the order of the reference. */
    public static Map<String, List<Signature>> categories() {
        var copy = new LinkedHashMap<String, List<Signature>>();
        CATEGORIES.forEach((title, signatures) -> copy.put(title, List.copyOf(signatures)));
        return copy;
    }
}
