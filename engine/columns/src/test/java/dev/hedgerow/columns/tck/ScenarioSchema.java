package dev.hedgerow.columns.tck;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.EntitySet.Cursor;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.GraphVocabulary;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A schema for the data of one scenario. Each set of labels is a node type, and each relationship
 * type is one {@code EdgeType} for each pair of node types. All names are generated, because the
 * test suite has names that the schema language does not allow.
 */
final class ScenarioSchema {
    private static final String EMPTY_LIST = "[]";
    private static final String JSON = "Json";

    private final Map<Set<String>, Definition> nodes = new LinkedHashMap<>();
    private final Map<Ends, Definition> edges = new LinkedHashMap<>();
    private final Map<String, Set<String>> labels = new HashMap<>();
    private final Map<String, String> relationshipTypes = new HashMap<>();
    private final Map<String, String> properties = new LinkedHashMap<>();

    private record Ends(String type, Set<String> from, Set<String> to) {}

    /** A type with the types of the values of each property. */
    private record Definition(String name, Map<String, Set<String>> properties) {}

    boolean isEmpty() {
        return nodes.isEmpty();
    }

    /** Adds what a graph contains. */
    void add(GraphData graph) {
        Cursor scan = graph.nodes(_ -> true).scan();
        NeighbourCursor neighbours = graph.relationships(_ -> true).neighbours(Direction.OUTGOING);
        var found = new long[100];
        for (int count = scan.next(found); count > 0; count = scan.next(found)) {
            for (int i = 0; i < count; i++) {
                Set<String> all = Set.copyOf(graph.labels(found[i]));
                add(node(all), graph.nodeProperties(found[i]));
                neighbours.open(found[i]);
                addRelationships(graph, neighbours);
            }
        }
    }

    private void addRelationships(GraphData graph, NeighbourCursor neighbours) {
        var found = new long[100];
        var targets = new long[100];
        for (int count = neighbours.next(found, targets, 0);
                count > 0;
                count = neighbours.next(found, targets, 0)) {
            for (int i = 0; i < count; i++) {
                var ends =
                        new Ends(
                                graph.type(found[i]),
                                Set.copyOf(graph.labels(graph.source(found[i]))),
                                Set.copyOf(graph.labels(targets[i])));
                add(edge(ends), graph.relationshipProperties(found[i]));
            }
        }
    }

    private Definition node(Set<String> all) {
        return nodes.computeIfAbsent(
                all,
                _ -> {
                    String name = "Node" + nodes.size();
                    labels.put(name, all);
                    return new Definition(name, new TreeMap<>());
                });
    }

    private Definition edge(Ends ends) {
        return edges.computeIfAbsent(
                ends,
                _ -> {
                    String name = "Edge" + edges.size();
                    relationshipTypes.put(name, ends.type());
                    return new Definition(name, new TreeMap<>());
                });
    }

    private void add(Definition definition, Map<String, Object> values) {
        values.forEach((name, value) -> {
            String stored = properties.computeIfAbsent(name, _ -> "property" + properties.size());
            definition.properties().computeIfAbsent(stored, _ -> new TreeSet<>()).add(type(value));
        });
    }

    private static String type(Object value) {
        return switch (value) {
            case Boolean _ -> "Bool";
            case Long _ -> "I64";
            case Double _ -> "F64";
            case String _ -> "String";
            case LocalDate _ -> "Date";
            case ZonedDateTime time
                    when time.getZone().equals(ZoneOffset.UTC) && time.getNano() % 1_000 == 0 ->
                    "DateTime";
            case List<?> list -> listType(list);
            default ->
                    throw new UnsupportedScenarioException(
                            "stores a value that the schema language has no type for: "
                                    + value.getClass().getSimpleName());
        };
    }

    private static String listType(List<?> list) {
        Set<String> elements =
                list.stream()
                        .map(ScenarioSchema::type)
                        .collect(Collectors.toCollection(TreeSet::new));
        if (elements.isEmpty()) {
            return EMPTY_LIST;
        }
        String first = elements.iterator().next();
        return elements.size() == 1 && !first.startsWith("[") ? "[" + first + "]" : JSON;
    }

    /** One type for all values of a property. Values of several types are JSON. */
    private static String common(Set<String> types) {
        var all = new TreeSet<>(types);
        if (all.size() > 1) {
            all.remove(EMPTY_LIST);
        }
        String first = all.getFirst();
        if (all.size() == 1 && !first.equals(EMPTY_LIST)) {
            return first;
        }
        for (String type : all) {
            if (type.contains("Date")) {
                throw new UnsupportedScenarioException(
                        "stores dates and other values in one property");
            }
        }
        return JSON;
    }

    /** The schema in the schema language. */
    String text() {
        var text = new StringBuilder("node Unused { number: I64? }\n");
        nodes.values().forEach(each -> text.append("node ").append(each.name()).append(body(each)));
        edges.forEach((ends, each) ->
                text.append(
                        "edge %s: %s -> %s @multi%s"
                                .formatted(
                                        each.name(),
                                        node(ends.from()).name(),
                                        node(ends.to()).name(),
                                        body(each))));
        return text.toString();
    }

    private static String body(Definition definition) {
        return definition.properties().entrySet().stream()
                .map(each -> each.getKey() + ": " + common(each.getValue()) + "?")
                .collect(Collectors.joining("  ", " { ", " }\n"));
    }

    /** The labels of the scenario for those of a stored node. */
    Set<String> labels(Set<String> stored) {
        return labels.getOrDefault(stored.iterator().next(), Set.of("Unused"));
    }

    String relationshipType(String stored) {
        return relationshipTypes.getOrDefault(stored, stored);
    }

    /** The node type for the labels. */
    String nodeType(Set<String> all) {
        Definition found = nodes.get(Set.copyOf(all));
        if (found == null) {
            throw new UnsupportedScenarioException("changes labels");
        }
        return found.name();
    }

    String edgeType(String type, Set<String> from, Set<String> to) {
        Definition found = edges.get(new Ends(type, Set.copyOf(from), Set.copyOf(to)));
        if (found == null) {
            throw new UnsupportedScenarioException("changes labels");
        }
        return found.name();
    }

    /** The stored name of a property; an unknown one keeps its name. */
    String property(String name) {
        return properties.getOrDefault(name, name);
    }

    <V extends @Nullable Object> Map<String, V> stored(Map<String, V> values) {
        var stored = new LinkedHashMap<String, V>();
        values.forEach((name, value) -> {
            if (!properties.containsKey(name)) {
                throw new UnsupportedScenarioException(
                        "writes a property that a later check refuses");
            }
            stored.put(property(name), value);
        });
        return stored;
    }

    Map<String, Object> original(Map<String, Object> stored) {
        var values = new LinkedHashMap<String, Object>();
        properties.forEach((name, property) -> {
            @Nullable Object value = stored.get(property);
            if (value != null) {
                values.put(name, value);
            }
        });
        return values;
    }

    private Set<String> original(Definition definition) {
        return properties.entrySet().stream()
                .filter(each -> definition.properties().containsKey(each.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** The names of the scenario's data. */
    GraphVocabulary vocabulary() {
        return new GraphVocabulary() {
            @Override
            public boolean isClosed() {
                return true;
            }

            @Override
            public Set<String> labels() {
                return nodes.keySet().stream().flatMap(Set::stream).collect(Collectors.toSet());
            }

            @Override
            public Set<String> relationshipTypes() {
                return edges.keySet().stream().map(Ends::type).collect(Collectors.toSet());
            }

            @Override
            public Set<String> nodeProperties(String label) {
                return nodes.entrySet().stream()
                        .filter(each -> each.getKey().contains(label))
                        .flatMap(each -> original(each.getValue()).stream())
                        .collect(Collectors.toSet());
            }

            @Override
            public Set<String> relationshipProperties(String type) {
                return edges.entrySet().stream()
                        .filter(each -> each.getKey().type().equals(type))
                        .flatMap(each -> original(each.getValue()).stream())
                        .collect(Collectors.toSet());
            }
        };
    }
}
