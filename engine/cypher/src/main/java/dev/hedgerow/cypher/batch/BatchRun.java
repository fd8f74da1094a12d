package dev.hedgerow.cypher.batch;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.PreparedQuery.Counters;
import dev.hedgerow.cypher.PreparedQuery.Transactions;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.ast.Clause.InTransactions.OnError;
import dev.hedgerow.cypher.batch.BatchedQuery.Stage;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One run of a {@link BatchedQuery}. Batches run one after the other, which any concurrency allows.
 */
final class BatchRun {
    private static final Duration RETRY_PAUSE = Duration.ofMillis(50);
    private static final long RETRY_SECONDS_MAX = 86_400;
    private static final Set<Failure> TRANSIENT =
            Set.of(Failure.TRANSACTION_CONFLICT, Failure.LOCKED);

    private final Transactions transactions;
    private final Map<String, @Nullable Object> parameters;
    private final Budget budget;
    private final Clock clock;
    private Counters counters = Counters.NONE;
    private long committed;

    /** The rows of a transaction that has committed. */
    private record Result(List<List<@Nullable Object>> rows, String id) {}

    BatchRun(
            Transactions transactions,
            Map<String, @Nullable Object> parameters,
            Budget budget,
            Clock clock) {
        this.transactions = transactions;
        this.parameters = parameters;
        this.budget = budget;
        this.clock = clock;
    }

    Counters counters() {
        return counters;
    }

    /** The parameters of a query that begins with some rows. */
    Map<String, @Nullable Object> parameters(List<List<@Nullable Object>> rows) {
        var all = new HashMap<>(parameters);
        all.put(BatchedQuery.ROWS, rows);
        return all;
    }

    /** The rows after the subquery, from those after the subquery before. */
    List<List<@Nullable Object>> stage(Stage stage, List<List<@Nullable Object>> before) {
        List<@Nullable Object> settings = run(stage.settings(), List.of()).rows().getFirst();
        if (!(settings.get(0) instanceof Long size
                && size > 0
                && settings.get(1) instanceof Long concurrency
                && concurrency != 0
                && settings.get(2) instanceof Number seconds
                && seconds.doubleValue() >= 0)) {
            throw CypherError.INVALID_ARGUMENT_VALUE.at(
                    stage.clause().call().position(),
                    "IN TRANSACTIONS needs a positive integer of rows, a concurrency other than 0, and a time for retries that is not negative.");
        }
        Duration retries =
                Duration.ofMillis(
                        (long) (1_000 * Math.min(seconds.doubleValue(), RETRY_SECONDS_MAX)));
        List<List<@Nullable Object>> input = run(stage.input(), before).rows();
        input.forEach(row -> budget.reserve(ValueSizes.of(row)));
        var output = new ArrayList<List<@Nullable Object>>();
        boolean isBroken = false;
        for (int from = 0, count; from < input.size(); from += count) {
            count = (int) Math.min(size, input.size() - from);
            List<List<@Nullable Object>> batch = input.subList(from, from + count);
            if (isBroken) {
                addFailed(stage, batch, status(false, null, null), output);
            } else {
                isBroken =
                        !commit(stage, batch, retries, output)
                                && stage.clause().onError() == OnError.BREAK;
            }
        }
        return output;
    }

    /** Returns whether the batch has committed. */
    private boolean commit(
            Stage stage,
            List<List<@Nullable Object>> batch,
            Duration retries,
            List<List<@Nullable Object>> output) {
        var numbered = new ArrayList<List<@Nullable Object>>();
        for (List<@Nullable Object> row : batch) {
            var copy = new ArrayList<>(row);
            copy.add((long) numbered.size());
            numbered.add(copy);
        }
        Result result;
        try {
            result = retried(stage.batch(), numbered, clock.deadline(retries));
        } catch (HedgerowException e) {
            // a deadline, a lost right or an unknown outcome is not the fault of these rows
            boolean isOfBatch =
                    e.failure().kind() == Failure.Kind.REFUSED || TRANSIENT.contains(e.failure());
            if (stage.clause().onError() == OnError.FAIL || !isOfBatch) {
                throw HedgerowException.refused(
                        e.failure(),
                        "%s (Transactions committed: %d)".formatted(e.getMessage(), committed),
                        e.context(),
                        e.violations());
            }
            addFailed(stage, batch, status(true, null, e.getMessage()), output);
            return false;
        }
        committed++;
        Map<String, @Nullable Object> status = status(true, result.id(), null);
        for (List<@Nullable Object> row : result.rows()) {
            int index = ((Long) Objects.requireNonNull(row.getFirst())).intValue();
            output.add(extended(stage, batch.get(index), row.subList(1, row.size()), status));
        }
        return true;
    }

    private Result retried(PreparedQuery query, List<List<@Nullable Object>> rows, Deadline end) {
        while (true) {
            try {
                return run(query, rows);
            } catch (HedgerowException e) {
                if (!TRANSIENT.contains(e.failure()) || end.passed(clock)) {
                    throw e;
                }
                clock.sleep(RETRY_PAUSE);
            }
        }
    }

    private Result run(PreparedQuery query, List<List<@Nullable Object>> input) {
        budget.check();
        Transactions.Outcome outcome = transactions.run(query, parameters(input));
        counters = counters.plus(outcome.counters());
        var rows = new ArrayList<List<@Nullable Object>>();
        for (List<@Nullable Object> row : outcome.rows()) {
            rows.add(
                    new ArrayList<@Nullable Object>(
                            (List<?>) Objects.requireNonNull(row.getFirst())));
        }
        return new Result(rows, outcome.id());
    }

    private void addFailed(
            Stage stage,
            List<List<@Nullable Object>> batch,
            Map<String, @Nullable Object> status,
            List<List<@Nullable Object>> output) {
        batch.forEach(row ->
                output.add(
                        extended(stage, row, Collections.nCopies(stage.columns(), null), status)));
    }

    private List<@Nullable Object> extended(
            Stage stage,
            List<@Nullable Object> row,
            List<@Nullable Object> columns,
            Map<String, @Nullable Object> status) {
        var all = new ArrayList<>(row);
        all.addAll(columns);
        if (stage.clause().status() != null) {
            all.add(status);
        }
        budget.step(all.size());
        budget.reserve(ValueSizes.of(columns) + 8L * all.size());
        return all;
    }

    /**
     * @param id null unless the transaction has committed
     */
    private static Map<String, @Nullable Object> status(
            boolean started, @Nullable String id, @Nullable String error) {
        var status = new LinkedHashMap<String, @Nullable Object>();
        status.put("started", started);
        status.put("committed", id != null);
        status.put("transactionId", id);
        status.put("errorMessage", error);
        return status;
    }
}
