package dev.hedgerow.fleet;

import dev.hedgerow.fleet.decide.FleetFailpoints;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.testsupport.TestStores;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/** A fleet with a store on a simulated disk and volumes in a real folder. */
final class TestFleet implements AutoCloseable {
    static final String SMALL = "small";
    static final String LARGE = "large";

    final ShiftedClock clock = new ShiftedClock();
    final Environment environment;
    final Ids ids;
    private final Path root;
    private final MemoryDisk disk;
    Store store;
    LocalVolumes volumes;
    Fleet fleet;

    TestFleet(Path root) {
        this.root = root;
        Environment system = Environment.system();
        this.environment = new Environment(clock, system.threads(), system.random());
        this.ids = new Ids(environment);
        this.disk = new MemoryDisk(clock);
        this.store = TestStores.open(disk, environment);
        this.volumes = new LocalVolumes(root);
        this.fleet = fleet(FleetFailpoints.none());
    }

    Fleet fleet(FleetFailpoints fleetFailpoints) {
        return new Fleet(store, environment, volumes, fleetFailpoints);
    }

    /** Simulates the end of the process. Another one opens the same files. */
    void crash(long seed) {
        volumes.close();
        disk.crash(new Random(seed));
        store.close();
        store = TestStores.open(disk, environment);
        volumes = new LocalVolumes(root);
        fleet = fleet(FleetFailpoints.none());
    }

    Instance join(InstanceId id) {
        return fleet.ready(fleet.registerInstance(id, spec("127.0.0.1:7420"), ids.body()));
    }

    Instance join() {
        return join(ids.instance());
    }

    static InstanceSpec spec(String address) {
        return new InstanceSpec(
                address, "here", "local", new Capacity(1000, 1L << 40, 1L << 30), Map.of());
    }

    static VolumeSpec in(String tier) {
        return new VolumeSpec("here", tier, LocalVolumes.NAME);
    }

    VolumeId register(String tier) {
        return fleet.registerVolume(ids.volume(), in(tier)).id();
    }

    VolumeId attached(String tier, Instance node) {
        return fleet.attach(register(tier), node).id();
    }

    @Override
    public void close() {
        fleet.close();
        store.close();
    }

    /** The clock of the machine, which a test can advance. */
    static final class ShiftedClock implements Clock {
        private final Clock clock = Environment.system().clock();
        private Duration shift = Duration.ZERO;

        void passes(Duration time) {
            shift = shift.plus(time);
        }

        @Override
        public Instant instant() {
            return clock.instant().plus(shift);
        }

        @Override
        public long nanos() {
            return clock.nanos() + shift.toNanos();
        }

        @Override
        public void sleep(Duration duration) {
            clock.sleep(duration);
        }

        @Override
        public boolean await(Lock lock, Condition condition, Duration max) {
            return clock.await(lock, condition, max);
        }
    }

    /** The exception of a failpoint that ends a procedure. */
    static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1;

        Killed(Enum<?> step) {
            super("killed at " + step);
        }
    }
}
