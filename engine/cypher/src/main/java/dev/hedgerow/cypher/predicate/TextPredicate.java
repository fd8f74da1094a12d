package dev.hedgerow.cypher.predicate;

import dev.hedgerow.cypher.TextMatch;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Evaluator;
import dev.hedgerow.cypher.execution.Execution;
import org.jspecify.annotations.Nullable;

/**
 * {@code STARTS WITH}, {@code ENDS WITH} or {@code CONTAINS} of a property, with a pattern that is
 * the same for all rows.
 *
 * @param general evaluates the same predicate for one row
 */
public record TextPredicate(
        EntityProperty property, TextMatch.Kind kind, Evaluator pattern, Evaluator general)
        implements Evaluator {
    @Override
    public @Nullable Object value(Execution execution, Batch batch, int row) {
        return general.value(execution, batch, row);
    }

    @Override
    public int select(Execution execution, Batch batch, int[] rows) {
        int matched =
                property.select(execution, batch, kind, pattern.value(execution, batch, 0), rows);
        return matched >= 0 ? matched : general.select(execution, batch, rows);
    }
}
