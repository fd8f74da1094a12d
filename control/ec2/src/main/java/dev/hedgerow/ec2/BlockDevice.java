package dev.hedgerow.ec2;

import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A block device of Linux with ext4. Its commands need root. */
record BlockDevice(Path path) {
    /** The exit code of blkid for a device without any known signature. */
    private static final int BLANK = 2;

    private record Result(int code, String output) {}

    void mount(Path place, boolean mayFormat) {
        DurableFiles.make(place);
        if (execute("findmnt", "--mountpoint", place, "--source", path).code() == 0) {
            return;
        }
        if (mayFormat && execute("blkid", "--probe", path).code() == BLANK) {
            run("mkfs.ext4", "-q", "-m", "0", path);
        }
        run("mount", "-t", "ext4", "-o", "noatime,nodev,nosuid", path, place);
    }

    boolean fill(long bytes) {
        if (Long.parseLong(run("blockdev", "--getsize64", path)) < bytes) {
            return false;
        }
        run("resize2fs", path);
        return true;
    }

    static String run(Object... command) {
        Result result = execute(command);
        if (result.code() != 0) {
            throw HedgerowException.of(
                    Failure.INPUT_OUTPUT, "%s failed: %s".formatted(command[0], result.output()));
        }
        return result.output();
    }

    private static Result execute(Object... command) {
        try {
            Process process =
                    new ProcessBuilder(Stream.of(command).map(Object::toString).toList())
                            .redirectErrorStream(true)
                            .start();
            process.getOutputStream().close();
            String output =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                            .strip();
            return new Result(process.onExit().join().exitValue(), output);
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INPUT_OUTPUT,
                    "%s cannot be run: install util-linux and e2fsprogs".formatted(command[0]));
        }
    }
}
