package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.RowOperator;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.procedure.SearchProcedures;
import dev.hedgerow.cypher.value.Reservation;
import dev.hedgerow.kernel.HedgerowException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Calls a procedure for each row.
 *
 * @param results the slots for its columns; null for a column that is not used
 * @param position of the call, for its errors
 */
public record CallProcedure(
        Procedure procedure,
        List<CompiledExpression> arguments,
        List<Result> results,
        Position position)
        implements Step {
    public CallProcedure {
        arguments = List.copyOf(arguments);
        results = List.copyOf(results);
    }

    /** A column of the procedure, from 0, and the slot that gets it. */
    public record Result(int column, Slot slot) {}

    @Override
    public BitSet reads() {
        return SlotBits.reads(arguments);
    }

    @Override
    public BitSet writes() {
        return SlotBits.of(results.stream().map(Result::slot).toList());
    }

    @Override
    public boolean isUpdate() {
        return procedure.isUpdate();
    }

    @Override
    public String description() {
        return "CallProcedure " + procedure.name() + SearchProcedures.accuracy(procedure);
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new Calls(input, carried, execution);
    }

    private final class Calls extends RowOperator {
        private final SlotSet carried;
        private final Reservation memory;
        private Batch out;
        private Iterator<List<@Nullable Object>> rows = Collections.emptyIterator();

        Calls(Operator input, SlotSet carried, Execution execution) {
            super(input, execution);
            this.carried = carried;
            memory = new Reservation(execution.budget());
            out = execution.batch();
            execution.onEnd(this::close);
        }

        private void close() {
            if (rows instanceof Call.Cursor cursor) {
                cursor.close();
            }
        }

        @Override
        public void open() {
            super.open();
            close();
            rows = Collections.emptyIterator();
        }

        @Override
        public @Nullable Batch next() {
            // the consumer is done with the last batch, and a result that goes on is still in
            // memory
            if (!rows.hasNext() || rows instanceof Call.Cursor) {
                memory.clear();
            }
            int size = 0;
            out = execution.next(out);
            while (out.hasRoom(size)) {
                if (in != null && rows.hasNext()) {
                    carried.copy(in, row, out, size);
                    List<@Nullable Object> found = rows.next();
                    for (Result each : results) {
                        out.values(each.slot().index())[size] = found.get(each.column());
                    }
                    size++;
                } else if (size > 0 && memory.bytes() > Batch.BYTES_MAX) {
                    // The memory of finished calls is free only once their rows are consumed.
                    break;
                } else if (!advance(size)) {
                    break;
                }
            }
            out.setSize(size);
            return size == 0 ? null : out;
        }

        private boolean advance(int size) {
            Batch in = nextRow();
            if (in == null) {
                return false;
            }
            close();
            if (size == 0) {
                memory.clear();
            }
            rows = call(in, row, execution, memory);
            return true;
        }
    }

    private Iterator<List<@Nullable Object>> call(
            Batch in, int row, Execution execution, Reservation memory) {
        var values = new ArrayList<@Nullable Object>();
        for (CompiledExpression argument : arguments) {
            values.add(argument.evaluator().value(execution, in, row));
        }
        try {
            return Call.rows(
                    procedure, values, execution, memory, text -> execution.remark(this, text));
        } catch (HedgerowException e) {
            throw CypherError.placed(e, position);
        }
    }
}
