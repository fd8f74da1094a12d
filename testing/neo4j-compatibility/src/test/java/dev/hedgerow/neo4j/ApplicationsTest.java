package dev.hedgerow.neo4j;

import static dev.hedgerow.neo4j.BoltFixture.MODULE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hedgerow.api.History;
import dev.hedgerow.api.Review;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.packagedserver.PackagedServer;
import dev.hedgerow.packagedserver.PythonCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.neo4j.driver.Driver;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Sort;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Unchanged drivers and frameworks of Neo4j. Each script checks its results. {@code
 * testing/install-clients} has installed what they need.
 */
@Timeout(300)
@SystemTier
final class ApplicationsTest {
    @TempDir static Path folder;
    private static BoltFixture server;

    @BeforeAll
    static void start() {
        server =
                new BoltFixture(
                        folder,
                        "--bolt-origins",
                        "http://localhost:8080",
                        "--embedding-models",
                        "Xenova/all-MiniLM-L6-v2",
                        "--embedding-hub",
                        System.getenv().getOrDefault("HF_ENDPOINT", "https://huggingface.co"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static void run(String user, ProcessBuilder script)
            throws IOException, InterruptedException {
        assertThat(output(user, server.token(), script)).contains("all as expected");
    }

    private static String output(String user, String token, ProcessBuilder builder)
            throws IOException, InterruptedException {
        builder.redirectErrorStream(true);
        builder.environment()
                .putAll(
                        Map.of(
                                "NEO4J_URI",
                                server.url(),
                                "NEO4J_USERNAME",
                                user,
                                "NEO4J_PASSWORD",
                                token));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    private static void runPython(String environment, String script, String user)
            throws IOException, InterruptedException {
        run(user, python(environment, script));
    }

    private static ProcessBuilder python(String environment, String script) {
        Path python = MODULE.resolve("target", environment, "bin/python");
        assumeTrue(Files.exists(python), "there is no Python 3.14 with 'venv'");
        return PythonCommand.of(python, "python/" + script).directory(MODULE.toFile());
    }

    private static ProcessBuilder node(String... arguments) {
        assumeTrue(Files.exists(MODULE.resolve("js/node_modules")), "npm has installed nothing");
        var builder = new ProcessBuilder("node").directory(MODULE.toFile());
        builder.command().addAll(List.of(arguments));
        return builder;
    }

    @Test
    void pythonDriverWorksOnTheHomeGraph() throws IOException, InterruptedException {
        runPython("langchain", "with_driver.py", "neo4j");
    }

    @ParameterizedTest
    @ValueSource(strings = {"driver", "browser", "graphql"})
    void javaScriptWorks(String script) throws IOException, InterruptedException {
        run(server.graph(script), node("js/%s.js".formatted(script)));
    }

    @Test
    void javaScriptOfTheGuideOpensAReviewWithOnlyItsDriver()
            throws IOException, InterruptedException {
        String guide =
                Files.readString(Repository.file("docs/how-to/versions/versions-in-cypher.md"));
        String script = guide.substring(guide.indexOf("```js") + 5, guide.lastIndexOf("```"));
        String token =
                server.command(
                                "",
                                "token",
                                "create",
                                "robin",
                                "--right",
                                "write",
                                "--branches",
                                "agent/")
                        .out()
                        .lines()
                        .findFirst()
                        .orElseThrow();
        assertThat(
                        output(
                                server.graph("shop"),
                                token,
                                node("--input-type=module", "-e", script)
                                        .directory(MODULE.resolve("js").toFile())))
                .startsWith("created tea review 1");
    }

    @Test
    @LongTier
    void neomodelWorks() throws IOException, InterruptedException {
        runPython("neomodel", "with_neomodel.py", server.graph("neomodel"));
    }

    @Test
    void langChainWritesOnABranchAndAReviewBringsItToMain()
            throws IOException, InterruptedException {
        GraphClient graph = server.rest().graph(server.graph("knowledge"));
        var _ = graph.createBranch("agent/7", "main");

        runPython("langchain", "with_langchain.py", "knowledge@agent/7");

        try (Driver main = server.driver("knowledge")) {
            String facts = "MATCH (p:Person)-[r]->(m) RETURN p.id + ' ' + type(r) + ' ' + m.id";
            assertThat(main.executableQuery(facts).execute().records()).isEmpty();
            Review review = graph.openReview("agent/7", "main", "What the agent has read");
            History.Diff changes = graph.reviewChanges(review.id(), 100);
            assertThat(changes.changes()).hasSize(6);
            assertThat(changes.changes().toString()).contains("Ada", "WROTE_ABOUT");

            var _ =
                    graph.mergeReview(
                            review.id(),
                            new Review.MergeReview(
                                    Optional.empty(),
                                    Optional.empty(),
                                    Optional.empty(),
                                    Optional.empty(),
                                    Optional.empty()),
                            _ -> {});

            assertThat(main.executableQuery(facts).execute().records())
                    .extracting(row -> row.get(0).asString())
                    .containsExactly("Ada WROTE_ABOUT Analytical Engine");
        }
    }

    @Test
    @LongTier
    void langChainSearchesItsVectorStore() throws IOException, InterruptedException {
        runPython("langchain", "with_langchain_vectors.py", server.graph("vectors"));
    }

    @Test
    @LongTier
    void llamaIndexSearchesItsStores() throws IOException, InterruptedException {
        runPython("retrieval", "with_llama_index.py", server.graph("llama"));
    }

    @Test
    @LongTier
    void graphitiAddsSearchesAndInvalidatesAFact() throws IOException, InterruptedException {
        runPython("retrieval", "with_graphiti.py", server.graph("graphiti"));
    }

    @Test
    @LongTier
    void lightRagKeepsItsGraph() throws IOException, InterruptedException {
        runPython("retrieval", "with_lightrag.py", server.graph("rag"));
    }

    @Test
    @LongTier
    void nanoGraphRagAndTheClientOfGdsWorkOnTwoBranchesAtOnce()
            throws IOException, InterruptedException {
        runPython("retrieval", "with_communities.py", server.graph("communities"));
    }

    @Test
    void springDataSavesAndFindsAggregates() {
        try (var context = new AnnotationConfigApplicationContext()) {
            context.registerBean(Driver.class, () -> server.driver(server.graph("spring")));
            context.register(Library.class);
            context.refresh();
            Library.Books books = context.getBean(Library.Books.class);
            var ada = new Library.Author("Ada");
            var _ =
                    books.saveAll(
                            List.of(
                                    new Library.Book(
                                            "Notes",
                                            1843,
                                            List.of(ada, new Library.Author("Luigi"))),
                                    new Library.Book("Letters", 1851, List.of(ada))));

            Library.Book notes = books.findByTitle("Notes").orElseThrow();
            assertThat(notes.authors)
                    .extracting(author -> author.name)
                    .containsExactlyInAnyOrder("Ada", "Luigi");
            assertThat(
                            books.findByAuthorsName(
                                    "Ada", PageRequest.of(0, 1, Sort.by("year").descending())))
                    .extracting(book -> book.title)
                    .containsExactly("Letters");

            Library.Book stale = books.findByTitle("Notes").orElseThrow();
            notes.authors.removeIf(author -> author.name.equals("Luigi"));
            var _ = books.save(notes);
            assertThatThrownBy(() -> books.save(stale))
                    .isInstanceOf(OptimisticLockingFailureException.class);

            new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
                    .executeWithoutResult(status -> {
                        books.deleteAll();
                        assertThat(books.count()).isZero();
                        status.setRollbackOnly();
                    });
            assertThat(books.countAuthorships()).isEqualTo(2);
        }
    }

    @Test
    @LongTier
    void agentFrameworksWorkAsInTheirGuide(@TempDir Path files)
            throws IOException, InterruptedException {
        ProcessBuilder script = python("agents", "with_agents.py");
        script.command().add(files.toString());
        script.environment()
                .putAll(
                        Map.of(
                                "HEDGEROW_URL",
                                server.httpUrl(),
                                "HEDGEROW_TOKEN",
                                server.token(),
                                "PATH",
                                String.join(
                                        ":",
                                        PackagedServer.distribution().resolve("bin").toString(),
                                        System.getProperty("java.home") + "/bin",
                                        System.getenv("PATH"))));

        run("neo4j", script);
    }
}
