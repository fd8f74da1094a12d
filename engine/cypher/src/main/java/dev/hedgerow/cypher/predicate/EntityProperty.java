package dev.hedgerow.cypher.predicate;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.TextCodes;
import dev.hedgerow.cypher.TextMatch;
import dev.hedgerow.cypher.ValueVector;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Evaluator;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Slot;
import org.jspecify.annotations.Nullable;

/**
 * A property of a node or relationship.
 *
 * @param property its number in the plan
 */
public record EntityProperty(Slot entity, int property) implements Evaluator {
    @Override
    public @Nullable Object value(Execution execution, Batch batch, int row) {
        long number = batch.entities(entity.index())[row];
        return number == GraphData.NONE ? null : execution.reader(property).get(number);
    }

    @Override
    public boolean isNumeric(Execution execution) {
        return execution.reader(property).isNumeric();
    }

    @Override
    public void read(Execution execution, Batch batch, ValueVector into) {
        execution.reader(property).read(batch.entities(entity.index()), batch.size(), into);
    }

    @Override
    public @Nullable TextCodes codes(Execution execution, Batch batch, int[] into) {
        return execution.reader(property).codes(batch.entities(entity.index()), batch.size(), into);
    }

    /**
     * Finds the rows whose value is a matching string, as {@link Evaluator#select} does.
     *
     * @return -1 if the values have to be compared one by one
     */
    int select(
            Execution execution,
            Batch batch,
            TextMatch.Kind kind,
            @Nullable Object pattern,
            int[] rows) {
        TextMatch match = pattern instanceof String text ? TextMatch.of(kind, text) : null;
        return match == null
                ? -1
                : execution
                        .reader(property)
                        .select(batch.entities(entity.index()), batch.size(), match, rows);
    }
}
