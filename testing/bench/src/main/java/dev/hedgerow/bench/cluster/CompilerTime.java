package dev.hedgerow.bench.cluster;

import dev.hedgerow.packagedserver.PackagedServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The CPU time of the JIT compilers of some processes, from Linux's {@code /proc}.
 *
 * @param nanos by the folder of each thread
 */
public record CompilerTime(Map<Path, Long> nanos) {
    static CompilerTime of(List<PackagedServer> servers) {
        return of(servers.stream().mapToLong(PackagedServer::pid).toArray());
    }

    public static CompilerTime of(long... processes) {
        var nanos = new HashMap<Path, Long>();
        for (long pid : processes) {
            try (var threads = Files.newDirectoryStream(Path.of("/proc/%d/task".formatted(pid)))) {
                threads.forEach(thread -> add(thread, nanos));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return new CompilerTime(nanos);
    }

    private static void add(Path thread, Map<Path, Long> nanos) {
        try {
            if (Files.readString(thread.resolve("comm")).contains("Compiler")) {
                String times = Files.readString(thread.resolve("schedstat"));
                nanos.put(thread, Long.parseLong(times.split(" ", 2)[0]));
            }
        } catch (IOException _) {
            // the thread has ended
        }
    }

    public long nanosSince(CompilerTime earlier) {
        return nanos.entrySet().stream()
                .mapToLong(thread ->
                        thread.getValue() - earlier.nanos.getOrDefault(thread.getKey(), 0L))
                .sum();
    }
}
