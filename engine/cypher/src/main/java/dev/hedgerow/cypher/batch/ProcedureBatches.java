package dev.hedgerow.cypher.batch;

import dev.hedgerow.cypher.Counters;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.procedure.BatchRunner;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.Properties;
import dev.hedgerow.kernel.HedgerowException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the batches of a procedure in the transactions of its statement. */
final class ProcedureBatches implements BatchRunner {

    private final PreparedQuery.Transactions transactions;
    private final PreparedQuery reader;
    private final PreparedQuery writer;
    private final Budget budget;
    private Counters counters = Counters.NONE;

    ProcedureBatches(
            PreparedQuery.Transactions transactions,
            PreparedQuery reader,
            PreparedQuery writer,
            Budget budget) {
        this.transactions = transactions;
        this.reader = reader;
        this.writer = writer;
        this.budget = budget;
    }

    /** Runs the query that calls the procedure. */
    List<List<@Nullable Object>> run(
            PreparedQuery input, Map<String, @Nullable Object> parameters) {
        parameters.put(PARAMETER, this);
        var rows = new ArrayList<List<@Nullable Object>>();
        transactions.read(
                input,
                parameters,
                row -> {
                    budget.reserve(ValueSizes.of(row));
                    return rows.add(StageRun.values(row));
                });
        return rows;
    }

    Counters counters() {
        return counters;
    }

    @Override
    public Budget budget() {
        return budget;
    }

    @Override
    public void read(
            String text,
            Map<String, @Nullable Object> parameters,
            Consumer<Map<String, @Nullable Object>> rows) {
        transactions.read(
                reader,
                arguments(text, parameters),
                row -> {
                    rows.accept(columns(row));
                    return true;
                });
    }

    @Override
    public Result commit(String text, Map<String, @Nullable Object> parameters) {
        budget.check();
        try {
            PreparedQuery.Transactions.Outcome outcome =
                    transactions.commit(writer, arguments(text, parameters));
            counters = counters.plus(outcome.counters());
            return new Result.Committed(
                    outcome.rows().stream().map(ProcedureBatches::columns).toList(),
                    outcome.counters());
        } catch (HedgerowException e) {
            if (!StageRun.isOfBatch(e)) {
                throw e;
            }
            return new Result.Failed(String.valueOf(e.getMessage()));
        }
    }

    private static Map<String, @Nullable Object> arguments(
            String text, Map<String, @Nullable Object> parameters) {
        return BatchedQuery.with(new HashMap<>(), List.of(text, parameters));
    }

    private static Map<String, @Nullable Object> columns(List<@Nullable Object> row) {
        return Properties.all(Objects.requireNonNull(row.getFirst()));
    }
}
