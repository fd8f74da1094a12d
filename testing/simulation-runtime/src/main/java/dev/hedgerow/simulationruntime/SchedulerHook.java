package dev.hedgerow.simulationruntime;

import java.util.concurrent.Executor;

/**
 * Creates virtual threads with a custom scheduler. The JDK has no public API for this; this class
 * uses the constructor that the JDK's own tests use.
 *
 * <p>By default the JDK keeps a reference to every thread that has not ended, and a killed thread
 * never ends. Run with {@code -Djdk.trackAllThreads=false}, or the memory of killed threads is
 * never released.
 */
final class SchedulerHook {
    private static final String BUILDER = "java.lang.ThreadBuilders$VirtualThreadBuilder";

    private SchedulerHook() {}

    /**
     * A builder of virtual threads that the scheduler runs.
     *
     * @throws IllegalStateException if this JDK has no such constructor or does not allow access to
     *     it
     */
    static Thread.Builder.OfVirtual builder(Executor scheduler) {
        try {
            var constructor = Class.forName(BUILDER).getDeclaredConstructor(Executor.class);
            constructor.setAccessible(true);
            return (Thread.Builder.OfVirtual) constructor.newInstance(scheduler);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "This JDK (%s) lacks %s(Executor), the hook that simulated threads need"
                            .formatted(Runtime.version(), BUILDER),
                    e);
        } catch (RuntimeException e) {
            throw new IllegalStateException(
                    "Simulated threads need --add-opens java.base/java.lang=ALL-UNNAMED", e);
        }
    }
}
