package dev.hedgerow.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Threads;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class FailedStartTest {
    @Test
    void rejectedFlagIsReportedOnlyAfterTheGrammarHasLoaded() {
        Thread caller = Thread.currentThread();
        var hasFailed = new AtomicBoolean();
        var ranBeforeTheFailure = new AtomicBoolean();
        Environment system = Environment.system();
        Threads late =
                new Threads() {
                    @Override
                    public Thread start(String name, Runnable body) {
                        return startDedicated(name, body);
                    }

                    @Override
                    public Thread startDedicated(String name, Runnable body) {
                        return system.threads()
                                .startDedicated(
                                        name,
                                        () -> {
                                            while (caller.getState() != Thread.State.WAITING
                                                    && !hasFailed.get()) {
                                                Thread.onSpinWait();
                                            }
                                            ranBeforeTheFailure.set(!hasFailed.get());
                                            body.run();
                                        });
                    }
                };

        assertThatThrownBy(() ->
                        Main.up(
                                List.of("-d"),
                                new Environment(system.clock(), late, system.random())))
                .hasMessageContaining("-d: unexpected argument");
        hasFailed.set(true);

        assertThat(ranBeforeTheFailure).isTrue();
    }
}
