package dev.hedgerow.simulation;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.simulationruntime.SimulatedServer;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Stores;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A simulated server with a disk and a store over several runs. Its clocks jump, its disk is slow,
 * full or broken, its process is killed, and its power fails.
 */
public final class Machine {
    private final SimulatedServer server;
    private final Clock clock;
    private final RandomGenerator random;
    private final MemoryDisk disk;
    private final Duration jump;
    private final StoreOptions options;
    private @Nullable Store store;

    /**
     * @param syncLies whether the disk reports syncs that did not happen
     * @param jump the maximum jump of its wall clock
     */
    public Machine(SimulatedWorld world, boolean syncLies, Duration jump) {
        this(world, syncLies, jump, StoreOptions.DEFAULT);
    }

    /** A machine with options for its store. */
    public Machine(SimulatedWorld world, boolean syncLies, Duration jump, StoreOptions options) {
        this.jump = jump;
        this.options = options;
        server = world.server("server");
        clock = world.outside().clock();
        random = world.random();
        disk = new MemoryDisk(clock);
        disk.syncLies(syncLies);
    }

    public SimulatedServer server() {
        return server;
    }

    /** Opens the store with the present content of the disk. */
    public Store open() {
        var opened = Stores.open(disk.attach(), server.environment(), options);
        store = opened;
        return opened;
    }

    /**
     * Runs the server for a while with random faults, and ends it in a random way.
     *
     * @param phase the maximum time between two faults
     */
    public void runWithFaults(Duration phase, Consumer<Store> work) {
        store = null;
        disk.latency(Duration.ofNanos(random.nextInt(3) == 0 ? 0 : random.nextLong(4_000_000)));
        server.rate(random.nextDouble(0.8, 1.25));
        server.environment().threads().start("boot", () -> work.accept(open()));
        for (int phases = random.nextInt(1, 5); phases > 0; phases--) {
            clock.sleep(Duration.ofNanos(random.nextLong(phase.toNanos())));
            jump();
            disk.full(random.nextInt(8) == 0);
            disk.low(random.nextInt(8) == 0);
        }
        end(phase);
    }

    /** Runs the server without further faults. */
    public Store runWithoutFaults() {
        server.rate(1);
        return open();
    }

    private void jump() {
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> server.jump(Duration.ofSeconds(random.nextInt(-20, 20)));
            case 3 ->
                    server.jump(Duration.ofNanos(random.nextLong(-jump.toNanos(), jump.toNanos())));
            default -> {}
        }
    }

    private void end(Duration phase) {
        switch (random.nextInt(8)) {
            case 0 -> close();
            case 1 -> disk.full(true);
            case 2 -> disk.failing(true);
            default -> {}
        }
        clock.sleep(
                Duration.ofNanos(random.nextInt(3) == 0 ? random.nextLong(phase.toNanos()) : 0));
        // the process is killed, and in most cases the machine loses power too
        if (random.nextInt(3) > 0) {
            disk.crash(random);
        }
        server.crash();
        disk.full(false);
        disk.low(false);
        disk.failing(false);
    }

    /** Closes the store, if this run of the server has opened it. */
    public void close() {
        var open = store;
        if (open != null) {
            open.close();
        }
    }
}
