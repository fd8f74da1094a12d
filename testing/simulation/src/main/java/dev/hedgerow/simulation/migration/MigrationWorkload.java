package dev.hedgerow.simulation.migration;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.SchemaMigrationResult;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.Machine;
import dev.hedgerow.simulation.Workload;
import dev.hedgerow.simulation.WorkloadStatistics;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * One client changes the schema again and again, and continues its change after a crash. The others
 * raise the unique numbers of a ring of items, so every state shows whether a value was lost.
 */
final class MigrationWorkload implements Workload {
    private static final String MAIN = Branch.MAIN;
    private static final int ITEMS = 24;
    private static final int WRITERS = 2;
    private static final Phases PHASES =
            new Phases(6, Duration.ofMillis(60), Duration.ofSeconds(1), 60);
    private static final SourceLocation PLACE = new SourceLocation("play", 1);

    private final Machine machine;
    private final RandomGenerator random;
    private final WorkloadStatistics.Counts counts = new WorkloadStatistics.Counts();
    private final LoadRequest.Limits loads;

    /** For each item the newest number that was acknowledged, and the newest that was sent. */
    private final long[] acknowledged = LongStream.range(0, ITEMS).toArray();

    private final long[] sent = acknowledged.clone();

    private Optional<GraphId> graph = Optional.empty();
    private Shape wanted = new Shape(false, false, true);
    private boolean isChanging;

    /** What the schema has. */
    private record Shape(boolean textKey, boolean textValue, boolean note) {
        String text() {
            return "node Item { id: %s @key  n: %s @unique  %s } edge Next: Item -> Item @card(1..1)"
                    .formatted(
                            textKey ? "String" : "I64",
                            textValue ? "String" : "I64",
                            note ? "note: String? @index" : "");
        }
    }

    MigrationWorkload(SimulatedWorld world) {
        machine = new Machine(world, false, Duration.ofMinutes(5));
        random = world.random();
        // pages of a few rows; in some runs, every load is a bulk load
        loads =
                new LoadRequest.Limits(
                        LoadRequest.Limits.temporary().folder(),
                        random.nextInt(3) == 0 ? -1 : 1_000_000,
                        60,
                        2);
    }

    @Override
    public Setup setup() {
        return new Setup(machine, PHASES, counts);
    }

    @Override
    public void begin() {
        try (var store = machine.open()) {
            Graph created =
                    new Graphs(store, machine.server().environment())
                            .create(
                                    new Graphs.CreateGraph(
                                            "tenant", "ring", wanted.text(), "ring.pg", "founder"));
            var rows = new ArrayList<Row>();
            for (long item = 0; item < ITEMS; item++) {
                rows.add(item(item, item));
                rows.add(
                        new Row.EdgeRow(
                                PLACE,
                                RowOperation.UPSERT,
                                "Next",
                                Optional.empty(),
                                List.of(item),
                                List.of((item + 1) % ITEMS),
                                Optional.empty(),
                                Map.of()));
            }
            var _ = created.write(TRUSTED, WriteRequest.of(MAIN, rows, "founder")).orThrow();
            graph = Optional.of(created.id());
        }
    }

    /** Text fits both types of a property. */
    private static Row item(long id, long number) {
        return new Row.NodeRow(
                PLACE,
                RowOperation.UPSERT,
                "Item",
                Optional.empty(),
                Optional.empty(),
                Map.of("id", Long.toString(id), "n", Long.toString(number)));
    }

    private Graph open(Store store) {
        return new Graphs(store, machine.server().environment(), loads).open(graph.orElseThrow());
    }

    @Override
    public void work(Store store) {
        Graph ring = open(store);
        check(ring);
        repeat("migrator", () -> migrate(store, ring));
        repeat("reader", () -> check(ring));
        for (int writer = 0; writer < WRITERS; writer++) {
            int own = writer;
            repeat("writer", () -> write(ring, own + WRITERS * random.nextInt(ITEMS / WRITERS)));
        }
    }

    private void repeat(String name, Runnable request) {
        Environment environment = machine.server().environment();
        environment
                .threads()
                .start(
                        name,
                        () -> {
                            while (true) {
                                environment
                                        .clock()
                                        .sleep(Duration.ofNanos(random.nextLong(3_000_000)));
                                attempt(request);
                            }
                        });
    }

    private void attempt(Runnable request) {
        try {
            request.run();
        } catch (HedgerowException e) {
            boolean allowed =
                    e.failure() == Failure.LOCKED
                            || e.failure() == Failure.TRANSACTION_CONFLICT
                            || e.failure().kind().ours();
            InvariantViolation.unless(
                    allowed && e.failure() != Failure.CORRUPT, "a request failed: %s", e);
            counts.refuse();
        }
    }

    private void write(Graph ring, int item) {
        long number = sent[item] + ITEMS;
        sent[item] = number;
        List<Row> rows = List.of(item(item, number));
        WriteOutcome outcome =
                random.nextBoolean()
                        ? ring.write(TRUSTED, WriteRequest.of(MAIN, rows, "writer"))
                        : ring.load(
                                TRUSTED,
                                LoadRequest.of(
                                        MAIN, List.of(RowSource.of("play", rows)), "writer"));
        var _ = outcome.orThrow();
        acknowledged[item] = number;
        counts.acknowledge();
    }

    private void migrate(Store store, Graph ring) {
        if (!isChanging) {
            int step = random.nextInt(6);
            wanted =
                    new Shape(
                            wanted.textKey() ^ step == 0,
                            wanted.textValue() ^ step > 1,
                            wanted.note() ^ step == 1);
            isChanging = true;
        }
        Schema schema = Schemas.parse("ring.pg", wanted.text());
        SchemaMigrationResult change =
                store.transact(tx ->
                        ring.changeSchema(TRUSTED, tx, MAIN, schema, Optional.empty(), "migrator"));
        ring.completeSchema(TRUSTED, MAIN, change.version(), "migrator", (_, _) -> {});
        ring.dropIndexEntries(MAIN, change.dropped());
        var _ = ring.fillIndexes(MAIN, _ -> {});
        isChanging = false;
        counts.replay();
    }

    /**
     * Every item has a number of its schema's type, and none that is older than an acknowledged
     * one.
     */
    private void check(Graph ring) {
        long[] least = acknowledged.clone();
        try (GraphView view = ring.view(ViewAddress.MAIN)) {
            NodeType type = view.schema().node("Item").orElseThrow();
            boolean isText = type.property("n").orElseThrow().type() == ValueType.Scalar.STRING;
            int items = 0;
            for (Node node : view.nodes(type)) {
                int item = Integer.parseInt(node.key().getFirst().toString());
                Object value = node.properties().get("n");
                InvariantViolation.unless(
                        isText ? value instanceof String : value instanceof Long,
                        "%s has %s",
                        node.entity(),
                        String.valueOf(value));
                long number = Long.parseLong(String.valueOf(value));
                InvariantViolation.unless(
                        number % ITEMS == item && number >= least[item] && number <= sent[item],
                        "%s has %d, and had %d",
                        node.entity(),
                        number,
                        least[item]);
                Edge next =
                        view.outgoing(node.entity(), view.schema().edges().getFirst())
                                .iterator()
                                .next();
                InvariantViolation.unless(
                        next.to()
                                .getFirst()
                                .toString()
                                .equals(Integer.toString((item + 1) % ITEMS)),
                        "the ring has %s",
                        next.entity());
                items++;
            }
            InvariantViolation.unless(
                    items == ITEMS && view.count(type) == ITEMS, "there are %d items", items);
        }
        counts.recover(1);
    }

    @Override
    public Settlement settle(Store store) {
        Graph ring = open(store);
        return new Settlement() {
            private boolean isBegun;

            @Override
            public boolean isComplete() {
                return !isChanging;
            }

            @Override
            public Object open() {
                return wanted;
            }

            @Override
            public void advance() {
                if (isChanging && !isBegun) {
                    isBegun = true;
                    machine.server()
                            .environment()
                            .threads()
                            .start(
                                    "settle",
                                    () -> {
                                        while (isChanging) {
                                            attempt(() -> migrate(store, ring));
                                        }
                                    });
                }
            }

            @Override
            public void check() {
                MigrationWorkload.this.check(ring);
                checkEnd(ring);
                machine.close();
            }
        };
    }

    /** Each change is one commit, and the unique rule knows every value. */
    private void checkEnd(Graph ring) {
        InvariantViolation.unless(
                ring.planSchema(MAIN, Schemas.parse("ring.pg", wanted.text()), 0).steps().isEmpty(),
                "the schema is not %s",
                wanted);
        List<Integer> versions =
                ring.log(MAIN, Optional.empty(), Integer.MAX_VALUE).reversed().stream()
                        .filter(commit -> commit.actor().equals("migrator"))
                        .map(Commit::schemaVersion)
                        .toList();
        InvariantViolation.unless(
                versions.equals(
                        IntStream.rangeClosed(2, ring.schema(MAIN).version()).boxed().toList()),
                "the changes are %s",
                versions);
        try (GraphView view = ring.view(ViewAddress.MAIN)) {
            for (Node node : view.nodes(view.schema().node("Item").orElseThrow())) {
                long other = (Long.parseLong(node.key().getFirst().toString()) + 1) % ITEMS;
                var thief =
                        List.of(
                                item(
                                        other,
                                        Long.parseLong(
                                                String.valueOf(node.properties().get("n")))));
                InvariantViolation.unless(
                        ring.write(TRUSTED, WriteRequest.of(MAIN, thief, "thief"))
                                instanceof WriteOutcome.Rejected,
                        "the number of %s is not unique",
                        node.entity());
            }
        }
    }
}
