package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.kernel.ValueMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/** The properties of some entities that were read, with their types. */
public final class PropertyCensus {
    private static final int ENTRY_BYTES = 256;

    private final Call call;
    private final Function<Object, String> typeName;
    private final Map<String, Property> properties = new LinkedHashMap<>();
    private long entities;

    /** How often a property was seen, and its types in the order of their first appearance. */
    public static final class Property {
        private final Set<String> types = new LinkedHashSet<>();
        private long count;

        public List<String> types() {
            return List.copyOf(types);
        }

        public long count() {
            return count;
        }
    }

    public PropertyCensus(Call call, Function<Object, String> typeName) {
        this.call = call;
        this.typeName = typeName;
        call.reserve(ENTRY_BYTES);
    }

    /** A census for each set of labels, in which the labels are sorted. It reads all nodes. */
    public static Map<List<String>, PropertyCensus> ofNodes(
            Call call, Function<Object, String> typeName) {
        GraphData graph = call.graph();
        var all = new ValueMap<List<String>, PropertyCensus>();
        call.read(graph.nodes(_ -> true).scan())
                .forEach(node ->
                        all.computeIfAbsent(
                                        sorted(graph.labels(node)),
                                        _ -> new PropertyCensus(call, typeName))
                                .add(graph.nodeProperties(node)));
        return all;
    }

    /** A census for each group of relationships. It reads all of them. */
    public static <K> Map<K, PropertyCensus> ofRelationships(
            Call call, LongFunction<K> group, Function<Object, String> typeName) {
        GraphData graph = call.graph();
        var all = new ValueMap<K, PropertyCensus>();
        call.read(graph.relationships(_ -> true).scan())
                .forEach(each ->
                        all.computeIfAbsent(
                                        group.apply(each), _ -> new PropertyCensus(call, typeName))
                                .add(graph.relationshipProperties(each)));
        return all;
    }

    public static List<String> sorted(Set<String> labels) {
        return labels.stream().sorted().toList();
    }

    /** Such as {@code :`A`:`B`}. */
    public static String title(List<String> labels) {
        return labels.stream().map(each -> ":" + Rules.quoted(each)).collect(Collectors.joining());
    }

    public void add(Map<String, Object> values) {
        entities++;
        call.budget().step(4L * values.size());
        values.forEach((name, value) -> {
            Property property = properties.computeIfAbsent(name, _ -> new Property());
            property.count++;
            if (property.types.add(typeName.apply(value))) {
                call.reserve(ENTRY_BYTES);
            }
        });
    }

    public long entities() {
        return entities;
    }

    public Map<String, Property> properties() {
        return properties;
    }
}
