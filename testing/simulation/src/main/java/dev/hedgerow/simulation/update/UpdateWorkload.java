package dev.hedgerow.simulation.update;

import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.query.Queries;
import dev.hedgerow.simulation.FirstQueries;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.Machine;
import dev.hedgerow.simulation.Workload;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Clients that change one graph with Cypher statements. */
final class UpdateWorkload implements Workload {
    static final String FOUNDER = "founder";

    private static final Duration JUMP = Duration.ofMinutes(5);
    private static final Phases PHASES =
            new Phases(5, Duration.ofMillis(40), Duration.ofSeconds(1), 60);
    private static final long GRAPH_BYTES = 16L << 20;
    static final CreateGraph GRAPH =
            new CreateGraph("tenant", "counters", Statement.SCHEMA, "test.pg", FOUNDER);

    static {
        FirstQueries.run(
                Statement.SCHEMA,
                Stream.concat(
                                Stream.of(Statement.Kind.values())
                                        .map(kind ->
                                                new Statement(
                                                                kind,
                                                                List.of(Statement.Kind.values())
                                                                        .indexOf(kind),
                                                                1,
                                                                2,
                                                                3)
                                                        .request()),
                                Stream.of(TransactionClient.CONTENT))
                        .toList());
    }

    private final UpdateScenario scenario;
    private final Machine machine;
    private final UpdateHistory history = new UpdateHistory();
    private final List<UpdateClient> clients = new ArrayList<>();
    private final LoadRequest.Limits loads;
    private Optional<GraphId> graph = Optional.empty();

    UpdateWorkload(SimulatedWorld world, UpdateScenario scenario) {
        this.scenario = scenario;
        machine = new Machine(world, scenario.syncLies(), JUMP);
        // in some runs every statement is too large for one transaction, and uses a bulk load
        int transactionBytes = world.random().nextInt(4) == 0 ? -1 : 1_000_000;
        loads =
                new LoadRequest.Limits(
                        LoadRequest.Limits.temporary().folder(), transactionBytes, 500, 2);
        int count = world.random().nextInt(2, 5);
        for (int client = 0; client < count; client++) {
            clients.add(new UpdateClient(history, world.random()));
        }
    }

    static Queries queries(Store store, Graphs graphs, Environment environment) {
        return new Queries(
                store,
                graphs,
                new Operations(store, environment),
                new Queries.Settings(
                        GRAPH_BYTES, Optional.empty(), GRAPH_BYTES, 2, Duration.ofDays(1)),
                environment);
    }

    @Override
    public Setup setup() {
        return new Setup(machine, PHASES, history.counts());
    }

    @Override
    public void begin() {
        try (var store = machine.open()) {
            graph =
                    Optional.of(
                            new Graphs(store, machine.server().environment()).create(GRAPH).id());
        }
    }

    private UpdateClient.Session session(Store store) {
        var environment = machine.server().environment();
        var seen = scenario.around().apply(store);
        var graphs = new Graphs(seen, environment, loads);
        return new UpdateClient.Session(
                seen,
                graphs.open(graph.orElseThrow()),
                queries(seen, graphs, environment),
                environment);
    }

    @Override
    public void work(Store store) {
        var session = session(store);
        checkNewest(session);
        clients.forEach(client ->
                session.environment().threads().start("client", () -> client.work(session)));
    }

    private void checkNewest(UpdateClient.Session session) {
        CommitTimestamp newest = history.newest();
        CommitTimestamp head = session.graph().head("main");
        InvariantViolation.unless(
                !newest.isAfter(head), "%s was acknowledged, and the head is %s", newest, head);
        history.counts().recover(1);
    }

    @Override
    public Settlement settle(Store store) {
        var session = session(store);
        checkNewest(session);
        return new Settlement() {
            @Override
            public boolean isComplete() {
                return clients.stream().allMatch(UpdateClient::hasSettled);
            }

            @Override
            public Object open() {
                return clients.stream()
                        .filter(client -> !client.hasSettled())
                        .map(UpdateClient::complaint)
                        .toList();
            }

            @Override
            public void advance() {
                for (UpdateClient client : clients) {
                    session.environment().threads().start("settle", () -> client.settle(session));
                }
            }

            @Override
            public void check() {
                new UpdateCheck(session.graph(), history).run();
                machine.close();
            }
        };
    }
}
