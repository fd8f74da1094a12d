package dev.hedgerow.packagedserver;

import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * A disk whose {@code fsync} and {@code fdatasync} hang, while the process and its network run. A
 * preloaded library blocks both calls while a file exists. It needs Linux and a C compiler.
 *
 * @param file exists during the stall
 */
public record SyncStall(Path file) {

    private static final String SOURCE =
            """
            #define _GNU_SOURCE
            #include <stdlib.h>
            #include <sys/syscall.h>
            #include <unistd.h>
            static int stalled(long call, int fd) {
                while (access(getenv("STALL_FILE"), F_OK) == 0) usleep(20000);
                return syscall(call, fd);
            }
            int fsync(int fd) { return stalled(SYS_fsync, fd); }
            int fdatasync(int fd) { return stalled(SYS_fdatasync, fd); }
            """;

    public static boolean isPossible() {
        try {
            return SystemCommand.run("cc", "-dumpmachine").contains("linux");
        } catch (HedgerowException _) {
            return false;
        }
    }

    /**
     * Runs the start of a server so that its process has this disk. Later starts have the
     * machine's.
     */
    public void start(PackagedServer server, Runnable start) {
        // a running process can have loaded an earlier library, which must not be overwritten
        Path library = Path.of(file + ".so");
        if (!Files.exists(library)) {
            try {
                Path source = Files.writeString(Path.of(file + ".c"), SOURCE);
                var _ =
                        SystemCommand.run(
                                "cc",
                                "-shared",
                                "-fPIC",
                                "-o",
                                library.toString(),
                                source.toString());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        server.set("STALL_FILE", file.toString());
        server.set("LD_PRELOAD", library.toString());
        start.run();
        server.set("LD_PRELOAD", "");
    }

    /** Returns the result of something that runs while the disk hangs. */
    public <T> T during(Supplier<T> work) {
        try {
            Files.createFile(file);
            try {
                return work.get();
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
