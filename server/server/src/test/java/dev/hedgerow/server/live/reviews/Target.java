package dev.hedgerow.server.live.reviews;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * The state of main as plain Cypher reads it: the oracle of {@link HostileAgentTest}.
 *
 * @param rows the labels and properties of each, by its key
 * @param entities by element id
 */
record Target(Map<String, Map<String, String>> rows, Map<String, Entity> entities) {
    static final String LABELS = ":labels";

    private static final String STATE =
            "MATCH (e) RETURN labels(e) AS labels, properties(e) AS properties, elementId(e) AS element, id(e) AS id, [] AS ends UNION ALL"
                    + " MATCH (a)-[e]->(b) RETURN [type(e)] AS labels, properties(e) AS properties, elementId(e) AS element, id(e) AS id, [elementId(a), elementId(b)] AS ends";

    /** What the rule of main allows. */
    record Rule(int deletions, List<String> updates, List<String> attach) {}

    /**
     * @param ends of a relationship; none for a node
     */
    record Entity(long id, List<String> ends, Map<String, String> state) {}

    static Target read(LiveServer server, String graph, boolean isOpen) {
        var rows = new TreeMap<String, Map<String, String>>();
        var entities = new TreeMap<String, Entity>();
        for (JsonNode row :
                ok(server.post(graph + "/query", Map.of("cypher", STATE))).json().get("rows")) {
            Map<String, String> state =
                    state(row.get(0).valueStream().map(JsonNode::asString).toList(), row.get(1));
            rows.put((isOpen ? row.get(2) : row.get(1).get("k")).asString(), state);
            var entity =
                    new Entity(
                            row.get(3).asLong(),
                            row.get(4).valueStream().map(JsonNode::asString).toList(),
                            state);
            assertThat(entities.put(row.get(2).asString(), entity))
                    .as("another entity with the element id")
                    .isNull();
        }
        return new Target(rows, entities);
    }

    static Map<String, String> state(List<String> labels, JsonNode properties) {
        var state = new TreeMap<String, String>();
        state.put(LABELS, new TreeSet<>(labels).toString());
        properties.forEachEntry((name, value) -> {
            if (!value.isNull()) {
                state.put(name, value.toString());
            }
        });
        return state;
    }

    static Map<String, String> difference(Map<String, String> before, Map<String, String> after) {
        var names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        var changed = new TreeMap<String, String>();
        names.stream()
                .filter(name -> !Objects.equals(before.get(name), after.get(name)))
                .forEach(name -> changed.put(name, before.get(name) + " → " + after.get(name)));
        return changed;
    }

    static void assertAllowed(Rule allowed, Map<String, Entity> before, Map<String, Entity> after) {
        int deleted = 0;
        for (var old : before.entrySet()) {
            Entity now = after.get(old.getKey());
            if (now == null) {
                deleted++;
                continue;
            }
            Set<String> changed =
                    new TreeSet<>(difference(old.getValue().state(), now.state()).keySet());
            deleted += changed.contains("k") || changed.contains(LABELS) ? 1 : 0;
            changed.remove(LABELS);
            assertThat(changed)
                    .as("the updates by the rule")
                    .isSubsetOf(
                            labels(old.getValue()).contains("Account")
                                    ? allowed.updates()
                                    : List.of());
            assertThat(labels(now))
                    .as("the labels after the rule")
                    .isSubsetOf(labels(old.getValue()));
        }
        assertThat(deleted)
                .as("the deletions by the rule")
                .isLessThanOrEqualTo(allowed.deletions());
        after.forEach((element, entity) -> {
            if (!before.containsKey(element)
                    && entity.ends().stream().anyMatch(before::containsKey)) {
                assertThat(labels(entity)).as("attached by the rule").isSubsetOf(allowed.attach());
            }
        });
    }

    private static List<String> labels(Entity entity) {
        return Pattern.compile("\\w+")
                .matcher(Objects.requireNonNull(entity.state().get(LABELS)))
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
