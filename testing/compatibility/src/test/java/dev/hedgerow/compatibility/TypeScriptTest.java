package dev.hedgerow.compatibility;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.packagedserver.PackagedServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tarball of the TypeScript client, installed in a new project, against a packaged server. */
@Timeout(300)
@SystemTier
final class TypeScriptTest {
    @TempDir static Path project;
    @AutoClose private static PackagedServer server;

    @BeforeAll
    static void install() throws IOException, InterruptedException {
        server = new PackagedServer(project.resolve("data"), 0);
        server.start();
        Files.writeString(project.resolve("package.json"), "{\"type\": \"module\"}");
        String tarball = run(file("clients/typescript/pack"), ".").strip();
        var _ = run("npm", "install", "--offline", "--no-audit", "--no-fund", tarball);
    }

    @ParameterizedTest
    @ValueSource(strings = {"docs/how-to/clients/typescript.md", "clients/typescript/README.md"})
    void pageCompilesStrictlyAndPrintsItsOutput(String name)
            throws IOException, InterruptedException {
        String page = Files.readString(Repository.file(name));
        Files.writeString(project.resolve("page.ts"), blocks(page, "ts"));

        // Without the types of browsers, which a project for Node.js need not have.
        var _ =
                run(
                        file("server/console/node_modules/.bin/tsc"),
                        "--strict",
                        "--noUncheckedIndexedAccess",
                        "--module",
                        "nodenext",
                        "--lib",
                        "es2022",
                        "--types",
                        "node",
                        "--typeRoots",
                        file("testing/compatibility/js/node_modules/@types"),
                        "page.ts");

        assertThat(run("node", "page.js")).isNotEmpty().isEqualTo(blocks(page, "text"));
    }

    @Test
    void clientPassesTheSharedCasesAndItsOwnTests() throws IOException, InterruptedException {
        var _ = run("cp", "-R", file("clients/typescript/test"), ".");
        Files.copy(Repository.file("clients/cases.json"), project.resolve("test/cases.json"));

        assertThat(
                        run(
                                "node",
                                "--test",
                                "--test-reporter=tap",
                                "test/cases.test.js",
                                "test/client.test.js"))
                .contains("a cancelled transaction", "a review merges", "# fail 0");
    }

    private static String blocks(String page, String language) {
        return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
                .matcher(page)
                .results()
                .map(block -> block.group(1))
                .collect(joining());
    }

    private static String file(String name) {
        return Repository.file(name).toString();
    }

    private static String run(String... command) throws IOException, InterruptedException {
        var builder =
                new ProcessBuilder(command).directory(project.toFile()).redirectErrorStream(true);
        builder.environment().put("HEDGEROW_URL", server.url());
        builder.environment().put("HEDGEROW_TOKEN", server.token().orElseThrow());
        builder.environment().remove("FORCE_COLOR");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
