package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hedgerow.harness.Postgres;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.packagedserver.PackagedServer;
import dev.hedgerow.packagedserver.PageExamples;
import dev.hedgerow.packagedserver.PageExamples.Example;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The tutorial about PostgreSQL and its example work as written. Only ports are replaced. */
@SystemTier
@Timeout(300)
final class ShopsTutorialTest {
    private static final String PAGE = "docs/tutorial/postgres.md";
    private static final Path EXAMPLE = PackagedServer.distribution().resolve("examples/shops");
    private static final Path PYTHON = Repository.file("testing/compatibility/target/python/bin");

    /** The reader's virtual environment. The trap ends an API that a failure has left running. */
    private static final String SETUP =
            """
            export PATH="%s:$PATH" PYTHONPYCACHEPREFIX="%s"; unset PYTHONDONTWRITEBYTECODE
            trap 'kill $(jobs -p) 2>/dev/null' EXIT\
            """
                    .formatted(PYTHON, Repository.file("target/pycache"));

    @TempDir Path folder;

    @Test
    void tutorialWorksAsWritten() throws IOException {
        assumeTrue(Files.exists(PYTHON.resolve("uvicorn")), "run testing/install-clients --system");
        try (var postgres = Postgres.start();
                var server =
                        new PackagedServer(
                                PackagedServer.distribution(),
                                folder.resolve("data"),
                                AcceptanceFixture.ENVIRONMENT,
                                List.of("--source-hosts", postgres.host()))) {
            server.start();
            String port = postgres.host().split(":", -1)[1];
            Files.createDirectory(folder.resolve("db"));
            for (String file :
                    List.of(
                            "shops.sql",
                            "api.py",
                            "agent.py",
                            "db/source.json",
                            "db/001_annotations.pg")) {
                Files.writeString(folder.resolve(file), example(file).replace("5432", port));
            }
            String api = Integer.toString(freePort());
            String page =
                    Files.readString(Repository.file(PAGE))
                            .replaceAll("\\b8000\\b", api)
                            .replaceAll("\\b5432\\b", port)
                            .replace("http://127.0.0.1:7420", server.url());
            block(page, "sql").lines().forEach(each -> postgres.sql("postgres", each));
            var examples = new ArrayList<>(List.of(new Example(0, SETUP, "")));
            examples.addAll(PageExamples.of(page));

            assertThat(examples).hasSizeGreaterThan(20);
            assertThat(PageExamples.run(server, folder, examples)).isEmpty();
            assertThat(postgres.sql("shops", "SELECT count(*) FROM orders")).containsExactly("4");
        }
    }

    @Test
    void tutorialQuotesTheExample() throws IOException {
        String page = Files.readString(Repository.file(PAGE));

        assertThat(example("db/source.json")).isEqualTo(block(page, "json"));
        assertThat(example("db/001_annotations.pg")).contains(block(page, "text"));
        assertThat(example("api.py")).contains(block(page, "python").lines().toList());
    }

    @Test
    void examplePinsTheVersionsThatAreTested() throws IOException {
        assertThat(example("requirements.txt").lines())
                .isNotEmpty()
                .isSubsetOf(Files.readAllLines(Repository.file("clients/python/requirements.txt")));
    }

    private static String example(String file) throws IOException {
        return Files.readString(EXAMPLE.resolve(file));
    }

    private static String block(String page, String language) {
        return page.split("```" + language + "\n", -1)[1].split("```", -1)[0];
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
