package dev.hedgerow.simulation.update;

import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.query.Queries;
import dev.hedgerow.simulation.Machine;
import dev.hedgerow.simulation.Workload;
import dev.hedgerow.simulation.WorkloadStatistics;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Clients that run transactions of several statements on one graph. */
final class TransactionWorkload implements Workload {
    private static final Phases PHASES =
            new Phases(4, Duration.ofMillis(60), Duration.ofSeconds(1), 60);

    private final Machine machine;
    private final RandomGenerator random;
    private final WorkloadStatistics.Counts counts = new WorkloadStatistics.Counts();
    private final List<TransactionClient.Run> runs = new ArrayList<>();
    private final LoadRequest.Limits loads;
    private final int clients;
    private final boolean hasSecondServer;
    private Optional<GraphId> graph = Optional.empty();

    TransactionWorkload(SimulatedWorld world) {
        machine = new Machine(world, false, Duration.ofMinutes(5));
        random = world.random();
        // in some runs every commit is too large for one transaction, and uses a bulk load
        loads =
                new LoadRequest.Limits(
                        LoadRequest.Limits.temporary().folder(),
                        random.nextInt(6) == 0 ? -1 : 1_000_000,
                        500,
                        2);
        clients = random.nextInt(2, 6);
        hasSecondServer = random.nextBoolean();
    }

    @Override
    public Setup setup() {
        return new Setup(machine, PHASES, counts);
    }

    @Override
    public void begin() {
        try (var store = machine.open()) {
            graph =
                    Optional.of(
                            new Graphs(store, machine.server().environment())
                                    .create(UpdateWorkload.GRAPH)
                                    .id());
        }
    }

    @Override
    public void work(Store store) {
        Environment environment = machine.server().environment();
        var graphs = new Graphs(store, environment, loads);
        Queries first = UpdateWorkload.queries(store, graphs, environment);
        Queries second =
                hasSecondServer ? UpdateWorkload.queries(store, graphs, environment) : first;
        for (int i = 0; i < clients; i++) {
            var session =
                    new UpdateClient.Session(
                            store,
                            graphs.open(graph.orElseThrow()),
                            i == 0 ? second : first,
                            environment);
            var client = new TransactionClient(session, runs, counts, random, hasSecondServer);
            environment.threads().start("client", client::work);
        }
    }

    @Override
    public Settlement settle(Store store) {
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
                new TransactionCheck(
                                new Graphs(store, machine.server().environment())
                                        .open(graph.orElseThrow()),
                                runs)
                        .run();
                machine.close();
            }
        };
    }
}
