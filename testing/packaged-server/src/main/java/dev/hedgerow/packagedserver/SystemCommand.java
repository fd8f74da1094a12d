package dev.hedgerow.packagedserver;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs commands of the operating system to their end. */
public final class SystemCommand {
    private SystemCommand() {}

    /**
     * Returns the output.
     *
     * @throws HedgerowException UNAVAILABLE with the output if the command fails or is not
     *     installed
     */
    public static String run(String... words) {
        try {
            Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
            process.getOutputStream().close();
            String output =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int code = process.waitFor();
            if (code != 0) {
                throw HedgerowException.of(
                        Failure.UNAVAILABLE,
                        "'%s' failed with exit code %d: %s"
                                .formatted(String.join(" ", words), code, output.strip()));
            }
            return output;
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e, Failure.UNAVAILABLE, "'%s' could not be run".formatted(words[0]));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw HedgerowException.causedBy(e, Failure.CANCELLED, Failure.CANCELLED.sentence());
        }
    }

    /** Runs the lines in a shell until one fails. */
    static void script(List<String> lines) {
        var _ = run("sh", "-ec", String.join("\n", lines));
    }
}
