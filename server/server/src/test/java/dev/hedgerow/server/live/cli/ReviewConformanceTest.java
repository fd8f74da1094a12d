package dev.hedgerow.server.live.cli;

import static dev.hedgerow.server.live.GraphTour.ok;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.cli.Main;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The groups, the command line and MCP show all that the digest of a review covers. */
@Timeout(120)
@SystemTier
final class ReviewConformanceTest {
    private record Expected(String kind, String text) {}

    private static final List<Expected> EVERYTHING =
            List.of(
                    new Expected("rows", "Oolong"),
                    new Expected("rows", "RETURN t.name AS stored"),
                    new Expected("rows", "RETURN t.name AS checked"),
                    new Expected("schema", "drop uniqueness constraint 'one_name'"),
                    new Expected("import", "Dataset 'default'"),
                    new Expected("migration", "Migration 001_tea.cypher counts as applied"),
                    new Expected("resolution", ".price = theirs"));
    private static final Expected GONE = new Expected("unavailable", "cannot be shown");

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

    private static String run(String... words) {
        var out = new ByteArrayOutputStream();
        var terminal = Terminal.plain(out, new PrintStream(out, true, UTF_8));
        var variables =
                Map.of(
                        "HEDGEROW_URL",
                        "http://127.0.0.1:" + server.port(),
                        "HEDGEROW_TOKEN",
                        server.token(),
                        "HOME",
                        folder.toString());
        int code = Main.run(List.of(words), terminal, server.environment(), variables);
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

    private static void assertShown(String graph, List<Expected> all) {
        List<JsonNode> groups = groups(graph);
        String printed = run("review", "show", graph, "1");
        String told =
                server.tool(server.token(), "reviews", Map.of("graph", graph, "review", "1"))
                        .json()
                        .at("/result/structuredContent/changes")
                        .asString();
        for (Expected each : all) {
            assertThat(groups)
                    .filteredOn(group -> group.get("kind").asString().equals(each.kind()))
                    .extracting(group -> group.get("text").asString())
                    .anySatisfy(text -> assertThat(text).contains(each.text()));
            assertThat(printed).contains(each.text());
            assertThat(told).contains(each.text());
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
    void everythingIsShownBeforeAndAfterTheEnd(String end) {
        String graph = "to-" + end;
        openReviewOfEverything(graph);
        assertShown(graph, EVERYTHING);
        JsonNode drop = groups(graph).getFirst();
        assertThat(drop.at("/steps/0/before").asString()).contains("@unique");
        assertThat(
                        server.get(
                                        "/v1/graphs/%s/reviews/1/changes?group=%s"
                                                .formatted(graph, drop.get("id").asString()))
                                .body())
                .contains("has no rows");

        run("review", end, graph, "1");
        run("query", graph + "@next", "CREATE (:Tea {name: 'Later'})");
        run("query", graph, "MATCH (t:Tea) SET t.price = 4");
        assertShown(graph, EVERYTHING);
        assertThat(groups(graph).toString()).doesNotContain("Later");

        ok(server.delete("/v1/graphs/" + graph + "/branches/next"));
        List<Expected> rest = end.equals("merge") ? EVERYTHING : List.of(GONE);
        assertShown(graph, rest);
        run("branch", "create", graph, "next");
        assertShown(graph, rest);
    }
}
