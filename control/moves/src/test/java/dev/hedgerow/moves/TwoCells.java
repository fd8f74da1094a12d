package dev.hedgerow.moves;

import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.simulationruntime.SimulatedServer;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.ForwardingStore;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Transfers;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Two cells in a simulation, on one power supply. A graph is a set of names, and its state is one
 * number. At first the source owns {@link #GRAPH}, with the row "first".
 */
final class TwoCells {
    static final String GRAPH = "shop";
    private static final Subspace SPACE = new Subspace(1003, "graphs");

    final Cell source;
    final Cell destination;

    /** Every message goes through this, which can lose, repeat or keep it. */
    CellCalls network = this::deliver;

    Failpoints<Moves.Step> failpoints = Failpoints.none();

    /** Whether the operator has removed the source as lost. */
    boolean isSourceRemoved;

    private final SimulatedWorld world;
    private final SimulatedServer machine;

    private TwoCells(SimulatedWorld world) {
        this.world = world;
        machine = world.server("cells");
        source = new Cell(0);
        destination = new Cell(1);
        source.create(GRAPH);
    }

    /** Runs a test under several thread schedules. */
    static void play(Consumer<TwoCells> test) {
        for (long seed : Seeds.range(Scale.of(20))) {
            var world = new SimulatedWorld(seed);
            world.play(() -> test.accept(new TwoCells(world)));
        }
    }

    static KeyRange scope(String graph) {
        return KeyRange.prefix(SPACE, Tuple.of("rows", graph));
    }

    static Key row(String graph, String name) {
        return SPACE.key("rows", graph, name);
    }

    private static Key stateKey(String graph) {
        return SPACE.key("state", graph);
    }

    byte[] deliver(int cell, byte[] message) {
        return (cell == source.number ? source : destination).moves.handle(message);
    }

    /** Runs an action the first time that a step is reached. */
    void at(Moves.Step step, Runnable action) {
        failpoints =
                reached -> {
                    if (reached == step) {
                        failpoints = Failpoints.none();
                        action.run();
                    }
                };
    }

    /** Stops all threads of both cells, also the calling one. They restart a moment later. */
    void losePower() {
        var _ =
                world.outside()
                        .threads()
                        .start(
                                "power",
                                () -> {
                                    machine.crash();
                                    for (Cell cell : List.of(source, destination)) {
                                        cell.disk.crash(world.random());
                                        cell.boot();
                                    }
                                });
        machine.environment().clock().sleep(Duration.ofDays(1));
    }

    /** Delays the calling thread. */
    void stall(Duration time) {
        machine.environment().clock().sleep(time);
    }

    /** Lets simulated time pass. Both cells settle their moves every ten seconds of it. */
    void pass(Duration time) {
        for (long second = 0; second < time.toSeconds(); second += 10) {
            // not at a multiple of a lease or deadline, when a failpoint could be restarting them
            world.outside().clock().sleep(Duration.ofMillis(10_001));
            var _ = source.moves.settle(true);
            var _ = destination.moves.settle(true);
        }
    }

    /** Moves {@link #GRAPH} to the destination. The source's copy is still retained afterwards. */
    MoveStatus move() {
        return move(source, 1, GRAPH);
    }

    MoveStatus move(Cell from, long epoch, String... graphs) {
        // on a thread of the machine, as a request would be
        var _ =
                machine.environment()
                        .threads()
                        .start(
                                "request",
                                () ->
                                        from.moves.start(
                                                from.number,
                                                List.of(graphs),
                                                epoch,
                                                1 - from.number));
        pass(Duration.ofMinutes(2));
        return from.moves.status(from.number, graphs[0], epoch);
    }

    /** A store with its moves, and the layers above them. */
    final class Cell implements Cargo {
        final int number;
        final List<String> evicted = new ArrayList<>();
        Store store;
        Moves moves;
        long freeBytes = Long.MAX_VALUE;
        Duration clockAhead = Duration.ZERO;
        boolean isBusy;
        boolean isBackedUp = true;
        boolean rejectsGraphs;

        private final MemoryDisk disk = new MemoryDisk(world.outside().clock());

        private Cell(int number) {
            this.number = number;
            boot();
        }

        private void boot() {
            store =
                    new ForwardingStore(Stores.open(disk.attach(), machine.environment())) {
                        @Override
                        public Instant time() {
                            return super.time().plus(clockAhead);
                        }
                    };
            var settings =
                    new Moves.Settings(
                            Duration.ofMinutes(1),
                            Duration.ofSeconds(5),
                            Duration.ofMinutes(3),
                            () -> freeBytes,
                            step -> failpoints.reached(step));
            CellCalls calls =
                    new CellCalls() {
                        @Override
                        public byte[] call(int cell, byte[] message) {
                            return cell == number
                                    ? deliver(cell, message)
                                    : network.call(cell, message);
                        }

                        @Override
                        public boolean isRemoved(int cell) {
                            return isSourceRemoved && cell == source.number;
                        }
                    };
            moves = new Moves(number, store, this, calls, settings, machine.environment());
        }

        CommitTimestamp commit(Consumer<Transaction> work) {
            var _ =
                    store.transact(tx -> {
                        work.accept(tx);
                        return true;
                    });
            return store.lastCommitted();
        }

        void create(String graph) {
            commit(tx -> {
                Store.Scope.create(tx, scope(graph));
                install(tx, graph, Tuple.of(0));
            });
            write(graph, "first");
        }

        CommitTimestamp write(String graph, String name) {
            return commit(tx -> tx.put(row(graph, name), Tuple.of()));
        }

        List<String> rows(String graph) {
            return store.transact(tx -> {
                var names = new ArrayList<String>();
                tx.stream(scope(graph)).forEach(row -> names.add(row.key().tuple().string(2)));
                return names;
            });
        }

        boolean owns(String graph) {
            return store.transact(tx -> exists(tx, graph));
        }

        /** What the disk has of a graph, whether or not anyone can read it. */
        Iterable<Store.Version> versions(String graph) {
            return store.versions().scan(scope(graph), CommitTimestamp.MAX);
        }

        @Override
        public Transfers.Extent extent(String graph) {
            return new Transfers.Extent(scope(graph), List.of(), List.of());
        }

        @Override
        public boolean exists(Reader reader, String graph) {
            return reader.get(stateKey(graph)).isPresent();
        }

        @Override
        public boolean isBusy(Reader reader, String graph) {
            return isBusy;
        }

        @Override
        public Tuple state(Reader reader, String graph) {
            return reader.get(stateKey(graph)).orElseThrow().tuple();
        }

        @Override
        public Tuple accept(Reader reader, String graph, Tuple state) {
            if (rejectsGraphs) {
                throw HedgerowException.of(Failure.FORBIDDEN, "This cell takes no graphs");
            }
            return state;
        }

        @Override
        public void install(Transaction tx, String graph, Tuple accepted) {
            tx.put(stateKey(graph), accepted);
        }

        @Override
        public void release(Transaction tx, String graph, int cell) {
            tx.delete(stateKey(graph));
        }

        @Override
        public void retain(Transaction tx, String graph, Tuple accepted, int source) {}

        @Override
        public void evict(String graph) {
            evicted.add(graph);
        }

        @Override
        public boolean mayDrop(Custody row) {
            return isBackedUp;
        }
    }
}
