package dev.hedgerow.cypher.update;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.value.Names;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The labels, or the relationship type, that a clause writes: constant ones, then computed ones.
 */
public record WrittenLabels(Set<String> constant, List<CompiledExpression> dynamic) {
    Set<String> all(Execution execution, Batch batch, int row) {
        if (dynamic.isEmpty()) {
            return constant;
        }
        var all = new LinkedHashSet<>(constant);
        for (CompiledExpression each : dynamic) {
            all.addAll(
                    Names.all(each.evaluator().value(execution, batch, row), execution.budget()));
        }
        return all;
    }

    String single(Execution execution, Batch batch, int row) {
        Set<String> all = all(execution, batch, row);
        if (all.size() != 1) {
            throw CypherError.NO_SINGLE_RELATIONSHIP_TYPE.of(
                    "A new relationship needs exactly one type, not %d.".formatted(all.size()));
        }
        return all.iterator().next();
    }
}
