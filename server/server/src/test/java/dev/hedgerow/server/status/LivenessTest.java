package dev.hedgerow.server.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.ServerStatus.Check;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LivenessTest {
    private static final Environment SYSTEM = Environment.system();

    @Test
    void queriesThatGetNoSlotFailTheCheck() {
        var liveness =
                new Liveness(
                        SYSTEM,
                        () ->
                                new Liveness.Vitals(
                                        Duration.ofMinutes(1), Optional.empty(), Optional.empty()),
                        Liveness.STALL_MAX);

        assertThat(liveness.checks())
                .filteredOn(check -> !check.ok())
                .map(Check::name)
                .containsExactly("queries");
    }

    @Test
    void threadThatDoesNotStartFailsTheCheckUntilItRuns() {
        List<Runnable> pending = new ArrayList<>();
        var occupied =
                new Threads() {
                    @Override
                    public Thread start(String name, Runnable body) {
                        pending.add(body);
                        return Thread.currentThread();
                    }

                    @Override
                    public Thread startDedicated(String name, Runnable body) {
                        return start(name, body);
                    }
                };
        var liveness =
                new Liveness(
                        new Environment(SYSTEM.clock(), occupied, SYSTEM.random()),
                        () -> Liveness.Vitals.NONE,
                        Duration.ofNanos(1));

        assertThat(liveness.checks()).allMatch(Check::ok);
        assertThat(liveness.checks())
                .filteredOn(check -> !check.ok())
                .map(Check::name)
                .containsExactly("requests");
        assertThat(pending).hasSize(1);
        pending.getFirst().run();
        assertThat(liveness.checks()).allMatch(Check::ok);
    }

    /** Queries have piled up in each case. The lag is that of a member, in seconds. */
    @ParameterizedTest
    @CsvSource({
        "UNAVAILABLE,,log",
        "CORRUPT,,log",
        "DISK_FULL,,''",
        "NOT_READY,,''",
        ",60,''",
        "UNAVAILABLE,0,''",
        ",0,queries"
    })
    void onlyWhatARestartRepairsFailsACheck(
            @Nullable Failure failure, @Nullable Long lag, String failed) {
        var vitals =
                new Liveness.Vitals(
                        Duration.ofMinutes(1),
                        Optional.ofNullable(failure).map(HedgerowException::of),
                        Optional.ofNullable(lag).map(Duration::ofSeconds));

        assertThat(
                        String.join(
                                "",
                                new Liveness(SYSTEM, () -> vitals)
                                        .checks().stream()
                                                .filter(check -> !check.ok())
                                                .map(Check::name)
                                                .toList()))
                .isEqualTo(failed);
    }
}
