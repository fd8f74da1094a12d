package dev.hedgerow.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Postgres;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.packagedserver.PackagedServer;
import dev.hedgerow.packagedserver.PythonCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The tests of the Python client, with its wheel and a packaged server. {@code
 * testing/install-clients} has installed the wheel into {@code target/python}, or has written why
 * it could not.
 */
@Timeout(1200)
@SystemTier
final class PythonTest {
    private static final Path TARGET = Repository.file("testing/compatibility/target");

    @Test
    void pythonClientPassesItsTests() throws IOException, InterruptedException {
        pytest("not long");
    }

    @Test
    @LongTier
    void pythonClientPassesItsLongTests() throws IOException, InterruptedException {
        pytest("long");
    }

    private static void pytest(String markers) throws IOException, InterruptedException {
        Path missing = TARGET.resolve("python-is-missing");
        assumeFalse(Files.exists(missing), () -> read(missing));
        var builder =
                PythonCommand.of(
                                TARGET.resolve("python/bin/python"),
                                "-m",
                                "pytest",
                                "-p",
                                "no:cacheprovider",
                                "-m",
                                markers,
                                "--durations=20")
                        .directory(Repository.file("clients/python").toFile());

        builder.environment()
                .put("HEDGEROW_DISTRIBUTION", PackagedServer.distribution().toString());

        try (Postgres postgres = Postgres.start()) {
            builder.environment().put("TEST_POSTGRES", postgres.address("postgres"));
            builder.environment().put("TEST_POSTGRES_PASSWORD", Postgres.PASSWORD);
            Process process = builder.start();
            String output =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            System.out.println(output);
            assertThat(process.waitFor()).as(output).isZero();
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            return e.toString();
        }
    }
}
