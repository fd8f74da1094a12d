package dev.hedgerow.database.host;

import dev.hedgerow.columns.SchemaValues;
import dev.hedgerow.database.host.SavedQuery.Parameters;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.kernel.TaggedJson;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.query.QueryParameters;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.Values;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts the arguments of a run to the declared types, with the parser that loads use for
 * properties.
 */
public final class ParameterBinder {
    private static final int LISTED_MAX = 20;

    private final Parameters declared;
    private final Map<String, @Nullable Object> bound;
    private final List<Violation> violations = new ArrayList<>();

    private ParameterBinder(Parameters declared) {
        this.declared = declared;
        var constants = new LinkedHashMap<String, @Nullable Object>(declared.values());
        constants.keySet().removeAll(declared.types().keySet());
        this.bound =
                new LinkedHashMap<String, @Nullable Object>(QueryParameters.of(constants, true));
    }

    /**
     * The value of each parameter, as queries see it: the given one, else its default, else null if
     * its type allows that.
     *
     * @param typed whether the given JSON has values such as {@code {"$date": "2026-01-31"}}
     * @throws HedgerowException INVALID_REQUEST with each argument that is unknown, missing or of
     *     the wrong type
     */
    public static Map<String, @Nullable Object> bind(
            String query, Parameters declared, Map<String, @Nullable Object> given, boolean typed) {
        var binder = new ParameterBinder(declared);
        given.keySet().stream()
                .filter(name -> !declared.types().containsKey(name))
                .limit(LISTED_MAX)
                .forEach(binder::unknown);
        for (String name : declared.types().keySet()) {
            if (given.containsKey(name)) {
                binder.convert(name, given.get(name), typed);
            } else {
                binder.bindDefault(name);
            }
        }
        return binder.result(query);
    }

    /** Fails with INVALID_REQUEST unless all types are valid, and all defaults have their types. */
    public static void check(String query, Parameters declared) {
        var binder = new ParameterBinder(declared);
        for (String name : declared.types().keySet()) {
            var _ = binder.property(name);
            if (declared.values().containsKey(name)) {
                binder.bindDefault(name);
            }
        }
        var _ = binder.result(query);
    }

    private void unknown(String name) {
        String shown = "%.100s".formatted(name);
        violations.add(
                new Violation(
                        "$" + shown,
                        "there is no such parameter",
                        SpellingSuggester.fix(shown, declared.types().keySet())));
    }

    private Property property(String name) {
        String type = declared.types().getOrDefault(name, "");
        try {
            return Schemas.property(name, type);
        } catch (HedgerowException e) {
            Violation first = e.violations().getFirst();
            var violation = new Violation("$" + name, first.problem(), first.fix());
            throw HedgerowException.refused(
                    Failure.INVALID_REQUEST,
                    "The type '%.100s' is not valid: %s".formatted(type, violation),
                    List.of(violation));
        }
    }

    private void bindDefault(String name) {
        if (declared.values().containsKey(name) || property(name).nullable()) {
            convert(name, declared.values().get(name), true);
        } else {
            violations.add(
                    new Violation(
                            "$" + name,
                            "the value is missing",
                            "its type is " + declared.types().get(name)));
        }
    }

    private void convert(String name, @Nullable Object json, boolean typed) {
        Property property = property(name);
        ValueType type = property.type();
        // plain JSON is parsed as it is, so that a decimal keeps all its digits
        Object raw =
                typed && hasTag(json)
                        ? SchemaValues.raw(type, QueryParameters.withoutRows(json))
                        : json;
        switch (Values.parameter(property, raw)) {
            case Values.Typed(Object value) ->
                    bound.put(name, value == null ? null : SchemaValues.visible(type, value));
            case Values.Refused(Violation violation) -> violations.add(violation);
        }
    }

    private static boolean hasTag(@Nullable Object json) {
        return switch (json) {
            case Map<?, ?> map ->
                    TaggedJson.isTagged(map)
                            || map.values().stream().anyMatch(ParameterBinder::hasTag);
            case List<?> list -> list.stream().anyMatch(ParameterBinder::hasTag);
            case null, default -> false;
        };
    }

    private Map<String, @Nullable Object> result(String query) {
        if (!violations.isEmpty()) {
            throw HedgerowException.refused(
                    Failure.INVALID_REQUEST,
                    "The parameters of the query '%s' are not valid: %s"
                            .formatted(query, violations.getFirst()),
                    violations);
        }
        return bound;
    }
}
