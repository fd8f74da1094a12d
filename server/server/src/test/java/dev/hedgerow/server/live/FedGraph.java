package dev.hedgerow.server.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A graph that gets a source. */
public final class FedGraph {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final LiveServer server;
    private final String name;

    /** Creates the graph, unless it exists. */
    public FedGraph(LiveServer server, String name) {
        this.server = server;
        this.name = name;
        server.post("/v1/graphs", Map.of("name", name, "schema", "typed"));
    }

    public String path(String rest) {
        return "/v1/graphs/" + name + rest;
    }

    /** Writes a file into the graph's directory, and returns that. */
    public String file(String file, String content) {
        try {
            Path folder = server.files().resolve(name);
            Files.createDirectories(folder.resolve(file).getParent());
            Files.writeString(folder.resolve(file), content);
            return folder.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public LiveServer.Answer tryAdd(Map<String, ?> upstream, String... flags) {
        var body = new HashMap<String, Object>(Map.of("upstream", upstream, "quietMs", 0));
        Stream.of(flags).forEach(each -> body.put(each, true));
        return server.ask(server.token(), "PUT", path("/source"), body);
    }

    public FedGraph add(Map<String, ?> upstream, String... flags) {
        ok(tryAdd(upstream, flags));
        await(() -> List.of("fresh", "paused").contains(source().get("state").asString()), true);
        assertThat(source().get("state").asString()).as("%s", source()).isNotEqualTo("paused");
        await("fresh");
        return this;
    }

    public static JsonNode ok(LiveServer.Answer answer) {
        assertThat(answer.status()).as(answer.body()).isBetween(200, 299);
        return answer.json();
    }

    public JsonNode post(String rest, Map<String, ?> body) {
        return ok(server.post(path(rest), body));
    }

    public void put(String rest, Map<String, ?> body) {
        ok(server.ask(server.token(), "PUT", path(rest), body));
    }

    public FedGraph act(String action) {
        post("/source", Map.of("action", action));
        return this;
    }

    public JsonNode source() {
        return ok(server.get(path("/source")));
    }

    /** Waits for a state, and for the end of the operation that has led to it. */
    public JsonNode await(String state) {
        await(() -> source().get("state").asString(), state);
        server.ended(source().get("operation").asString());
        return source();
    }

    /** Waits until a failure has paused the source, and returns its message. */
    public String failure() {
        return await("paused").at("/failure/detail").asString();
    }

    public <T> void await(Supplier<T> actual, T expected) {
        Clock clock = server.environment().clock();
        Deadline deadline = clock.deadline(TIMEOUT);
        for (T now = actual.get(); !now.equals(expected); now = actual.get()) {
            if (deadline.passed(clock)) {
                assertThat(now).as(server.get(path("/source")).body()).isEqualTo(expected);
            }
            clock.sleep(Duration.ofMillis(20));
        }
    }

    public LiveServer.Answer query(String cypher) {
        return server.post(path("/query"), Map.of("cypher", cypher));
    }

    public LiveServer.Answer query(String branch, String cypher) {
        return server.post(path("/query"), Map.of("at", branch, "cypher", cypher));
    }

    /** With {@code |} between the cells. An error is one row. */
    public List<String> rows(String cypher) {
        LiveServer.Answer answer = query(cypher);
        return answer.status() != 200
                ? List.of(answer.body())
                : answer.json()
                        .get("rows")
                        .valueStream()
                        .map(row ->
                                row.valueStream()
                                        .map(cell ->
                                                cell.isString() ? cell.asString() : cell.toString())
                                        .collect(Collectors.joining("|")))
                        .toList();
    }

    public void awaitRows(String cypher, String... rows) {
        await(() -> rows(cypher), List.of(rows));
    }

    public String warnings() {
        return ok(query("RETURN 1")).path("warnings").toString();
    }

    public LiveServer.Answer tryEditSchema(String before, String after) {
        String text = server.get(path("/schema")).text("text");
        assertThat(text).contains(before);
        return server.post(path("/schema/apply"), Map.of("schema", text.replace(before, after)));
    }

    public void editSchema(String before, String after) {
        assertThat(
                        server.ended(
                                        ok(tryEditSchema(before, after))
                                                .at("/operation/id")
                                                .asString())
                                .get("state")
                                .asString())
                .isEqualTo("succeeded");
    }

    /** Of main, newest first. */
    public List<JsonNode> commits(String messagePrefix) {
        return ok(server.get(path("/log?limit=1000")))
                .get("commits")
                .valueStream()
                .filter(each -> each.get("message").asString().startsWith(messagePrefix))
                .toList();
    }
}
