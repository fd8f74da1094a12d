package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.RowOperator;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.value.Lists;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Returns a row for each element of a list. Null gives no row, and any other value gives one. */
public record Unwind(CompiledExpression list, Slot element) implements Step {
    @Override
    public BitSet reads() {
        return list.reads();
    }

    @Override
    public BitSet writes() {
        return SlotBits.of(element);
    }

    @Override
    public String description() {
        return "Unwind " + list.text();
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new RowOperator(input, execution) {
            private Batch out = execution.batch();
            private Iterator<?> elements = List.of().iterator();

            @Override
            public void open() {
                super.open();
                elements = List.of().iterator();
            }

            @Override
            public @Nullable Batch next() {
                execution.budget().check();
                int size = 0;
                out = execution.next(out);
                @Nullable Object[] column = out.values(element.index());
                while (out.hasRoom(size)) {
                    if (in != null && elements.hasNext()) {
                        carried.copy(in, row, out, size);
                        column[size++] = elements.next();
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
                Object value = list.evaluator().value(execution, in, row);
                elements = (value == null ? List.of() : Lists.elements(value)).iterator();
                return true;
            }
        };
    }
}
