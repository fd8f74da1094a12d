package dev.hedgerow.cypher.apoc;

import static dev.hedgerow.cypher.function.Arguments.text;

import dev.hedgerow.cypher.Counters;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.ast.Keywords;
import dev.hedgerow.cypher.function.Arguments;
import dev.hedgerow.cypher.function.UnicodeConversions;
import dev.hedgerow.cypher.procedure.BatchRunner;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.procedure.DetachedValues;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.procedure.Rules;
import dev.hedgerow.cypher.value.MapValue;
import dev.hedgerow.cypher.value.Properties;
import dev.hedgerow.cypher.value.Reservation;
import dev.hedgerow.kernel.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@code apoc.periodic}, and {@code apoc.refactor.rename} on top of it. An instance is one run of
 * {@code iterate}.
 */
final class Periodic {
    static final String COLUMNS =
            " YIELD batches: INTEGER, total: INTEGER, timeTaken: INTEGER, committedOperations: INTEGER, failedOperations: INTEGER, failedBatches: INTEGER, retries: INTEGER, errorMessages: MAP, batch: MAP, operations: MAP";

    private static final long BATCH_ROWS = 10_000;
    private static final long RETRIES_MAX = 100;
    private static final int MESSAGES_MAX = 100;
    private static final Pattern UNWINDS = Pattern.compile("(?i)\\s*+UNWIND\\s++\\$_batch\\b");

    private final BatchRunner batching;
    private final Clock clock;
    private final long begun;
    private final Map<String, @Nullable Object> parameters;
    private final long size;
    private final long retriesMax;
    private final long failedMax;
    private final Mode mode;
    private final Reservation memory;
    private final List<Map<String, @Nullable Object>> rows = new ArrayList<>();
    private final Map<String, Long> errors = new LinkedHashMap<>();
    private final MapValue failedRows = new MapValue();
    private Counters counters = Counters.NONE;
    private long batches;
    private long failedBatches;
    private long total;
    private long failed;
    private long retries;

    /** How the action gets its rows. */
    private enum Mode {
        /** As variables. */
        BATCH,
        /** As the list {@code $_batch}. */
        BATCH_SINGLE,
        /** One at a time, as parameters and variables. */
        SINGLE
    }

    /**
     * @param values the parameters of both queries
     */
    Periodic(Call.Options options, Map<String, @Nullable Object> values) {
        Call call = options.call();
        this.batching = BatchRunner.of(call.execution());
        this.clock = call.execution().context().clock();
        this.begun = clock.nanos();
        this.parameters = detached(call, values);
        this.size = options.get(Long.class, "batchSize", BATCH_ROWS);
        this.retriesMax = options.get(Long.class, "retries", 0L);
        this.failedMax = options.get(Long.class, "failedParams", -1L);
        this.memory = new Reservation(batching.budget());
        String name =
                options.get(
                        String.class,
                        "batchMode",
                        options.get(Boolean.class, "iterateList", true) ? "BATCH" : "SINGLE");
        this.mode = Arguments.keyword(Mode.class, "batchMode", Keywords.upper(name));
        // like IN CONCURRENT TRANSACTIONS, these allow batches to overlap, and do not require it
        var _ = options.get(Boolean.class, "parallel", false);
        if (size < 1
                || options.get(Long.class, "concurrency", 1L) < 1
                || retriesMax > RETRIES_MAX) {
            throw call.failure(
                    "'batchSize' and 'concurrency' must be positive, and 'retries' at most %d."
                            .formatted(RETRIES_MAX));
        }
    }

    static List<Procedure> all() {
        return List.of(
                Procedure.of(
                        "apoc.periodic.iterate(cypherIterate: STRING, cypherAction: STRING, config: MAP)"
                                + COLUMNS
                                + ", wasTerminated: BOOLEAN, failedParams: MAP, updateStatistics: MAP",
                        "Runs an action for the rows of a query that only reads, as `IN TRANSACTIONS … ON ERROR CONTINUE` does. Options: `batchSize`, `batchMode`, `iterateList`, `params`, `retries`, `failedParams`, `parallel`, `concurrency`.",
                        Procedure.Mode.BATCHES,
                        Periodic::iterate),
                Procedure.of(
                        "apoc.periodic.commit(statement: STRING, params?: MAP) YIELD updates: INTEGER, executions: INTEGER, runtime: INTEGER, batches: INTEGER, failedBatches: INTEGER, batchErrors: MAP, failedCommits: INTEGER, commitErrors: MAP, wasTerminated: BOOLEAN",
                        "Commits a statement with a `LIMIT` again and again, until it returns 0 or fails.",
                        Procedure.Mode.BATCHES,
                        Periodic::repeat));
    }

    private static Map<String, @Nullable Object> detached(
            Call call, Map<String, @Nullable Object> values) {
        return Properties.all(
                Objects.requireNonNull(DetachedValues.detached(values, call.budget())));
    }

    private static void iterate(Call call) {
        Call.Options options =
                call.options(
                        2,
                        "batchSize",
                        "batchMode",
                        "iterateList",
                        "params",
                        "retries",
                        "failedParams",
                        "parallel",
                        "concurrency");
        var run = new Periodic(options, Properties.all(options.get(Map.class, "params", Map.of())));
        List<Object> columns = run.run(call, call.get(String.class, 0), call.get(String.class, 1));
        Counters sum = run.counters;
        var statistics =
                new TreeMap<>(
                        Map.of(
                                "nodesCreated",
                                sum.nodesCreated(),
                                "nodesDeleted",
                                sum.nodesDeleted(),
                                "relationshipsCreated",
                                sum.relationshipsCreated(),
                                "relationshipsDeleted",
                                sum.relationshipsDeleted(),
                                "propertiesSet",
                                sum.propertiesSet(),
                                "labelsAdded",
                                sum.labelsAdded(),
                                "labelsRemoved",
                                sum.labelsRemoved()));
        call.emit(
                Stream.concat(
                                columns.stream(),
                                Stream.of(
                                        false,
                                        DetachedValues.attached(run.failedRows, call),
                                        statistics))
                        .toArray());
    }

    /** Returns the values of {@link #COLUMNS}. */
    List<Object> run(Call call, String source, String action) {
        var _ =
                call.offCpu(() -> {
                    batching.read(
                            source,
                            parameters,
                            row -> {
                                memory.reserve(ValueSizes.of(row));
                                rows.add(row);
                                if (rows.size() == size) {
                                    commit(action);
                                }
                            });
                    if (!rows.isEmpty()) {
                        commit(action);
                    }
                    return true;
                });
        return List.of(
                batches,
                total,
                Duration.ofNanos(clock.nanos() - begun).toSeconds(),
                total - failed,
                failed,
                failedBatches,
                retries,
                errors,
                outcomes(batches, failedBatches),
                outcomes(total, failed));
    }

    private Map<String, Object> outcomes(long all, long failures) {
        return new TreeMap<>(
                Map.of(
                        "total",
                        all,
                        "committed",
                        all - failures,
                        "failed",
                        failures,
                        "errors",
                        errors));
    }

    private void commit(String action) {
        var values = new HashMap<String, @Nullable Object>(parameters);
        values.put("_batch", List.copyOf(rows));
        values.put("_count", total);
        String text = withRows(action, values);
        BatchRunner.Result result = batching.commit(text, values);
        for (long attempt = 0;
                attempt < retriesMax && result instanceof BatchRunner.Result.Failed;
                attempt++) {
            retries++;
            result = batching.commit(text, values);
        }
        switch (result) {
            case BatchRunner.Result.Committed committed ->
                    counters = counters.plus(committed.counters());
            case BatchRunner.Result.Failed(String message) -> fail(message);
        }
        batches++;
        total += rows.size();
        rows.clear();
        memory.clear();
    }

    private String withRows(String action, Map<String, @Nullable Object> values) {
        if (mode == Mode.SINGLE) {
            values.put("_action", action);
            values.put("_params", parameters);
            return "UNWIND range(0, size($_batch) - 1) AS i CALL apoc.cypher.doIt($_action, apoc.map.mergeList([$_params, $_batch[i], {_count: $_count + i}])) YIELD value FINISH";
        }
        return mode == Mode.BATCH_SINGLE || UNWINDS.matcher(action).lookingAt()
                ? action
                : rows.getFirst().keySet().stream()
                                .map(Rules::quoted)
                                .map(name -> "_batch." + name + " AS " + name)
                                .collect(
                                        Collectors.joining(
                                                ", ", "UNWIND $_batch AS _batch WITH ", "\n"))
                        + action;
    }

    private void fail(String message) {
        failedBatches++;
        failed += rows.size();
        errors.merge(
                errors.size() < MESSAGES_MAX || errors.containsKey(message)
                        ? message
                        : "Other errors",
                1L,
                Long::sum);
        if (failedMax >= 0) {
            List<?> kept =
                    List.copyOf(rows.subList(0, (int) Math.min(rows.size() - 1L, failedMax) + 1));
            batching.budget().reserve(ValueSizes.of(kept));
            failedRows.put(Long.toString(batches), kept, batching.budget());
        }
    }

    private static void repeat(Call call) {
        String statement = call.get(String.class, 0);
        if (!UnicodeConversions.lower(statement, call.budget()).contains("limit")) {
            throw call.failure(
                    "The statement must contain a `limit`. Add a LIMIT clause to set the size of each batch.");
        }
        BatchRunner batching = BatchRunner.of(call.execution());
        Clock clock = call.execution().context().clock();
        long begun = clock.nanos();
        var values = new HashMap<String, @Nullable Object>(detached(call, call.map(1)));
        long updates = 0;
        for (long executions = 0; ; executions++) {
            values.put("_count", executions);
            values.put("_total", updates);
            BatchRunner.Result result = call.offCpu(() -> batching.commit(statement, values));
            long more =
                    result instanceof BatchRunner.Result.Committed committed
                            ? committed.rows().stream()
                                    .flatMap(row -> row.values().stream().limit(1))
                                    .mapToLong(each ->
                                            each instanceof Number number ? number.longValue() : 0)
                                    .sum()
                            : 0;
            if (more <= 0) {
                Map<String, Long> errors =
                        result instanceof BatchRunner.Result.Failed(String message)
                                ? Map.of(message, 1L)
                                : Map.of();
                call.emit(
                        updates,
                        executions,
                        Duration.ofNanos(clock.nanos() - begun).toSeconds(),
                        executions + 1,
                        (long) errors.size(),
                        errors,
                        0L,
                        Map.of(),
                        false);
                return;
            }
            updates += more;
        }
    }
}
