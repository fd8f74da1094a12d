package dev.hedgerow.cypher.execution;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Returns the rows of several operators, one operator after the other. */
final class Union extends Operator {
    private final List<Operator> inputs;
    private int current;

    Union(List<Operator> inputs) {
        this.inputs = inputs;
    }

    @Override
    public void open() {
        current = 0;
        inputs.getFirst().open();
    }

    @Override
    public @Nullable Batch next() {
        while (current < inputs.size()) {
            Batch batch = inputs.get(current).next();
            if (batch != null) {
                return batch;
            }
            if (++current < inputs.size()) {
                inputs.get(current).open();
            }
        }
        return null;
    }
}
