package dev.hedgerow.server.live;

import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** A graph on one server, and its clone of the same name on another one. */
public record ClonePair(LiveServer origin, LiveServer local, String name, Kind kind) {
    public static final String SCHEMA =
            """
            node Item { k: I64 @key  name: String?  n: I64? @default(1)  v: Vector(1536)? }
            node Note { text: String }
            edge Next: Item -> Item { w: I64? }
            edge About: Note -> Item @multi { w: I64? }
            """;

    private static final AtomicInteger NUMBERS = new AtomicInteger();

    /** The kind of the graph, and what the clone reads. */
    public enum Kind {
        TYPED,
        OPEN,
        TYPED_PUBLISHED,
        OPEN_PUBLISHED;

        public boolean isOpen() {
            return this == OPEN || this == OPEN_PUBLISHED;
        }

        public boolean isPublished() {
            return this == TYPED_PUBLISHED || this == OPEN_PUBLISHED;
        }
    }

    /** Starts a server that may read the origin and its directory. Its clock is an hour ahead. */
    public static LiveServer reader(Path folder, LiveServer origin) throws IOException {
        return LiveServer.startedAt(
                origin.environment().clock().instant().plus(Duration.ofHours(1)),
                folder,
                List.of(
                        "--source-hosts",
                        "127.0.0.1:" + origin.port(),
                        "--source-locations",
                        origin.files().toString()));
    }

    /** Creates the origin, with three items, a note and two relationships. */
    public static ClonePair create(LiveServer origin, LiveServer local, Kind kind) {
        var pair = new ClonePair(origin, local, "g" + NUMBERS.incrementAndGet(), kind);
        ok(
                origin.post(
                        "/v1/graphs",
                        Map.of("name", pair.name, "schema", kind.isOpen() ? "open" : SCHEMA)));
        pair.write("UNWIND [1, 2, 3] AS k MERGE (i:Item {k: k}) SET i.name = 'item ' + k");
        pair.write(
                "MATCH (a:Item {k: 1}), (b:Item {k: 2}) MERGE (a)-[:Next]->(b) CREATE (:Note {text: 'first'})-[:About]->(a)");
        return pair;
    }

    public String path(String rest) {
        return "/v1/graphs/" + name + rest;
    }

    /** Writes to the origin, and returns the commit. */
    public String write(String cypher) {
        return ok(origin.cypher(origin.token(), name, "main", cypher)).text("commit");
    }

    /** Runs a statement in the clone. */
    public Answer query(String at, String cypher) {
        return local.cypher(local.token(), name, at, cypher);
    }

    public String rows(String at, String cypher) {
        return ok(query(at, cypher)).json().get("rows").toString();
    }

    public Path publication() {
        return origin.files().resolve(name);
    }

    public Answer publish(boolean replaces) {
        return origin.post(
                path("/publish"), Map.of("to", publication().toString(), "replace", replaces));
    }

    private Map<String, Object> prepared(Map<String, ?> fields) {
        var body = new HashMap<String, Object>(fields);
        if (kind.isPublished()) {
            done(origin, publish(fields.containsKey("reset")));
        } else {
            body.putIfAbsent("token", origin.token());
        }
        return body;
    }

    public Answer cloneWith(Map<String, ?> fields) {
        Map<String, Object> body = prepared(fields);
        body.put(
                "address",
                kind.isPublished() ? publication().toString() : origin.url("/" + name).toString());
        return local.post("/v1/clones", body);
    }

    public Answer pull(Map<String, ?> fields) {
        return local.post(path("/pull"), prepared(fields));
    }

    /** Pulls, and checks that the clone has the origin's rows. */
    public JsonNode pulled() {
        JsonNode answer = ok(pull(Map.of())).json();
        assertEqual();
        return answer;
    }

    public void assertEqual() {
        assertThat(content(local)).isEqualTo(content(origin));
    }

    /** What readers see, without the order of rows and properties. */
    public Set<JsonNode> content(LiveServer server) {
        String commit =
                ok(server.cypher(server.token(), name, "main", "MATCH (n) RETURN count(n)"))
                        .text("commit");
        return ok(server.get(path("/export?at=" + commit)))
                .body()
                .lines()
                .map(LiveServer.JSON::readTree)
                .collect(Collectors.toSet());
    }

    /** Changes the schema of a branch on one of the servers. */
    public void apply(LiveServer server, String branch, String schema) {
        Answer plan =
                ok(server.post(path("/schema/apply"), Map.of("on", branch, "schema", schema)));
        if (plan.json().has("operation")) {
            done(server, plan);
        }
    }

    /** Applies a directory whose only migration multiplies a property by 100. */
    public void migrate(LiveServer server, String branch) {
        var files = Map.of("1_cents.cypher", "MATCH (i:Item) SET i.n = i.n * 100");
        done(
                server,
                server.post(
                        "/v1/schema/apply", Map.of("graphs", name, "files", files, "on", branch)));
    }

    /** Erases an item in the origin. */
    public void erase(int k) {
        erase(k, false);
    }

    public void erase(int k, boolean mayReturn) {
        JsonNode key =
                ok(origin.cypher(
                                origin.token(),
                                name,
                                "main",
                                "MATCH (i:Item {k: %d}) RETURN %s"
                                        .formatted(
                                                k,
                                                kind.isOpen() ? "elementId(i)" : "toString(i.k)")))
                        .json()
                        .at("/rows/0");
        done(
                origin,
                origin.post(
                        path("/erase"),
                        Map.of(
                                "type",
                                kind.isOpen() ? "Node" : "Item",
                                "key",
                                key,
                                "allowReturn",
                                mayReturn)));
    }

    /** Creates a local branch with one statement. */
    public void branch(String branch, String cypher) {
        ok(local.post(path("/branches"), Map.of("name", branch)));
        ok(query(branch, cypher));
    }

    /** Merges a review of the origin as it is now. */
    public Answer merge(String review) {
        String path = path("/reviews/" + review);
        Answer seen = origin.get(path);
        return origin.post(
                path + "/merge",
                Map.of(
                        "ifFrom",
                        seen.text("commit"),
                        "ifResolutions",
                        seen.json().at("/effect/resolutions")));
    }

    public Answer push(String branch, Map<String, ?> fields) {
        Map<String, Object> body = prepared(fields);
        body.put("branch", branch);
        return local.post(path("/push"), body);
    }
}
