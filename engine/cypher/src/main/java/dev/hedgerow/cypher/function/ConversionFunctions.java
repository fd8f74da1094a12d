package dev.hedgerow.cypher.function;

import static dev.hedgerow.cypher.function.Arguments.list;
import static dev.hedgerow.cypher.function.Arguments.refusalValue;

import dev.hedgerow.cypher.DurationValue;
import dev.hedgerow.cypher.value.ListValue;
import dev.hedgerow.cypher.value.ValueFormat;
import dev.hedgerow.kernel.HedgerowException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Functions that convert values into another type. A text that cannot be converted gives null. */
final class ConversionFunctions {
    /** Characters of the longest text that can be an integer. */
    private static final int NUMBER_MAX = 1_000;

    private ConversionFunctions() {}

    static void register(FunctionLibrary.Registry registry) {
        conversion(registry, "toInteger", "INTEGER", ConversionFunctions::integer);
        conversion(registry, "toFloat", "FLOAT", ConversionFunctions::real);
        conversion(registry, "toBoolean", "BOOLEAN", ConversionFunctions::truth);
        conversion(registry, "toString", "STRING", ConversionFunctions::text);
    }

    /** A conversion, the form that gives null for unsuitable types, and the one for lists. */
    private static void conversion(
            FunctionLibrary.Registry registry,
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
                    List<?> list = list(name + "List", a[0]);
                    var converted = new ListValue();
                    for (Object each : list) {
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
            case Double number -> whole(number);
            case BigDecimal number -> whole(number);
            case Boolean truth -> truth ? 1L : 0L;
            case String text when text.length() > NUMBER_MAX -> null;
            case String text -> {
                try {
                    yield whole(new BigDecimal(text.strip()));
                } catch (NumberFormatException _) {
                    yield null;
                }
            }
            default -> throw refusalValue("toInteger", value);
        };
    }

    private static @Nullable Object whole(double number) {
        return Math.abs(number) < 0x1p63 ? (Object) (long) number : null;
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
                    yield null;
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
                    switch (text.strip().toLowerCase(Locale.ROOT)) {
                        case "true" -> true;
                        case "false" -> false;
                        default -> null;
                    };
            default -> throw refusalValue("toBoolean", value);
        };
    }

    private static Object text(Object value) {
        return switch (value) {
            case String _, Number _, Boolean _, Temporal _, DurationValue _ ->
                    ValueFormat.of(value);
            default -> throw refusalValue("toString", value);
        };
    }
}
