package dev.hedgerow.cypher.execution;

import org.jspecify.annotations.Nullable;

/** The operators of a subquery, which runs for one row after the other. */
public final class SubqueryRun {
    private final ArgumentRow argument;
    private final Operator operator;

    public SubqueryRun(QueryPlan plan, Execution execution) {
        this.argument = new ArgumentRow(execution.batch(1));
        this.operator = plan.operator(argument, execution);
    }

    /** Starts the subquery for a row. */
    public void open(Batch batch, int row) {
        argument.set(batch, row);
        operator.open();
    }

    /** The next rows of the subquery, or null. */
    public @Nullable Batch next() {
        return operator.next();
    }
}
