package dev.hedgerow.packagedserver;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs commands of the packaged {@code hedgerow}, each as a process in one folder. */
public final class PackagedCommand {
    private static final long MOST_SECONDS = 240;
    private static final Path NOTHING = Path.of("/dev/null");

    private final Path launcher;
    private final Path folder;

    /**
     * @param distribution the folder that holds {@code bin/hedgerow}
     * @param folder the working folder of the commands, which may hold input files
     */
    public PackagedCommand(Path distribution, Path folder) {
        this.launcher = distribution.resolve("bin/hedgerow");
        this.folder = folder;
    }

    /**
     * Runs one command to its end.
     *
     * @param environment what is set beyond the environment of this process
     */
    public Result run(Map<String, String> environment, String... arguments) {
        List<String> words = new ArrayList<>();
        words.add(launcher.toString());
        words.addAll(List.of(arguments));
        try {
            Path out = Files.createTempFile(folder, "command", ".out");
            Path err = Files.createTempFile(folder, "command", ".err");
            ProcessBuilder builder =
                    new ProcessBuilder(words)
                            .directory(folder.toFile())
                            .redirectInput(NOTHING.toFile())
                            .redirectOutput(out.toFile())
                            .redirectError(err.toFile());
            builder.environment().putAll(environment);
            int code = code(builder.start());
            return new Result(code, Files.readString(out), Files.readString(err));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs one command against a server. */
    public Result run(PackagedServer server, String... arguments) {
        return run(
                Map.of("HEDGEROW_URL", server.url(), "HEDGEROW_TOKEN", server.token().orElse("")),
                arguments);
    }

    private static int code(Process process) {
        try {
            if (process.waitFor(MOST_SECONDS, TimeUnit.SECONDS)) {
                return process.exitValue();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        process.destroyForcibly();
        return Result.NEVER;
    }

    /** The exit code and the output of a command. */
    public record Result(int code, String out, String err) {
        /** Exit code of a command that was killed because it did not end in time. */
        public static final int NEVER = -1;
    }
}
