package dev.hedgerow.simulation.operations;

import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.OperationsRunner;
import dev.hedgerow.simulation.Machine;
import dev.hedgerow.simulation.Workload;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Clients that start and cancel operations, and the workers that run them. */
final class OperationsWorkload implements Workload {
    private static final Duration JUMP = Duration.ofMinutes(10);
    private static final Phases PHASES =
            new Phases(6, Duration.ofSeconds(10), Duration.ofSeconds(10), 720);

    private final OperationsScenario scenario;
    private final Machine machine;
    private final RandomGenerator random;
    private final ClientHistory clientHistory = new ClientHistory();
    private final List<OperationsClient> clients = new ArrayList<>();
    private final List<InstanceId> instances = new ArrayList<>();
    private int lives;

    OperationsWorkload(SimulatedWorld world, OperationsScenario scenario) {
        this.scenario = scenario;
        machine = new Machine(world, scenario.syncLies(), JUMP);
        random = world.random();
        for (int client = 0; client < 3; client++) {
            clients.add(new OperationsClient(client, clientHistory, world.random()));
        }
        var ids = new Ids(machine.server().environment());
        instances.add(ids.instance());
        instances.add(ids.instance());
    }

    @Override
    public Setup setup() {
        return new Setup(machine, PHASES, clientHistory.counts());
    }

    private OperationsClient.Session session(Store store) {
        var environment = machine.server().environment();
        var seen = scenario.around().apply(store);
        var operations = new Operations(seen, environment);
        return new OperationsClient.Session(
                seen,
                operations,
                environment,
                new TestOperation(clientHistory, operations, environment));
    }

    private void run(OperationsClient.Session session, InstanceId instance) {
        new OperationsRunner(
                        session.operations(),
                        List.of(session.craft()),
                        random.nextInt(1, 4),
                        Failpoints.none())
                .start(instance, lives);
    }

    /** The second instance runs only some of the time. The first one takes its operations over. */
    @Override
    public void work(Store store) {
        lives++;
        clientHistory.empty();
        var session = session(store);
        new FinalStateChecker(clientHistory, session).checkAcknowledged();
        run(session, instances.getFirst());
        if (random.nextBoolean()) {
            run(session, instances.getLast());
        }
        for (OperationsClient operationsClient : clients) {
            session.environment().threads().start("client", () -> operationsClient.work(session));
        }
    }

    @Override
    public Settlement settle(Store store) {
        lives++;
        clientHistory.empty();
        var session = session(store);
        var account = new FinalStateChecker(clientHistory, session);
        account.checkAcknowledged();
        run(session, instances.getFirst());
        return new Settlement() {
            @Override
            public boolean isComplete() {
                return clients.stream().allMatch(OperationsClient::hasSettled)
                        && account.open().isEmpty();
            }

            @Override
            public Object open() {
                return account.open();
            }

            @Override
            public void advance() {
                for (OperationsClient client : clients) {
                    session.environment().threads().start("settle", () -> client.settle(session));
                }
            }

            @Override
            public void check() {
                account.check();
            }
        };
    }
}
