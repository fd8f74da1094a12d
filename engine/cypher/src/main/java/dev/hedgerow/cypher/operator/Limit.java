package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.value.ValueFormat;
import java.util.ArrayList;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Skips rows and returns at most some others. */
public record Limit(@Nullable CompiledExpression skip, @Nullable CompiledExpression limit)
        implements Step {
    @Override
    public BitSet reads() {
        var expressions = new ArrayList<CompiledExpression>();
        if (skip != null) {
            expressions.add(skip);
        }
        if (limit != null) {
            expressions.add(limit);
        }
        return SlotBits.reads(expressions);
    }

    @Override
    public BitSet writes() {
        return SlotBits.NONE;
    }

    @Override
    public String description() {
        return (skip == null ? "" : "Skip " + skip.text() + " ")
                + (limit == null ? "" : "Limit " + limit.text());
    }

    /** The value of {@code SKIP} or {@code LIMIT}. */
    static long count(
            @Nullable CompiledExpression expression, long otherwise, Execution execution) {
        if (expression == null) {
            return otherwise;
        }
        Object value = expression.evaluator().value(execution, execution.constants(), 0);
        if (!(value instanceof Long count)) {
            throw CypherError.INVALID_ARGUMENT_TYPE.of(
                    CypherError.Type.SYNTAX,
                    "SKIP and LIMIT need integers, not %s."
                            .formatted(ValueFormat.described(value)));
        }
        if (count < 0) {
            throw CypherError.NEGATIVE_INTEGER_ARGUMENT.of(
                    "SKIP and LIMIT do not accept the negative number %d.".formatted(count));
        }
        return count;
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new Operator() {
            private long toSkip;
            private long left;
            private boolean started;

            @Override
            public void open() {
                toSkip = count(skip, 0, execution);
                left = count(limit, Long.MAX_VALUE, execution);
                started = false;
                input.open();
            }

            // reads at least one batch: changes before a limit happen whatever the limit is
            @Override
            public @Nullable Batch next() {
                while (left > 0 || !started) {
                    started = true;
                    Batch batch = input.next();
                    if (batch == null) {
                        return null;
                    }
                    int skipped = (int) Math.min(toSkip, batch.size());
                    toSkip -= skipped;
                    int count = (int) Math.min(left, batch.size() - skipped);
                    left -= count;
                    if (count > 0) {
                        keep(batch, skipped, count);
                        return batch;
                    }
                }
                return null;
            }

            private void keep(Batch batch, int first, int count) {
                if (first == 0) {
                    batch.setSize(count);
                    return;
                }
                var rows = new int[count];
                for (int i = 0; i < count; i++) {
                    rows[i] = first + i;
                }
                carried.keep(batch, rows, count);
            }
        };
    }
}
