package dev.hedgerow.cypher.path;

import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Conditions;
import dev.hedgerow.cypher.execution.Execution;
import java.util.List;

/** What must hold for each relationship of a path. */
final class PathCondition {
    private final int slot;
    private final List<CompiledExpression> conditions;
    private final Execution execution;

    PathCondition(PathStep step, Execution execution) {
        this.slot = step.each().index();
        this.conditions = step.conditions();
        this.execution = execution;
    }

    boolean isEmpty() {
        return conditions.isEmpty();
    }

    boolean holds(Batch batch, int row, long relationship) {
        batch.entities(slot)[row] = relationship;
        for (int i = 0; i < conditions.size(); i++) {
            if (!Conditions.isTrue(conditions.get(i).evaluator().value(execution, batch, row))) {
                return false;
            }
        }
        return true;
    }
}
