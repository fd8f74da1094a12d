package dev.hedgerow.cypher.apoc;

import static dev.hedgerow.cypher.function.Arguments.list;

import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.function.Accumulator;
import dev.hedgerow.cypher.function.Accumulators;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.function.Signature;
import dev.hedgerow.cypher.value.Reservation;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The aggregates {@code apoc.agg}. */
public final class ApocAggregates {
    public static final List<Signature> SIGNATURES =
            List.of(
                    new Signature("apoc.agg.first(value: ANY): ANY", "The first value."),
                    new Signature("apoc.agg.last(value: ANY): ANY", "The last value."),
                    new Signature(
                            "apoc.agg.median(value: NUMBER): FLOAT",
                            "Like `percentileCont` for 0.5."),
                    new Signature(
                            "apoc.agg.percentiles(value: NUMBER, fractions?: LIST): LIST",
                            "Like `percentileDisc` for each fraction, by default 0.5, 0.75, 0.9, 0.95 and 0.99. APOC only approximates them."));

    private static final List<Double> FRACTIONS = List.of(0.5, 0.75, 0.9, 0.95, 0.99);

    private ApocAggregates() {}

    /** See {@link Accumulators#create}. */
    public static Accumulator create(
            String name, @Nullable Object parameter, CallContext context, Reservation memory) {
        return switch (name) {
            case "apoc.agg.first" -> new End(false, memory);
            case "apoc.agg.last" -> new End(true, memory);
            case "apoc.agg.median" ->
                    new Percentiles(
                            List.of(Accumulators.create("percentilecont", 0.5, context, memory)),
                            values ->
                                    values.getFirst() instanceof Number number
                                            ? (Object) number.doubleValue()
                                            : null);
            case "apoc.agg.percentiles" -> {
                List<?> fractions = parameter == null ? FRACTIONS : list(name, parameter);
                memory.reserve(128L * fractions.size());
                yield new Percentiles(
                        fractions.stream()
                                .map(each ->
                                        Accumulators.create(
                                                "percentiledisc", each, context, memory))
                                .toList(),
                        values -> values);
            }
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static final class End implements Accumulator {
        private final boolean isLast;
        private final Reservation memory;
        private @Nullable Object kept;
        private long reserved;

        End(boolean isLast, Reservation memory) {
            this.isLast = isLast;
            this.memory = memory;
        }

        @Override
        public void add(Object value) {
            if (isLast || kept == null) {
                long more = Math.max(0, ValueSizes.of(value) - reserved);
                memory.reserve(more);
                reserved += more;
                kept = value;
            }
        }

        @Override
        public @Nullable Object result() {
            return kept;
        }
    }

    private record Percentiles(List<Accumulator> parts, Function<List<?>, @Nullable Object> finish)
            implements Accumulator {
        @Override
        public void add(Object value) {
            parts.forEach(each -> each.add(value));
        }

        @Override
        public @Nullable Object result() {
            return finish.apply(parts.stream().<@Nullable Object>map(Accumulator::result).toList());
        }
    }
}
