package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.RowOperator;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds nodes by the values of indexed properties, once for each row. A later filter compares the
 * values, so the index can return too many nodes.
 */
public record NodeSeek(
        Slot node, @Nullable LabelExpression labels, Map<String, CompiledExpression> values)
        implements Step {
    public NodeSeek {
        values = new TreeMap<>(values);
    }

    @Override
    public BitSet reads() {
        return SlotBits.reads(values.values());
    }

    @Override
    public BitSet writes() {
        return SlotBits.of(node);
    }

    @Override
    public String description() {
        return "NodeSeek %s(%s)".formatted(Labels.text(labels), String.join(", ", values.keySet()));
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        NodeSet nodes = execution.graph().nodes(Labels.predicate(labels));
        return new Seek(this, nodes, input, carried, execution);
    }

    private static final class Seek extends RowOperator {
        private static final long[] NOTHING = {};

        private final NodeSeek step;
        private final NodeSet lookup;
        private final SlotSet carried;
        private Batch out;
        private final Map<String, ValueRange> wanted = new HashMap<>();
        private long[] found = NOTHING;
        private int used;

        Seek(NodeSeek step, NodeSet lookup, Operator input, SlotSet carried, Execution execution) {
            super(input, execution);
            this.step = step;
            this.lookup = lookup;
            this.carried = carried;
            this.out = execution.batch();
        }

        @Override
        public void open() {
            super.open();
            found = NOTHING;
            used = 0;
        }

        @Override
        public @Nullable Batch next() {
            int size = 0;
            out = execution.next(out);
            long[] nodes = out.entities(step.node().index());
            while (size < out.capacity()) {
                if (used < found.length && in != null) {
                    int count = Math.min(found.length - used, out.capacity() - size);
                    System.arraycopy(found, used, nodes, size, count);
                    carried.repeat(in, row, out, size, size + count);
                    used += count;
                    size += count;
                } else if (!advance()) {
                    break;
                }
            }
            out.setSize(size);
            return size == 0 ? null : out;
        }

        private boolean advance() {
            Batch in = nextRow();
            if (in == null) {
                return false;
            }
            found = find(in);
            used = 0;
            return true;
        }

        private long[] find(Batch batch) {
            wanted.clear();
            for (String name : step.values().keySet()) {
                CompiledExpression expression = step.values().get(name);
                Object value =
                        expression == null
                                ? null
                                : expression.evaluator().value(execution, batch, row);
                if (value == null) {
                    return NOTHING;
                }
                wanted.put(name, ValueRange.point(value));
            }
            var all = java.util.stream.LongStream.builder();
            var page = new long[8];
            var cursor = lookup.seek(wanted, execution.budget()::check);
            for (int count = cursor.next(page); count > 0; count = cursor.next(page)) {
                for (int i = 0; i < count; i++) {
                    all.add(page[i]);
                }
            }
            return all.build().toArray();
        }
    }
}
