package dev.hedgerow.simulation.cells;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.moves.Moves;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.simulationruntime.SimulatedServer;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Stores;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Three cells and the network between them. Cell 0 can be a cluster, which has the faults of {@link
 * ClusterMachine}.
 */
final class SimulatedCells {
    static final int CELLS = 3;

    /** One run of a server. */
    record Run(Store store, Moves moves, Environment environment) {}

    private final SimulatedWorld world;
    private final RandomGenerator random;
    private final Duration tick;
    private final Consumer<Moves.Step> crashes;
    private final List<Map<Integer, Run>> runs =
            List.of(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
    private boolean hasFaults;

    /**
     * @param tick the unit of all delays
     */
    SimulatedCells(SimulatedWorld world, Duration tick, Consumer<Moves.Step> crashes) {
        this.world = world;
        this.tick = tick;
        this.crashes = crashes;
        random = world.random();
    }

    void faults(boolean on) {
        hasFaults = on;
    }

    Duration ticks(int count) {
        return tick.multipliedBy(count);
    }

    Duration upTo(int ticks) {
        return Duration.ofNanos(random.nextLong(ticks(ticks).toNanos()));
    }

    StoreOptions options() {
        return StoreOptions.DEFAULT
                .withRetention(ticks(60))
                .withPace(ticks(random.nextBoolean() ? 15 : 400));
    }

    void startAlone(int cell) {
        SimulatedServer server = world.server("cell-" + cell);
        server.jump(Duration.ofMillis(random.nextInt(3) == 0 ? random.nextInt(-4_000, 4_000) : 0));
        var disk = new MemoryDisk(world.outside().clock());
        disk.latency(upTo(1));
        boot(cell, server, disk);
    }

    private void boot(int cell, SimulatedServer server, MemoryDisk disk) {
        Environment environment = server.environment();
        environment
                .threads()
                .start(
                        "boot",
                        () ->
                                serve(
                                        cell,
                                        0,
                                        Stores.open(disk.attach(), environment, options()),
                                        environment,
                                        step -> {
                                            if (hasFaults
                                                    && random.nextInt(40) == 0
                                                    && runs.get(cell).remove(0) != null) {
                                                crashes.accept(step);
                                                world.outside()
                                                        .threads()
                                                        .start(
                                                                "crash",
                                                                () -> {
                                                                    disk.crash(random);
                                                                    server.crash();
                                                                    world.outside()
                                                                            .clock()
                                                                            .sleep(upTo(100));
                                                                    boot(cell, server, disk);
                                                                });
                                                environment.clock().sleep(Duration.ofDays(1));
                                            }
                                        }));
    }

    void serve(
            int cell,
            int server,
            Store store,
            Environment environment,
            Failpoints<Moves.Step> crash) {
        var settings =
                new Moves.Settings(
                        ticks(300),
                        ticks(80),
                        ticks(150),
                        () -> Long.MAX_VALUE,
                        step -> {
                            crash.reached(step);
                            if (hasFaults && random.nextInt(12) == 0) {
                                environment.clock().sleep(upTo(160));
                            }
                        });
        var moves = new Moves(cell, store, new TestCargo(), this::send, settings, environment);
        runs.get(cell).put(server, new Run(store, moves, environment));
        environment
                .threads()
                .start(
                        "settle",
                        () -> {
                            while (true) {
                                environment.clock().sleep(ticks(20));
                                try {
                                    var _ = moves.settle(true);
                                } catch (HedgerowException _) {
                                    // the cell has no leader
                                }
                            }
                        });
    }

    private byte[] send(int cell, byte[] message) {
        int fault = hasFaults ? random.nextInt(20) : -1;
        if (fault >= 0 && fault < 8) {
            world.outside()
                    .threads()
                    .start(
                            "duplicate",
                            () -> {
                                world.outside().clock().sleep(upTo(fault < 2 ? 10 : 400));
                                var _ = attempt(cell, run -> run.moves().handle(message));
                            });
        }
        if (fault == 7) {
            throw HedgerowException.of(Failure.UNAVAILABLE, "The message is late");
        }
        byte[] answer = call(cell, run -> run.moves().handle(message));
        if (fault == 8) {
            throw HedgerowException.of(Failure.UNAVAILABLE, "The answer is lost");
        }
        return answer;
    }

    /** Runs work on a server of the cell. */
    <T> T call(int cell, Function<Run, T> work) {
        var answer = new CompletableFuture<Supplier<T>>();
        List<Run> servers =
                runs.get(cell).values().stream().filter(SimulatedCells::isAlive).toList();
        if (!servers.isEmpty()) {
            Run run = servers.get(random.nextInt(servers.size()));
            run.environment()
                    .threads()
                    .start(
                            "call",
                            () -> {
                                try {
                                    run.environment().clock().sleep(upTo(2));
                                    T value = work.apply(run);
                                    answer.complete(() -> value);
                                } catch (HedgerowException e) {
                                    answer.complete(() -> {
                                        throw e;
                                    });
                                }
                            });
        }
        world.after(
                ticks(servers.isEmpty() ? 5 : 120),
                () ->
                        answer.complete(() -> {
                            throw HedgerowException.of(Failure.UNAVAILABLE, "No answer");
                        }));
        return answer.join().get();
    }

    <T> Optional<T> attempt(int cell, Function<Run, T> work) {
        try {
            return Optional.of(call(cell, work));
        } catch (HedgerowException _) {
            return Optional.empty();
        }
    }

    /** Tries random cells until one succeeds, like a client whose routes are always stale. */
    <T> T anywhere(Function<Run, T> work) {
        HedgerowException last = null;
        for (int tries = 0; tries < 3_000; tries++) {
            try {
                return call(random.nextInt(CELLS), work);
            } catch (HedgerowException e) {
                last = e;
            }
            world.outside().clock().sleep(upTo(4));
        }
        throw new IllegalStateException("no cell serves the graph", last);
    }

    private static boolean isAlive(Run run) {
        try {
            run.environment().threads().start("probe", () -> {});
            return true;
        } catch (IllegalStateException _) {
            return false;
        }
    }
}
