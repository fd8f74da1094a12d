package dev.hedgerow.acceptance;

import static dev.hedgerow.acceptance.AcceptanceFixture.ENVIRONMENT;

import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.packagedserver.PackagedCluster;
import dev.hedgerow.packagedserver.PackagedServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the {@link MemoryModel} while its server is killed with SIGKILL, in the middle of any
 * request.
 */
@SystemTier
@Timeout(1_800)
final class MemoryModelTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int STEPS_PER_KILL = 300;

    @TempDir Path folder;
    private final long seed = Seeds.next();

    @Test
    void factsAreLostAndSharedOnlyByDecisions() throws InterruptedException {
        try (PackagedServer server = AcceptanceFixture.server(folder)) {
            server.start();
            play(() -> server.client(PATIENCE), () -> server, Scale.of(10));
        }
    }

    @Test
    @LongTier
    void factsOutlastKillsOfTheLeader() throws InterruptedException {
        try (var cluster =
                new PackagedCluster(PackagedServer.distribution(), folder, ENVIRONMENT)) {
            cluster.start();
            play(
                    () -> cluster.client(0, PATIENCE),
                    () -> cluster.servers().get(cluster.leader(0)),
                    Scale.of(4, 2));
        }
    }

    private void play(Supplier<HedgerowClient> clients, Supplier<PackagedServer> victims, int kills)
            throws InterruptedException {
        System.out.println("-Dseed=" + seed);
        var random = new Random(seed);
        var model = new MemoryModel(clients, random);
        for (int round = 0; round < kills; round++) {
            for (int step = 0; step < STEPS_PER_KILL; step++) {
                model.step(false);
            }
            PackagedServer victim = victims.get();
            Duration delay = Duration.ofMillis(random.nextInt(300));
            Thread killer =
                    ENVIRONMENT
                            .threads()
                            .start(
                                    "kill",
                                    () -> {
                                        ENVIRONMENT.clock().sleep(delay);
                                        victim.keepPort();
                                        victim.kill();
                                        victim.start();
                                    });
            try {
                while (killer.isAlive()) {
                    model.step(true);
                }
            } finally {
                killer.join();
            }
        }
        model.finish();
    }
}
