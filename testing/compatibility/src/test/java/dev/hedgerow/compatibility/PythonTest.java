package dev.hedgerow.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.packagednode.PackagedNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The tests of the Python client, with its wheel and a packaged node. {@code
 * testing/install-clients} has installed the wheel into {@code target/python}, or has written why
 * it could not.
 */
@Timeout(900)
@SystemTier
final class PythonTest {
    /** They start further nodes, or run a notebook or algorithms. */
    private static final List<String> LONG =
            List.of("tests/test_algorithms.py", "tests/test_examples.py", "tests/test_fleet.py");

    @Test
    void pythonClientPassesItsTests() throws IOException, InterruptedException {
        pytest(LONG.stream().map("--ignore="::concat).toList());
    }

    @Test
    @LongTier
    void pythonClientPassesItsLongTests() throws IOException, InterruptedException {
        pytest(LONG);
    }

    private static void pytest(List<String> arguments) throws IOException, InterruptedException {
        Path missing = Path.of("target/python-is-missing");
        assumeFalse(Files.exists(missing), () -> read(missing));
        var builder =
                new ProcessBuilder(
                                Path.of("target/python/bin/python").toAbsolutePath().toString(),
                                "-B",
                                "-m",
                                "pytest",
                                "-p",
                                "no:cacheprovider",
                                "--durations=5")
                        .directory(Repository.file("clients/python").toFile())
                        .redirectErrorStream(true);
        builder.command().addAll(arguments);
        builder.environment().put("HEDGEROW_DISTRIBUTION", PackagedNode.distribution().toString());

        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            return e.toString();
        }
    }
}
