package dev.hedgerow.simulationruntime;

import dev.hedgerow.kernel.CustomSchedulers;
import java.util.concurrent.Executor;

/**
 * Creates virtual threads with a {@linkplain CustomSchedulers custom scheduler}.
 *
 * <p>By default the JDK keeps a reference to every thread that has not ended, and a killed thread
 * never ends. Run with {@code -Djdk.trackAllThreads=false}, or the memory of killed threads is
 * never released.
 */
final class SchedulerHook {
    private SchedulerHook() {}

    /**
     * A builder of virtual threads that the scheduler runs.
     *
     * @throws IllegalStateException if this JDK has no such builder or does not allow access to it
     */
    static Thread.Builder builder(Executor scheduler) {
        return CustomSchedulers.OF_JDK
                .orElseThrow(() ->
                        new IllegalStateException(
                                "Simulated threads need --add-opens java.base/java.lang=ALL-UNNAMED, and a JDK with custom schedulers, got "
                                        + Runtime.version()))
                .builder(scheduler);
    }
}
