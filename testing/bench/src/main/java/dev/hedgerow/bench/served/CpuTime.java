package dev.hedgerow.bench.served;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.hedgerow.bench.cluster.CompilerTime;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/**
 * A reading of the CPU time of a process on 64-bit Linux. It comes from {@code clock_gettime},
 * because {@link ProcessHandle} counts ticks of 10 ms, which is too coarse for a short round.
 */
record CpuTime(long processNanos, CompilerTime compiler) {
    @SuppressWarnings("restricted")
    private static final MethodHandle CLOCK_GETTIME =
            Linker.nativeLinker()
                    .downcallHandle(
                            Linker.nativeLinker().defaultLookup().findOrThrow("clock_gettime"),
                            FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS));

    static CpuTime of(long pid) throws IOException {
        // The id that clock_getcpuclockid(3) returns.
        int clock = (~(int) pid << 3) | 2;
        try (var arena = Arena.ofConfined()) {
            MemorySegment time = arena.allocate(JAVA_LONG, 2);
            if (read(clock, time) != 0) {
                throw new IOException("Cannot read the CPU time of process " + pid + ": it ended");
            }
            long nanos = time.getAtIndex(JAVA_LONG, 0) * 1_000_000_000;
            return new CpuTime(nanos + time.getAtIndex(JAVA_LONG, 1), CompilerTime.of(pid));
        }
    }

    private static int read(int clock, MemorySegment time) {
        try {
            return (int) CLOCK_GETTIME.invokeExact(clock, time);
        } catch (Throwable e) {
            throw new IllegalStateException("Cannot call clock_gettime", e);
        }
    }

    /** The time without the JIT compiler. */
    long nanosSince(CpuTime earlier) {
        return processNanos - earlier.processNanos - compilerNanosSince(earlier);
    }

    long compilerNanosSince(CpuTime earlier) {
        return compiler.nanosSince(earlier.compiler);
    }
}
