package dev.hedgerow.simulation.erasure;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Erasure;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.RowSelection;
import dev.hedgerow.graph.SchemaMigrationResult;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.WorkloadStatistics;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * One client drops a property and erases a node, in recorded steps. Another one counts a row up.
 */
final class ErasureClients {
    private static final String SECRET = "secret";
    private static final String WITH =
            "node P { name: String @key  n: I64?  text: String?  mail: String? @unique  note: String? @index }\nedge Knows: P -> P";
    private static final String WITHOUT = WITH.replace("mail: String? @unique", "");
    private static final Key STEP = new Subspace(100, "test").key("step");
    private static final SourceLocation PLACE = new SourceLocation("test", 1);
    private static final List<String> ERASURES = List.of("drop", "node");
    private static final int STEPS = 4;

    /** Versions of a row with it are stored as deltas. */
    private static final String LARGE = "large ".repeat(200);

    private final WorkloadStatistics.Counts counts = new WorkloadStatistics.Counts();

    /** The value of the counter at each acknowledged commit. */
    private final Map<CommitTimestamp, Long> written = new TreeMap<>();

    private Optional<GraphId> id = Optional.empty();
    private long next;
    private boolean isDone;
    private String complaint = "";

    WorkloadStatistics.Counts counts() {
        return counts;
    }

    private static Row person(Map<String, Object> values) {
        return new Row.NodeRow(
                PLACE,
                RowOperation.MERGE,
                "P",
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>(values));
    }

    void begin(Store store, Environment environment) {
        Graph graph =
                new Graphs(store, environment)
                        .create(new CreateGraph("t", "g", WITH, "g.pg", "ann"));
        for (int i = 0; i < 3; i++) {
            Row knows =
                    new Row.EdgeRow(
                            PLACE,
                            RowOperation.UPSERT,
                            "Knows",
                            Optional.empty(),
                            List.of("counter"),
                            List.of(SECRET),
                            Optional.empty(),
                            Map.of());
            List<Row> rows =
                    List.of(
                            person(
                                    Map.of(
                                            "name",
                                            "counter",
                                            "n",
                                            next,
                                            "mail",
                                            SECRET + i,
                                            "text",
                                            LARGE)),
                            person(Map.of("name", SECRET, "note", SECRET + i, "text", LARGE)),
                            knows);
            written.put(
                    graph.write(TRUSTED, WriteRequest.of(Branch.MAIN, rows, "ann"))
                            .orThrow()
                            .commit(),
                    next++);
        }
        id = Optional.of(graph.id());
    }

    boolean hasBegun() {
        return id.isPresent();
    }

    boolean isDone() {
        return isDone;
    }

    void write(Store store, Environment environment, Duration pause) {
        var graphs = new Graphs(store, environment);
        while (!isDone) {
            environment.clock().sleep(pause);
            long value = next++;
            attempt(() -> {
                var request =
                        WriteRequest.of(
                                Branch.MAIN,
                                List.of(person(Map.of("name", "counter", "n", value))),
                                "bob");
                written.put(
                        graphs.open(id.orElseThrow()).write(TRUSTED, request).orThrow().commit(),
                        value);
                counts.acknowledge();
            });
        }
    }

    void erase(Store store, Environment environment, Duration pause) {
        var graphs = new Graphs(store, environment);
        while (!isDone) {
            environment.clock().sleep(pause);
            attempt(() -> step(store, graphs, graphs.open(id.orElseThrow())));
        }
    }

    private void attempt(Runnable work) {
        try {
            work.run();
        } catch (HedgerowException e) {
            complaint = e.toString();
            InvariantViolation.unless(
                    e.failure() != Failure.CORRUPT
                            && (e.failure().kind().ours()
                                    || e.failure() == Failure.TRANSACTION_CONFLICT),
                    "a client failed: %s",
                    e);
            counts.refuse();
        }
    }

    private void step(Store store, Graphs graphs, Graph graph) {
        long step = store.transact(tx -> tx.get(STEP).map(row -> row.tuple().number(0)).orElse(0L));
        isDone = step == (long) STEPS * ERASURES.size();
        if (isDone) {
            return;
        }
        String name = ERASURES.get((int) step / STEPS);
        Erasure erasure = graphs.erasure(graph.id(), name);
        Consumer<Transaction> last = _ -> {};
        switch ((int) step % STEPS) {
            case 0 -> last = tx -> plan(tx, graph, erasure, name);
            case 1 -> {
                var _ = erasure.run("ann", _ -> {}, _ -> {});
            }
            case 2 -> {
                CommitTimestamp upTo = store.versions().settle(_ -> {});
                last = tx -> erasure.finish(tx, "ann", upTo);
            }
            default -> {
                var _ = store.versions().purge(List.of(graph.keys()), _ -> {});
            }
        }
        record(store, step, last);
    }

    /** A step that an earlier process has sent can still commit. */
    private static void record(Store store, long step, Consumer<Transaction> last) {
        store.transact(tx -> {
            if (tx.get(STEP).map(row -> row.tuple().number(0)).orElse(0L) == step) {
                last.accept(tx);
                tx.put(STEP, Tuple.of(step + 1));
            }
            return step;
        });
    }

    private static void plan(Transaction tx, Graph graph, Erasure erasure, String name) {
        if (name.equals("node")) {
            var _ = erasure.plan(tx, RowSelection.of(EntityKey.NodeKey.of("P", SECRET)));
            return;
        }
        Schema without = Schemas.parse("g.pg", WITHOUT);
        var steps =
                graph.planSchema(Branch.MAIN, without, 0).steps().stream()
                        .map(SchemaMigrationResult.Assessment::step)
                        .toList();
        var _ = erasure.plan(tx, Branch.MAIN, steps);
        var _ = graph.changeSchema(TRUSTED, tx, Branch.MAIN, without, Optional.empty(), "ann");
    }

    /** No version has the secret, and every commit still has the rest, however old it is. */
    void check(Store store, Environment environment) {
        Graph graph = new Graphs(store, environment).open(id.orElseThrow());
        for (Store.Version version :
                store.versions().scan(graph.keys(), store.versions().settle(_ -> {}))) {
            String text =
                    version.key()
                            + new String(
                                    version.value().orElse(new byte[0]), StandardCharsets.UTF_8);
            InvariantViolation.unless(!text.contains(SECRET), "%s was not erased", text);
        }
        new TreeMap<>(written)
                .forEach((commit, value) -> {
                    try (GraphView view = graph.view(new ViewAddress.AtCommit(commit))) {
                        Object found =
                                view.node(EntityKey.NodeKey.of("P", "counter"))
                                        .orElseThrow()
                                        .properties()
                                        .get("n");
                        long rows =
                                view.count(view.schema().nodes().getFirst())
                                        + view.count(view.schema().edges().getFirst());
                        InvariantViolation.unless(
                                value.equals(found) && rows == 1,
                                "%s has %s in %d rows, not %d",
                                commit,
                                found,
                                rows,
                                value);
                        counts.recover(1);
                    }
                });
    }

    @Override
    public String toString() {
        return "the erasures have not ended: " + complaint;
    }
}
