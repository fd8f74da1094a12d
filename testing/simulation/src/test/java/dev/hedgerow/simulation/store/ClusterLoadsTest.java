package dev.hedgerow.simulation.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.simulation.ClusterMachine;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Bulk loads of servers that stop. */
class ClusterLoadsTest {
    private static final Subspace ROWS = new Subspace(100, "rows");
    private static final Duration TAKEN_OVER = Duration.ofSeconds(30);

    private static void write(Store store) {
        store.transact(tx -> {
            tx.put(ROWS.key(1), Tuple.of(1));
            return 1;
        });
    }

    private static boolean isLocked(Store store) {
        try {
            write(store);
            return false;
        } catch (HedgerowException e) {
            return e.failure() == Failure.LOCKED;
        }
    }

    @Test
    void loadOfAStoppedServerLocksItsRangesForLessThanThirtySeconds() {
        for (long seed = 0; seed < 10; seed++) {
            var world = new SimulatedWorld(seed);
            var machine = new ClusterMachine(world, 3, StoreOptions.DEFAULT);
            int loader = (int) seed % 3;
            world.play(() -> {
                List<Store> stores = machine.start();
                Store other = stores.get((loader + 1) % 3);
                BulkLoad load = stores.get(loader).bulkLoad(List.of(KeyRange.all(ROWS)));
                load.put(ROWS.key(2), Tuple.of(2).encode());
                machine.crash(loader);
                assertThat(isLocked(other)).isTrue();

                Clock clock = world.outside().clock();
                long crashed = clock.nanos();
                while (isLocked(other)) {
                    clock.sleep(Duration.ofMillis(500));
                    assertThat(Duration.ofNanos(clock.nanos() - crashed)).isLessThan(TAKEN_OVER);
                }
                write(other);
            });
        }
    }

    @Test
    void loadOfARunningServerIsNotEnded() {
        var world = new SimulatedWorld(1);
        var machine = new ClusterMachine(world, 3, StoreOptions.DEFAULT);
        world.play(() -> {
            List<Store> stores = machine.start();
            for (Store store : stores) {
                BulkLoad load = store.bulkLoad(List.of(KeyRange.all(ROWS)));
                load.put(ROWS.key(2), Tuple.of(2).encode());
                world.outside().clock().sleep(Duration.ofMinutes(2));
                assertThatThrownBy(() -> write(stores.getFirst()))
                        .hasMessageContaining("bulk load is writing");
                load.finish();
                store.transact(tx -> {
                    tx.publish(load);
                    return 0;
                });
                load.close();
            }
        });
    }
}
