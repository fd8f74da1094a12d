package dev.hedgerow.server.live.cli;

import static dev.hedgerow.server.live.GraphTour.ok;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.cli.Main;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * The command line, MCP, Python and the console show all that the digest of a review covers. Each
 * kind of group needs a case, and each case is looked for in all four clients.
 */
@Timeout(300)
@SystemTier
final class ReviewConformanceTest {
    /**
     * @param inConsole a regular expression for the text of the page
     */
    private record Expected(String kind, String text, String inConsole) {
        Expected(String kind, String text) {
            this(kind, text, text);
        }
    }

    private static final List<Expected> EVERYTHING =
            List.of(
                    new Expected("rows", "Oolong"),
                    new Expected("rows", "RETURN t.name AS stored"),
                    new Expected("rows", "RETURN t.name AS checked"),
                    new Expected("schema", "drop uniqueness constraint 'one_name'"),
                    new Expected("import", "Dataset 'default'"),
                    new Expected("migration", "Migration 001_tea.cypher counts as applied"),
                    // An open review has the chosen value beside its conflict.
                    new Expected(
                            "resolution",
                            "price = the version of next",
                            "price = the version of next|1 of 1 conflict resolved.*price 3"));
    private static final Expected GONE = new Expected("unavailable", "cannot be shown");

    private static final String PYTHON =
            """
            import html, sys, hedgerow
            groups = hedgerow.connect().graph(sys.argv[1]).reviews.groups(1)
            print(groups, html.unescape(groups._repr_html_()), sep="\\f")
            """;

    @TempDir static Path folder;
    private static LiveServer server;

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder.resolve("node"));
        write("cups.csv", "id,size\n1,2\n");
        write("db/001_tea.cypher", "CREATE (:Tea {name: 'Oolong'})");
        write("db/queries/names.cypher", "MATCH (t:Tea) RETURN t.name AS stored");
        write("db/checks/free.cypher", "MATCH (t:Tea {price: 0}) RETURN t.name AS checked");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static void write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
    }

    private static Map<String, String> variables() {
        return Map.of(
                "HEDGEROW_URL",
                "http://127.0.0.1:" + server.port(),
                "HEDGEROW_TOKEN",
                server.token(),
                "HOME",
                folder.toString());
    }

    private static String program(String... names) {
        String[] places = System.getenv("PATH").split(File.pathSeparator, -1);
        Optional<Path> found =
                Stream.of(names)
                        .flatMap(name -> Stream.of(places).map(place -> Path.of(place, name)))
                        .filter(Files::isExecutable)
                        .findFirst();
        assumeTrue(found.isPresent(), () -> "There is no " + String.join(" or ", names));
        return found.orElseThrow().toString();
    }

    private static String output(List<String> command, Map<String, String> variables)
            throws IOException, InterruptedException {
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(variables());
        builder.environment().putAll(variables);
        Process process = builder.start();
        try {
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertThat(process.waitFor()).as(output).isZero();
            return output;
        } finally {
            process.destroy();
        }
    }

    /** The text, and the HTML for a notebook. */
    private static List<String> python(String graph) throws IOException, InterruptedException {
        String sources = Repository.file("clients/python/src").toString();
        return List.of(
                output(
                                List.of(
                                        program("python3"),
                                        "-B",
                                        "-X",
                                        "utf8",
                                        "-c",
                                        PYTHON,
                                        graph),
                                Map.of("PYTHONPATH", sources))
                        .split("\f", -1));
    }

    private static void assertInConsole(String graph, List<Expected> all)
            throws IOException, InterruptedException {
        var command = new ArrayList<String>();
        command.add(program("node"));
        command.add(Repository.file("server/console/src/test/browser/shows.js").toString());
        command.add("/g/%s/reviews/1".formatted(graph));
        all.forEach(each -> command.add(each.inConsole()));
        var variables =
                Map.of(
                        "CHROMIUM",
                        program(
                                "chromium-headless-shell",
                                "chromium",
                                "chromium-browser",
                                "google-chrome"),
                        "SERVER_URL",
                        "http://127.0.0.1:" + server.port(),
                        "SERVER_TOKEN",
                        server.token());
        assertThat(output(command, variables)).endsWith("all as expected\n");
    }

    private static String run(String... words) {
        var out = new ByteArrayOutputStream();
        var terminal = Terminal.plain(out, new PrintStream(out, true, UTF_8));
        int code = Main.run(List.of(words), terminal, server.environment(), variables());
        assertThat(code).as(out.toString(UTF_8)).isZero();
        return out.toString(UTF_8);
    }

    private static JsonNode get(String graph, String below) {
        return ok(server.get("/v1/graphs/" + graph + "/reviews/1" + below)).json();
    }

    /** Reads pages of one group, so that each kind is also a position. */
    private static List<JsonNode> groups(String graph) {
        var all = new ArrayList<JsonNode>();
        String after = "";
        do {
            JsonNode page = get(graph, "/groups?limit=1" + after);
            page.get("groups").forEach(all::add);
            after = page.has("next") ? "&after=" + page.get("next").asString() : "";
        } while (!after.isEmpty());
        return all;
    }

    private static void assertShown(String graph, List<Expected> all)
            throws IOException, InterruptedException {
        List<JsonNode> groups = groups(graph);
        String printed = run("review", "show", graph, "1");
        String told =
                server.tool(server.token(), "reviews", Map.of("graph", graph, "review", "1"))
                        .json()
                        .at("/result/structuredContent/changes")
                        .asString();
        List<String> python = python(graph);
        for (Expected each : all) {
            assertThat(groups)
                    .filteredOn(group -> group.get("kind").asString().equals(each.kind()))
                    .extracting(group -> group.get("text").asString())
                    .anySatisfy(text -> assertThat(text).contains(each.text()));
            assertThat(printed).contains(each.text());
            assertThat(told).contains(each.text());
            assertThat(python)
                    .hasSize(2)
                    .allSatisfy(text -> assertThat(text).contains(each.text()));
        }
    }

    private static void openReviewOfEverything(String graph) {
        String branch = graph + "@next";
        ok(server.post("/v1/graphs", Map.of("name", graph)));
        run("query", graph, "CREATE CONSTRAINT one_name FOR (t:Tea) REQUIRE t.name IS UNIQUE");
        run("query", graph, "CREATE (:Tea {name: 'Green', price: 1})");
        run("branch", "create", graph, "next");
        run("query", graph, "MATCH (t:Tea) SET t.price = 2");
        run("query", branch, "MATCH (t:Tea) SET t.price = 3");
        run("query", branch, "DROP CONSTRAINT one_name");
        run("apply", branch, folder + "/db");
        run("import", branch, folder + "/cups.csv", "--yes");
        run("review", "open", graph, "next");
        run("review", "resolve", graph, "1", ":Tea.price=theirs");
    }

    @Test
    void everyKindOfGroupHasACase() {
        assertThat(
                        Arrays.stream(ChangeView.Group.class.getRecordComponents())
                                .filter(each -> each.getName().equals("kind"))
                                .flatMap(each ->
                                        Stream.of(each.getAnnotation(Constraint.class).oneOf())))
                .hasSameElementsAs(
                        Stream.concat(EVERYTHING.stream(), Stream.of(GONE))
                                .map(Expected::kind)
                                .toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"merge", "close"})
    void everythingIsShownBeforeAndAfterTheEnd(String end)
            throws IOException, InterruptedException {
        String graph = "to-" + end;
        openReviewOfEverything(graph);
        assertShown(graph, EVERYTHING);
        if (end.equals("merge")) {
            assertInConsole(graph, EVERYTHING);
        }
        JsonNode drop = groups(graph).getFirst();
        assertThat(drop.at("/steps/0/before").asString()).contains("@unique");
        assertThat(
                        server.get(
                                        "/v1/graphs/%s/reviews/1/changes?group=%s"
                                                .formatted(graph, drop.get("id").asString()))
                                .body())
                .contains("has no rows");

        if (end.equals("merge")) {
            run("review", end, graph, "1", "--reason", "The migration reads no price");
        } else {
            run("review", end, graph, "1");
        }
        run("query", graph + "@next", "CREATE (:Tea {name: 'Later'})");
        run("query", graph, "MATCH (t:Tea) SET t.price = 4");
        assertShown(graph, EVERYTHING);
        assertThat(groups(graph).toString()).doesNotContain("Later");

        ok(server.delete("/v1/graphs/" + graph + "/branches/next"));
        List<Expected> rest = end.equals("merge") ? EVERYTHING : List.of(GONE);
        assertShown(graph, rest);
        run("branch", "create", graph, "next");
        assertShown(graph, rest);
        assertInConsole(graph, rest);
    }

    @Test
    void staleChangeIsShownWithTheOldAndTheNewValue() throws IOException, InterruptedException {
        String graph = "stale";
        ok(server.post("/v1/graphs", Map.of("name", graph)));
        run("query", graph, "CREATE (:Invoice {name: 'March', memo: 'rent'})");
        run("branch", "create", graph, "next");
        run(
                "query",
                graph + "@next",
                "MATCH (i:Invoice) SET i.category = 'housing' CREATE (i)-[:IN]->(:Folder {name: 'Home'})");
        run("query", graph, "MATCH (i:Invoice) SET i.memo = '<b>salary'");
        assertThat(run("review", "open", graph, "next")).contains("2 changes are stale");

        String script = "print(repr(hedgerow.connect().graph('stale').reviews.get(1)))";
        assertThat(
                        List.of(
                                run("review", "show", graph, "1"),
                                output(
                                        List.of(
                                                program("python3"),
                                                "-B",
                                                "-X",
                                                "utf8",
                                                "-c",
                                                "import hedgerow; " + script),
                                        Map.of(
                                                "PYTHONPATH",
                                                Repository.file("clients/python/src").toString()))))
                .allSatisfy(text ->
                        assertThat(text)
                                .contains("2 changes are stale", "memo: \"rent\" → \"<b>salary\""));
        assertInConsole(
                graph,
                List.of(
                        new Expected(
                                "rows", "2 changes are stale.*housing.*memo: rent → <b>salary")));
    }

    @Test
    void commentIsShownBesideItsChange() throws IOException, InterruptedException {
        String graph = "comments";
        ok(server.post("/v1/graphs", Map.of("name", graph)));
        run("branch", "create", graph, "next");
        run(
                "query",
                graph + "@next",
                "CREATE (:Cup {name: 'Mug'})-[:HOLDS]->(:Tea {name: 'Sencha'})");
        run("query", graph + "@next", "UNWIND range(1, 30) AS n CREATE (:Pot {name: 'p' + n})");
        run("review", "open", graph, "next");
        List<JsonNode> groups = groups(graph);
        JsonNode pots =
                groups.stream()
                        .filter(each -> each.get("many").asBoolean())
                        .findAny()
                        .orElseThrow();
        JsonNode cup =
                groups.stream()
                        .filter(each -> each.get("text").asString().contains("Mug"))
                        .findFirst()
                        .orElseThrow();
        String pot = pots.at("/samples/0/view/subject").asString();
        run(
                "review",
                "comment",
                graph,
                "1",
                "--change",
                cup.get("id").asString(),
                "-m",
                "Why this?");
        run(
                "review",
                "comment",
                graph,
                "1",
                "--change",
                pots.get("id").asString(),
                "-m",
                "So many?");
        run(
                "review",
                "comment",
                graph,
                "1",
                "--change",
                pots.at("/samples/0/view/id").asString(),
                "-m",
                "Cracked");

        var shown = new ArrayList<>(python(graph));
        shown.add(run("review", "show", graph, "1"));
        for (String text : shown) {
            assertThat(text.replaceAll("\\s+", " "))
                    .contains(
                            (cup.get("text").asString() + " > admin: Why this?")
                                    .replaceAll("\\s+", " "))
                    .contains(
                            (pots.get("text").asString()
                                            + " > admin: So many? > admin on "
                                            + pot
                                            + ": Cracked")
                                    .replaceAll("\\s+", " "));
        }
        assertInConsole(
                graph,
                List.of(
                        new Expected("rows", "(Mug|Sencha)[^·]* admin · [^·]* Why this"),
                        new Expected("rows", "30 [^·]* admin · [^·]* So many"),
                        new Expected("rows", "p\\d+ admin · [^·]* Cracked")));
    }
}
