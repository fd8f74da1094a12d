package dev.hedgerow.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.SystemTier;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The site that {@code ./hedgerow docs} builds and serves. */
@Timeout(600)
@SystemTier
final class SiteTest {
    private static final Pattern SERVED = Pattern.compile("documentation is at (\\S+)");

    private static Process server;
    private static String url;

    @BeforeAll
    static void serve() throws IOException {
        server =
                new ProcessBuilder(Repository.file("hedgerow").toString(), "docs", "--port", "0")
                        .redirectErrorStream(true)
                        .start();
        url =
                server.inputReader(UTF_8)
                        .lines()
                        .peek(System.out::println)
                        .flatMap(line -> SERVED.matcher(line).results())
                        .findFirst()
                        .orElseThrow(() -> new AssertionError("The site was not built; see above"))
                        .group(1);
    }

    @AfterAll
    static void stop() {
        server.destroy();
    }

    private static String get(String address) throws IOException {
        try (InputStream body = URI.create(address).toURL().openStream()) {
            return new String(body.readAllBytes(), UTF_8);
        }
    }

    @Test
    void llmsTxtLeadsToGuidesDocstringsAndEndpoints() throws IOException {
        var all = new StringBuilder();
        for (var link :
                Pattern.compile("]\\((\\S+)\\)")
                        .matcher(get(url + "llms.txt"))
                        .results()
                        .toList()) {
            all.append(get(link.group(1)));
        }

        assertThat(
                        List.of(
                                "# Back up and restore",
                                "Opens the database in a directory",
                                "The head of the merged branch",
                                "POST /v1/graphs/{graph}/rename"))
                .allMatch(all.toString()::contains);
        assertThat(all.indexOf(":meth:")).isNegative();
    }

    @ParameterizedTest
    @ValueSource(strings = {"docs/missing.md", "docs/README.md#missing"})
    void brokenLinkFailsTheBuild(String link, @TempDir Path clone)
            throws IOException, InterruptedException {
        Path site = Files.createDirectories(clone.resolve("dist/site"));
        try (var files = Files.list(Repository.file("dist/site"))) {
            for (Path file : files.toList()) {
                Files.copy(file, site.resolve(file.getFileName()));
            }
        }
        // The generated references would take nearly all the time.
        for (String generator : List.of("python_api.py", "rest_api.py")) {
            Files.writeString(site.resolve(generator), "SOURCES = '.'\ndef pages(root): return []");
        }
        Files.createDirectories(clone.resolve("docs/reference"));
        Files.writeString(clone.resolve("docs/reference/rest-api.md"), "# REST");
        Files.writeString(
                clone.resolve("docs/README.md"), "## All\n\n- [REST](reference/rest-api.md): curl");
        Files.writeString(
                clone.resolve("README.md"), "[good](docs/README.md#all) [bad](%s)".formatted(link));

        String python = Repository.file("target/site-python/bin/python").toString();
        Process build =
                new ProcessBuilder(python, site + "/build.py", "--url", url)
                        .redirectErrorStream(true)
                        .start();

        assertThat(build.getInputStream())
                .asString(UTF_8)
                .contains("README.md")
                .containsAnyOf(link, "anchor does not exist");
        assertThat(build.waitFor()).isOne();
    }

    @Test
    @LongTier
    void siteWorksInABrowserAndOnAPhone() throws IOException {
        ProcessBuilder browser = ConsoleTest.browser("site.js");
        browser.environment().put("SITE_URL", url);

        assertThat(browser.start().getInputStream()).asString(UTF_8).endsWith("all as expected\n");
    }
}
