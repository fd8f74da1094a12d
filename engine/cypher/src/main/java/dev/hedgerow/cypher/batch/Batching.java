package dev.hedgerow.cypher.batch;

import dev.hedgerow.cypher.Counters;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.execution.Execution;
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

/**
 * The transactions of {@code IN TRANSACTIONS}, for a procedure that commits by itself. Its texts
 * run as nested queries, with the rights and the deadline of its caller. Their parameters and rows
 * are {@linkplain DetachedValues detached}. The procedure uses them without its CPU slot.
 */
public final class Batching {
    /** The parameter under which the procedure finds this object. No query can name it. */
    private static final String PARAMETER = "\0batching";

    private final PreparedQuery.Transactions transactions;
    private final PreparedQuery reader;
    private final PreparedQuery writer;
    private final Budget budget;
    private Counters counters = Counters.NONE;

    /** The outcome of a batch. */
    public sealed interface Result {
        record Committed(List<Map<String, @Nullable Object>> rows, Counters counters)
                implements Result {}

        /** It was rolled back for a reason that lies in its rows. */
        record Failed(String message) implements Result {}
    }

    Batching(
            PreparedQuery.Transactions transactions,
            PreparedQuery reader,
            PreparedQuery writer,
            Budget budget) {
        this.transactions = transactions;
        this.reader = reader;
        this.writer = writer;
        this.budget = budget;
    }

    /** That of a running procedure. */
    public static Batching of(Execution execution) {
        return (Batching) Objects.requireNonNull(execution.parameters().get(PARAMETER));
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

    /** For the rows that the procedure buffers. */
    public Budget budget() {
        return budget;
    }

    /** Streams the rows of a query on the newest commit. The consumer can {@link #commit}. */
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

    /** Runs a query in a transaction of its own. */
    public Result commit(String text, Map<String, @Nullable Object> parameters) {
        budget.check();
        try {
            PreparedQuery.Transactions.Outcome outcome =
                    transactions.commit(writer, arguments(text, parameters));
            counters = counters.plus(outcome.counters());
            return new Result.Committed(
                    outcome.rows().stream().map(Batching::columns).toList(), outcome.counters());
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
