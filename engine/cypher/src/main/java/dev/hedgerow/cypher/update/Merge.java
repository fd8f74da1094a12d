package dev.hedgerow.cypher.update;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.QueryPlan;
import dev.hedgerow.cypher.execution.RowBuffer;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.execution.SubqueryRun;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Searches a pattern for each row, and creates it if it does not exist.
 *
 * @param search finds the pattern and sets {@code results}
 */
public record Merge(
        QueryPlan search,
        Creation creation,
        List<PropertyChange> onCreate,
        List<PropertyChange> onMatch,
        List<Slot> results)
        implements Step {
    public Merge {
        onCreate = List.copyOf(onCreate);
        onMatch = List.copyOf(onMatch);
        results = List.copyOf(results);
    }

    @Override
    public BitSet reads() {
        var expressions = new ArrayList<CompiledExpression>();
        onCreate.forEach(each -> expressions.addAll(each.expressions()));
        onMatch.forEach(each -> expressions.addAll(each.expressions()));
        BitSet reads =
                SlotBits.union(search.reads(), creation.reads(), SlotBits.reads(expressions));
        reads.andNot(writes());
        return reads;
    }

    @Override
    public BitSet writes() {
        return SlotBits.of(results);
    }

    @Override
    public boolean isUpdate() {
        return true;
    }

    @Override
    public List<QueryPlan> subplans() {
        return List.of(search);
    }

    @Override
    public String description() {
        return "Merge";
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        SlotSet kept = carried.plus(execution.slots(reads()));
        return new Merged(this, input, kept, execution);
    }

    private static final class Merged extends Operator {
        private final Merge step;
        private final Operator input;
        private final Execution execution;
        private final SubqueryRun search;
        private final SlotSet results;
        private final RowBuffer rows;
        private final RowBuffer merged;
        private int returned;
        private boolean done;

        Merged(Merge step, Operator input, SlotSet kept, Execution execution) {
            this.step = step;
            this.input = input;
            this.execution = execution;
            this.search = new SubqueryRun(step.search(), execution);
            this.results = new SlotSet(step.results());
            this.rows = new RowBuffer(execution, kept);
            this.merged = new RowBuffer(execution, kept.plus(step.results()));
        }

        @Override
        public void open() {
            input.open();
            rows.clear();
            merged.clear();
            returned = 0;
            done = false;
        }

        @Override
        public @Nullable Batch next() {
            if (!done) {
                done = true;
                rows.addAll(input);
                for (Batch batch : rows.batches()) {
                    for (int row = 0; row < batch.size(); row++) {
                        merge(batch, row);
                    }
                }
            }
            return returned < merged.batches().size() ? merged.batches().get(returned++) : null;
        }

        private void merge(Batch batch, int row) {
            refuseNull(batch, row);
            int first = merged.size();
            search.open(batch, row);
            for (Batch found = search.next(); found != null; found = search.next()) {
                for (int i = 0; i < found.size(); i++) {
                    results.copy(found, i, batch, row);
                    merged.add(batch, row);
                }
            }
            List<PropertyChange> changes = step.onMatch();
            if (merged.size() == first) {
                step.creation().apply(execution, batch, row, true);
                merged.add(batch, row);
                changes = step.onCreate();
            }
            for (int number = first; number < merged.size(); number++) {
                for (PropertyChange change : changes) {
                    change.apply(execution, merged.batch(number), RowBuffer.row(number));
                }
            }
        }

        /** A pattern with null or NaN never matches, so that each run would create it again. */
        private void refuseNull(Batch batch, int row) {
            for (Creation.Node node : step.creation().nodes()) {
                refuseNull(node.properties(), batch, row);
            }
            for (Creation.Relationship relationship : step.creation().relationships()) {
                refuseNull(relationship.properties(), batch, row);
            }
        }

        private void refuseNull(WrittenProperties properties, Batch batch, int row) {
            properties
                    .values(execution, batch, row)
                    .forEach((name, value) -> {
                        if (value == null || value.equals(Double.NaN)) {
                            throw CypherError.MERGE_READ_OWN_WRITES.of(
                                    "MERGE cannot search for the property '%s' with the value %s, which never matches. Filter out such rows, or use SET after the MERGE."
                                            .formatted(name, value));
                        }
                    });
        }
    }
}
