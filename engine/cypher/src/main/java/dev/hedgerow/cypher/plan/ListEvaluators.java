package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Expression.QuantifierKind;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Conditions;
import dev.hedgerow.cypher.execution.Evaluator;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.ListValue;
import dev.hedgerow.cypher.value.Lists;
import dev.hedgerow.cypher.value.ValueFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Evaluators that visit the elements of a list. The element is in a slot of the row meanwhile. Each
 * element charges {@code cost} steps to the budget, so that a large loop body does not delay
 * checkpoints.
 */
final class ListEvaluators {
    private ListEvaluators() {}

    /** {@code [x IN list WHERE condition | result]}. */
    record Comprehension(
            Slot element,
            Evaluator list,
            @Nullable Evaluator where,
            @Nullable Evaluator result,
            int cost)
            implements Evaluator {
        @Override
        public @Nullable Object value(Execution execution, Batch batch, int row) {
            Object value = list.value(execution, batch, row);
            if (value == null) {
                return null;
            }
            @Nullable Object[] column = batch.values(element.index());
            var results = new ListValue();
            for (Object each : Lists.elements(value)) {
                execution.budget().step(cost);
                column[row] = each;
                if (where == null || Conditions.isTrue(where.value(execution, batch, row))) {
                    results.append(
                            result == null ? each : result.value(execution, batch, row),
                            execution.budget());
                }
            }
            return results;
        }
    }

    /** {@code all(x IN list WHERE condition)} and its relatives, with unknown results. */
    record Quantified(
            QuantifierKind kind, Slot element, Evaluator list, @Nullable Evaluator where, int cost)
            implements Evaluator {
        @Override
        public @Nullable Object value(Execution execution, Batch batch, int row) {
            Object value = list.value(execution, batch, row);
            if (value == null) {
                return null;
            }
            @Nullable Object[] column = batch.values(element.index());
            int yes = 0;
            int no = 0;
            int unknown = 0;
            for (Object each : Lists.elements(value)) {
                execution.budget().step(cost);
                column[row] = each;
                Boolean holds =
                        Conditions.truth(where == null ? each : where.value(execution, batch, row));
                if (holds == null) {
                    unknown++;
                } else if (holds) {
                    yes++;
                } else {
                    no++;
                }
                boolean decided = kind == QuantifierKind.ALL ? no > 0 : yes > 1;
                if (decided) {
                    break;
                }
            }
            return switch (kind) {
                case ALL -> no > 0 ? (Boolean) false : unknown > 0 ? null : (Boolean) true;
                case ANY -> yes > 0 ? (Boolean) true : unknown > 0 ? null : (Boolean) false;
                case NONE -> yes > 0 ? (Boolean) false : unknown > 0 ? null : (Boolean) true;
                case SINGLE ->
                        yes > 1 ? (Boolean) false : unknown > 0 ? null : (Boolean) (yes == 1);
            };
        }
    }

    /** {@code reduce(sum = initial, x IN list | step)}. */
    record Reduction(
            Slot accumulator,
            Evaluator initial,
            Slot element,
            Evaluator list,
            Evaluator step,
            int cost)
            implements Evaluator {
        @Override
        public @Nullable Object value(Execution execution, Batch batch, int row) {
            Object value = list.value(execution, batch, row);
            if (value == null) {
                return null;
            }
            Object result = initial.value(execution, batch, row);
            for (Object each : Lists.elements(value)) {
                execution.budget().step(cost);
                batch.values(accumulator.index())[row] = result;
                batch.values(element.index())[row] = each;
                result = step.value(execution, batch, row);
            }
            return result;
        }
    }

    /** A part of a list; indexes below 0 count from the end. */
    static @Nullable Object slice(
            @Nullable Object target, @Nullable Object from, @Nullable Object to, Budget budget) {
        if (target == null || from == null || to == null) {
            return null;
        }
        List<?> list = Lists.elements(target);
        int first = bound(from, list.size());
        int last = bound(to, list.size());
        return first >= last ? List.of() : ListValue.slice(list, first, last, budget);
    }

    private static int bound(Object index, int size) {
        if (!(index instanceof Long number)) {
            throw CypherError.INVALID_ARGUMENT_TYPE.of(
                    CypherError.Type.TYPE,
                    "A list index must be an integer, got %s."
                            .formatted(ValueFormat.described(index)));
        }
        return Math.clamp(number < 0 ? number + size : number, 0, size);
    }
}
