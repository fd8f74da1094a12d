package dev.hedgerow.graph.write;

import dev.hedgerow.files.JsonTree;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The operations {@code merge} and {@code update} in an open graph. A row stores its labels and its
 * properties as one value each, and these operations keep the ones that they omit.
 */
public final class OpenPatch {
    /**
     * Among the given values of a row, this number marks a patch. Its value is the list of the
     * properties that the row sets to null. No property has this number.
     */
    public static final int REMOVED = -1;

    /** The name of the value that has the properties. */
    public static final String PROPERTIES = "properties";

    private OpenPatch() {}

    /** The names whose value is null, in a map or its JSON text. */
    public static List<String> removed(@Nullable Object properties) {
        Object tree =
                properties instanceof String text && text.contains("null")
                        ? JsonTree.parse(text).map(JsonTree::root).orElse(text)
                        : properties;
        return tree instanceof Map<?, ?> members && !(tree instanceof OpenValues.ByName)
                ? members.entrySet().stream()
                        .filter(each -> each.getValue() == null)
                        .map(each -> String.valueOf(each.getKey()))
                        .toList()
                : List.of();
    }

    /** The given values with the labels and properties that a patch leaves as they are stored. */
    static Map<Integer, @Nullable Object> completed(
            Map<Integer, Object> stored, Map<Integer, @Nullable Object> given) {
        if (!given.containsKey(REMOVED) || stored.isEmpty()) {
            return given;
        }
        OpenRow old = OpenRow.of(stored);
        var all = new LinkedHashMap<Integer, @Nullable Object>(given);
        // For a relationship, LABELS has the type, which is not a list.
        if (given.get(OpenRow.LABELS) instanceof List<?> labels) {
            all.put(
                    OpenRow.LABELS,
                    Stream.concat(old.labels().stream(), OpenRow.names(labels).stream())
                            .distinct()
                            .toList());
        }
        if (given.get(OpenRow.PROPERTIES) instanceof OpenValues.ByName own) {
            var properties = new HashMap<String, Object>(old.properties());
            OpenRow.names(given.get(REMOVED)).forEach(properties::remove);
            properties.putAll(own);
            all.put(OpenRow.PROPERTIES, OpenValues.ByName.of(properties));
        }
        return all;
    }
}
