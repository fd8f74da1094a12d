package dev.hedgerow.cypher.batch;

import dev.hedgerow.cypher.Counters;
import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.PreparedQuery.Transactions;
import dev.hedgerow.cypher.PreparedQuery.Transactions.Outcome;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.ast.Clause.InTransactions.OnError;
import dev.hedgerow.cypher.batch.BatchedQuery.Stage;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.Reservation;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One run of one {@code IN TRANSACTIONS}. Its input is streamed from a snapshot, so it never sees a
 * batch's changes, and memory grows only with the rows that later clauses need. Batches run one
 * after the other, which any concurrency allows.
 */
final class StageRun {
    private static final Duration RETRY_PAUSE = Duration.ofMillis(50);
    private static final long RETRY_SECONDS_MAX = 86_400;
    private static final Set<Failure> TRANSIENT =
            Set.of(Failure.TRANSACTION_CONFLICT, Failure.LOCKED);

    private final Stage stage;
    private final Transactions transactions;
    private final Map<String, @Nullable Object> parameters;
    private final Budget budget;
    private final Clock clock;
    private final Reservation batchMemory;

    /** Each row ends with its index. */
    private final List<List<@Nullable Object>> batch = new ArrayList<>();

    private final List<List<@Nullable Object>> output = new ArrayList<>();
    private Counters counters = Counters.NONE;
    private long committed;
    private boolean isBroken;

    StageRun(
            Stage stage,
            Transactions transactions,
            Map<String, @Nullable Object> parameters,
            Budget budget,
            Clock clock) {
        this.stage = stage;
        this.transactions = transactions;
        this.parameters = parameters;
        this.budget = budget;
        this.clock = clock;
        this.batchMemory = new Reservation(budget);
    }

    Counters counters() {
        return counters;
    }

    /** The rows after the subquery, from those after the subquery before. */
    List<List<@Nullable Object>> run(List<List<@Nullable Object>> before) {
        var settings = new ArrayList<@Nullable Object>();
        transactions.read(stage.settings(), parameters, row -> settings.addAll(values(row)));
        if (!(settings.get(0) instanceof Long size
                && size > 0
                && settings.get(1) instanceof Long concurrency
                && concurrency != 0
                && settings.get(2) instanceof Number seconds
                && seconds.doubleValue() >= 0)) {
            throw CypherError.INVALID_ARGUMENT_VALUE.at(
                    stage.clause().call().position(),
                    "IN TRANSACTIONS needs a positive integer batch size, a non-zero concurrency and a non-negative retry duration.");
        }
        Duration retries =
                Duration.ofMillis(
                        (long) (1_000 * Math.min(seconds.doubleValue(), RETRY_SECONDS_MAX)));
        transactions.read(
                stage.input(),
                BatchedQuery.with(parameters, before),
                row -> {
                    List<@Nullable Object> values = values(row);
                    batchMemory.reserve(ValueSizes.of(row));
                    values.add((long) batch.size());
                    batch.add(values);
                    if (batch.size() == size) {
                        finishBatch(retries);
                    }
                    return !isBroken || stage.keepsRows();
                });
        if (!batch.isEmpty()) {
            finishBatch(retries);
        }
        return output;
    }

    /** A deadline, a lost right or an unknown outcome is not the fault of a batch's rows. */
    static boolean isOfBatch(HedgerowException e) {
        return e.failure().kind() == Failure.Kind.REFUSED || TRANSIENT.contains(e.failure());
    }

    static List<@Nullable Object> values(List<@Nullable Object> row) {
        return new ArrayList<@Nullable Object>((List<?>) Objects.requireNonNull(row.getFirst()));
    }

    private void finishBatch(Duration retries) {
        if (isBroken) {
            keepFailed(status(false, null, null));
        } else {
            commit(retries);
        }
        batch.clear();
        batchMemory.clear();
    }

    private void commit(Duration retries) {
        Outcome outcome;
        try {
            outcome = retried(clock.deadline(retries));
        } catch (HedgerowException e) {

            if (stage.clause().onError() == OnError.FAIL || !isOfBatch(e)) {
                throw HedgerowException.refused(
                        e.failure(),
                        "%s (Transactions committed: %d)".formatted(e.getMessage(), committed),
                        e.context(),
                        e.violations());
            }
            isBroken = stage.clause().onError() == OnError.BREAK;
            keepFailed(status(true, null, e.getMessage()));
            return;
        }
        committed++;
        counters = counters.plus(outcome.counters());
        Map<String, @Nullable Object> status = status(true, outcome.id(), null);
        for (List<@Nullable Object> row : outcome.rows()) {
            List<@Nullable Object> columns = values(row);
            keep(
                    batch.get(((Long) Objects.requireNonNull(columns.removeFirst())).intValue()),
                    columns,
                    status);
        }
    }

    private Outcome retried(Deadline end) {
        while (true) {
            budget.check();
            try {
                return transactions.commit(stage.batch(), BatchedQuery.with(parameters, batch));
            } catch (HedgerowException e) {
                if (!TRANSIENT.contains(e.failure()) || end.passed(clock)) {
                    throw e;
                }
                clock.sleep(RETRY_PAUSE);
            }
        }
    }

    private void keepFailed(Map<String, @Nullable Object> status) {
        for (List<@Nullable Object> row : batch) {
            keep(row, Collections.nCopies(stage.columns(), null), status);
        }
    }

    private void keep(
            List<@Nullable Object> numbered,
            List<?> columns,
            Map<String, @Nullable Object> status) {
        if (!stage.keepsRows()) {
            return;
        }
        var row = new ArrayList<>(numbered.subList(0, numbered.size() - 1));
        row.addAll(columns);
        if (stage.clause().status() != null) {
            row.add(status);
        }
        budget.step(row.size());
        budget.reserve(ValueSizes.of(row));
        output.add(row);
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
