package dev.hedgerow.cypher.function;

import static dev.hedgerow.cypher.function.Arguments.integer;
import static dev.hedgerow.cypher.function.Arguments.number;
import static dev.hedgerow.cypher.function.Arguments.real;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.value.NumberOperations;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.function.DoubleUnaryOperator;
import org.jspecify.annotations.Nullable;

/** Functions of numbers. */
final class NumberFunctions {
    private static final double WHOLE = 1L << 52;

    private NumberFunctions() {}

    static void register(FunctionLibrary.Registry registry) {
        registry.add("pi", 0, 0, (_, _) -> Math.PI);
        registry.add("e", 0, 0, (_, _) -> Math.E);
        registry.add("rand", 0, 0, (context, _) -> context.random().nextDouble());
        registry.add("abs", 1, 1, (_, a) -> absolute(number("abs", a[0])));
        registry.add("sign", 1, 1, (_, a) -> (long) Math.signum(real("sign", a[0])));
        registry.add("isnan", 1, 1, (_, a) -> Double.isNaN(real("isNaN", a[0])));
        registry.add("round", 1, 3, (_, a) -> round(a));
        registry.add("atan2", 2, 2, (_, a) -> Math.atan2(real("atan2", a[0]), real("atan2", a[1])));
        simple(registry, "ceil", Math::ceil);
        simple(registry, "floor", Math::floor);
        simple(registry, "sqrt", Math::sqrt);
        simple(registry, "exp", Math::exp);
        simple(registry, "log", Math::log);
        simple(registry, "ln", Math::log);
        simple(registry, "log10", Math::log10);
        simple(registry, "sin", Math::sin);
        simple(registry, "cos", Math::cos);
        simple(registry, "tan", Math::tan);
        simple(registry, "cot", angle -> 1 / Math.tan(angle));
        simple(registry, "asin", Math::asin);
        simple(registry, "acos", Math::acos);
        simple(registry, "atan", Math::atan);
        simple(registry, "sinh", Math::sinh);
        simple(registry, "cosh", Math::cosh);
        simple(registry, "tanh", Math::tanh);
        simple(registry, "degrees", Math::toDegrees);
        simple(registry, "radians", Math::toRadians);
        simple(registry, "haversin", angle -> (1 - Math.cos(angle)) / 2);
    }

    private static void simple(
            FunctionLibrary.Registry registry, String name, DoubleUnaryOperator function) {
        registry.add(name, 1, 1, (_, a) -> function.applyAsDouble(real(name, a[0])));
    }

    private static Object absolute(Number number) {
        if (number instanceof Double value) {
            return Math.abs(value);
        }
        return NumberOperations.compare(number, 0L) < 0 ? NumberOperations.negate(number) : number;
    }

    /** Half up, to an integer or to some decimal places. */
    private static Object round(@Nullable Object[] arguments) {
        Number number = number("round", arguments[0]);
        double value = number.doubleValue();
        if (arguments.length == 1 && !(number instanceof BigDecimal)) {
            return Math.abs(value) >= WHOLE || !Double.isFinite(value)
                    ? value
                    : (double) Math.round(value);
        }
        long places = arguments.length == 1 ? 0 : integer("round", arguments[1]);
        if (places < 0 || places > 300) {
            throw CypherError.NUMBER_OUT_OF_RANGE.of("round accepts 0 to 300 decimal places.");
        }
        RoundingMode mode =
                arguments.length < 3
                        ? value < 0 ? RoundingMode.HALF_DOWN : RoundingMode.HALF_UP
                        : mode(Arguments.text("round", arguments[2]));
        if (number instanceof BigDecimal decimal) {
            return NumberOperations.checked(decimal).setScale((int) places, mode);
        }
        return Double.isFinite(value)
                ? new BigDecimal(number.toString()).setScale((int) places, mode).doubleValue()
                : value;
    }

    private static RoundingMode mode(String name) {
        try {
            return RoundingMode.valueOf(name.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException _) {
            throw CypherError.INVALID_ARGUMENT_VALUE.of(
                    "'%s' is not a rounding mode. Use HALF_UP, HALF_EVEN, UP, DOWN, CEILING or FLOOR."
                            .formatted(name));
        }
    }
}
