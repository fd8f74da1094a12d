package dev.hedgerow.server.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.NodeStatus.Check;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LivenessTest {
    private static final Environment SYSTEM = Environment.system();

    @Test
    void queriesThatGetNoSlotFailTheCheck() {
        var liveness = new Liveness(SYSTEM, () -> Duration.ofMinutes(1), Liveness.STALL_MAX);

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
                        () -> Duration.ZERO,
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
}
