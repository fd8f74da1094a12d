package dev.hedgerow.torture;

import dev.hedgerow.packagedserver.PackagedServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The wall clock of one server. All processes of a machine share theirs, so libfaketime adds an
 * offset to what this process reads. Its monotonic clocks stay correct.
 *
 * @param file has the offset, which the process reads once a second
 */
record WallClock(Path file) {
    /** The library, where Debian or Fedora install it. */
    static Optional<Path> library() {
        return Stream.of(
                        "/usr/lib/x86_64-linux-gnu",
                        "/usr/lib/aarch64-linux-gnu",
                        "/usr/lib64",
                        "/usr/lib")
                .map(folder -> Path.of(folder, "faketime", "libfaketime.so.1"))
                .filter(Files::exists)
                .findFirst();
    }

    /**
     * Runs the start of a server so that its process has this clock. Later starts have the
     * machine's.
     */
    void start(PackagedServer server, Duration offset, Runnable start) {
        set(offset);
        server.set("FAKETIME_TIMESTAMP_FILE", file.toString());
        server.set("FAKETIME_CACHE_DURATION", "1");
        server.set("FAKETIME_DONT_FAKE_MONOTONIC", "1");
        // with this workaround, timed waits of the JVM return at once
        server.set("FAKETIME_FORCE_MONOTONIC_FIX", "0");
        server.set("LD_PRELOAD", library().orElseThrow().toString());
        start.run();
        server.set("LD_PRELOAD", "");
    }

    void set(Duration offset) {
        try {
            Path next =
                    Files.writeString(
                            Path.of(file + ".next"), "%+d%n".formatted(offset.toSeconds()));
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
