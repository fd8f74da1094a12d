package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ValueVector;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Overflow;
import dev.hedgerow.cypher.function.Accumulator;
import dev.hedgerow.cypher.function.Accumulators;
import dev.hedgerow.cypher.value.Reservation;
import dev.hedgerow.cypher.value.ValueIds;
import dev.hedgerow.kernel.HedgerowException;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The states of one aggregate for all groups. Counts are a plain array. */
final class GroupResults {
    private static final long[] NO_COUNTS = {};
    private static final Accumulator[] NO_ACCUMULATORS = {};
    private static final int ACCUMULATOR_BYTES = 40;

    private final Aggregate.Call call;
    private final Execution execution;
    private final Reservation memory;
    private final boolean isCount;
    private final ValueVector vector = new ValueVector();
    private long[] counts = NO_COUNTS;
    private Accumulator[] accumulators = NO_ACCUMULATORS;

    /** With {@code DISTINCT}: the groups and values that came after the memory was full. */
    private @Nullable Overflow overflow;

    private boolean isFull;

    GroupResults(Aggregate.Call call, Execution execution, Reservation memory) {
        this.call = call;
        this.execution = execution;
        this.memory = memory;
        this.isCount = call.name().equals("count") && !call.distinct();
    }

    void clear() {
        counts = NO_COUNTS;
        accumulators = NO_ACCUMULATORS;
        isFull = false;
        if (overflow != null) {
            overflow.clear();
        }
    }

    /** Keeps no more distinct values in memory. */
    void setFull() {
        isFull = call.distinct();
        overflow = isFull && overflow == null ? new Overflow(execution, 2) : overflow;
    }

    /** Adds what was spilled. Then the results are complete. */
    void finish() {
        if (isFull && overflow != null) {
            overflow.distinct()
                    .forEachRemaining(row -> {
                        int group = ((Long) Objects.requireNonNull(row[Overflow.HEAD])).intValue();
                        add(
                                Objects.requireNonNull(row[Overflow.HEAD + 1]),
                                ((Unique) accumulators[group]).accumulator);
                    });
            overflow.clear();
        }
    }

    /** Passes each value once. */
    private final class Unique implements Accumulator {
        private final Accumulator accumulator;
        private final long group;
        private final ValueIds seen = new ValueIds(memory);

        Unique(Accumulator accumulator, int group) {
            this.accumulator = accumulator;
            this.group = group;
            memory.reserve(160);
        }

        @Override
        public void add(Object value) {
            int known = seen.size();
            if (isFull && overflow != null) {
                if (seen.find(value) < 0) {
                    overflow.add(new @Nullable Object[] {null, null, group, value});
                }
            } else if (seen.add(value) == known) {
                accumulator.add(value);
            }
        }

        @Override
        public void add(long value) {
            int known = seen.size();
            if (isFull) {
                add((Object) value);
            } else if (seen.add(value) == known) {
                accumulator.add(value);
            }
        }

        @Override
        public @Nullable Object result() {
            return accumulator.result();
        }
    }

    /** Adds the next group, with its first row. */
    void begin(int group, Batch batch, int row) {
        if (isCount) {
            if (group == counts.length) {
                memory.reserve((long) Long.BYTES * (group + 1));
                counts = Arrays.copyOf(counts, 2 * group + 1);
            }
            return;
        }
        memory.reserve(ACCUMULATOR_BYTES);
        if (group == accumulators.length) {
            accumulators = Arrays.copyOf(accumulators, 2 * group + 1);
        }
        Object parameter =
                call.parameter() == null
                        ? null
                        : call.parameter().evaluator().value(execution, batch, row);
        try {
            Accumulator plain =
                    Accumulators.create(call.name(), parameter, execution.context(), memory);
            accumulators[group] = call.distinct() ? new Unique(plain, group) : plain;
        } catch (HedgerowException e) {
            throw CypherError.placed(e, call.position());
        }
    }

    /** Adds the values of all rows to their groups. */
    void add(Batch batch, int[] groups, long @Nullable [] weights) {
        CompiledExpression argument = call.argument();
        if (argument == null) {
            for (int row = 0; row < batch.size(); row++) {
                count(groups[row], weights, row);
            }
        } else if (argument.evaluator().isNumeric(execution)) {
            argument.evaluator().read(execution, batch, vector);
            addNumbers(batch.size(), groups, weights);
        } else {
            for (int row = 0; row < batch.size(); row++) {
                Object value = argument.evaluator().value(execution, batch, row);
                if (value != null && isCount) {
                    count(groups[row], weights, row);
                } else if (value != null) {
                    add(value, accumulators[groups[row]]);
                }
            }
        }
    }

    private void count(int group, long @Nullable [] weights, int row) {
        counts[group] =
                weights == null ? counts[group] + 1 : Math.addExact(counts[group], weights[row]);
    }

    private void add(Object value, Accumulator accumulator) {
        execution.budget().visit(value);
        try {
            accumulator.add(value);
        } catch (RuntimeException e) {
            throw CypherError.placed(e, call.position());
        }
    }

    private void addNumbers(int size, int[] groups, long @Nullable [] weights) {
        try {
            for (int row = 0; row < size; row++) {
                if (vector.isNull(row)) {
                    continue;
                }
                if (isCount) {
                    count(groups[row], weights, row);
                } else if (vector.kind() == ValueVector.Kind.INTEGERS) {
                    accumulators[groups[row]].add(vector.integers()[row]);
                } else if (vector.kind() == ValueVector.Kind.FLOATS) {
                    accumulators[groups[row]].add(vector.floats()[row]);
                } else {
                    accumulators[groups[row]].add(Objects.requireNonNull(vector.get(row)));
                }
            }
        } catch (RuntimeException e) {
            throw CypherError.placed(e, call.position());
        }
    }

    /** Writes the results of some consecutive groups into the first rows of a batch. */
    void write(int first, int size, Batch out, boolean isPartial) {
        int slot = call.result().index();
        if (call.result().isEntity()) {
            System.arraycopy(counts, first, out.entities(slot), 0, size);
            return;
        }
        @Nullable Object[] column = out.values(slot);
        for (int i = 0; i < size; i++) {
            column[i] =
                    isCount
                            ? (Object) counts[first + i]
                            : result(accumulators[first + i], isPartial);
        }
    }

    private @Nullable Object result(Accumulator accumulator, boolean isPartial) {
        try {
            return isPartial ? accumulator.partial() : accumulator.result();
        } catch (HedgerowException e) {
            throw CypherError.placed(e, call.position());
        }
    }
}
