package dev.hedgerow.server.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** A control cell and further cells of one server each, in this process. */
public final class LiveFleet implements AutoCloseable {
    private final Path folder;
    private final List<String> flags;
    private final Map<String, LiveServer> running = new LinkedHashMap<>();

    public LiveFleet(Path folder, String... cells) throws IOException {
        this(folder, List.of(), cells);
    }

    /**
     * @param flags of every server; each further cell is in the zone of its name
     */
    public LiveFleet(Path folder, List<String> flags, String... cells) throws IOException {
        this.folder = folder;
        this.flags = flags;
        start("control");
        for (String cell : cells) {
            add(cell, "standard");
        }
    }

    public void add(String cell, String tier) throws IOException {
        var all = new ArrayList<>(flags);
        all.addAll(
                control()
                        .invited(
                                folder.resolve(cell),
                                Map.of("name", cell, "tier", tier),
                                "--zone",
                                cell));
        running.put(cell, LiveServer.withBulkPaths(folder.resolve(cell), all));
    }

    public LiveServer control() {
        return cell("control");
    }

    public LiveServer cell(String name) {
        return Objects.requireNonNull(running.get(name));
    }

    public List<LiveServer> all() {
        return List.copyOf(running.values());
    }

    public void stop(String cell) {
        cell(cell).close();
        running.remove(cell);
    }

    /** The first start from a backup. */
    public void startRestored(String cell) throws IOException {
        var all = new ArrayList<>(flags);
        all.addAll(List.of("--restore-as", "cell"));
        running.put(cell, LiveServer.withBulkPaths(folder.resolve(cell), all));
    }

    /** On another port than before. */
    public void start(String cell) throws IOException {
        running.put(cell, LiveServer.withBulkPaths(folder.resolve(cell), flags));
    }

    public LiveServer.Answer create(String graph, Map<String, String> placement) {
        return control()
                .post(
                        "/v1/graphs",
                        Map.of("name", graph, "schema", LiveServer.TOWNS, "placement", placement));
    }

    /** Creates a graph with one town, which has its name. Returns its id. */
    public String create(String graph, String cell) {
        var made = create(graph, Map.of("cell", cell));
        assertThat(made.status()).as(made.body()).isEqualTo(201);
        var written = query(control(), graph, "CREATE (:Town {code: '%s'})".formatted(graph));
        assertThat(written.status()).as(written.body()).isEqualTo(200);
        return made.text("id");
    }

    public String cellOf(String graph) {
        return control().get("/v1/placements/" + graph.replace("/", "%2F")).text("cell");
    }

    public static LiveServer.Answer query(LiveServer server, String graph, String cypher) {
        return server.post(
                "/v1/graphs/%s/query".formatted(graph.replace("/", "%2F")),
                Map.of("cypher", cypher));
    }

    /** The codes of its towns, or the code of the failure. */
    public static String towns(LiveServer server, String graph) {
        var answer = query(server, graph, "MATCH (t:Town) RETURN t.code ORDER BY t.code");
        return answer.status() != 200
                ? answer.code()
                : answer.json()
                        .get("rows")
                        .valueStream()
                        .map(row -> row.get(0).asString())
                        .collect(Collectors.joining(" "));
    }

    @Override
    public void close() {
        all().reversed().forEach(LiveServer::close);
    }
}
