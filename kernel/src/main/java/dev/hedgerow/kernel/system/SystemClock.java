package dev.hedgerow.kernel.system;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/** The clocks of this machine. */
public final class SystemClock implements Clock {
    @Override
    public Instant instant() {
        return Instant.now();
    }

    @Override
    public long nanos() {
        return BootTime.nanos();
    }

    @Override
    public void sleep(Duration duration) {
        ResourceAccount.current().pause();
        Future<?> fallback = FallbackTimer.start(duration);
        try {
            TimeUnit.NANOSECONDS.sleep(duration.toNanos());
        } catch (InterruptedException e) {
            throw interrupted(e);
        } finally {
            fallback.cancel(false);
        }
    }

    @Override
    @SuppressWarnings("WaitNotInLoop") // callers wait in a loop, as the contract requires
    public boolean await(Lock lock, Condition condition, Duration max) {
        ResourceAccount.current().pause();
        Future<?> fallback = FallbackTimer.start(max);
        try {
            return condition.awaitNanos(max.toNanos()) > 0;
        } catch (InterruptedException e) {
            throw interrupted(e);
        } finally {
            fallback.cancel(false);
        }
    }

    private static HedgerowException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return HedgerowException.causedBy(e, Failure.CANCELLED, Failure.CANCELLED.sentence());
    }

    /**
     * The monotonic time of Linux that goes on while the machine is suspended. {@link
     * System#nanoTime} stops then, so a lease could seem valid after it has ended. It is used on
     * other systems, and where the process has no native access.
     */
    private static final class BootTime {
        private static final int CLOCK_BOOTTIME = 7;
        private static final long SECOND = 1_000_000_000;
        private static final @Nullable MethodHandle CLOCK_GETTIME = clockGettime();

        private BootTime() {}

        @SuppressWarnings("restricted") // the module is asked first
        private static @Nullable MethodHandle clockGettime() {
            boolean usable =
                    System.getProperty("os.name", "").equals("Linux")
                            && BootTime.class.getModule().isNativeAccessEnabled();
            if (!usable) {
                return null;
            }
            Linker linker = Linker.nativeLinker();
            return linker.defaultLookup()
                    .find("clock_gettime")
                    .map(function ->
                            linker.downcallHandle(
                                    function,
                                    FunctionDescriptor.of(
                                            ValueLayout.JAVA_INT,
                                            ValueLayout.JAVA_INT,
                                            ValueLayout.ADDRESS),
                                    Linker.Option.critical(true)))
                    .orElse(null);
        }

        static long nanos() {
            if (CLOCK_GETTIME == null) {
                return System.nanoTime();
            }
            var time = new long[2];
            try {
                int failed =
                        (int)
                                CLOCK_GETTIME.invokeExact(
                                        CLOCK_BOOTTIME, MemorySegment.ofArray(time));
                if (failed != 0) {
                    throw new IllegalStateException("the kernel has no CLOCK_BOOTTIME");
                }
            } catch (RuntimeException | Error e) {
                throw e;
            } catch (Throwable e) {
                throw new IllegalStateException(e);
            }
            return time[0] * SECOND + time[1];
        }
    }
}
