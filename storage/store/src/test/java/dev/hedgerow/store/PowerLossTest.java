package dev.hedgerow.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.simulationruntime.MemoryDisk;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class PowerLossTest {
    private static final Subspace SPACE = new Subspace(100, "test");
    private final Environment environment = Environment.system();
    private final Random random = new Random(1);

    @Test
    void K12_acknowledgedWritesSurvivePowerLoss() {
        assertThat(keysAfterPowerLoss(new MemoryDisk(environment.clock()))).isEqualTo(20);
    }

    @Test
    void diskThatLiesAboutSyncLosesWritesSoTheTestAboveCanFail() {
        var disk = new MemoryDisk(environment.clock());
        disk.syncLies(true);
        assertThat(keysAfterPowerLoss(disk)).isLessThan(20);
    }

    private int keysAfterPowerLoss(MemoryDisk disk) {
        try (var store = Stores.open(disk.attach(), environment)) {
            for (int i = 0; i < 20; i++) {
                Key key = SPACE.key(i);
                store.transact(tx -> {
                    tx.put(key, new byte[] {1});
                    return true;
                });
            }
            disk.crash(random);
        }
        try (var store = Stores.open(disk.attach(), environment);
                var snapshot = store.snapshot()) {
            return snapshot.scan(KeyRange.all(SPACE), 100, Reader.Direction.ASCENDING).size();
        }
    }
}
