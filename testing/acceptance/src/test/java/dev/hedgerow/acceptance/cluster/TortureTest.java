package dev.hedgerow.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.packagedserver.PackagedServer;
import dev.hedgerow.torture.Fault;
import dev.hedgerow.torture.Torture;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The short version of {@code ./hedgerow torture}. */
@Timeout(400)
@LongTier
class TortureTest {
    private static final Environment ENVIRONMENT = Environment.system();
    private static final Duration TIME = Duration.ofSeconds(20);

    /** The first fault is a leader that is stopped while it gets reads. */
    @Test
    void K3_K12_clientsSeeOneHistoryWhateverHappensToServers(@TempDir Path folder) {
        long seed = Seeds.next();
        System.out.println("seed " + seed);
        Torture.Result result =
                new Torture(PackagedServer.distribution(), folder, ENVIRONMENT, System.out::println)
                        .run(TIME, seed);
        System.out.println(result);
        assertThat(result.writes()).isPositive();
        assertThat(result.reads()).isPositive();
        assertThat(result.faults()).containsKey(Fault.STOP_LEADER);
    }

    @ParameterizedTest
    @EnumSource(names = {"HANG_DISK", "WRONG_CLOCK_AT_START"})
    void clusterOutlivesOneFaultyMachine(Fault fault, @TempDir Path folder) {
        long seed = Seeds.next();
        System.out.println("seed " + seed);
        Torture.Result result =
                new Torture(PackagedServer.distribution(), folder, ENVIRONMENT, System.out::println)
                        .run(TIME, seed, Set.of(fault));
        assertThat(result.faults()).containsKey(fault);
    }
}
