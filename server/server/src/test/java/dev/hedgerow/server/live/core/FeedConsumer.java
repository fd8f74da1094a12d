package dev.hedgerow.server.live.core;

import static dev.hedgerow.server.live.GraphTour.ok;
import static dev.hedgerow.server.live.LiveServer.JSON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.Values;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A copy of the main branch that only the change feed updates, in pages of random small sizes. It
 * must equal the export after each commit. It takes a new snapshot only when the feed says so, and
 * the feed may say so only after {@link #allowSnapshot}.
 */
final class FeedConsumer {
    private final LiveServer server;
    private final Random random;
    private final String graph;
    private Map<String, ObjectNode> rows = new TreeMap<>();
    private Schema schema = Schemas.parse("empty", Schemas.TYPED);
    private String position = "";

    /** The graph id and the epoch of the copy; empty before the first page. */
    private String origin = "";

    private boolean maySnapshot;
    private boolean mustSnapshot;

    FeedConsumer(LiveServer server, Random random, String graph) {
        this.server = server;
        this.random = random;
        this.graph = graph;
    }

    /** A consumer with the same rows and position, which continues with another graph. */
    FeedConsumer at(String other) {
        var copy = new FeedConsumer(server, random, other);
        copy.rows.putAll(rows);
        copy.schema = schema;
        copy.position = position;
        copy.origin = origin;
        return copy;
    }

    /** Announces something that the feed may be unable to express. */
    void allowSnapshot() {
        maySnapshot = true;
    }

    /** Announces something that the feed must report, even if no exported row changes. */
    void requireSnapshot() {
        maySnapshot = true;
        mustSnapshot = true;
    }

    /** Reads up to the head, or sometimes stops early, also inside a commit. */
    void follow() {
        boolean stopsEarly = random.nextInt(4) == 0;
        while (readPage() && !(stopsEarly && random.nextBoolean())) {
            // Each page applies itself.
        }
    }

    void catchUp() {
        while (readPage()) {
            // Each page applies itself.
        }
    }

    /** Returns false at the head. */
    private boolean readPage() {
        Answer answer =
                server.get(
                        "%s/feed?limit=%d&maxRows=%d&after=%s"
                                .formatted(
                                        graph,
                                        random.nextInt(1, 4),
                                        random.nextInt(1, 6),
                                        position));
        if (answer.status() == 404) {
            assertThat(answer.code()).isIn("commit_not_found", "history_gone");
            snapshot(answer.body());
            return true;
        }
        JsonNode page = ok(answer).json();
        if (!origin.isEmpty() && !origin.equals(originOf(page))) {
            snapshot(originOf(page) + " follows " + origin);
            return true;
        }
        origin = originOf(page);
        for (JsonNode part : page.get("commits")) {
            if (part.get("needsSnapshot").asBoolean()) {
                snapshot(part.toString());
                return true;
            }
            apply(part);
        }
        position = page.get("next").asString();
        if (page.get("commits").isEmpty()) {
            assertThat(position).isEqualTo(page.get("head").asString());
            assertEqualsExport(position);
            assertThat(mustSnapshot).as("the feed has not asked for a snapshot").isFalse();
            maySnapshot = false;
        }
        return !page.get("commits").isEmpty();
    }

    private static String originOf(JsonNode page) {
        return page.get("graphId").asString() + " in epoch " + page.get("epoch").asLong();
    }

    private void snapshot(String reason) {
        assertThat(maySnapshot).as("an unexpected snapshot: %s", reason).isTrue();
        mustSnapshot = false;
        JsonNode page = ok(server.get(graph + "/feed?limit=1&after=" + head())).json();
        origin = originOf(page);
        position = page.get("head").asString();
        schema =
                Schemas.parse(
                        "export", ok(server.get(graph + "/schema?at=" + position)).text("text"));
        rows = export(position);
    }

    private String head() {
        return ok(server.get(graph + "/log?limit=1")).json().at("/commits/0/commit").asString();
    }

    private void apply(JsonNode part) {
        if (part.has("schema")) {
            migrate(Schemas.parse("feed", part.get("schema").asString()));
        }
        for (JsonNode change : part.get("changes")) {
            if (Schema.isSystem(change.path("type").asString())) {
                continue; // An export has no stored queries.
            }
            ObjectNode row = normalized(change);
            String op = change.get("op").asString();
            ObjectNode old = op.equals("delete") ? rows.remove(key(row)) : rows.put(key(row), row);
            assertThat(old == null).as("%s on %s", change, old).isEqualTo(op.equals("insert"));
        }
        if (part.get("last").asBoolean()) {
            assertEqualsExport(part.get("commit").asString());
        }
    }

    private void assertEqualsExport(String commit) {
        assertThat(rows).as("the feed of %s at %s", graph, commit).isEqualTo(export(commit));
    }

    private Map<String, ObjectNode> export(String commit) {
        var exported = new TreeMap<String, ObjectNode>();
        ok(server.get(graph + "/export?at=" + commit))
                .body()
                .lines()
                .map(line -> normalized(JSON.readTree(line)))
                .forEach(row -> exported.put(key(row), row));
        return exported;
    }

    private static ObjectNode normalized(JsonNode row) {
        ObjectNode copy = ((ObjectNode) row).deepCopy();
        copy.remove("op");
        ((ObjectNode) copy.get("data")).removeIf(JsonNode::isNull);
        return copy;
    }

    private static String typeField(JsonNode row) {
        return row.has("edge") ? "edge" : "type";
    }

    private String key(JsonNode row) {
        String name = row.get(typeField(row)).asString();
        var key = new ArrayList<>(List.of(row.path("id"), row.path("from"), row.path("to")));
        types(schema)
                .filter(type -> type.name().equals(name))
                .flatMap(type -> type.key().stream())
                .forEach(property -> key.add(row.get("data").get(property.name())));
        return name + key;
    }

    private static Stream<EntityType> types(Schema of) {
        return Stream.concat(of.nodes().stream(), of.edges().stream());
    }

    /** Renames, drops and fills by the text alone. */
    private void migrate(Schema next) {
        var migrated = new ArrayList<ObjectNode>();
        for (ObjectNode row : rows.values()) {
            String name = row.get(typeField(row)).asString();
            EntityType old =
                    types(schema)
                            .filter(type -> type.name().equals(name))
                            .findFirst()
                            .orElseThrow();
            types(next)
                    .filter(type -> type.renamedFrom().orElse(type.name()).equals(name))
                    .forEach(type -> migrated.add(migrated(row, old, type)));
        }
        schema = next;
        rows = new TreeMap<>();
        migrated.forEach(row -> rows.put(key(row), row));
    }

    private static ObjectNode migrated(ObjectNode row, EntityType old, EntityType type) {
        ObjectNode result = row.deepCopy().put(typeField(row), type.name());
        ObjectNode data = result.putObject("data");
        for (Property property : type.properties()) {
            String source = property.renamedFrom().orElse(property.name());
            Optional<JsonNode> value =
                    old.property(source).isPresent()
                            ? Optional.ofNullable(row.get("data").get(source))
                            : property.defaultValue()
                                    .map(each ->
                                            JSON.writeValueAsString(Values.toJson(each, false)))
                                    .map(JSON::readTree);
            value.ifPresent(each -> data.set(property.name(), each));
        }
        return result;
    }
}
