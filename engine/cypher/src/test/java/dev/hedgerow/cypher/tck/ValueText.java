package dev.hedgerow.cypher.tck;

import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One text for each value, so that results can be compared with the tables of the test suite. */
public final class ValueText {
    private ValueText() {}

    public static String of(@Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case Boolean _, Long _ -> value.toString();
            case Double number -> number(number);
            case List<?> list ->
                    list.stream().map(ValueText::of).collect(Collectors.joining(", ", "[", "]"));
            case Map<?, ?> map -> map(map);
            case NodeValue node -> node(node);
            case RelationshipValue relationship ->
                    "[:" + relationship.type() + properties(" ", relationship.properties()) + "]";
            case PathValue path -> path(path);
            default -> "'" + value.toString().replace("\\", "\\\\").replace("'", "\\'") + "'";
        };
    }

    static String number(double number) {
        if (!Double.isFinite(number)) {
            return Double.toString(number);
        }
        return number == 0
                ? "0.0"
                : new BigDecimal(Double.toString(number)).stripTrailingZeros().toString() + "f";
    }

    private static String map(Map<?, ?> map) {
        var sorted = new TreeMap<String, String>();
        map.forEach((key, value) -> sorted.put(key.toString(), of(value)));
        return sorted.entrySet().stream()
                .map(each -> each.getKey() + ": " + each.getValue())
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static String node(NodeValue node) {
        String labels =
                new TreeSet<>(node.labels())
                        .stream().map(each -> ":" + each).collect(Collectors.joining());
        return "(" + labels + properties(labels.isEmpty() ? "" : " ", node.properties()) + ")";
    }

    private static String properties(String separator, Map<String, Object> properties) {
        return properties.isEmpty() ? "" : separator + map(properties);
    }

    private static String path(PathValue path) {
        var text = new StringBuilder("<" + of(path.nodes().getFirst()));
        for (int i = 0; i < path.relationships().size(); i++) {
            RelationshipValue relationship = path.relationships().get(i);
            boolean forward = relationship.source().equals(path.nodes().get(i));
            text.append(forward ? "-" : "<-").append(of(relationship)).append(forward ? "->" : "-");
            text.append(of(path.nodes().get(i + 1)));
        }
        return text.append('>').toString();
    }
}
