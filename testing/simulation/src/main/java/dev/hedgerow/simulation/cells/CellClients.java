package dev.hedgerow.simulation.cells;

import static dev.hedgerow.simulation.cells.TestCargo.GRAPH;
import static dev.hedgerow.simulation.cells.TestCargo.SCOPE;
import static dev.hedgerow.simulation.cells.TestCargo.SPACE;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.WorkloadStatistics;
import dev.hedgerow.simulation.cells.SimulatedCells.Run;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import dev.hedgerow.store.Tuple;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** Writers and readers of the moving graph, and what they have seen. */
final class CellClients {
    private static final Key COUNTER = SPACE.key(GRAPH, "counter");

    private record Write(Key key, Optional<Long> value) {}

    private record View(CommitTimestamp at, Map<Key, Long> rows) {}

    private final SimulatedCells cells;
    private final RandomGenerator random;
    private final WorkloadStatistics.Counts counts;
    private final Instant born;
    private final boolean keepsAll;
    private final NavigableMap<CommitTimestamp, Write> commits = new TreeMap<>();
    private final List<View> views = new ArrayList<>();
    private final List<CommitTimestamp> protections = new ArrayList<>();
    private CommitTimestamp newest = CommitTimestamp.ZERO;
    private long requests;
    private long setting;

    CellClients(SimulatedWorld world, SimulatedCells cells, WorkloadStatistics.Counts counts) {
        this.cells = cells;
        this.counts = counts;
        random = world.random();
        born = world.outside().clock().instant().minusSeconds(3_600);
        keepsAll = random.nextInt(3) == 0;
    }

    boolean create(Transaction tx) {
        if (tx.get(TestCargo.OWNED).isEmpty()) {
            new Store.Scope(
                            SCOPE,
                            keepsAll ? Optional.empty() : Optional.of(cells.ticks(20)),
                            CommitTimestamp.ZERO)
                    .adopt(tx, Map.of());
            tx.put(TestCargo.OWNED, Tuple.of(0));
        }
        return true;
    }

    void write() {
        long id = ++requests;
        int kind = random.nextInt(10);
        int row = random.nextInt(4);
        var write =
                new Write(
                        kind == 0
                                ? SPACE.key(GRAPH, "loaded", id)
                                : kind < 3 ? SPACE.key("notes", row) : SPACE.key(GRAPH, "row", row),
                        kind > 0 && random.nextInt(3) == 0 ? Optional.empty() : Optional.of(id));
        CommitTimestamp before = newest;
        Optional<CommitTimestamp> fork =
                kind == 9 && !views.isEmpty()
                        ? Optional.of(views.getLast().at())
                        : Optional.empty();
        Store.Outcome<Boolean> outcome =
                cells.anywhere(run ->
                        kind == 0
                                ? load(run, id, write)
                                : commit(
                                        run,
                                        id,
                                        tx -> {
                                            write.value()
                                                    .ifPresentOrElse(
                                                            value ->
                                                                    tx.put(
                                                                            write.key(),
                                                                            bytes(value)),
                                                            () -> tx.delete(write.key()));
                                            return fork.filter(at -> protect(tx, id, at))
                                                    .isPresent();
                                        }));
        InvariantViolation.unless(
                outcome.stamp().isAfter(before),
                "a timestamp goes back: %s after %s",
                outcome.stamp(),
                before);
        newest = newest.max(outcome.stamp());
        commits.put(outcome.stamp(), write);
        counts.acknowledge();
        if (outcome instanceof Store.Outcome.Committed<Boolean>(Boolean isProtected, _)
                && isProtected) {
            protections.add(fork.orElseThrow());
        }
        if (random.nextInt(3) == 0) {
            InvariantViolation.unless(
                    cells.anywhere(run -> commit(run, id, _ -> false))
                            .stamp()
                            .equals(outcome.stamp()),
                    "request %d was applied twice",
                    id);
            counts.replay();
        }
    }

    private static boolean protect(Transaction tx, long id, CommitTimestamp at) {
        try {
            tx.protect(SPACE.key(GRAPH, "fork", id), SCOPE, at);
            return true;
        } catch (HedgerowException _) {
            return false;
        }
    }

    private Store.Outcome<Boolean> load(Run run, long id, Write write) {
        var _ = run.store().transact(TestCargo::owned);
        try (BulkLoad load = run.store().bulkLoad(List.of(KeyRange.single(write.key())))) {
            load.put(write.key(), bytes(id));
            load.finish();
            return commit(
                    run,
                    id,
                    tx -> {
                        tx.publish(load);
                        return false;
                    });
        }
    }

    /** Like the commit of a graph, it does not validate the catalog. */
    private Store.Outcome<Boolean> commit(Run run, long id, Function<Transaction, Boolean> change) {
        return run.store()
                .transact(
                        TransactionOptions.DEFAULT.withToken(
                                new TransactionOptions.Token(COUNTER, "request " + id, born)),
                        tx -> {
                            var _ = TestCargo.owned(tx.snapshot());
                            run.environment().clock().sleep(cells.upTo(10));
                            tx.add(COUNTER, 1);
                            return change.apply(tx);
                        });
    }

    private static byte[] bytes(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }

    /** Changes the state outside of the extent. */
    void configure() {
        long next = setting + 1;
        long before =
                cells.anywhere(run ->
                        run.store()
                                .transact(tx -> {
                                    long old = TestCargo.owned(tx).number(0);
                                    tx.put(TestCargo.OWNED, Tuple.of(Math.max(old, next)));
                                    return old;
                                }));
        InvariantViolation.unless(before >= setting, "setting %d is lost", setting);
        setting = next;
    }

    void read() {
        long acknowledged = commits.size();
        View view =
                cells.anywhere(run -> {
                    try (var now = run.store().snapshot()) {
                        var _ = TestCargo.owned(now);
                        run.environment().clock().sleep(cells.upTo(2));
                        return new View(now.stamp(), rows(now, SCOPE));
                    }
                });
        InvariantViolation.unless(
                view.rows().getOrDefault(COUNTER, 0L) >= acknowledged,
                "a read lacks some of %d writes: %s",
                acknowledged,
                view);
        newest = newest.max(view.at());
        views.add(view);
        readPast(views.get(random.nextInt(views.size())).at());
    }

    private void readPast(CommitTimestamp at) {
        Optional<View> found =
                cells.anywhere(run -> {
                    var _ = run.store().transact(TestCargo::owned);
                    try (var then = run.store().snapshot(SCOPE, at)) {
                        return Optional.of(new View(at, rows(then, SCOPE)));
                    } catch (HedgerowException e) {
                        if (e.failure() != Failure.HISTORY_GONE) {
                            throw e;
                        }
                        return Optional.empty();
                    }
                });
        InvariantViolation.unless(
                found.isPresent() || !(keepsAll || protections.contains(at)),
                "retained history is gone: %s",
                at);
        found.ifPresent(view -> views.addFirst(view));
    }

    private static Map<Key, Long> rows(Reader reader, KeyRange keys) {
        var rows = new TreeMap<Key, Long>();
        reader.stream(keys).forEach(row -> rows.put(row.key(), Transaction.counter(row)));
        return rows;
    }

    /** Compares every read with a replay of the acknowledged commits. */
    void check() {
        read();
        configure();
        protections.forEach(this::readPast);
        views.forEach(view -> compare(view, SCOPE));
        compare(
                cells.anywhere(run ->
                        run.store()
                                .transact(tx -> {
                                    var _ = TestCargo.owned(tx);
                                    return new View(tx.stamp(), rows(tx, TestCargo.NOTES));
                                })),
                TestCargo.NOTES);
    }

    private void compare(View view, KeyRange keys) {
        var expected = new TreeMap<Key, Long>();
        for (Write write : commits.headMap(view.at(), true).values()) {
            expected.merge(COUNTER, 1L, Long::sum);
            write.value()
                    .ifPresentOrElse(
                            value -> expected.put(write.key(), value),
                            () -> expected.remove(write.key()));
        }
        expected.keySet().removeIf(key -> !keys.contains(key));
        InvariantViolation.unless(
                expected.equals(view.rows()), "wrong rows: %s instead of %s", view, expected);
    }
}
