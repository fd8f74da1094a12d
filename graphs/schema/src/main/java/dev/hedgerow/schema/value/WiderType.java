package dev.hedgerow.schema.value;

import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Relaxation;
import dev.hedgerow.schema.ValueType;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the enum or decimal type that also holds a rejected value. */
public final class WiderType {
    /** A longer enum becomes a string, so that the command stays readable. */
    private static final int WORDS_MAX = 20;

    private WiderType() {}

    /** The violation with the command that widens the property, if there is one. */
    public static Violation advised(
            EntityType owner, Property property, @Nullable Object raw, Violation violation) {
        ValueType wider = raw == null ? property.type() : holding(property.type(), raw);
        return wider.equals(property.type())
                ? violation
                : violation.advising(
                        Relaxation.Rule.TYPE.advice(owner, property.name(), wider.toString()));
    }

    private static ValueType holding(ValueType type, Object raw) {
        return switch (type) {
            case ValueType.Enumeration(List<String> words)
                    when raw instanceof String word && !words.contains(word) ->
                    words.size() < WORDS_MAX && word.matches("[A-Za-z_]\\w{0,63}")
                            ? new ValueType.Enumeration(
                                    Stream.concat(words.stream(), Stream.of(word)).toList())
                            : ValueType.Scalar.STRING;
            case ValueType.Decimal decimal -> {
                BigDecimal number = NumberParser.exact(raw);
                yield number == null ? type : holding(decimal, number.stripTrailingZeros());
            }
            case ValueType.ListOf(ValueType element) when raw instanceof List<?> list -> {
                ValueType wider = element;
                for (Object each : list) {
                    wider = each == null ? wider : holding(wider, each);
                }
                yield new ValueType.ListOf(wider);
            }
            default -> type;
        };
    }

    private static ValueType holding(ValueType.Decimal type, BigDecimal number) {
        int scale = Math.max(type.scale(), number.scale());
        long precision =
                scale
                        + Math.max(
                                type.precision() - type.scale(),
                                (long) number.precision() - number.scale());
        return precision > ValueType.Decimal.PRECISION_MAX
                ? type
                : new ValueType.Decimal((int) precision, scale);
    }
}
