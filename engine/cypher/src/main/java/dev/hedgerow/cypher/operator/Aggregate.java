package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.TextCodes;
import dev.hedgerow.cypher.ValueVector;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.DistinctRows;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.RowBuffer;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.function.Accumulator;
import dev.hedgerow.cypher.function.Accumulators;
import dev.hedgerow.cypher.value.Reservation;
import dev.hedgerow.kernel.HedgerowException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Hash aggregation (Graefe, "Query Evaluation Techniques for Large Databases", 1993, section 4): a
 * pipeline breaker that keeps all groups in memory.
 *
 * @param keys without keys, there is one group, also when there are no rows
 * @param key computes the only key; null when the keys have their values already
 */
public record Aggregate(List<Slot> keys, @Nullable CompiledExpression key, List<Call> calls)
        implements Step {
    public Aggregate {
        keys = List.copyOf(keys);
        calls = List.copyOf(calls);
    }

    /**
     * An aggregate.
     *
     * @param name in lower case
     * @param argument null for {@code count(*)}
     * @param parameter the second argument of a percentile
     */
    public record Call(
            Slot result,
            String name,
            boolean distinct,
            @Nullable CompiledExpression argument,
            @Nullable CompiledExpression parameter,
            Position position) {}

    @Override
    public BitSet reads() {
        var expressions = new ArrayList<CompiledExpression>();
        for (Call call : calls) {
            if (call.argument() != null) {
                expressions.add(call.argument());
            }
            if (call.parameter() != null) {
                expressions.add(call.parameter());
            }
        }
        if (key != null) {
            expressions.add(key);
            return SlotBits.reads(expressions);
        }
        return SlotBits.union(SlotBits.of(keys), SlotBits.reads(expressions));
    }

    @Override
    public BitSet writes() {
        BitSet results = SlotBits.of(calls.stream().map(Call::result).toList());
        return key == null ? results : SlotBits.union(results, SlotBits.of(keys));
    }

    @Override
    public boolean dropsArguments() {
        return true;
    }

    @Override
    public String description() {
        String names = calls.stream().map(Call::name).collect(Collectors.joining(", "));
        return "Aggregate " + names + (key == null ? "" : " by " + key.text());
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new Groups(this, input, execution);
    }

    private static final class Groups extends Operator {
        private static final int GROUP = 64;

        private final Aggregate step;
        private final Operator input;
        private final Execution execution;
        private final SlotSet keys;
        private final RowBuffer first;
        private Batch out;
        private final Reservation memory;
        private Accumulator[][] groupOfRow = {};
        private final Reservation batchMemory;
        private final Reservation codeMemory;
        private final ValueVector vector = new ValueVector();
        private int[] codes = {};
        private @Nullable TextCodes texts;
        private Accumulator[] @Nullable [] groupOfCode = new Accumulator[0][];
        private Map<Object, Integer> numbers = new HashMap<>();
        private List<Accumulator[]> groups = new ArrayList<>();
        private int returned;
        private boolean done;

        Groups(Aggregate step, Operator input, Execution execution) {
            this.step = step;
            this.input = input;
            this.execution = execution;
            this.keys = new SlotSet(step.keys());
            this.first = new RowBuffer(execution, keys);
            this.out = execution.batch();
            this.memory = new Reservation(execution.budget());
            this.batchMemory = new Reservation(execution.budget());
            this.codeMemory = new Reservation(execution.budget());
        }

        @Override
        public void open() {
            input.open();
            first.clear();
            memory.clear();
            numbers = new HashMap<>();
            groups = new ArrayList<>();
            texts = null;
            returned = 0;
            done = false;
        }

        @Override
        public @Nullable Batch next() {
            if (!done) {
                done = true;
                read();
            }
            out = execution.next(out);
            int size = Math.min(out.capacity(), groups.size() - returned);
            for (int i = 0; i < size; i++) {
                if (!step.keys().isEmpty()) {
                    keys.copy(first.batch(returned), RowBuffer.row(returned), out, i);
                }
                Accumulator[] results = groups.get(returned++);
                for (int call = 0; call < results.length; call++) {
                    Slot slot = step.calls().get(call).result();
                    out.values(slot.index())[i] = results[call].result();
                }
            }
            out.setSize(size);
            return size == 0 ? null : out;
        }

        private void read() {
            if (step.keys().isEmpty()) {
                groups.add(accumulators(execution.constants(), 0));
            }
            for (Batch batch = input.next(); batch != null; batch = input.next()) {
                execution.budget().check();
                group(batch);
                for (int call = 0; call < step.calls().size(); call++) {
                    add(batch, call);
                }
            }
        }

        /** Finds the groups of all rows. */
        private void group(Batch batch) {
            if (groupOfRow.length < batch.size()) {
                groupOfRow = new Accumulator[batch.capacity()][];
                codes = new int[batch.capacity()];
            }
            if (step.keys().isEmpty()) {
                Arrays.fill(groupOfRow, 0, batch.size(), groups.getFirst());
                return;
            }
            if (step.key() != null) {
                TextCodes found = step.key().evaluator().codes(execution, batch, codes);
                if (found != null) {
                    groupByCode(batch, found);
                    return;
                }
                batchMemory.clear();
                Project.compute(step.key(), step.keys().getFirst(), batch, execution, batchMemory);
            }
            for (int row = 0; row < batch.size(); row++) {
                groupOfRow[row] = group(batch, row);
            }
        }

        /** Only the first row of each code needs its text. */
        private void groupByCode(Batch batch, TextCodes found) {
            if (!found.equals(texts) || groupOfCode.length <= found.size()) {
                texts = found;
                codeMemory.clear();
                codeMemory.reserve(8L * found.size());
                groupOfCode = new Accumulator[found.size() + 1][];
            }
            for (int row = 0; row < batch.size(); row++) {
                int code = codes[row];
                Accumulator[] group = groupOfCode[code + 1];
                if (group == null) {
                    batch.values(step.keys().getFirst().index())[row] =
                            code < 0 ? null : found.text(code);
                    group = group(batch, row);
                    groupOfCode[code + 1] = group;
                }
                groupOfRow[row] = group;
            }
        }

        private Accumulator[] group(Batch batch, int row) {
            Object key = DistinctRows.key(step.keys(), batch, row, execution.budget());
            Integer number = numbers.get(key);
            if (number == null) {
                number = first.add(batch, row);
                memory.reserve(GROUP + 32L * step.calls().size());
                numbers.put(key, number);
                groups.add(accumulators(batch, row));
            }
            return groups.get(number);
        }

        private Accumulator[] accumulators(Batch batch, int row) {
            var accumulators = new Accumulator[step.calls().size()];
            for (int i = 0; i < accumulators.length; i++) {
                Call call = step.calls().get(i);
                Object parameter =
                        call.parameter() == null
                                ? null
                                : call.parameter().evaluator().value(execution, batch, row);
                try {
                    accumulators[i] =
                            Accumulators.create(call.name(), call.distinct(), parameter, memory);
                } catch (HedgerowException e) {
                    throw CypherError.placed(e, call.position());
                }
            }
            return accumulators;
        }

        private void add(Object value, Accumulator accumulator, Call call) {
            execution.budget().visit(value);
            try {
                accumulator.add(value);
            } catch (RuntimeException e) {
                throw CypherError.placed(e, call.position());
            }
        }

        /** Adds the values of all rows to one aggregate of their groups. */
        private void add(Batch batch, int number) {
            Call call = step.calls().get(number);
            CompiledExpression argument = call.argument();
            if (argument == null) {
                for (int row = 0; row < batch.size(); row++) {
                    groupOfRow[row][number].add(1L);
                }
            } else if (!call.distinct() && argument.evaluator().isNumeric(execution)) {
                addNumbers(batch, number, call, argument);
            } else {
                for (int row = 0; row < batch.size(); row++) {
                    Object value = argument.evaluator().value(execution, batch, row);
                    if (value != null) {
                        add(value, groupOfRow[row][number], call);
                    }
                }
            }
        }

        private void addNumbers(Batch batch, int number, Call call, CompiledExpression argument) {
            argument.evaluator().read(execution, batch, vector);
            boolean floats = vector.kind() == ValueVector.Kind.FLOATS;
            try {
                for (int row = 0; row < batch.size(); row++) {
                    if (vector.isNull(row)) {
                        continue;
                    }
                    Accumulator accumulator = groupOfRow[row][number];
                    if (floats) {
                        accumulator.add(vector.floats()[row]);
                    } else if (vector.kind() == ValueVector.Kind.INTEGERS) {
                        accumulator.add(vector.integers()[row]);
                    } else {
                        accumulator.add(Objects.requireNonNull(vector.get(row)));
                    }
                }
            } catch (RuntimeException e) {
                throw CypherError.placed(e, call.position());
            }
        }
    }
}
