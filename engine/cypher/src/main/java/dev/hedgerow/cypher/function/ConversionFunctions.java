package dev.hedgerow.cypher.function;

import static dev.hedgerow.cypher.function.Arguments.list;
import static dev.hedgerow.cypher.function.Arguments.refusalValue;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Keywords;
import dev.hedgerow.cypher.value.ListValue;
import dev.hedgerow.cypher.value.ValueFormat;
import dev.hedgerow.kernel.DurationValue;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.PointValue;
import dev.hedgerow.kernel.VectorValue;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Functions that convert values into another type. A text that cannot be converted gives null. */
final class ConversionFunctions {
    /** Characters of the longest text that can be an integer. */
    private static final int NUMBER_MAX = 1_000;

    private ConversionFunctions() {}

    static void register(FunctionRegistry registry) {
        conversion(registry, "toInteger", "INTEGER", ConversionFunctions::integer);
        conversion(registry, "toFloat", "FLOAT", ConversionFunctions::real);
        conversion(registry, "toBoolean", "BOOLEAN", ConversionFunctions::truth);
        conversion(registry, "toString", "STRING", ConversionFunctions::text);
    }

    /** A conversion, the form that gives null for unsuitable types, and the one for lists. */
    private static void conversion(
            FunctionRegistry registry,
            String name,
            String type,
            Function<Object, @Nullable Object> conversion) {
        registry.add(
                name + "(value: ANY): " + type,
                "Converts to "
                        + type
                        + "; null if parsing fails, an error for an unsupported type.",
                (_, a) -> apply(conversion, a[0]));
        registry.add(
                name + "OrNull(value: ANY): " + type,
                "Like `" + name + "`, but null for an unsupported type.",
                (_, a) -> orNull(conversion, a[0]));
        registry.add(
                name + "List(list: LIST): LIST",
                "Applies `" + name + "OrNull` to each element.",
                (context, a) -> {
                    List<?> list =
                            a[0] instanceof VectorValue vector
                                    ? IntStream.range(0, vector.dimensions())
                                            .mapToDouble(vector::get)
                                            .boxed()
                                            .toList()
                                    : list(name + "List", a[0]);
                    var converted = new ListValue();
                    for (Object each : list) {
                        context.budget().visit(each);
                        converted.append(orNull(conversion, each), context.budget());
                    }
                    return converted;
                });
    }

    private static @Nullable Object apply(
            Function<Object, @Nullable Object> conversion, @Nullable Object value) {
        return value == null ? null : conversion.apply(value);
    }

    private static @Nullable Object orNull(
            Function<Object, @Nullable Object> conversion, @Nullable Object value) {
        try {
            return apply(conversion, value);
        } catch (HedgerowException _) {
            return null;
        }
    }

    private static @Nullable Object integer(Object value) {
        return switch (value) {
            case Long number -> number;
            case Double number -> number.longValue();
            case BigDecimal number -> whole(number);
            case Boolean truth -> truth ? 1L : 0L;
            case String text -> {
                BigDecimal number = parsed(text);
                Object whole = number == null ? null : whole(number);
                if (number != null && whole == null) {
                    throw CypherError.NUMBER_OUT_OF_RANGE.of(
                            "%s is out of range for a 64-bit integer."
                                    .formatted(ValueFormat.described(text)));
                }
                yield whole;
            }
            default -> throw refusalValue("toInteger", value);
        };
    }

    /**
     * A number as a literal writes it, with underscores or in base 8 or 16; null for other strings.
     */
    private static @Nullable BigDecimal parsed(String text) {
        if (text.length() > NUMBER_MAX) {
            return null;
        }
        if (text.indexOf('_') < 0 && text.indexOf('x') < 0 && text.indexOf('o') < 0) {
            return decimal(text.strip());
        }
        String digits = text.strip().replaceAll("(?<=\\p{XDigit})_(?=\\p{XDigit})", "");
        int radix =
                digits.matches("[-+]?0x\\p{XDigit}+")
                        ? 16
                        : digits.matches("[-+]?0o[0-7]+") ? 8 : 10;
        return radix == 10
                ? decimal(digits)
                : new BigDecimal(new BigInteger(digits.replaceFirst("0[xo]", ""), radix));
    }

    private static @Nullable BigDecimal decimal(String digits) {
        try {
            return new BigDecimal(digits);
        } catch (NumberFormatException _) {
            return null;
        }
    }

    private static @Nullable Object whole(BigDecimal number) {
        long digits = number.precision() - (long) number.scale();
        if (digits > 19) {
            return null;
        }
        if (digits < 1) {
            return 0L;
        }
        BigDecimal whole = number.setScale(0, RoundingMode.DOWN);
        return whole.toBigInteger().bitLength() < 64 ? (Object) whole.longValue() : null;
    }

    private static @Nullable Object real(Object value) {
        return switch (value) {
            case Number number -> number.doubleValue();
            case String text -> {
                try {
                    yield Double.parseDouble(text.strip());
                } catch (NumberFormatException _) {
                    BigDecimal number = parsed(text);
                    yield number == null ? null : (Object) number.doubleValue();
                }
            }
            default -> throw refusalValue("toFloat", value);
        };
    }

    private static @Nullable Object truth(Object value) {
        return switch (value) {
            case Boolean truth -> truth;
            case Long number -> number != 0;
            case String text ->
                    switch (Keywords.lower(text.strip())) {
                        case "true" -> true;
                        case "false" -> false;
                        default -> null;
                    };
            default -> throw refusalValue("toBoolean", value);
        };
    }

    private static Object text(Object value) {
        return switch (value) {
            case String _, Number _, Boolean _, Temporal _, DurationValue _, PointValue _ ->
                    ValueFormat.of(value);
            default -> throw refusalValue("toString", value);
        };
    }
}
