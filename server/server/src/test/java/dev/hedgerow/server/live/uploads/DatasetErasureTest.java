package dev.hedgerow.server.live.uploads;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.FileSearch;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.live.uploads.ImportedGraph.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** What an erasure does to a dataset, and to later imports of its files. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SystemTier
final class DatasetErasureTest {
    private static final String FILE = "people.csv";
    private static final String ALL = "MATCH (p:Person) RETURN p.name, p.age ORDER BY p.id";
    private static final Map<String, Object> SYNC = Map.of("sync", true);

    private LiveServer server;
    private int serial;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = new LiveServer(folder);
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private static String people(String rows) {
        return "id,name,age\n" + rows.replace(' ', '\n') + "\n";
    }

    private ImportedGraph create(Kind kind) {
        return ImportedGraph.create(
                server, "g" + serial++, kind, FILE, people("1,Ann,30 2,Bob,40 3,Cy,50"));
    }

    private static JsonNode sync(ImportedGraph graph, String rows) {
        Answer answer = graph.load(SYNC, FILE, people(rows));
        ok(answer);
        return answer.json();
    }

    @ParameterizedTest
    @EnumSource
    void erasureCoversBaselinesAndNamesTheDataset(Kind kind) {
        ImportedGraph graph = create(kind);
        String secret = "Zq9xW7vK" + serial;
        String rows = "1,%s,30 2,Bob,40".formatted(secret);
        sync(graph, rows);
        assertThat(FileSearch.filesWith(server.data(), secret)).isNotEmpty();
        String key =
                kind.isOpen()
                        ? graph.rows("MATCH (p {id: 1}) RETURN elementId(p)").at("/0/0").asString()
                        : "1";
        JsonNode erasure =
                server.ended(
                        graph.post(
                                        "/erase",
                                        Map.of(
                                                "type",
                                                kind.isOpen() ? "Node" : "Person",
                                                "key",
                                                List.of(key)))
                                .get("id")
                                .asString());

        assertThat(erasure.toString()).contains("succeeded", "dataset 'default'");
        assertThat(FileSearch.filesWith(server.data(), secret)).isEmpty();
        assertThat(graph.load(SYNC, FILE, people(rows)).body())
                .contains("was erased", "--allow-return", key);
        assertThat(FileSearch.filesWith(server.data(), secret)).isEmpty();

        var allowed =
                Map.of(
                        "type",
                        kind.isOpen() ? "Node" : "Person",
                        "key",
                        List.of(key),
                        "allowReturn",
                        true);
        assertThat(
                        server.ended(graph.post("/erase", allowed).get("id").asString())
                                .at("/output/removed")
                                .toString())
                .isEqualTo("{\"bans of returning nodes\":1}");
        sync(graph, rows);
        assertThat(graph.query(ALL)).contains(secret);
    }

    @ParameterizedTest
    @EnumSource
    void importRefusesAnErasedValueUntilItIsAllowed(Kind kind) {
        ImportedGraph graph = create(kind);
        String secret = "Zq9xW7vK" + serial;
        String rows = "1,%s,30 2,Bob,40".formatted(secret);
        sync(graph, "1,Ann,30 2,Bob,40");
        sync(graph, rows);
        graph.query("MATCH (p {id: 1}) SET p.name = %s".formatted(kind.isOpen() ? "null" : "''"));
        Consumer<Boolean> erase =
                mayReturn ->
                        server.ended(
                                graph.post(
                                                "/erase",
                                                Map.of(
                                                        "cypher",
                                                        "MATCH (p {id: 1}) RETURN {row: p, earlier: ['name']}",
                                                        "allowReturn",
                                                        mayReturn))
                                        .get("id")
                                        .asString());

        erase.accept(false);

        assertThat(graph.load(SYNC, FILE, people(rows)).body())
                .contains("'name' that was erased", "--allow-return");
        assertThat(FileSearch.filesWith(server.data(), secret)).isEmpty();
        erase.accept(true);
        assertThat(graph.load(SYNC, FILE, people(rows)).body()).doesNotContain("was erased");
    }
}
