package dev.hedgerow.cypher.function;

import static dev.hedgerow.cypher.function.Arguments.number;
import static dev.hedgerow.cypher.function.Arguments.real;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Keywords;
import dev.hedgerow.cypher.value.NumberOperations;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.function.DoubleUnaryOperator;
import org.jspecify.annotations.Nullable;

/** Functions of numbers. */
final class NumberFunctions {
    private static final double WHOLE = 1L << 52;

    private NumberFunctions() {}

    static void register(FunctionRegistry registry) {
        registry.add("pi(): FLOAT", "The constant π.", (_, _) -> Math.PI);
        registry.add("e(): FLOAT", "Euler's number.", (_, _) -> Math.E);
        registry.add(
                "rand(): FLOAT",
                "A uniform random number in [0, 1).",
                (context, _) -> context.random().nextDouble());
        registry.add(
                "abs(x: NUMBER): NUMBER",
                "The absolute value.",
                (_, a) -> absolute(number("abs", a[0])));
        registry.add(
                "sign(x: NUMBER): INTEGER",
                "-1, 0 or 1.",
                (_, a) -> (long) Math.signum(real("sign", a[0])));
        registry.add(
                "isNaN(x: NUMBER): BOOLEAN",
                "Whether the number is NaN.",
                (_, a) -> Double.isNaN(real("isNaN", a[0])));
        registry.add(
                "round(x: NUMBER, places?: INTEGER, mode?: STRING): NUMBER",
                "Rounds to decimal places, ties away from zero; to an integer, ties towards positive infinity. Modes: HALF_UP, HALF_DOWN, HALF_EVEN, UP, DOWN, CEILING, FLOOR.",
                (_, a) -> round(a));
        registry.add(
                "atan2(y: NUMBER, x: NUMBER): FLOAT",
                "The angle of the point (x, y), in radians.",
                (_, a) -> Math.atan2(real("atan2", a[0]), real("atan2", a[1])));
        registerSimple(registry);
    }

    private static void registerSimple(FunctionRegistry registry) {
        simple(registry, "ceil", "Rounds up.", Math::ceil);
        simple(registry, "floor", "Rounds down.", Math::floor);
        simple(registry, "sqrt", "The square root.", Math::sqrt);
        simple(registry, "exp", "e to the power of x.", Math::exp);
        simple(registry, "log", "The natural logarithm.", Math::log);
        simple(registry, "ln", "The natural logarithm.", Math::log);
        simple(registry, "log10", "The logarithm to base 10.", Math::log10);
        simple(registry, "sin", "The sine of an angle in radians.", Math::sin);
        simple(registry, "cos", "The cosine of an angle in radians.", Math::cos);
        simple(registry, "tan", "The tangent of an angle in radians.", Math::tan);
        simple(
                registry,
                "cot",
                "The cotangent of an angle in radians.",
                angle -> 1 / Math.tan(angle));
        simple(registry, "asin", "The arcsine, in radians.", Math::asin);
        simple(registry, "acos", "The arccosine, in radians.", Math::acos);
        simple(registry, "atan", "The arctangent, in radians.", Math::atan);
        simple(registry, "sinh", "The hyperbolic sine.", Math::sinh);
        simple(registry, "cosh", "The hyperbolic cosine.", Math::cosh);
        simple(registry, "tanh", "The hyperbolic tangent.", Math::tanh);
        simple(registry, "coth", "The hyperbolic cotangent.", x -> 1 / Math.tanh(x));
        simple(registry, "degrees", "Converts radians to degrees.", Math::toDegrees);
        simple(registry, "radians", "Converts degrees to radians.", Math::toRadians);
        simple(
                registry,
                "haversin",
                "Half the versine of an angle in radians.",
                angle -> (1 - Math.cos(angle)) / 2);
    }

    private static void simple(
            FunctionRegistry registry,
            String name,
            String description,
            DoubleUnaryOperator function) {
        registry.add(
                name + "(x: NUMBER): FLOAT",
                description,
                (_, a) -> function.applyAsDouble(real(name, a[0])));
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
        long places = arguments.length == 1 ? 0 : number("round", arguments[1]).longValue();
        if (places < 0 || places > 300) {
            throw CypherError.NUMBER_OUT_OF_RANGE.of(
                    "The precision of round must be 0 to 300 decimal places, got " + places + ".");
        }
        RoundingMode mode =
                arguments.length < 3
                        ? value < 0 && places == 0 ? RoundingMode.HALF_DOWN : RoundingMode.HALF_UP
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
            return RoundingMode.valueOf(Keywords.upper(name));
        } catch (IllegalArgumentException _) {
            throw CypherError.INVALID_ARGUMENT_VALUE.of(
                    "'%s' is not a rounding mode. Use HALF_UP, HALF_EVEN, UP, DOWN, CEILING or FLOOR."
                            .formatted(name));
        }
    }
}
