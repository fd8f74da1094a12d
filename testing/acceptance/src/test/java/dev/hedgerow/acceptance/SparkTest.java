package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.packagedserver.PackagedCommand;
import dev.hedgerow.packagedserver.PackagedServer;
import dev.hedgerow.packagedserver.PageExamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * The guide to Spark with a real master and worker, and their results against those of the server.
 */
@LongTier
@Timeout(1800)
final class SparkTest {
    private static final Pattern ADDRESS = Pattern.compile("spark://127\\.0\\.0\\.1:[0-9]+(?=\\s)");
    private static final List<Process> DAEMONS = new ArrayList<>();

    @TempDir static Path folder;
    private static PackagedServer server;
    private static String master;

    @BeforeAll
    @Timeout(300)
    static void start() throws IOException, InterruptedException {
        server =
                new PackagedServer(
                        PackagedServer.distribution(),
                        folder.resolve("data"),
                        AcceptanceFixture.ENVIRONMENT);
        server.start();
        Assumptions.assumeTrue(
                new ProcessBuilder("sh", "-c", "command -v spark-class").start().waitFor() == 0,
                "needs Spark on the PATH: see docs/how-to/data/analytics.md");
        Process process = daemon("master.Master", "--port", "0");
        Matcher address;
        do {
            boolean hasEnded = process.waitFor(200, TimeUnit.MILLISECONDS);
            String log = Files.readString(folder.resolve("master.Master"));
            assertThat(hasEnded).as(log).isFalse();
            address = ADDRESS.matcher(log);
        } while (!address.find());
        master = address.group();
        var _ = daemon("worker.Worker", "--cores", "1", "--work-dir", folder + "/work", master);
    }

    private static Process daemon(String name, String... arguments) throws IOException {
        var command =
                new ArrayList<>(
                        List.of(
                                "spark-class",
                                "org.apache.spark.deploy." + name,
                                "--host",
                                "127.0.0.1",
                                "--webui-port",
                                "0"));
        command.addAll(List.of(arguments));
        var builder =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve(name).toFile());
        builder.environment().put("SPARK_LOCAL_IP", "127.0.0.1");
        builder.environment().put("SPARK_MASTER_OPTS", "-Dspark.master.rest.enabled=false");
        DAEMONS.add(builder.start());
        return DAEMONS.getLast();
    }

    @AfterAll
    static void stop() {
        for (Process daemon : DAEMONS) {
            daemon.descendants().forEach(ProcessHandle::destroyForcibly);
            daemon.destroyForcibly().onExit().join();
        }
        server.close();
    }

    private static void run(String page) {
        String all =
                "```bash\nexport SPARK_LOCAL_IP=127.0.0.1\n```\n"
                        + page.replace("spark://127.0.0.1:7077", master);
        assertThat(PageExamples.run(server, folder, PageExamples.of(all))).isEmpty();
    }

    private static Map<String, Double> values(String view, String property) {
        String cypher =
                "MATCH (n) WHERE n.%1$s IS NOT NULL RETURN elementId(n) AS id, n.%1$s AS value"
                        .formatted(property);
        var result =
                new PackagedCommand(PackagedServer.distribution(), folder)
                        .run(server, "query", view, cypher, "--format", "jsonl");
        assertThat(result.code()).as(result.err()).isZero();
        return result.out()
                .lines()
                .map(JsonMapper.shared()::readTree)
                .collect(
                        Collectors.toMap(
                                row -> row.get("id").asString(),
                                row -> row.get("value").asDouble()));
    }

    private static void serverAgrees(String graph, String arguments, String property, int nodes) {
        run(
                "```console\n$ hedgerow graph analyze %s %s --branch node/%s"
                        .formatted(graph, arguments, property));
        Map<String, Double> expected = values(graph + "@node/" + property, property);
        Map<String, Double> spark = values(graph + "@analysis/" + property, property);
        assertThat(Set.copyOf(expected.values())).hasSizeGreaterThan(1);
        assertThat(spark).hasSize(nodes).containsOnlyKeys(expected.keySet());
        expected.forEach((id, value) ->
                assertThat(spark.get(id)).as(id).isCloseTo(value, Offset.offset(1e-9)));
    }

    @Test
    void guideGivesTheResultsOfTheServer() throws IOException {
        for (String file : List.of("flights.pg", "airports.csv", "flights-airport.csv")) {
            Files.copy(Repository.file("examples/flights/" + file), folder.resolve(file));
        }
        String page = Files.readString(Repository.file("docs/how-to/data/analytics.md"));
        run(page.substring(0, page.indexOf("## In a query")));
        run(page.substring(page.indexOf("## On Apache Spark")));
        serverAgrees("air", "pagerank --weight flights --iterations 10", "pagerank", 3376);
        serverAgrees("air", "communities --method label-propagation", "community", 3376);
        assertThat(folder.resolve("staging")).isEmptyDirectory();
    }

    @Test
    void componentsSpanTypesWithAnyKey() {
        run(
                """
                ```console
                $ echo 'node A { k: I64 @key } node B { k: I64 @key } node C { s: String t: DateTime @key(s, t) } node D { id: I64 }
                  edge R: A -> B edge R: C -> D edge S: A -> A' > keys.pg
                $ hedgerow graph create keys keys.pg
                $ hedgerow query keys 'CREATE (:A {k: 10})-[:S]->(:A {k: 9})-[:R]->(:B {k: 10}), (:B {k: 9}),
                  (:C {s: "a,]", t: datetime("2026-01-31T12:00:00.5Z")})-[:R]->(:D {id: 1}), (:C {s: "aB", t: datetime("2026-01-31T12:00Z")})'
                $ hedgerow graph analyze keys components --types R --spark spark://127.0.0.1:7077 --staging .
                """);
        serverAgrees("keys", "components --types R", "component", 7);
    }

    @Test
    void openGraphIsFilteredAndItsWeightsAreChecked() {
        String arguments = "pagerank --labels P --types R --weight w --damping 0.5 --iterations 2";
        run(
                """
                ```console
                $ hedgerow graph create open
                $ hedgerow query open 'CREATE (a:P)-[:R {w: 1}]->(b:Q:P)-[:R {w: 0}]->(c:P), (a)-[:R {w: 2.5}]->(c), (a)-[:R {w: 1}]->(a),
                  (a)-[:R {w: 3}]->(b), (a)-[:R]->(:Q), (c)-[:S {w: "5"}]->(a)'
                $ ! hedgerow graph analyze open pagerank --weight w --spark local
                The weight 'w' of 2 relationships is not a number
                $ hedgerow graph analyze open communities --spark local
                hedgerow: Spark GraphFrames does not support Leiden or Louvain
                $ hedgerow graph analyze open %s --spark local
                """
                        .formatted(arguments));
        serverAgrees("open", arguments, "pagerank", 3);
    }
}
