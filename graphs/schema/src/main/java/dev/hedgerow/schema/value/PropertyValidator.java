package dev.hedgerow.schema.value;

import dev.hedgerow.files.RawVector;
import dev.hedgerow.kernel.RegularExpression;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Constraint.Check;
import dev.hedgerow.schema.Constraint.Range;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.KeyCodec;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Relaxation.Rule;
import dev.hedgerow.schema.Values;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.TupleWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** A property of a type with the constraints on its values. */
public final class PropertyValidator {
    /**
     * The encoded form of a text up to this length is always shorter than {@link
     * KeyCodec#BYTES_MAX}.
     */
    private static final int SURELY_SHORT = KeyCodec.BYTES_MAX / 4;

    private final EntityType type;
    private final Property property;
    private final ValueParser reader;
    private final List<Range> ranges;
    private final List<RegularExpression> rules;
    private final boolean isKey;
    private final boolean isUnique;

    /** Characters times instructions of one check of a pattern. */
    private static final long STEPS_MAX = 5_000_000;

    private static final int CHECKED_MAX = 4096;

    public PropertyValidator(EntityType type, Property property) {
        this.property = property;
        this.type = type;
        this.reader = ValueParser.of(property);
        this.ranges =
                type.constraints().stream()
                        .filter(c -> c instanceof Range r && r.property() == property.number())
                        .map(Range.class::cast)
                        .toList();
        this.rules =
                type.constraints().stream()
                        .filter(c -> c instanceof Check k && k.property() == property.number())
                        .map(c -> ((Check) c).pattern())
                        .toList();
        this.isKey = type.key().contains(property);
        this.isUnique =
                type.shape().uniques().stream()
                        .anyMatch(u -> u.columns().properties().contains(property.number()));
    }

    public Property property() {
        return property;
    }

    /** The violation for a required property without a value. */
    public Violation missing(String place, String problem) {
        return isKey
                ? new Violation(place, problem)
                : new Violation(place, problem, "set a value, or make it optional")
                        .advising(Rule.REQUIRED.advice(type, property.name()));
    }

    /** The typed value, which can be null. After a violation, the result has no meaning. */
    @Nullable
    public Object read(@Nullable Object raw, String place, Consumer<Violation> violations) {
        switch (reader.read(raw, place)) {
            case Values.Refused(Violation violation) ->
                    violations.accept(
                            raw == null && !isKey
                                    ? missing(place, violation.problem())
                                    : WiderType.advised(type, property, raw, violation));
            case Values.Typed(@Nullable Object value) -> {
                if (value != null) {
                    obey(value, place, violations);
                }
                return value;
            }
        }
        return null;
    }

    /**
     * Like {@link #read} for a value in a vector: appends its element unless it is null, or returns
     * false.
     */
    public boolean write(RawVector raw, int row, TupleWriter out) {
        if (raw.isNull(row)) {
            return property.nullable();
        }
        boolean mayBeTooLong =
                (isKey || isUnique)
                        && raw.kind(row) == RawVector.Kind.TEXT
                        && raw.textTo(row) - raw.textFrom(row) > SURELY_SHORT;
        if (ranges.isEmpty()
                && rules.isEmpty()
                && !mayBeTooLong
                && PlainValues.write(property.type(), raw, row, out)) {
            return true;
        }
        var violations = new ArrayList<Violation>(0);
        Object value = read(raw.raw(row), "", violations::add);
        if (value != null) {
            out.element(TupleConverter.element(value));
        }
        return violations.isEmpty();
    }

    /** Checks a value that has the property's type already, and returns it. */
    @Nullable
    public Object check(@Nullable Object typed, String place, Consumer<Violation> violations) {
        if (typed == null) {
            return read(null, place, violations);
        }
        obey(typed, place, violations);
        return typed;
    }

    /** Whether a value of the property's type can be invalid. */
    public boolean hasRules() {
        return isKey || isUnique || !ranges.isEmpty() || !rules.isEmpty();
    }

    /** Whether {@link #check} finds no violation. */
    public boolean accepts(Object typed) {
        var violations = new ArrayList<Violation>(0);
        obey(typed, "", violations::add);
        return violations.isEmpty();
    }

    private void obey(Object value, String place, Consumer<Violation> all) {
        Consumer<Violation> violations = each -> all.accept(each.of(property.name()));
        if (value instanceof List<?> list) {
            for (Object element : list) {
                if (element != null) {
                    obeyOne(element, place, violations);
                }
            }
        } else {
            obeyOne(value, place, violations);
        }
        if ((isKey || isUnique) && isTooLong(value)) {
            violations.accept(
                    new Violation(
                            place,
                            "%s: %s exceeds the limit of %d bytes for a value that is %s"
                                    .formatted(
                                            property.name(),
                                            ValuePreview.of(value),
                                            KeyCodec.BYTES_MAX,
                                            isKey ? "a key" : "unique")));
        }
    }

    private static boolean isTooLong(Object value) {
        return value instanceof String text
                && text.length() > SURELY_SHORT
                && Tuple.of(text).encode().length > KeyCodec.BYTES_MAX;
    }

    private void obeyOne(Object value, String place, Consumer<Violation> violations) {
        for (Range range : ranges) {
            BigDecimal number = number(value);
            boolean inside =
                    range.min().map(min -> number.compareTo(min) >= 0).orElse(true)
                            && range.max().map(max -> number.compareTo(max) <= 0).orElse(true);
            if (!inside) {
                violations.accept(
                        new Violation(
                                        place,
                                        "%s: %s is not in the range %s"
                                                .formatted(property.name(), value, range.bounds()),
                                        "correct it, or change @range")
                                .advising(Rule.RANGE.advice(type, property.name())));
            }
        }
        for (RegularExpression rule : rules) {
            String text = (String) value;
            String problem = problem(rule, text);
            if (!problem.isEmpty()) {
                violations.accept(
                        new Violation(
                                        place,
                                        "%s: %s %s"
                                                .formatted(
                                                        property.name(),
                                                        ValuePreview.of(text),
                                                        problem),
                                        "correct it, or change @check")
                                .advising(Rule.CHECK.advice(type, property.name())));
            }
        }
    }

    private static String problem(RegularExpression rule, String text) {
        if (text.length() > CHECKED_MAX) {
            return "exceeds the limit of %d characters for a @check pattern match"
                    .formatted(CHECKED_MAX);
        }
        var steps = new long[1];
        LongConsumer work =
                more -> {
                    steps[0] += more;
                    if (steps[0] > STEPS_MAX) {
                        throw new IllegalArgumentException("it takes too long");
                    }
                };
        try {
            return rule.isFoundIn(text, work) ? "" : "does not match \"" + rule + "\"";
        } catch (IllegalArgumentException e) {
            return "cannot be checked against \"%s\": %s".formatted(rule, e.getMessage());
        }
    }

    private static BigDecimal number(Object value) {
        return switch (value) {
            case Long number -> BigDecimal.valueOf(number);
            case Double number -> new BigDecimal(number.toString());
            case BigDecimal number -> number;
            case BigInteger number -> new BigDecimal(number);
            default ->
                    throw new IllegalArgumentException(
                            "Internal error, report it as a bug: a range check expected a number, got "
                                    + value.getClass());
        };
    }
}
