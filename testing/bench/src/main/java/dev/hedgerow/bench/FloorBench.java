package dev.hedgerow.bench;

import com.sun.management.ThreadMXBean;
import dev.hedgerow.bench.cluster.CompilerTime;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Compares Cypher writes with their floor: a second store gets the same keys and values in the same
 * commits, without a graph. The times are those of the best round, without the JIT compiler.
 */
final class FloorBench implements Benchmark {
    private static final int ITEMS = 5_000;
    private static final int ROUNDS = 5;
    private static final String SCHEMA =
            "open\nnode Item { id: Any? @index }\nnode Text { id: Any? @index }\n";
    private static final String CREATE =
            "UNWIND $ids AS id CREATE (:Item {id: id, name: 'item ' + id, count: 0}),"
                    + " (:Text {id: id, count: 0, vector: [i IN range(1, 384) | rand()]})";

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private record Workload(String name, String label, int rows, int commits) {}

    @Override
    public String name() {
        return "floor";
    }

    @Override
    public void run(Path folder, Report report) {
        var store = new CountingStore(Stores.open(folder.resolve("store"), Environment.system()));
        try (var server = new EmbeddedServer(store, folder);
                var floor = Stores.open(folder.resolve("floor"), Environment.system())) {
            Graph graph =
                    server.create(new CreateGraph("default", "items", SCHEMA, "items.pg", "bench"));
            for (long first = 0; first < ITEMS; first += 500) {
                server.write(
                        graph,
                        CREATE,
                        Map.of("ids", LongStream.range(first, first + 500).boxed().toList()));
            }
            commitsAfter(store, CommitTimestamp.ZERO).forEach(commit -> replay(floor, commit));
            var random = new Random(1);
            for (Workload each :
                    List.of(
                            new Workload("one row", "Item", 1, 2_000),
                            new Workload("500 rows", "Item", 500, 50),
                            new Workload("200 rows with a vector", "Text", 200, 30))) {
                String cypher =
                        "UNWIND $ids AS id MATCH (n:%s {id: id}) SET n.count = n.count + 1"
                                .formatted(each.label());
                Runnable statement =
                        () ->
                                server.write(
                                        graph,
                                        cypher,
                                        Map.of(
                                                "ids",
                                                random.longs(0, ITEMS)
                                                        .distinct()
                                                        .limit(each.rows())
                                                        .boxed()
                                                        .toList()));
                compare(each, statement, store, floor, report);
            }
        }
    }

    private static void compare(
            Workload workload,
            Runnable statement,
            CountingStore store,
            Store floor,
            Report report) {
        var statements = new ArrayList<Cost>();
        var floors = new ArrayList<Cost>();
        List<List<Store.Version>> commits = List.of();
        for (int round = 0; round < ROUNDS; round++) {
            CommitTimestamp before = store.lastCommitted();
            statements.add(Cost.of(workload.commits(), statement));
            commits = commitsAfter(store, before);
            var next = commits.iterator();
            floors.add(Cost.of(commits.size(), () -> replay(floor, next.next())));
        }
        Cost ours = Collections.min(statements, Comparator.comparingDouble(Cost::micros));
        Cost least = Collections.min(floors, Comparator.comparingDouble(Cost::micros));
        report.line(
                "%s: %,.0f µs of CPU for a statement, %,.0f µs for its floor (%.1fx); of these in the sequencer %,.0f and %,.0f µs",
                workload.name(),
                ours.micros(),
                least.micros(),
                ours.micros() / least.micros(),
                ours.sequencer(),
                least.sequencer());
        List<Store.Version> written = commits.getLast();
        double rows = workload.rows();
        report.line(
                "  for each row: %.2f keys, %,.0f bytes, %.2f reads of the store, %,.0f bytes allocated (floor: %,.0f)",
                written.size() / rows,
                written.stream()
                                .mapToInt(each ->
                                        each.key().bytes().length
                                                + each.value().map(value -> value.length).orElse(0))
                                .sum()
                        / rows,
                store.readsOf(statement) / rows,
                ours.allocated() / rows,
                least.allocated() / rows);
    }

    private static List<List<Store.Version>> commitsAfter(Store store, CommitTimestamp after) {
        var commits = new TreeMap<CommitTimestamp, List<Store.Version>>();
        for (Store.Version version : store.versions().scan(KeyRange.ALL, store.lastCommitted())) {
            if (version.commit().isAfter(after)) {
                commits.computeIfAbsent(version.commit(), _ -> new ArrayList<>()).add(version);
            }
        }
        return List.copyOf(commits.values());
    }

    private static void replay(Store floor, List<Store.Version> commit) {
        floor.transact(tx -> {
            commit.forEach(each ->
                    each.value()
                            .ifPresentOrElse(
                                    value -> tx.put(each.key(), value),
                                    () -> tx.delete(each.key())));
            return true;
        });
    }

    /** What one commit costs the whole process, on average. */
    private record Cost(double micros, double sequencer, double allocated) {
        static Cost of(int commits, Runnable commit) {
            long pid = ProcessHandle.current().pid();
            var compilers = CompilerTime.of(pid);
            long process = Memory.processorNanos();
            long sequencer = sequencerNanos();
            long allocated = THREADS.getTotalThreadAllocatedBytes();
            for (int i = 0; i < commits; i++) {
                commit.run();
            }
            long nanos =
                    Memory.processorNanos() - process - CompilerTime.of(pid).nanosSince(compilers);
            return new Cost(
                    nanos / 1e3 / commits,
                    (sequencerNanos() - sequencer) / 1e3 / commits,
                    (double) (THREADS.getTotalThreadAllocatedBytes() - allocated) / commits);
        }

        private static long sequencerNanos() {
            return Arrays.stream(THREADS.dumpAllThreads(false, false, 0))
                    .filter(thread -> thread.getThreadName().startsWith("store-sequencer"))
                    .mapToLong(thread -> THREADS.getThreadCpuTime(thread.getThreadId()))
                    .sum();
        }
    }
}
