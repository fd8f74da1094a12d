package dev.hedgerow.server.live.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cli.Main;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** Runs the cases of {@code reimports.txt} through the command and through REST. */
@Timeout(120)
@SystemTier
final class ReimportCasesTest {
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    @TempDir static Path folder;
    private static LiveServer server;

    private final String graph = "reimport" + NUMBERS.incrementAndGet();
    private final String path = "/v1/graphs/" + graph;

    /** The first conflict of the previous import. */
    private JsonNode conflict = LiveServer.JSON.missingNode();

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder.resolve("node"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    static List<Arguments> cases() throws IOException {
        var cases = new ArrayList<Arguments>();
        try (InputStream file = ReimportCasesTest.class.getResourceAsStream("reimports.txt")) {
            String[] blocks =
                    new String(Objects.requireNonNull(file).readAllBytes(), UTF_8)
                            .split("\n\n", -1);
            for (String block : List.of(blocks).subList(1, blocks.length)) {
                List<String> lines = block.lines().toList();
                for (String client : List.of("command", "REST")) {
                    for (String kind : List.of("typed", "open")) {
                        cases.add(
                                Arguments.of(
                                        lines.getFirst(),
                                        client,
                                        kind,
                                        lines.subList(1, lines.size())));
                    }
                }
            }
        }
        return cases;
    }

    @ParameterizedTest(name = "{0}: {1}, {2}")
    @MethodSource("cases")
    void importsBehaveAsTheTableSays(String name, String client, String kind, List<String> steps)
            throws IOException {
        boolean isRest = client.equals("REST");
        if (kind.equals("open")) {
            server.post("/v1/graphs", Map.of("name", graph));
        }
        for (String step : steps) {
            String[] sides = step.split(" => ", 2);
            String expected = sides.length == 2 ? sides[1] : "";
            List<String> words = List.of(sides[0].split(" ", -1));
            String where = String.join(", ", name, client, kind, step);
            switch (words.getFirst()) {
                case "import" ->
                        checkImport(isRest, words.subList(1, words.size()), expected, where);
                case "forget" -> {
                    JsonNode written =
                            isRest
                                    ? server.delete(path + "/datasets/" + words.get(1)).json()
                                    : command(
                                            List.of(
                                                    "graph",
                                                    "dataset",
                                                    "delete",
                                                    graph,
                                                    words.get(1)));
                    assertThat(written.has("commit")).as("%s: %s", where, written).isTrue();
                }
                case "datasets" -> {
                    JsonNode all =
                            isRest
                                    ? server.get(path + "/datasets").json().path("datasets")
                                    : command(List.of("graph", "dataset", "list", graph));
                    assertThat(all.valueStream().map(each -> each.path("name").asString()))
                            .as(where)
                            .containsExactly(expected.split(",", -1));
                }
                default -> assertThat(rows(sides[0])).as(where).isEqualTo(expected);
            }
        }
    }

    private String rows(String cypher) {
        LiveServer.Answer answer = server.post(path + "/query", Map.of("cypher", cypher));
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return answer.json()
                .path("rows")
                .valueStream()
                .map(row -> row.valueStream().map(JsonNode::asString).collect(joining(",")))
                .sorted()
                .collect(joining("|"));
    }

    private void checkImport(boolean isRest, List<String> words, String expected, String where)
            throws IOException {
        var files = new ArrayList<Path>();
        var options = new ArrayList<String>();
        for (String word : words) {
            if (word.startsWith("--")) {
                options.add(word);
            } else {
                String[] file = word.split(":", 2);
                files.add(
                        Files.writeString(
                                folder.resolve(file[0]),
                                file[1].replace('|', '\n') + "\n",
                                ISO_8859_1));
            }
        }
        JsonNode head = server.get(path).json().path("commit");
        JsonNode result =
                isRest ? byRest(files, options, !head.isMissingNode()) : byCommand(files, options);
        conflict = result.at("/conflicts/0");
        if (expected.isEmpty()) {
            assertThat(result.has("written")).as("%s: %s", where, result).isTrue();
        } else if (expected.startsWith("kept")) {
            assertThat(
                            "kept %s overwritten %s"
                                    .formatted(
                                            result.path("keptEdits"),
                                            result.path("overwrittenEdits")))
                    .as("%s: %s", where, result)
                    .isEqualTo(expected);
        } else {
            assertThat(result.toString()).as(where).contains(expected.split(" ", -1));
            assertThat(server.get(path).json().path("commit")).as(where).isEqualTo(head);
        }
    }

    private JsonNode byCommand(List<Path> files, List<String> options) throws IOException {
        String property = conflict.path("property").asString("");
        String address =
                conflict.path("entity").asString("") + (property.isEmpty() ? "" : "." + property);
        var words = new ArrayList<>(List.of("import", graph, "--yes"));
        files.forEach(file -> words.add(file.toString()));
        options.forEach(each -> words.add(each.replace("--resolve", "--resolve=" + address)));
        try {
            return command(words);
        } finally {
            Files.deleteIfExists(Path.of(graph + ".pg"));
        }
    }

    private static JsonNode command(List<String> words) {
        var all = new ArrayList<>(words);
        all.addAll(List.of("-o", "json"));
        var out = new ByteArrayOutputStream();
        int code =
                Main.run(
                        all,
                        Terminal.plain(out, new PrintStream(out, true, UTF_8)),
                        server.environment(),
                        Map.of(
                                "HEDGEROW_URL",
                                server.url("").toString(),
                                "HEDGEROW_TOKEN",
                                server.token(),
                                "HOME",
                                folder.toString()));
        JsonNode result = LiveServer.JSON.readTree(out.toString(UTF_8));
        assertThat(code != 0).as("%s", result).isEqualTo(result.has("code"));
        return result;
    }

    private JsonNode byRest(List<Path> files, List<String> options, boolean exists)
            throws IOException {
        var choices = new HashMap<String, Object>(exists ? Map.of("graph", graph) : Map.of());
        var load =
                new HashMap<String, Object>(exists ? Map.of("on", "main") : Map.of("create", true));
        load.put("graph", graph);
        var ofFile = new HashMap<String, Object>();
        for (String option : options) {
            List<String> parts = List.of(option.substring(2).split("=", -1));
            String name = parts.getFirst();
            String value = parts.getLast();
            switch (name) {
                case "sync" -> choices.put(name, true);
                case "dataset" -> choices.put(name, value);
                case "answer" -> choices.put("answers", Map.of(parts.get(1), value));
                case "repeated" -> choices.put(name, value.toUpperCase(Locale.ROOT));
                case "null" -> choices.put("nulls", List.of(value));
                case "overwrite" -> load.put(name, true);
                case "take" -> load.put("take", value);
                case "resolve" ->
                        load.put(
                                "resolutions",
                                List.of(
                                        conflict.asObject()
                                                .retain("entity", "property")
                                                .put("take", value)));
                case "key" -> ofFile.put(name, List.of(value));
                default -> ofFile.put(name, value);
            }
        }
        if (!ofFile.isEmpty()) {
            choices.put("files", Map.of(String.valueOf(files.getFirst().getFileName()), ofFile));
        }
        String upload = "/v1/imports/i" + NUMBERS.incrementAndGet();
        try {
            for (Path file : files) {
                server.ask(
                        server.token(),
                        "PUT",
                        upload + "/files/" + file.getFileName(),
                        Files.readAllBytes(file));
            }
            LiveServer.Answer proposal = server.post(upload + "/proposal", choices);
            return (proposal.status() == 200 ? server.post(upload + "/load", load) : proposal)
                    .json();
        } finally {
            server.delete(upload);
        }
    }
}
