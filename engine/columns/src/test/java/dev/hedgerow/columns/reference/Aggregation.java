package dev.hedgerow.columns.reference;

import dev.hedgerow.cypher.ast.BinaryOperator;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.value.Comparisons;
import dev.hedgerow.cypher.value.NumberOperations;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Computes aggregates from all values at once. */
final class Aggregation {
    private final Evaluation evaluation;
    private final Interpreter interpreter;

    Aggregation(Evaluation evaluation, Interpreter interpreter) {
        this.evaluation = evaluation;
        this.interpreter = interpreter;
    }

    @Nullable Object value(FunctionCall call, List<Row> rows) {
        var values = new ArrayList<@Nullable Object>();
        var seen = new HashSet<Object>();
        boolean distinct =
                call.distinct() && !interpreter.makes(Mutant.DISTINCT_IN_AGGREGATE_IGNORED);
        for (Row row : rows) {
            Object value = evaluation.value(call.arguments().getFirst(), row);
            boolean counts =
                    value != null
                            || (call.name().equals("count")
                                    && interpreter.makes(Mutant.NULLS_COUNTED));
            if (counts && (!distinct || seen.add(DistinctKey.of(value)))) {
                values.add(value);
            }
        }
        return switch (call.name()) {
            case "count" -> (long) values.size();
            case "collect" -> values;
            case "min" -> values.stream().min(Comparisons::order).orElse(null);
            case "max" -> values.stream().max(Comparisons::order).orElse(null);
            case "sum" -> sum(values);
            case "avg" -> average(values);
            case "stdev" -> values.isEmpty() ? null : (Object) deviation(values);
            case "percentiledisc" -> {
                values.sort(Comparisons::order);
                double fraction = fraction(call, rows);
                int place = (int) Math.ceil(fraction * values.size()) - 1;
                yield values.isEmpty() ? null : values.get(Math.max(0, place));
            }
            default -> throw new IllegalArgumentException(call.name());
        };
    }

    private double fraction(FunctionCall call, List<Row> rows) {
        Row row = rows.isEmpty() ? Row.EMPTY : rows.getFirst();
        return ((Number) evaluation.value(call.arguments().getLast(), row)).doubleValue();
    }

    private static Object sum(List<?> values) {
        Object sum = 0L;
        for (Object each : values) {
            sum = NumberOperations.compute(BinaryOperator.ADD, (Number) sum, (Number) each);
        }
        return sum;
    }

    private static @Nullable Object average(List<?> values) {
        if (values.isEmpty()) {
            return null;
        }
        return sum(values) instanceof BigDecimal sum
                ? NumberOperations.divide(sum, BigDecimal.valueOf(values.size()))
                : (Object) (((Number) sum(values)).doubleValue() / values.size());
    }

    private static double deviation(List<?> values) {
        if (values.size() < 2) {
            return 0;
        }
        double mean = ((Number) sum(values)).doubleValue() / values.size();
        double squares = 0;
        for (Object each : values) {
            squares += Math.pow(((Number) each).doubleValue() - mean, 2);
        }
        return Math.sqrt(squares / (values.size() - 1));
    }
}
