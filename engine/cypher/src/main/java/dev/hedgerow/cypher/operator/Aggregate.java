package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.GroupTable;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Hash aggregation (Graefe, "Query Evaluation Techniques for Large Databases", 1993, section 4): a
 * pipeline breaker. Groups that exceed its memory go through an {@link Overflow}.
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
        BitSet reads = arguments();
        for (GroupTable.Key key : keys) {
            reads.or(key.expression() == null ? SlotBits.of(key.slot()) : key.expression().reads());
        }
        return reads;
    }

    /** The slots that the calls read. */
    BitSet arguments() {
        BitSet reads = weight == null ? new BitSet() : SlotBits.of(weight);
        for (Call call : calls) {
            Stream.of(call.argument(), call.parameter())
                    .filter(Objects::nonNull)
                    .forEach(each -> reads.or(each.reads()));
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
}
