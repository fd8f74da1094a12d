package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ValueVector;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Evaluator;
import dev.hedgerow.cypher.execution.Execution;
import org.jspecify.annotations.Nullable;

/** Adds the position of an expression to its run-time errors. */
record PositionedEvaluator(Evaluator evaluator, Position position) implements Evaluator {
    @Override
    public @Nullable Object value(Execution execution, Batch batch, int row) {
        try {
            return evaluator.value(execution, batch, row);
        } catch (RuntimeException e) {
            throw CypherError.placed(e, position);
        }
    }

    @Override
    public boolean isNumeric(Execution execution) {
        return evaluator.isNumeric(execution);
    }

    @Override
    public void read(Execution execution, Batch batch, ValueVector into) {
        try {
            evaluator.read(execution, batch, into);
        } catch (RuntimeException e) {
            throw CypherError.placed(e, position);
        }
    }

    @Override
    public int select(Execution execution, Batch batch, int[] rows) {
        try {
            return evaluator.select(execution, batch, rows);
        } catch (RuntimeException e) {
            throw CypherError.placed(e, position);
        }
    }
}
