package dev.hedgerow.core.usage;

import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.UsageCounters.Totals;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The stored usage of the graphs of one cell. */
public record UsageLog(Store store) {
    private static final Subspace SERVICE = new Subspace(20, "service");
    private static final KeyRange ALL = KeyRange.below(SERVICE, Tuple.of("usage"));
    static final Key SAMPLED = SERVICE.key("usage-sampled");
    static final int KEPT_DAYS = 400;

    /** The rows in one transaction. */
    static final int BATCH = 500;

    private static final int RECENT_DAYS = 7;

    /** One graph on one day. */
    record Row(String day, String tenant, GraphId graph, Totals totals, long bytes) {
        static Row decode(Reader.Entry entry) {
            Tuple key = entry.key().tuple();
            Tuple value = entry.tuple();
            return new Row(
                    key.string(1),
                    key.string(2),
                    new GraphId(key.string(3)),
                    new Totals(value.number(0), value.number(1), value.number(2)),
                    value.number(3));
        }

        double executionMs() {
            return Math.round(totals.nanos() / 1e3) / 1e3;
        }
    }

    LocalDate today() {
        return LocalDate.ofInstant(store.time(), ZoneOffset.UTC);
    }

    /** Adds counts to the row of today, and replaces its size. */
    void add(Transaction tx, CatalogEntry graph, Totals more, long bytes) {
        Key key = SERVICE.key("usage", today().toString(), graph.tenant(), graph.id().value());
        Totals sum = tx.get(key).map(entry -> Row.decode(entry).totals().plus(more)).orElse(more);
        tx.put(key, Tuple.of(sum.requests(), sum.nanos(), sum.rows(), bytes));
    }

    /**
     * The rows of a day, by tenant and graph.
     *
     * @param tenant empty for all
     * @param from a day, a tenant and a graph before which nothing is read; or no elements
     */
    static Stream<Row> rows(
            Reader reader, LocalDate day, Optional<String> tenant, List<String> from) {
        Tuple ofDay = Tuple.of("usage", day.toString());
        KeyRange range =
                KeyRange.below(SERVICE, tenant.map(name -> ofDay.with(name)).orElse(ofDay));
        Key first = Key.of(SERVICE, Tuple.of("usage").with(Tuple.ofAll(from)));
        return StreamSupport.stream(
                        reader.stream(range.contains(first) ? range.startingAt(first) : range)
                                .spliterator(),
                        false)
                .map(Row::decode);
    }

    /** The execution time of a tenant's graphs in the last seven days, including today. */
    public Map<GraphId, Double> recentExecutionMs(String tenant) {
        LocalDate end = today().plusDays(1);
        try (var now = store.snapshot()) {
            return end.minusDays(RECENT_DAYS)
                    .datesUntil(end)
                    .flatMap(day -> rows(now, day, Optional.of(tenant), List.of()))
                    .collect(Collectors.toMap(Row::graph, Row::executionMs, Double::sum));
        }
    }

    /** Deletes the days that are no longer kept. */
    void expire() {
        String oldest =
                LocalDate.ofInstant(store.expiryTime(), ZoneOffset.UTC)
                        .minusDays(KEPT_DAYS)
                        .toString();
        int deleted;
        do {
            deleted =
                    store.transact(tx -> {
                        List<Reader.Entry> expired =
                                tx.snapshot().scan(ALL, BATCH, Reader.Direction.ASCENDING).stream()
                                        .filter(entry ->
                                                Row.decode(entry).day().compareTo(oldest) < 0)
                                        .toList();
                        expired.forEach(entry -> tx.delete(entry.key()));
                        return expired.size();
                    });
        } while (deleted == BATCH);
    }
}
