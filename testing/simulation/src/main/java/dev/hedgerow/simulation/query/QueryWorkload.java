package dev.hedgerow.simulation.query;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;

import dev.hedgerow.files.Row;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.query.Queries;
import dev.hedgerow.query.Release;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.Machine;
import dev.hedgerow.simulation.Workload;
import dev.hedgerow.simulation.disk.FileDisk;
import dev.hedgerow.simulation.disk.Mount;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/** Simulated payments between accounts, queries and releases of one graph. */
final class QueryWorkload implements Workload {
    private static final Duration JUMP = Duration.ofMinutes(5);
    private static final Phases PHASES =
            new Phases(5, Duration.ofMillis(60), Duration.ofSeconds(1), 1);
    private static final long GRAPH_BYTES = 16L << 20;

    /** Less than the graph needs, so that its values are in files. */
    private static final long FILES_BYTES = 1_000;

    private static final StoreOptions OPTIONS =
            StoreOptions.DEFAULT
                    .withRetention(Duration.ofMillis(15))
                    .withPace(Duration.ofMillis(2));

    private final QueryScenario scenario;
    private final Machine machine;
    private Optional<GraphId> id = Optional.empty();
    private final History history = new History();

    /** The disk for graphs in files, which loses what was not synced. */
    private final Optional<Mount> files;

    private final List<PaymentClient> payers = new ArrayList<>();
    private final List<QueryClient> readers = new ArrayList<>();
    private final List<ReleaseClient> releasers = new ArrayList<>();

    QueryWorkload(SimulatedWorld world, QueryScenario scenario) {
        this.scenario = scenario;
        machine = new Machine(world, scenario.syncLies(), JUMP, OPTIONS);
        files =
                world.random().nextBoolean()
                        ? Optional.of(
                                new FileDisk(machine.server().environment().clock(), world.random())
                                        .mount())
                        : Optional.empty();
        for (int client = 0; client < 2; client++) {
            payers.add(new PaymentClient(history, world.random()));
            readers.add(new QueryClient(history, world.random()));
            releasers.add(new ReleaseClient("releaser-" + client, history, world.random()));
        }
    }

    @Override
    public Setup setup() {
        return new Setup(machine, PHASES, history.counts());
    }

    @Override
    public void begin() {
        try (var store = machine.open()) {
            Graph graph =
                    new Graphs(store, machine.server().environment())
                            .create(
                                    new CreateGraph(
                                            "tenant",
                                            "bank",
                                            Accounts.SCHEMA,
                                            "bank.pg",
                                            "founder"));
            store.transact(tx -> {
                Store.Scope.find(tx, graph.keys())
                        .orElseThrow()
                        .retain(tx, Optional.of(OPTIONS.retention()));
                return graph;
            });
            var rows = new ArrayList<Row>();
            for (long number = 0; number < Accounts.COUNT; number++) {
                rows.add(Accounts.account(number, Accounts.EACH));
            }
            history.committed(
                    graph.write(TRUSTED, WriteRequest.of("main", rows, "founder"))
                            .orThrow()
                            .commit());
            id = Optional.of(graph.id());
        }
    }

    private Session session(Store store) {
        files.ifPresent(Mount::crash);
        var environment = machine.server().environment();
        var seen = scenario.around().apply(store);
        var graphs = new Graphs(seen, environment);
        var queries =
                new Queries(
                        seen,
                        graphs,
                        new Operations(seen, environment),
                        new Queries.Settings(
                                files.isPresent() ? FILES_BYTES : GRAPH_BYTES,
                                files.map(Mount::root),
                                GRAPH_BYTES,
                                2,
                                Duration.ofDays(1)),
                        environment);
        return new Session(seen, graphs.open(id.orElseThrow()), queries, environment);
    }

    /** Reads the release after a crash. An interrupted change has happened or not. */
    private void know(Session session) {
        var found = session.queries().releases().find(session.graph(), Branch.MAIN);
        var commit = found.map(Release::commit);
        if (!history.changing()) {
            InvariantViolation.unless(
                    commit.equals(history.release()),
                    "the release was %s, and after a crash it is %s",
                    history.release(),
                    commit);
        }
        history.released(commit);
    }

    @Override
    public void work(Store store) {
        Session session = session(store);
        know(session);
        var turn = new ReentrantLock();
        var threads = session.environment().threads();
        payers.forEach(payer -> threads.start("payer", () -> payer.work(session, turn)));
        readers.forEach(reader -> threads.start("reader", () -> reader.work(session)));
        releasers.forEach(releaser -> threads.start("releaser", () -> releaser.work(session)));
    }

    /** Payments and releases have no open requests: the last run only checks. */
    @Override
    public Settlement settle(Store store) {
        Session session = session(store);
        know(session);
        return new Settlement() {
            @Override
            public boolean isComplete() {
                return true;
            }

            @Override
            public Object open() {
                return List.of();
            }

            @Override
            public void check() {
                readers.forEach(reader -> reader.ask(session));
                machine.close();
            }
        };
    }
}
