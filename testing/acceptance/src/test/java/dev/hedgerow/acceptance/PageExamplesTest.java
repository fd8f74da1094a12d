package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.packagedserver.PackagedServer;
import dev.hedgerow.packagedserver.PageExamples;
import dev.hedgerow.packagedserver.PageExamples.Example;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The examples of the pages in {@code docs} work as written: commands, requests with curl, and
 * their output. Only ports and absolute folders are replaced.
 *
 * <p>{@code ReadmeTest} in {@code compatibility} runs the examples that need a DynamoDB client.
 */
@Timeout(900)
@SystemTier
final class PageExamplesTest {
    private static final Path ROOT = Repository.root();
    private static final Path FLIGHTS = PackagedServer.distribution().resolve("examples/flights");

    @TempDir Path folder;
    private PackagedServer server;

    @BeforeEach
    void start() {
        server =
                new PackagedServer(
                        PackagedServer.distribution(),
                        folder.resolve("hedgerow-data"),
                        AcceptanceFixture.ENVIRONMENT,
                        List.of("--dynamodb-port", "0", "--webhook-hosts", "127.0.0.1:9000"));
        server.start();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private List<Example> examples(String page) throws IOException {
        String text =
                Files.readString(ROOT.resolve(page))
                        .replace("http://127.0.0.1:7420", server.url())
                        .replace("/var/lib/", folder + "/");
        return PageExamples.of(text).stream()
                .filter(example -> !example.command().matches("hedgerow up( .*)?"))
                .filter(example -> !example.command().matches("hedgerow table (?!key ).*"))
                .toList();
    }

    /** The last three pages continue with the graphs of the tutorials. */
    @Test
    void tutorialsWorkAsWritten() throws IOException {
        for (String file : List.of("flights.pg", "airports.csv", "flights-airport.csv")) {
            Files.copy(FLIGHTS.resolve(file), folder.resolve(file));
        }
        var examples = new ArrayList<Example>();
        for (String page :
                List.of(
                        "docs/tutorial/installing.md",
                        "docs/tutorial/tutorial.md",
                        "docs/tutorial/schemas.md",
                        "docs/how-to/clients/agents.md",
                        "docs/how-to/operations/backups.md",
                        "docs/reference/rest-api.md")) {
            examples.addAll(examples(page));
        }

        assertThat(examples).filteredOn(example -> example.command().startsWith("curl")).hasSize(7);
        assertThat(examples).hasSizeGreaterThan(25);
        assertThat(PageExamples.run(server, folder, examples)).isEmpty();
    }

    @Test
    @LongTier
    void pageAboutTheFleetWorksAsWritten(@TempDir Path home) throws IOException {
        try (var control =
                        new PackagedServer(
                                PackagedServer.distribution(),
                                home.resolve("control"),
                                AcceptanceFixture.ENVIRONMENT);
                var east =
                        new PackagedServer(
                                PackagedServer.distribution(),
                                home.resolve("east"),
                                AcceptanceFixture.ENVIRONMENT)) {
            control.start();
            List<Example> examples = examples("docs/how-to/operations/fleet.md");
            assertThat(
                            PageExamples.run(
                                    control,
                                    home,
                                    List.of(
                                            examples.getFirst(),
                                            new Example(0, "printf %s $TOKEN > token", ""))))
                    .isEmpty();
            east.addFlags(
                    List.of(
                            "--zone",
                            "eu-1",
                            "--cell-token",
                            Files.readString(home.resolve("token"))));
            east.start();

            assertThat(PageExamples.run(control, home, examples.subList(1, examples.size())))
                    .isEmpty();

            var client = control.client(Duration.ZERO);
            client.operations().watch(client.graphs().move("shop", "east").id(), _ -> {});
            east.kill();
            String offline = "2 graphs offline: no answer from the cells east";
            assertThat(
                            PageExamples.run(
                                    control,
                                    home,
                                    List.of(
                                            new Example(
                                                    0, "! hedgerow status", offline + "…up since"),
                                            new Example(
                                                    0,
                                                    "! hedgerow doctor",
                                                    offline + "…operations"))))
                    .isEmpty();
        }
    }

    @Test
    @LongTier
    void pageAboutCustomersWorksAsWritten(@TempDir Path archive) throws IOException {
        server.close();
        server.addFlags(List.of("--archive-location", archive.toString()));
        server.start();
        List<Example> examples = examples("docs/how-to/operations/customers.md");
        assertThat(examples).hasSizeGreaterThan(15);
        assertThat(PageExamples.run(server, folder, examples)).isEmpty();
    }

    @Test
    void tutorialForTeamsWorksAsWritten() throws IOException {
        var examples = new ArrayList<Example>();
        for (Example each : examples("docs/tutorial/team.md")) {
            // The reader copies the merge command from the previous output, and has no
            // HEDGEROW_TOKEN that would take precedence over the login.
            String command =
                    each.command()
                            .replaceAll(
                                    ".* auth login .*",
                                    "ADMIN=\\$HEDGEROW_TOKEN; unset HEDGEROW_TOKEN; $0")
                            .replace("auth logout", "auth logout && export HEDGEROW_TOKEN=$ADMIN")
                            .replace("--since-last-review", "--since-last-review | tee shown")
                            .replaceAll(
                                    "(hedgerow review merge atlas 1 --if-version) .*",
                                    "\\$(grep -o '$1 .*' shown)");
            examples.add(new Example(each.line(), command, each.output()));
        }
        assertThat(examples).hasSizeGreaterThan(15);
        assertThat(PageExamples.run(server, folder, examples)).isEmpty();
    }

    @Test
    void pageAboutSnapshotsWorksAsWritten(@TempDir Path files) throws IOException {
        var examples = new ArrayList<>(examples("docs/how-to/versions/snapshots.md"));

        assertThat(examples).hasSizeGreaterThan(8);
        assertThat(PageExamples.run(server, files, examples)).isEmpty();
    }

    @Test
    @LongTier
    void pageAboutAutomationWorksAsWritten() throws IOException {
        var examples = new ArrayList<>(examples("docs/how-to/operations/automation.md"));

        assertThat(examples).hasSizeGreaterThan(15);
        assertThat(PageExamples.run(server, folder, examples)).isEmpty();
    }

    @Test
    @LongTier
    void pageAboutAlgorithmsWorksAsWritten(@TempDir Path files) throws IOException {
        for (String file : List.of("flights.pg", "airports.csv", "flights-airport.csv")) {
            Files.copy(FLIGHTS.resolve(file), files.resolve(file));
        }
        String page = Files.readString(ROOT.resolve("docs/how-to/data/analytics.md"));
        // SparkTest runs the rest
        var examples =
                new ArrayList<>(
                        PageExamples.of(page.substring(0, page.indexOf("## On Apache Spark"))));

        assertThat(examples).hasSizeGreaterThan(5);
        assertThat(PageExamples.run(server, files, examples)).isEmpty();
    }

    @Test
    @LongTier
    void pageAboutGraphDataScienceWorksAsWritten() throws IOException {
        var examples = new ArrayList<>(examples("docs/how-to/data/gds.md"));

        assertThat(examples).hasSizeGreaterThan(5);
        assertThat(PageExamples.run(server, folder, examples)).isEmpty();
    }

    @Test
    @LongTier
    void pageAboutMigrationsWorksAsWritten() throws IOException {
        List<Example> examples = examples("docs/how-to/operations/migrations.md");

        assertThat(examples).hasSizeGreaterThan(10);
        assertThat(PageExamples.run(server, folder, examples)).isEmpty();
    }

    /** A reader can begin with any of these guides, on an empty server. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "data/loading-files",
                "data/next-release",
                "data/open-graphs",
                "search/search",
                "versions/versions",
                "versions/reviews",
                "operations/operating-a-server"
            })
    @LongTier
    void guideWorksAsWrittenOnItsOwn(String guide) throws IOException {
        List<Example> examples = examples("docs/how-to/" + guide + ".md");

        assertThat(examples).isNotEmpty();
        assertThat(PageExamples.run(server, folder, examples)).isEmpty();
    }

    /** The pages use the schema of the first one, and the files of the second one. */
    @Test
    @LongTier
    void pagesForUsersWorkAsWritten() throws IOException {
        String schemas = Files.readString(ROOT.resolve("docs/reference/schema-language.md"));
        int start = schemas.indexOf("// A shop.");
        String shop = schemas.substring(start, schemas.indexOf("```", start));
        Files.writeString(folder.resolve("shop.pg"), shop);
        var examples = new ArrayList<Example>();
        examples.addAll(examples("docs/reference/schema-language.md"));
        examples.add(new Example(0, "hedgerow graph delete shop --yes", ""));
        examples.addAll(examples("docs/reference/imports.md"));
        examples.addAll(examples("docs/how-to/data/graph-files.md"));
        examples.addAll(examples("docs/how-to/access/users.md"));
        examples.add(new Example(0, "hedgerow branch create shop draft", ""));
        examples.addAll(examples("docs/reference/cypher.md"));

        examples.addAll(examples("docs/reference/mcp.md"));
        examples.addAll(examples("docs/reference/memory-tools.md"));

        examples.addAll(examples("docs/reference/dynamodb-api.md"));

        assertThat(examples).hasSizeGreaterThan(25);
        assertThat(PageExamples.run(server, folder, examples)).isEmpty();
    }

    /**
     * The page about stored queries continues with the graph of the one about .gq, which shows its
     * files.
     */
    @Test
    @LongTier
    void pagesAboutStoredQueriesWorkAsWritten() throws IOException {
        String page = Files.readString(ROOT.resolve("docs/reference/gq.md"));
        for (String file : List.of("team.pg", "team.gq")) {
            int start = page.indexOf("// " + file);
            Files.writeString(
                    folder.resolve(file), page.substring(start, page.indexOf("```", start)));
        }
        var examples = new ArrayList<>(examples("docs/reference/gq.md"));
        examples.addAll(examples("docs/how-to/clients/stored-queries.md"));

        assertThat(examples).hasSizeGreaterThan(10);
        assertThat(PageExamples.run(server, folder, examples)).isEmpty();
    }

    /** Bodies with a line end inside a text, other status codes and other output are problems. */
    @Test
    void wrongExampleIsAProblem() {
        String page =
                """
                Text

                ```console
                $ URL=%s
                $ curl -s $URL/readyz
                {"status":"ready",…}
                $ curl -s $URL/v1/nothing
                $ curl -s -H "Authorization: Bearer $HEDGEROW_TOKEN" $URL/v1/graphs -d '{"name": "a
                  b"}'
                $ curl -s $URL/healthz
                {"status":"other"}
                ```

                ```bash
                hedgerow graph list --nothing
                ```
                """
                        .formatted(server.url());

        assertThat(PageExamples.run(server, folder, PageExamples.of(page)))
                .extracting(problem -> problem.substring(0, problem.indexOf(':')))
                .containsExactly("line 7", "line 8", "line 10", "line 15");
    }

    @Test
    @LongTier
    void pageAboutOfflineWorkWorksAsWritten() throws IOException {
        var examples =
                new ArrayList<>(
                        PageExamples.of(
                                "```console\n$ export HEDGEROW_SOURCE_PASSWORD=%s\n```\n"
                                        .formatted(server.token().orElseThrow())));
        examples.addAll(examples("docs/how-to/versions/offline.md"));
        assertThat(examples).hasSize(12);
        assertThat(PageExamples.run(server, folder, examples)).isEmpty();
    }
}
