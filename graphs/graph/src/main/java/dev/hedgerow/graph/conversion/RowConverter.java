package dev.hedgerow.graph.conversion;

import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.Values;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Converts rows from one version of a type to any other one, earlier or later. The result depends
 * only on the row and the two versions. Thread-safe.
 */
public final class RowConverter {
    private static final Pattern MENTIONS_NULL =
            Pattern.compile("(?i)\\b(nullif|(then|else)\\s+null)\\b");
    private static final int SHOWN_MAX = 1_000;

    private final Map<Integer, Source> sources = new LinkedHashMap<>();
    private final Set<Integer> inputs = new HashSet<>();
    private final List<Property> missing = new ArrayList<>();
    private final List<Input> dropped = new ArrayList<>();

    /**
     * Stands for a value that does not convert. It is a value, so that a merge can prefer the side
     * that has corrected it.
     *
     * @param input the values that it was computed from, as text
     */
    public record Failed(String input, String problem, String fix) {}

    @FunctionalInterface
    private interface Source {
        @Nullable Object of(Map<Integer, Object> row);
    }

    /** An input of a conversion, with the version of the type that was converted. */
    private record Input(EntityType owner, Property property) {}

    /** The version of the type that rows have. */
    private record Origin(
            SchemaHistory history, int version, EntityType type, boolean prefersCasts) {}

    /**
     * @param version of the schema that has {@code from}
     * @throws HedgerowException SCHEMA_INVALID for an invalid expression
     */
    public RowConverter(SchemaHistory history, int version, EntityType from, EntityType to) {
        this(history, version, from, to, to.properties());
    }

    /** Computes only some properties of the other version. */
    public RowConverter(
            SchemaHistory history,
            int version,
            EntityType from,
            EntityType to,
            List<Property> wanted) {
        this(new Origin(history, version, from, false), to, wanted);
    }

    private RowConverter(Origin origin, EntityType to, List<Property> wanted) {
        wanted.forEach(each -> sources.put(each.number(), source(origin, to, each)));
    }

    /**
     * A converter that runs the expression of a converted property only for values that cannot be
     * cast.
     */
    public static RowConverter casting(
            SchemaHistory history, int version, EntityType from, EntityType to) {
        return new RowConverter(new Origin(history, version, from, true), to, to.properties());
    }

    /** The values by number in the other version, without nulls. Some can be {@link Failed}. */
    public Map<Integer, Object> convert(Map<Integer, Object> row) {
        var converted = new LinkedHashMap<Integer, Object>();
        sources.forEach((number, source) -> {
            Object value = source.of(row);
            if (value != null) {
                converted.put(number, value);
            }
        });
        return converted;
    }

    /** Whether the values of a property are kept, or go into a conversion. */
    public boolean reads(Property property) {
        return inputs.contains(property.number());
    }

    /**
     * The inputs of conversions that the rows neither have nor can compute, because they were
     * dropped before their version, or added after it.
     */
    public List<Property> missingInputs() {
        return missing;
    }

    /** Whether a conversion gets null for an input that the rows have dropped. */
    public boolean hasDroppedInput() {
        return !dropped.isEmpty();
    }

    /**
     * An input that the rows have dropped, and that can have a value in rows of another version. A
     * merge would take the null for a change, and lose the converted value.
     */
    public Optional<Property> droppedValue(SchemaHistory history, int version, EntityType type) {
        for (Input input : dropped) {
            var other = new RowConverter(history, version, type, input.owner(), List.of());
            Source source =
                    other.input(
                            new Origin(history, version, type, false),
                            input.owner(),
                            input.property());
            if (!other.inputs.isEmpty() || source.of(Map.of()) != null) {
                return Optional.of(input.property());
            }
        }
        return Optional.empty();
    }

    /** The row with the input in place of each value that does not convert, for messages. */
    public static @Nullable Map<Integer, Object> shown(@Nullable Map<Integer, Object> row) {
        if (row == null) {
            return null;
        }
        var shown = new LinkedHashMap<>(row);
        shown.replaceAll((_, value) -> value instanceof Failed failed ? failed.input() : value);
        return shown;
    }

    private Source source(Origin origin, EntityType owner, Property property) {
        int number = property.number();
        Optional<Property> stored = origin.type().shape().find(number);
        if (stored.isPresent()) {
            inputs.add(number);
            Source same = row -> row.get(number);
            return stored.get().type().equals(property.type()) ? same : cast(same, property);
        }
        RowDefinition.Conversion conversion = owner.shape().conversions().get(number);
        if (conversion == null) {
            Object filler = property.filler().orElse(null);
            return _ -> filler;
        }
        Optional<EntityType> earlier =
                origin.history().schema(conversion.from()).find(origin.type().number());
        if (earlier.isEmpty()) {
            return _ -> null;
        }
        Supplier<Source> cast =
                () ->
                        cast(
                                input(
                                        origin,
                                        earlier.get(),
                                        earlier.get().shape().property(conversion.replaces())),
                                property);
        if (conversion.expression().isEmpty()) {
            return cast.get();
        }
        Source computed =
                computed(
                        origin,
                        earlier.get(),
                        conversion.expression().get(),
                        property,
                        conversion.replaces());
        if (!origin.prefersCasts() || conversion.replaces() == 0) {
            return computed;
        }
        Source plain = cast.get();
        return row -> {
            Object value = plain.of(row);
            return value instanceof Failed ? computed.of(row) : value;
        };
    }

    private Source input(Origin origin, EntityType owner, Property property) {
        int number = property.number();
        if (origin.type().shape().find(number).isPresent()) {
            return source(origin, owner, property);
        }
        boolean wasDropped = origin.history().hadProperty(origin.version(), owner.number(), number);
        if (wasDropped || !owner.shape().conversions().containsKey(number)) {
            missing.add(property);
        }
        if (!wasDropped) {
            return source(origin, owner, property);
        }
        dropped.add(new Input(owner, property));
        // What the dropped property was converted from is missing too.
        missing.addAll(
                new RowConverter(
                                origin.history(),
                                origin.version(),
                                origin.type(),
                                owner,
                                List.of(property))
                        .missing);
        return _ -> null;
    }

    private static Source cast(Source input, Property property) {
        return row -> {
            Object value = input.of(row);
            return value == null || value instanceof Failed
                    ? value
                    : value(Values.cast(property, value, ""), List.of(value));
        };
    }

    private Source computed(
            Origin origin, EntityType earlier, String text, Property property, int replaces) {
        Schemas.Expression expression =
                origin.history().expressions().compile(text, earlier, property);
        List<Source> arguments =
                expression.inputs().stream().map(each -> input(origin, earlier, each)).toList();
        // toInteger() and its like give null for what they cannot read: only an explicit null may
        // drop a value
        int guarded =
                MENTIONS_NULL.matcher(text).find()
                        ? -1
                        : expression.inputs().stream()
                                .map(Property::number)
                                .toList()
                                .indexOf(replaces);
        return row -> {
            var values = new ArrayList<@Nullable Object>(arguments.size());
            for (Source argument : arguments) {
                Object value = argument.of(row);
                if (value instanceof Failed) {
                    return value;
                }
                values.add(value);
            }
            Object value = value(expression.evaluate(values), values);
            if (value == null && guarded >= 0 && values.get(guarded) != null) {
                return new Failed(
                        text(values),
                        "%s: the expression returns null for %s"
                                .formatted(property.name(), text(values)),
                        "correct the value, or drop it with nullIf() or CASE … THEN null");
            }
            return value;
        };
    }

    private static @Nullable Object value(
            Values.Outcome outcome, List<? extends @Nullable Object> input) {
        return switch (outcome) {
            case Values.Typed(Object value) -> value;
            case Values.Refused(Violation violation) ->
                    new Failed(
                            text(input),
                            violation.problem(),
                            "correct the value, or handle it in @convert");
        };
    }

    private static String text(List<? extends @Nullable Object> input) {
        String text =
                input.stream()
                        .map(each -> String.valueOf(Values.toJson(each, false)))
                        .collect(Collectors.joining(", "));
        return text.length() > SHOWN_MAX
                ? text.substring(0, text.offsetByCodePoints(0, SHOWN_MAX / 2)) + "…"
                : text;
    }
}
