package dev.hedgerow.kernel;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Creates virtual threads with a scheduler of their own. The JDK has no public API for that, so
 * this uses the constructor of its own tests, and needs {@code --add-opens
 * java.base/java.lang=ALL-UNNAMED}.
 */
public final class CustomSchedulers {
    /** Empty without that option, and in a JDK that lacks the constructor. */
    public static final Optional<CustomSchedulers> OF_JDK = find();

    private final MethodHandle builders;
    private final Executor carriers;

    private CustomSchedulers(MethodHandle builders, Executor carriers) {
        this.builders = builders;
        this.carriers = carriers;
    }

    private static Optional<CustomSchedulers> find() {
        try {
            var lookup = MethodHandles.privateLookupIn(Thread.class, MethodHandles.lookup());
            MethodHandle builders =
                    lookup.findConstructor(
                                    Thread.ofVirtual().getClass(),
                                    MethodType.methodType(void.class, Executor.class))
                            .asType(MethodType.methodType(Thread.Builder.class, Executor.class));
            var scheduler =
                    Class.forName("java.lang.VirtualThread").getDeclaredMethod("defaultScheduler");
            scheduler.setAccessible(true);
            return Optional.of(new CustomSchedulers(builders, (Executor) scheduler.invoke(null)));
        } catch (ReflectiveOperationException _) {
            return Optional.empty();
        }
    }

    /** A builder of virtual threads that the scheduler runs. */
    public Thread.Builder builder(Executor scheduler) {
        try {
            return (Thread.Builder) builders.invokeExact(scheduler);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    /** The scheduler of ordinary virtual threads. */
    Executor carriers() {
        return carriers;
    }
}
