package dev.hedgerow.server.live.reviews;

import static dev.hedgerow.server.live.reviews.Target.LABELS;
import static dev.hedgerow.server.live.reviews.Target.difference;
import static dev.hedgerow.server.live.reviews.Target.state;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * What a reviewer has read of a review.
 *
 * @param rows by row, each property that differs as {@code before → after}
 */
record Shown(
        JsonNode effect,
        Map<String, Map<String, String>> rows,
        List<String> schema,
        Set<String> captions) {

    /**
     * @param reviewer gets a path below the graph
     */
    static Shown read(Function<String, JsonNode> reviewer, String path, boolean isOpen) {
        JsonNode effect = reviewer.apply(path).get("effect");
        var rows = new TreeMap<String, Map<String, String>>();
        var captions = new TreeSet<String>();
        if (effect.get("violations").isEmpty()) {
            for (JsonNode group : reviewer.apply(path + "/groups?limit=1000").get("groups")) {
                if (!group.get("steps").isEmpty()) {
                    continue;
                }
                String text = group.get("text").asString();
                for (JsonNode row :
                        reviewer.apply(
                                        path
                                                + "/changes?limit=1000&group="
                                                + group.get("id").asString())
                                .get("changes")) {
                    Map<String, String> changed = difference(side(row, true), side(row, false));
                    String key =
                            (isOpen
                                            ? row.get("key")
                                            : row.get(row.has("data") ? "data" : "before").get("k"))
                                    .asString();
                    if (!changed.isEmpty()) {
                        assertThat(rows.put(key, changed)).isNull();
                    }
                    assertNamed(text, row, changed);
                    if (row.at("/view/details").asString().contains("→ joined")) {
                        captions.add(key + side(row, false));
                    }
                    JsonNode caption = row.at("/view/nodes/0/text");
                    if (changed.containsKey("text") && caption.equals(row.at("/data/text"))) {
                        // The text replaces the key as the caption, which the line has as "was".
                        captions.add(key + row.at("/before/k"));
                    }
                    row.at("/view/nodes")
                            .forEach(node ->
                                    captions.add(key + node.get("label") + node.get("text")));
                }
            }
        }
        return new Shown(
                effect,
                rows,
                effect.get("schema").valueStream().map(JsonNode::toString).toList(),
                captions);
    }

    /** What binds a merge to this reading. */
    Map<String, String> conditions() {
        return Map.of(
                "ifFrom",
                effect.get("fromCommit").asString(),
                "ifResolutions",
                effect.get("resolutions").asString());
    }

    /** The text names each property, and has its new value or says that some are not shown. */
    private static void assertNamed(String text, JsonNode row, Map<String, String> changed) {
        for (String name : changed.keySet()) {
            JsonNode value = row.path("data").path(name);
            boolean isCaption =
                    row.at("/view/nodes/0/text")
                            .equals(value.isMissingNode() ? row.at("/before/" + name) : value);
            if (!name.equals(LABELS) && !isCaption) {
                assertThat(text).containsPattern("\\b%s\\b".formatted(name));
            }
            boolean isDiff =
                    (value.isString() && text.contains("{+"))
                            || text.contains("renamed to " + name);
            if (value.isValueNode()
                    && !value.isNull()
                    && !isDiff
                    && !text.contains(value.toString())) {
                assertThat(text).containsPattern("Not shown: .*\\b%s\\b".formatted(name));
            }
        }
    }

    private static Map<String, String> side(JsonNode row, boolean isBefore) {
        JsonNode values = row.get(isBefore ? "before" : "data");
        if (values == null) {
            return Map.of();
        }
        JsonNode view = row.get("view");
        String labels =
                view.get("fields")
                        .valueStream()
                        .filter(field -> isBefore && field.get("kind").asString().equals("row"))
                        .filter(field -> field.get("name").asString().equals("labels"))
                        .map(field -> field.get("before").asString())
                        .findFirst()
                        .orElse(view.get("label").asString());
        return state(labels.equals("()") ? List.of() : List.of(labels.split(":")), values);
    }
}
