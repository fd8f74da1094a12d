package dev.hedgerow.query;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Span;
import dev.hedgerow.kernel.Tracer;
import dev.hedgerow.query.slow.Durations;
import dev.hedgerow.query.slow.QueryText;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Statistics of the queries that this server has run since its start, by their text without values.
 * This class also writes the query log and the span of each query. Neither contains literals or
 * parameters, which can be sensitive.
 *
 * <p>The number of texts is limited: a new text evicts the text with the lowest total time.
 */
public final class SlowQueryLog {
    private static final System.Logger LOG = System.getLogger(SlowQueryLog.class.getName());
    private static final int LOGGED_MAX = 1_000;
    private static final int TEXTS_MAX = 500;

    /** Longer queries are grouped by this prefix, and have no plan in the statistics. */
    private static final int TEXT_MAX = 4_000;

    private final Clock clock;
    private final Tracer tracer;
    private final Duration threshold;
    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private final Map<Key, Totals> texts = new LinkedHashMap<>();

    /**
     * One rank for each text. Totals only grow, so a stale rank is corrected at the queue's head.
     */
    @GuardedBy("lock")
    private final Queue<Rank> fastest =
            new PriorityQueue<>(Comparator.comparingDouble(Rank::total));

    private record Key(String tenant, GraphId graph, String text) {}

    /**
     * @param total of the text when it was ranked
     */
    private record Rank(Key key, Totals totals, double total) {}

    /** Guarded by {@link SlowQueryLog#lock}. */
    private static final class Totals {
        private final Durations durations = new Durations();
        private long failures;
        private long bytesMax;
        private Instant last = Instant.EPOCH;
        private @Nullable PreparedQuery plan;
    }

    /**
     * The statistics of the queries with the same text.
     *
     * @param cypher the text without values
     * @param failures how many ended without a result, for example at their deadline
     * @param median the median duration in milliseconds
     * @param slowest the 99th percentile in milliseconds
     * @param total the sum of all durations in milliseconds
     * @param bytesMax the highest working memory of any execution
     * @param last when the latest execution ended
     * @param plan steps with their details, without values; empty for very long queries
     */
    public record SlowQuery(
            GraphId graph,
            String cypher,
            long count,
            long failures,
            double median,
            double slowest,
            double total,
            long bytesMax,
            Instant last,
            List<PlanStep> plan) {
        public SlowQuery {
            plan = List.copyOf(plan);
        }
    }

    /** Drops the texts of a graph, which can have names that its users have typed. */
    void forget(GraphId graph) {
        lock.lock();
        try {
            texts.keySet().removeIf(key -> key.graph().equals(graph));
            fastest.removeIf(rank -> rank.key().graph().equals(graph));
        } finally {
            lock.unlock();
        }
    }

    /** A step of a plan; steps of subqueries are indented. */
    public record PlanStep(String step, String details) {}

    /** The measure by which a list is sorted, in descending order. */
    public enum Order {
        TOTAL,
        SLOWEST,
        COUNT,
        MEMORY
    }

    SlowQueryLog(Environment environment, Duration threshold) {
        this.clock = environment.clock();
        this.tracer = environment.tracer();
        this.threshold = threshold;
    }

    /** Measures one query from its request to its end. */
    final class Entry {
        private final Graph graph;
        private final QueryRequest request;
        private final long begun = clock.nanos();
        private long rows = -1;
        private long bytes;
        private boolean isCommand;
        private @Nullable CommitTimestamp commit;
        private PlanCache.@Nullable Prepared plan;

        private Entry(Graph graph, QueryRequest request) {
            this.graph = graph;
            this.request = request;
        }

        void planned(PlanCache.Prepared prepared) {
            plan = prepared;
        }

        Optional<PlanCache.Prepared> plan() {
            return Optional.ofNullable(plan);
        }

        void reads(CommitTimestamp snapshot) {
            commit = snapshot;
        }

        void used(long peak) {
            bytes = Math.max(bytes, peak);
        }

        /** Records the number of result rows. Without this call, the query counts as failed. */
        void ended(long number) {
            rows = number;
        }

        void ended(QueryAnswer answer) {
            rows = answer.rows().size();
            commit = answer.commit();
            isCommand = answer.command().isPresent();
        }

        /** Runs the query in its span, and records its end. */
        <T> T measure(Supplier<T> work) {
            Span span = tracer.current().child(Tracer.Kind.INTERNAL, "query");
            return span.around(() -> {
                // The sink of a stream throws exceptions of its own when its client stops reading.
                String outcome = "aborted";
                try {
                    T result = work.get();
                    outcome = "ok";
                    return result;
                } catch (HedgerowException e) {
                    outcome = e.failure().code();
                    throw e;
                } finally {
                    describe(span);
                    end(outcome);
                }
            });
        }

        /** Records the end of a query that has failed before {@link #measure}. */
        void failed(Failure failure) {
            end(failure.code());
        }

        private void end(String outcome) {
            long nanos = clock.nanos() - begun;
            // The statistics omit queries that failed before they had a plan.
            if (plan != null) {
                add(this, plan, nanos);
            }
            // The caller executes a command, so its outcome is not known here.
            if (!isCommand && nanos >= threshold.toNanos() && LOG.isLoggable(Level.INFO)) {
                LOG.log(Level.INFO, "query {0}", fields(outcome, nanos));
            }
        }

        private void describe(Span span) {
            if (span.isRecorded()) {
                span.set("db.namespace", graph.entry().name());
                span.set("hedgerow.tenant", graph.entry().tenant());
                text().ifPresent(text -> span.set("db.query.text", text));
                if (commit != null) {
                    span.set("hedgerow.commit", commit.toString());
                }
                if (rows >= 0) {
                    span.set("db.response.returned_rows", rows);
                }
            }
        }

        private Map<String, Object> fields(String outcome, long nanos) {
            var fields = new LinkedHashMap<String, Object>();
            fields.put("outcome", outcome);
            fields.put("ms", Math.round(nanos / 1e3) / 1e3);
            if (rows >= 0) {
                fields.put("rows", rows);
            }
            fields.put("tenant", graph.entry().tenant());
            fields.put("graph", graph.entry().name());
            if (commit != null) {
                fields.put("commit", commit.toString());
            }
            fields.put("actor", request.dbms().user());
            tracer.current().traceId().ifPresent(id -> fields.put("trace", id));
            text().ifPresent(text -> fields.put("text", text));
            return fields;
        }

        /** Returns the text only if it was planned: after a stray quote, values look like names. */
        private Optional<String> text() {
            if (plan == null) {
                return Optional.empty();
            }
            String text = request.text().strip();
            return Optional.of(
                    text.length() <= LOGGED_MAX
                            ? QueryText.withoutValues(text)
                            : QueryText.withoutValues(text.substring(0, LOGGED_MAX)) + "…");
        }
    }

    Entry begin(Graph graph, QueryRequest request) {
        return new Entry(graph, request);
    }

    private void add(Entry entry, PlanCache.Prepared plan, long nanos) {
        String text = entry.request.text().strip();
        boolean isLong = text.length() > TEXT_MAX;
        String shown =
                plan.usage()
                        .shown(() ->
                                QueryText.withoutValues(
                                        isLong ? text.substring(0, TEXT_MAX) : text));
        var key = new Key(entry.graph.entry().tenant(), entry.graph.id(), shown);
        Instant now = clock.instant();
        lock.lock();
        try {
            Totals totals = texts.get(key);
            if (totals == null) {
                if (texts.size() >= TEXTS_MAX) {
                    removeFastest();
                }
                totals = new Totals();
                texts.put(key, totals);
                fastest.add(new Rank(key, totals, 0));
            }
            totals.durations.add(nanos);
            totals.failures += entry.rows < 0 ? 1 : 0;
            totals.bytesMax = Math.max(totals.bytesMax, entry.bytes);
            totals.last = now;
            totals.plan = isLong ? null : plan.query();
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private void removeFastest() {
        Rank first = fastest.remove();
        while (first.total() < first.totals().durations.total()) {
            fastest.add(new Rank(first.key(), first.totals(), first.totals().durations.total()));
            first = fastest.remove();
        }
        texts.remove(first.key());
    }

    /** The queries of a tenant. */
    public List<SlowQuery> list(String tenant, Order order) {
        lock.lock();
        try {
            return texts.entrySet().stream()
                    .filter(each -> each.getKey().tenant().equals(tenant))
                    .map(each -> view(each.getKey(), each.getValue()))
                    .sorted(comparator(order).reversed())
                    .toList();
        } finally {
            lock.unlock();
        }
    }

    private static Comparator<SlowQuery> comparator(Order order) {
        return switch (order) {
            case TOTAL -> Comparator.comparingDouble(SlowQuery::total);
            case SLOWEST -> Comparator.comparingDouble(SlowQuery::slowest);
            case COUNT -> Comparator.comparingLong(SlowQuery::count);
            case MEMORY -> Comparator.comparingLong(SlowQuery::bytesMax);
        };
    }

    private static SlowQuery view(Key key, Totals totals) {
        List<PlanStep> steps =
                totals.plan == null
                        ? List.of()
                        : totals.plan.plan().stream().map(SlowQueryLog::step).toList();
        return new SlowQuery(
                key.graph(),
                key.text(),
                totals.durations.count(),
                totals.failures,
                totals.durations.quantile(0.5),
                totals.durations.quantile(0.99),
                totals.durations.total(),
                totals.bytesMax,
                totals.last,
                steps);
    }

    private static PlanStep step(List<@Nullable Object> row) {
        return new PlanStep(
                String.valueOf(row.get(0)), QueryText.withoutValues(String.valueOf(row.get(1))));
    }
}
