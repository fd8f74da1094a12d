package dev.hedgerow.simulation.graph;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.Machine;
import dev.hedgerow.simulation.Workload;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Simulated writers and readers of one graph. */
final class GraphWorkload implements Workload {
    private static final Duration JUMP = Duration.ofHours(50);
    private static final Phases PHASES =
            new Phases(5, Duration.ofMillis(40), Duration.ofSeconds(1), 60);

    /**
     * Limits that make all, some or no loads and merges use a bulk load, with small sort buffers.
     */
    private static final List<LoadRequest.Limits> LOADS =
            List.of(loads(-1), loads(-1), loads(300), loads(1_000_000));

    /** The depth of the line of branches with which every fourth run begins. */
    private static final int DEEP = 42;

    private final boolean isDeep;
    private final GraphScenario scenario;
    private final Machine machine;
    private final ClientHistory clientHistory = new ClientHistory();
    private final List<WriterClient> writers = new ArrayList<>();
    private final LoadRequest.Limits loads;
    private Optional<GraphId> graph = Optional.empty();
    private final List<ReaderClient> readers = new ArrayList<>();

    GraphWorkload(SimulatedWorld world, GraphScenario scenario) {
        this.scenario = scenario;
        machine = new Machine(world, scenario.syncLies(), JUMP);
        RandomGenerator random = world.random();
        loads = LOADS.get(random.nextInt(LOADS.size()));
        isDeep = random.nextInt(4) == 0;
        int count = random.nextInt(2, 6);
        for (int writer = 0; writer < count; writer++) {
            writers.add(new WriterClient(writer, clientHistory, world.random()));
        }
        readers.add(new ReaderClient(clientHistory, world.random()));
    }

    private static LoadRequest.Limits loads(long transactionBytes) {
        return new LoadRequest.Limits(
                LoadRequest.Limits.temporary().folder(), transactionBytes, 500, 2);
    }

    @Override
    public Setup setup() {
        return new Setup(machine, PHASES, clientHistory.counts());
    }

    @Override
    public void begin() {
        try (var store = machine.open()) {
            graph =
                    Optional.of(
                            new Graphs(store, machine.server().environment())
                                    .create(
                                            new CreateGraph(
                                                    "tenant",
                                                    "town",
                                                    TestSchema.SCHEMA,
                                                    "town.pg",
                                                    TestSchema.FOUNDER))
                                    .id());
            if (isDeep) {
                growLine(session(store));
            }
        }
    }

    private void growLine(WriterClient.Session session) {
        writers.getFirst().growLine(session, DEEP);
        int depth = 0;
        for (String name = clientHistory.branches().getLast(); !name.equals(Branch.MAIN); depth++) {
            name = session.graph().branch(name).parent().orElseThrow();
        }
        InvariantViolation.unless(depth == DEEP, "the line is only %s deep", depth);
    }

    private WriterClient.Session session(Store store) {
        var environment = machine.server().environment();
        var seen = scenario.around().apply(store);
        return new WriterClient.Session(
                seen, new Graphs(seen, environment, loads).open(graph.orElseThrow()), environment);
    }

    @Override
    public void work(Store store) {
        var session = session(store);
        checkAcknowledged(session);
        for (WriterClient writerClient : writers) {
            session.environment()
                    .threads()
                    .start(writerClient.name(), () -> writerClient.work(session));
        }
        for (ReaderClient readerClient : readers) {
            session.environment().threads().start("reader", () -> readerClient.work(session));
        }
    }

    /** Checks that every acknowledged commit is in the log of its branch. */
    private void checkAcknowledged(WriterClient.Session session) {
        for (var head : clientHistory.observed().heads().entrySet()) {
            if (!clientHistory.branches().contains(head.getKey())) {
                continue;
            }
            CommitTimestamp requested = head.getValue();
            var found = session.graph().log(head.getKey(), Optional.of(requested.next()), 1);
            InvariantViolation.unless(
                    !found.isEmpty() && found.getFirst().id().equals(requested),
                    "%s had the commit %s, and now %s",
                    head.getKey(),
                    requested,
                    found);
            clientHistory.counts().recover(1);
        }
    }

    @Override
    public Settlement settle(Store store) {
        var session = session(store);
        checkAcknowledged(session);
        return new Settlement() {
            @Override
            public boolean isComplete() {
                return writers.stream().allMatch(WriterClient::hasSettled);
            }

            @Override
            public Object open() {
                return writers.stream()
                        .filter(writer -> !writer.hasSettled())
                        .map(WriterClient::complaint)
                        .toList();
            }

            @Override
            public void advance() {
                for (WriterClient writer : writers) {
                    session.environment().threads().start("settle", () -> writer.settle(session));
                }
            }

            @Override
            public void check() {
                GraphWorkload.this.check(session);
            }
        };
    }

    private void check(WriterClient.Session session) {
        session.graph().purgeDeletedBranches();
        clientHistory.branches().forEach(branch -> session.graph().fillIndexes(branch, _ -> {}));
        new GraphCheck(clientHistory, session.graph()).run();
        machine.close();
    }
}
