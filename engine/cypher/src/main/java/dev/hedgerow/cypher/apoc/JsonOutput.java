package dev.hedgerow.cypher.apoc;

import static dev.hedgerow.cypher.function.Arguments.list;
import static dev.hedgerow.cypher.function.Arguments.text;

import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.function.FunctionRegistry;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.Properties;
import dev.hedgerow.cypher.value.ValueFormat;
import dev.hedgerow.kernel.PointValue;
import dev.hedgerow.kernel.VectorValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.io.JsonStringEncoder;

/** Values as APOC writes them in JSON. */
final class JsonOutput {
    private final TextBuffer out;

    JsonOutput(TextBuffer out) {
        this.out = out;
    }

    static void register(FunctionRegistry registry) {
        registry.add(
                "apoc.convert.toJson(value: ANY): STRING",
                "The value in JSON. Dates and times become strings.",
                (c, a) -> of(a[0], c.budget()));
    }

    static String of(@Nullable Object value, Budget budget) {
        var text = new TextBuffer(budget);
        new JsonOutput(text).write(value);
        return text.toString();
    }

    void write(@Nullable Object value) {
        switch (value) {
            case null -> out.append("null");
            case Double number when !Double.isFinite(number) -> write(number.toString());
            case Boolean _, Number _ -> out.append(ValueFormat.of(value));
            case String text -> {
                var escaped = new StringBuilder();
                out.budget().admit(12L * text.length());
                JsonStringEncoder.getInstance().quoteAsString(text, escaped);
                out.append('"').append(escaped).append('"');
            }
            case List<?> list -> out.append('[').join(list, ",", this::write).append(']');
            case Map<?, ?> map ->
                    out.append('{')
                            .join(
                                    map.entrySet(),
                                    ",",
                                    each -> {
                                        write(each.getKey());
                                        out.append(':');
                                        write(each.getValue());
                                    })
                            .append('}');
            case NodeValue node ->
                    write(
                            present(
                                    "type",
                                    "node",
                                    "id",
                                    Long.toString(node.numericId()),
                                    "labels",
                                    node.labels().stream().sorted().toList(),
                                    "properties",
                                    node.properties()));
            case RelationshipValue each -> write(fields(each));
            case PathValue path ->
                    write(
                            IntStream.range(0, 2 * path.nodes().size() - 1)
                                    .<Object>mapToObj(i ->
                                            i % 2 == 0
                                                    ? path.nodes().get(i / 2)
                                                    : path.relationships().get(i / 2))
                                    .toList());
            case VectorValue vector ->
                    write(IntStream.range(0, vector.dimensions()).mapToObj(vector::get).toList());
            case PointValue point -> write(point(point));
            default -> write(TextBuffer.scalar(value));
        }
    }

    /** The map of alternating names and values, without empty lists and maps. */
    private static Map<Object, Object> present(Object... pairs) {
        var map = new LinkedHashMap<Object, Object>();
        for (int i = 0; i < pairs.length; i += 2) {
            if (!pairs[i + 1].equals(List.of()) && !pairs[i + 1].equals(Map.of())) {
                map.put(pairs[i], pairs[i + 1]);
            }
        }
        return map;
    }

    private static Map<String, @Nullable Object> point(PointValue point) {
        var map = new LinkedHashMap<String, @Nullable Object>();
        map.put("crs", point.crs());
        List<String> names =
                point.isGeographic()
                        ? List.of("latitude", "longitude", "height")
                        : List.of("x", "y", "z");
        for (int i = 0; i < names.size(); i++) {
            map.put(
                    names.get(i),
                    i < point.coordinates().size() ? Properties.get(point, names.get(i)) : null);
        }
        return map;
    }

    private static Map<Object, Object> fields(RelationshipValue each) {
        return present(
                "type",
                "relationship",
                "id",
                Long.toString(each.numericId()),
                "label",
                each.type(),
                "properties",
                each.properties(),
                "start",
                each.source(),
                "end",
                each.target());
    }
}
