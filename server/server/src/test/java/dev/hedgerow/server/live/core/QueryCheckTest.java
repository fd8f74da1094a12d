package dev.hedgerow.server.live.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Repository;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Checks of queries, which editors send while the user types. */
@Timeout(300)
class QueryCheckTest {
    private static final Path COMPLETION =
            Repository.file("server/console/src/main/typescript/query/completion.ts");

    @TempDir static Path folder;
    private static LiveServer server;

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder);
        server.towns("towns");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static JsonNode check(String cypher) {
        var answer = server.post("/v1/graphs/towns/query/check", Map.of("cypher", cypher));
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return answer.json();
    }

    /** The marked part of the text. */
    private static String marked(String cypher) {
        JsonNode problem = check(cypher).at("/problems/0");
        return cypher.substring(problem.get("start").asInt(), problem.get("end").asInt());
    }

    @Test
    void validQueryHasColumnsAndParameters() {
        JsonNode found =
                check(
                        "MATCH (t:Town {code: $code}) WHERE t.people > $least OR $code = 'A' RETURN t");

        assertThat(found.get("problems")).isEmpty();
        assertThat(found.get("columns").toString()).isEqualTo("[\"t\"]");
        assertThat(found.get("parameters").toString()).isEqualTo("[\"code\",\"least\"]");
        assertThat(found.get("writes").asBoolean()).isFalse();
    }

    @Test
    void problemMarksTheWordThatCausesIt() {
        assertThat(marked("MATCH (t:Town)\nRETURN t.poeple")).isEqualTo("poeple");
        assertThat(marked("MATCH (t:Twon) RETURN t")).isEqualTo("Twon");
        assertThat(marked("RETURN '\uD83D\uDE00', nope")).isEqualTo("nope");
        assertThat(marked("MATCH (t:Town) RETRN t")).isEqualTo("RETRN");
        assertThat(marked("MATCH (t:Town")).hasSize(1);
        assertThat(check("MATCH (t:Twon) RETURN t").at("/problems/0/message").asString())
                .contains("Town");
    }

    @Test
    void checkChangesNothing() {
        assertThat(check("MATCH (t:Town) DETACH DELETE t").get("writes").asBoolean()).isTrue();

        var counts = server.get("/v1/graphs/towns/schema?counts=true").json().get("counts");
        assertThat(counts.get("Town").asInt()).isEqualTo(2);
    }

    @Test
    void countsOfASchemaAreThoseOfTheView() {
        String before = server.get("/v1/graphs/towns").text("commit");
        var row = Map.of("type", "Town", "data", Map.of("code", "C"));
        server.post("/v1/graphs/towns/branches", Map.of("name", "more"));
        server.post("/v1/graphs/towns/mutate", Map.of("on", "more", "ops", List.of(row)));
        String path = "/v1/graphs/towns/schema";

        assertThat(server.get(path).json().has("counts")).isFalse();
        assertThat(server.get(path + "?counts=true&at=more").json().at("/counts/Town").asInt())
                .isEqualTo(3);
        assertThat(server.get(path + "?counts=true&at=" + before).json().at("/counts/Town").asInt())
                .isEqualTo(2);
    }

    /** The editor of the console completes functions from its own list. */
    @Test
    void everyFunctionThatTheConsoleCompletesExists() throws IOException {
        var list = Pattern.compile("FUNCTIONS = \\((.*?)\\)", Pattern.DOTALL);
        var found = list.matcher(Files.readString(COMPLETION));
        assertThat(found.find()).isTrue();
        String[] functions = found.group(1).replaceAll("[^A-Za-z ]", "").strip().split(" +", -1);

        assertThat(functions).hasSizeGreaterThan(30);
        for (String function : functions) {
            assertThat(check("RETURN %s()".formatted(function)).get("problems").toString())
                    .as(function)
                    .doesNotContainIgnoringCase("unknown function", "no function");
        }
    }

    @Test
    void scriptIsSplitAndEachStatementChecked() {
        String script = "RETURN ';', $a; // RETURN x\nRETURN x; CREATE (:Town {code: $b});";

        JsonNode found = check(script);

        assertThat(found.get("statements").valueStream().map(JsonNode::asString))
                .containsExactly("RETURN ';', $a", "RETURN x", "CREATE (:Town {code: $b})");
        assertThat(found.get("parameters").toString()).isEqualTo("[\"a\",\"b\"]");
        assertThat(found.get("writes").asBoolean()).isTrue();
        assertThat(found.at("/problems/0/start").asInt()).isEqualTo(script.lastIndexOf('x'));
        assertThat(
                        server.post(
                                        "/v1/graphs/towns/query/check",
                                        Map.of("cypher", "RETURN 1;".repeat(101)))
                                .body())
                .contains("at most 100 statements");
    }
}
