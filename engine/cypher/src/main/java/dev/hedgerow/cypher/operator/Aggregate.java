package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.GroupTable;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.RowBuffer;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.value.Reservation;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Hash aggregation (Graefe, "Query Evaluation Techniques for Large Databases", 1993, section 4): a
 * pipeline breaker that keeps all groups in memory.
 *
 * @param keys without keys, there is one group, also when there are no rows
 * @param weight has the number of rows that each row stands for; null for 1. Only counts use it, so
 *     all other calls must ignore duplicates.
 * @param isPartial whether a later step aggregates again, so that a group can be returned several
 *     times and the memory is bounded
 */
public record Aggregate(
        List<GroupTable.Key> keys, List<Call> calls, @Nullable Slot weight, boolean isPartial)
        implements Step {
    private static final int PARTIAL_GROUPS_MAX = 1 << 18;

    public Aggregate {
        keys = List.copyOf(keys);
        calls = List.copyOf(calls);
    }

    /**
     * An aggregate.
     *
     * @param result a slot for values, or for the integer of a count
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
            Position position) {
        public static Call countRows(Slot result) {
            return new Call(result, "count", false, null, null, Position.START);
        }
    }

    @Override
    public BitSet reads() {
        BitSet reads = weight == null ? new BitSet() : SlotBits.of(weight);
        for (Call call : calls) {
            Stream.of(call.argument(), call.parameter())
                    .filter(Objects::nonNull)
                    .forEach(each -> reads.or(each.reads()));
        }
        for (GroupTable.Key key : keys) {
            reads.or(key.expression() == null ? SlotBits.of(key.slot()) : key.expression().reads());
        }
        return reads;
    }

    @Override
    public BitSet writes() {
        BitSet writes = SlotBits.of(calls.stream().map(Call::result).toList());
        keys.stream()
                .filter(each -> each.expression() != null)
                .forEach(each -> writes.set(each.slot().index()));
        return writes;
    }

    @Override
    public boolean dropsArguments() {
        return true;
    }

    @Override
    public String description() {
        String names = calls.stream().map(Call::name).collect(Collectors.joining(", "));
        String by =
                keys.stream()
                        .map(GroupTable.Key::expression)
                        .filter(Objects::nonNull)
                        .map(CompiledExpression::text)
                        .collect(Collectors.joining(", "));
        return (isPartial ? "PartialAggregate " : "Aggregate ")
                + names
                + (by.isEmpty() ? "" : " by " + by);
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new Groups(this, input, execution);
    }

    private static final class Groups extends Operator {
        private final Aggregate step;
        private final Operator input;
        private final Execution execution;
        private final SlotSet keys;
        private final GroupTable table;
        private final RowBuffer first;
        private final Reservation memory;
        private final List<GroupResults> results;
        private Batch out;
        private int groups;
        private int returned;
        private boolean done;

        Groups(Aggregate step, Operator input, Execution execution) {
            this.step = step;
            this.input = input;
            this.execution = execution;
            this.keys = new SlotSet(step.keys().stream().map(GroupTable.Key::slot).toList());
            this.table = new GroupTable(step.keys(), execution);
            this.first = new RowBuffer(execution, keys);
            this.out = execution.batch();
            this.memory = new Reservation(execution.budget());
            this.results =
                    step.calls().stream()
                            .map(each -> new GroupResults(each, execution, memory))
                            .toList();
        }

        @Override
        public void open() {
            input.open();
            clear();
            done = false;
        }

        private void clear() {
            table.clear();
            first.clear();
            memory.clear();
            results.forEach(GroupResults::clear);
            groups = 0;
            returned = 0;
        }

        @Override
        public @Nullable Batch next() {
            if (returned == groups && !done) {
                read();
            }
            out = execution.next(out);
            int size = Math.min(out.capacity(), groups - returned);
            for (int i = 0; i < size && !step.keys().isEmpty(); i++) {
                keys.copy(first.batch(returned + i), RowBuffer.row(returned + i), out, i);
            }
            for (GroupResults each : results) {
                each.write(returned, size, out, step.isPartial());
            }
            returned += size;
            out.setSize(size);
            return size == 0 ? null : out;
        }

        private void read() {
            if (groups > 0) {
                clear();
            }
            if (step.keys().isEmpty()) {
                begin(execution.constants(), 0);
            }
            for (Batch batch = input.next(); batch != null; batch = input.next()) {
                execution.budget().batch(batch.size());
                int[] groupOfRow = table.groups(batch);
                for (int row = 0; row < batch.size(); row++) {
                    if (groupOfRow[row] == groups) {
                        table.materialize(batch, row);
                        first.add(batch, row);
                        begin(batch, row);
                    }
                }
                long[] weights =
                        step.weight() == null ? null : batch.entities(step.weight().index());
                for (GroupResults each : results) {
                    each.add(batch, groupOfRow, weights);
                }
                if (step.isPartial() && groups >= PARTIAL_GROUPS_MAX) {
                    return;
                }
            }
            done = true;
        }

        private void begin(Batch batch, int row) {
            for (GroupResults each : results) {
                each.begin(groups, batch, row);
            }
            groups++;
        }
    }
}
