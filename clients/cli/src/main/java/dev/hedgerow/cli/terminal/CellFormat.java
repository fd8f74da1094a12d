package dev.hedgerow.cli.terminal;

import dev.hedgerow.api.Counts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Formats JSON values for table cells. */
public final class CellFormat {

    /** A longer list of numbers counts as a vector. */
    private static final int NUMBERS_MAX = 32;

    private CellFormat() {}

    /**
     * Formats a value. Nodes, relationships and paths look as in Cypher, a vector is {@code
     * vector(384)}.
     */
    public static String text(@Nullable Object value) {
        return switch (value) {
            case null -> "";
            case List<?> list when isVector(list) -> vector(list);
            case Map<?, ?> map when map.size() == 1 && map.get("$vector") instanceof List<?> list ->
                    vector(list);
            case List<?> list -> joined(list);
            case Map<?, ?> map -> map(map);
            default -> value.toString();
        };
    }

    /** Whether the column's values are numbers, by the name of its Cypher type. */
    public static boolean isNumber(String type) {
        return List.of("INTEGER", "FLOAT", "DECIMAL").contains(type);
    }

    private static boolean isVector(List<?> list) {
        return list.size() > NUMBERS_MAX && list.stream().allMatch(Number.class::isInstance);
    }

    private static String vector(List<?> coordinates) {
        return "vector(" + coordinates.size() + ")";
    }

    private static String joined(List<?> list) {
        return "[" + String.join(", ", list.stream().map(CellFormat::text).toList()) + "]";
    }

    private static String map(Map<?, ?> map) {
        if (map.size() == 1
                && map.keySet().iterator().next() instanceof String tag
                && tag.startsWith("$")) {
            return map.get(tag) instanceof List<?> parts
                    ? tag.substring(1) + text(parts)
                    : text(map.get(tag));
        }
        if (map.get("labels") instanceof List<?>
                && map.containsKey("properties")
                && map.get("caption") instanceof String caption) {
            return "(" + caption + ")";
        }
        if (map.get("nodes") instanceof List<?> nodes
                && map.get("edges") instanceof List<?> edges) {
            return path(
                    nodes.stream().<@Nullable Object>map(CellFormat::untagged).toList(),
                    edges.stream().<@Nullable Object>map(CellFormat::untagged).toList());
        }
        if (map.containsKey("type") && map.containsKey("from") && map.containsKey("to")) {
            return "%s -[%s]-> %s".formatted(end(map, 0), text(map.get("type")), end(map, 1));
        }
        if (map.containsKey("type") && map.containsKey("properties")) {
            return "(%s %s)".formatted(text(map.get("type")), label(map));
        }
        List<String> fields = new ArrayList<>();
        map.forEach((name, value) -> fields.add(name + ": " + text(value)));
        return "{" + String.join(", ", fields) + "}";
    }

    private static String end(Map<?, ?> edge, int index) {
        return text(
                edge.get("endNames") instanceof List<?> names
                        ? names.get(index)
                        : edge.get(index == 0 ? "from" : "to"));
    }

    /** An element of a path, without the tag that it has among typed values. */
    private static @Nullable Object untagged(@Nullable Object element) {
        return element instanceof Map<?, ?> map && map.size() == 1
                ? map.values().iterator().next()
                : element;
    }

    private static String path(List<?> nodes, List<?> edges) {
        StringBuilder path = new StringBuilder();
        for (int i = 0; i < nodes.size(); i++) {
            if (i > 0) {
                path.append(
                        edges.size() < i
                                ? " "
                                : startsAt(edges.get(i - 1), nodes.get(i - 1)) ? " → " : " ← ");
            }
            path.append(nodes.get(i) instanceof Map<?, ?> node ? label(node) : text(nodes.get(i)));
        }
        return path.toString();
    }

    private static boolean startsAt(@Nullable Object relationship, @Nullable Object start) {
        return relationship instanceof Map<?, ?> edge
                && start instanceof Map<?, ?> node
                && Objects.equals(edge.get("from"), node.get("key"))
                && (!(edge.get("ends") instanceof List<?> ends)
                        || Objects.equals(ends.getFirst(), node.get("type")));
    }

    private static String label(Map<?, ?> node) {
        Object key =
                node.get(
                        node.containsKey("caption")
                                ? "caption"
                                : node.containsKey("name") ? "name" : "key");
        return text(key == null ? node.get("id") : key);
    }

    /** {@code 3,376 Airport inserted, 2 Route deleted}. */
    public static String changes(Map<String, Counts> counts) {
        return counts(counts, false);
    }

    /**
     * {@code 3,376 Airport, 5,366 Route}; names the kind of change unless all rows were inserted.
     */
    public static String counts(Map<String, Counts> counts) {
        return counts(
                counts,
                counts.values().stream().allMatch(c -> c.updated() == 0 && c.deleted() == 0));
    }

    private static String counts(Map<String, Counts> counts, boolean inserts) {
        List<String> parts = new ArrayList<>();
        counts.forEach((type, c) -> {
            add(parts, c.inserted(), type, inserts ? "" : " inserted");
            add(parts, c.updated(), type, " updated");
            add(parts, c.deleted(), type, " deleted");
        });
        return parts.isEmpty() ? "no row written" : String.join(", ", parts);
    }

    private static void add(List<String> parts, long number, String type, String what) {
        if (number > 0) {
            parts.add(TextFormat.count(number) + " " + type + what);
        }
    }

    /** {@code 3,376 Airport, 5,366 Route}. */
    public static String totals(Map<String, Long> totals) {
        List<String> parts = new ArrayList<>();
        totals.forEach((type, number) -> parts.add(TextFormat.count(number) + " " + type));
        return String.join(", ", parts);
    }
}
