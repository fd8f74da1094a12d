package dev.hedgerow.cypher.function;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.apoc.ApocAggregates;
import dev.hedgerow.cypher.ast.BinaryOperator;
import dev.hedgerow.cypher.gds.Gds;
import dev.hedgerow.cypher.temporal.Durations;
import dev.hedgerow.cypher.value.Comparisons;
import dev.hedgerow.cypher.value.Container;
import dev.hedgerow.cypher.value.ListValue;
import dev.hedgerow.cypher.value.NumberOperations;
import dev.hedgerow.cypher.value.Reservation;
import dev.hedgerow.cypher.value.ValueFormat;
import dev.hedgerow.kernel.DurationValue;
import dev.hedgerow.kernel.SameValue;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The accumulators of the aggregates. */
public final class Accumulators {
    static final List<Signature> SIGNATURES =
            List.of(
                    new Signature(
                            "count(value: ANY): INTEGER",
                            "The number of values. `count(*)` counts rows."),
                    new Signature(
                            "sum(value: NUMBER): NUMBER",
                            "The sum; exact for integers and decimals."),
                    new Signature("avg(value: NUMBER): NUMBER", "The arithmetic mean."),
                    new Signature("min(value: ANY): ANY", "The smallest value."),
                    new Signature("max(value: ANY): ANY", "The largest value."),
                    new Signature("collect(value: ANY): LIST", "The values as a list."),
                    new Signature("stDev(value: NUMBER): FLOAT", "The sample standard deviation."),
                    new Signature(
                            "stDevP(value: NUMBER): FLOAT", "The population standard deviation."),
                    new Signature(
                            "percentileCont(value: NUMBER, fraction: FLOAT): FLOAT",
                            "The percentile, interpolated linearly."),
                    new Signature(
                            "percentileDisc(value: NUMBER, fraction: FLOAT): NUMBER",
                            "The percentile, as one of the values."));

    private Accumulators() {}

    /**
     * An accumulator for a new group.
     *
     * @param parameter the second argument of a percentile, else null
     */
    public static Accumulator create(
            String name, @Nullable Object parameter, CallContext context, Reservation memory) {
        return switch (name) {
            case "count" -> new Count();
            case "sum" -> new Sum();
            case "avg" -> new Average();
            case "min" -> new Extreme(-1);
            case "max" -> new Extreme(1);
            case "collect" -> new Collect(memory);
            case "stdev" -> new Deviation(1);
            case "stdevp" -> new Deviation(0);
            case "percentilecont" -> new Percentile(true, fraction(parameter), memory);
            case "percentiledisc" -> new Percentile(false, fraction(parameter), memory);
            default ->
                    takesLists(name)
                            ? Gds.accumulator(context, memory)
                            : ApocAggregates.create(name, parameter, context, memory);
        };
    }

    /** Whether an aggregate gets all its arguments from each row, as one list. */
    public static boolean takesLists(String name) {
        return name.equals(Gds.PROJECT.name());
    }

    /** Whether parts of a group can be aggregated separately. The counts of parts are summed. */
    public static boolean isDecomposable(String name) {
        return Set.of("count", "sum", "avg", "min", "max").contains(name);
    }

    private static double fraction(@Nullable Object parameter) {
        if (parameter instanceof Number number
                && number.doubleValue() >= 0
                && number.doubleValue() <= 1) {
            return number.doubleValue();
        }
        throw CypherError.NUMBER_OUT_OF_RANGE.of(
                "A percentile must be between 0 and 1, got %s."
                        .formatted(ValueFormat.described(parameter)));
    }

    private static Number number(String name, Object value) {
        if (value instanceof Number number) {
            return number;
        }
        throw CypherError.INVALID_ARGUMENT_TYPE.of(
                CypherError.Type.TYPE,
                "%s does not accept %s.".formatted(name, ValueFormat.described(value)));
    }

    private static final class Count implements Accumulator {
        private long count;

        @Override
        public void add(Object value) {
            count++;
        }

        @Override
        public void add(long value) {
            count++;
        }

        @Override
        public void add(double value) {
            count++;
        }

        @Override
        public Object result() {
            return count;
        }
    }

    private static final class Sum implements Accumulator {
        private Object sum = 0L;

        /** The sum of integers that is not in {@link #sum} yet. */
        private long integers;

        private boolean isEmpty = true;

        @Override
        public @Nullable Object partial() {
            return isEmpty ? null : result();
        }

        @Override
        public void add(long value) {
            isEmpty = false;
            long next = integers + value;
            boolean overflow = ((integers ^ next) & (value ^ next)) < 0;
            if (overflow || !(sum instanceof Long)) {
                add((Object) value);
            } else {
                integers = next;
            }
        }

        private void addIntegers() {
            long more = integers;
            integers = 0;
            if (more != 0) {
                sum = NumberOperations.compute(BinaryOperator.ADD, number("sum or avg", sum), more);
            }
        }

        @Override
        public void add(Object value) {
            isEmpty = false;
            addIntegers();
            if (value instanceof DurationValue duration) {
                if (!(sum instanceof DurationValue) && !sum.equals(0L)) {
                    throw CypherError.INVALID_ARGUMENT_TYPE.of(
                            CypherError.Type.TYPE, "sum and avg cannot mix numbers and durations.");
                }
                sum = sum instanceof DurationValue before ? before.plus(duration) : duration;
                return;
            }
            Number next = number("sum or avg", value);
            sum = NumberOperations.compute(BinaryOperator.ADD, number("sum or avg", sum), next);
        }

        @Override
        public Object result() {
            addIntegers();
            return sum;
        }
    }

    private static final class Average implements Accumulator {
        private final Sum sum = new Sum();
        private double floats;
        private long count;

        /** The exact sum of the integers is this plus {@link #overflow}. */
        private long integers;

        private BigDecimal overflow = BigDecimal.ZERO;

        @Override
        public Object partial() {
            return this;
        }

        @Override
        public void add(Object value) {
            if (value instanceof Average part) {
                count += part.count;
                addExactly(part.integers);
                overflow = overflow.add(part.overflow);
                floats += part.floats;
                Optional.ofNullable(part.sum.partial()).ifPresent(sum::add);
                return;
            }
            count++;
            if (value instanceof Long number) {
                addExactly(number);
            } else if (value instanceof Double number) {
                floats += number;
            } else {
                sum.add(value);
            }
        }

        @Override
        public void add(long value) {
            count++;
            addExactly(value);
        }

        private void addExactly(long value) {
            long total = integers + value;
            if (((integers ^ total) & (value ^ total)) < 0) {
                overflow = overflow.add(BigDecimal.valueOf(integers));
                total = value;
            }
            integers = total;
        }

        @Override
        public void add(double value) {
            count++;
            floats += value;
        }

        @Override
        public @Nullable Object result() {
            if (count == 0) {
                return null;
            }
            BigDecimal exact = overflow.add(BigDecimal.valueOf(integers));
            return switch (sum.result()) {
                case DurationValue duration -> Durations.divide(duration, count);
                case BigDecimal total ->
                        NumberOperations.divide(
                                floats == 0
                                        ? total.add(exact)
                                        : total.add(exact).add(BigDecimal.valueOf(floats)),
                                BigDecimal.valueOf(count));
                default ->
                        floats != 0
                                        || (overflow.signum() == 0
                                                && integers > -SameValue.EXACT
                                                && integers < SameValue.EXACT)
                                ? (floats + exact.doubleValue()) / count
                                : exact.divide(BigDecimal.valueOf(count), MathContext.DECIMAL128)
                                        .doubleValue();
            };
        }
    }

    private static final class Extreme implements Accumulator {
        private final int sign;
        private @Nullable Object extreme;

        Extreme(int sign) {
            this.sign = sign;
        }

        @Override
        public void add(long value) {
            if (!(extreme instanceof Long known) || sign * Long.compare(value, known) > 0) {
                add((Object) value);
            }
        }

        @Override
        public void add(Object value) {
            if (extreme == null || sign * Comparisons.order(value, extreme) > 0) {
                extreme = value;
            }
        }

        @Override
        public @Nullable Object result() {
            return extreme;
        }
    }

    private static final class Collect implements Accumulator {
        private final ListValue values = new ListValue();
        private final Reservation memory;

        Collect(Reservation memory) {
            this.memory = memory;
        }

        @Override
        public void add(Object value) {
            Object element = Container.element(value, memory.budget());
            memory.reserve(ValueSizes.of(element));
            values.keep(element, memory.budget());
        }

        @Override
        public Object result() {
            return values;
        }
    }

    /** Welford's method, which is exact enough for values that are far from 0. */
    private static final class Deviation implements Accumulator {
        private final int missing;
        private long count;
        private double mean;
        private double squares;

        Deviation(int missing) {
            this.missing = missing;
        }

        @Override
        public void add(Object value) {
            double next = number("stDev", value).doubleValue();
            count++;
            double difference = next - mean;
            mean += difference / count;
            squares += difference * (next - mean);
        }

        @Override
        public @Nullable Object result() {
            if (count == 0) {
                return null;
            }
            return count <= missing ? 0.0 : Math.sqrt(squares / (count - missing));
        }
    }

    private static final class Percentile implements Accumulator {
        private final List<Number> values = new ArrayList<>();
        private final boolean interpolated;
        private final double fraction;
        private final Reservation memory;

        Percentile(boolean interpolated, double fraction, Reservation memory) {
            this.interpolated = interpolated;
            this.fraction = fraction;
            this.memory = memory;
        }

        @Override
        public void add(Object value) {
            memory.reserve(32);
            values.add(number("percentile", value));
        }

        @Override
        public @Nullable Object result() {
            if (values.isEmpty()) {
                return null;
            }
            values.sort((left, right) -> {
                memory.budget().step();
                return NumberOperations.compare(left, right);
            });
            int last = values.size() - 1;
            if (!interpolated) {
                int place = (int) Math.ceil(fraction * values.size()) - 1;
                return values.get(Math.clamp(place, 0, last));
            }
            double place = fraction * last;
            int below = (int) place;
            if (below == place) {
                return values.get(below);
            }
            double first = values.get(below).doubleValue();
            double second = values.get(Math.min(last, below + 1)).doubleValue();
            return first + (second - first) * (place - below);
        }
    }
}
