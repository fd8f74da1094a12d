package dev.hedgerow.fleet;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.testsupport.TestStores;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/** A fleet with a store on a simulated disk. */
final class TestFleet implements AutoCloseable {
    static final VolumeSpace SPACE = new VolumeSpace(1000, 500);

    final ShiftedClock clock = new ShiftedClock();
    final Environment environment;
    final Ids ids;
    private final MemoryDisk disk = new MemoryDisk(clock);
    Store store;
    Fleet fleet;

    TestFleet() {
        Environment system = Environment.system();
        this.environment = new Environment(clock, system.threads(), system.random());
        this.ids = new Ids(environment);
        this.store = TestStores.open(disk, environment);
        this.fleet = new Fleet(store, environment);
    }

    /** Simulates the end of the process. Another one opens the same store. */
    void crash(long seed) {
        disk.crash(new Random(seed));
        store.close();
        store = TestStores.open(disk, environment);
        fleet = new Fleet(store, environment);
    }

    /** Each instance has a volume whose id has the same body. */
    static VolumeId volumeOf(InstanceId id) {
        return new VolumeId(id.value().replace("in_", "vo_"));
    }

    Instance register(InstanceId id, InstanceSpec spec, String incarnation) {
        return fleet.join(id, spec, incarnation, new VolumeClaim(volumeOf(id), 0, false, SPACE));
    }

    Instance join(InstanceId id, VolumeId volume, long epoch, boolean takesOver) {
        return fleet.join(
                id, spec("a:1"), ids.body(), new VolumeClaim(volume, epoch, takesOver, SPACE));
    }

    Instance join(InstanceId id) {
        return fleet.ready(register(id, spec("127.0.0.1:7420"), ids.body()));
    }

    Instance join() {
        return join(ids.instance());
    }

    static InstanceSpec spec(String address) {
        return new InstanceSpec(
                address, "here", "local", new Capacity(1000, 1L << 40, 1L << 30), Map.of());
    }

    @Override
    public void close() {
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
}
