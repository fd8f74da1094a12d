package dev.hedgerow.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Memory of a process, as the operating system reports it. */
public final class Memory {
    private Memory() {}

    /** The processor time that this process has used in all its threads. */
    public static long processorNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }

    /** The heap of this process without garbage. */
    static long usedHeapBytes() {
        System.gc();
        var runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }

    static long residentMebibytes() throws IOException {
        return residentMebibytes(ProcessHandle.current().pid());
    }

    public static long residentMebibytes(long pid) throws IOException {
        return status(pid, "VmRSS:");
    }

    static void forgetPeak(long pid) throws IOException {
        Files.writeString(Path.of("/proc", Long.toString(pid), "clear_refs"), "5");
    }

    static long peakMebibytes(long pid) throws IOException {
        return status(pid, "VmHWM:");
    }

    private static long status(long pid, String name) throws IOException {
        for (String line : Files.readAllLines(Path.of("/proc", Long.toString(pid), "status"))) {
            if (line.startsWith(name)) {
                return Long.parseLong(line.replaceAll("[^0-9]", "")) / 1024;
            }
        }
        throw new IOException("no %s of process %d".formatted(name, pid));
    }
}
