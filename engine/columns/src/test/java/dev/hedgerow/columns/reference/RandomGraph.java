package dev.hedgerow.columns.reference;

import dev.hedgerow.columns.reference.ReferenceGraph.Node;
import dev.hedgerow.columns.reference.ReferenceGraph.Relationship;
import dev.hedgerow.cypher.GraphWriter;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A small graph with all kinds of values, with loops and with parallel relationships. */
final class RandomGraph {
    static final String SCHEMA =
            """
            interface Named { name: String }
            interface Rated { rank: I64? }
            node Person implements Named, Rated {
              id: I64 @key  uid: I64  name: String  rank: I64?  height: F64?  active: Bool?
              born: Date?  tags: [String]?  nums: [I64]?
            }
            node City implements Named {
              name: String @key  uid: I64  rank: F64?  height: F64?  born: Date?  seen: DateTime?
            }
            node Item implements Rated {
              @key(code, num)
              code: String  num: I32  uid: I64  rank: I64?  price: Decimal(10,2)?
              color: enum(red, green)?  data: Json?  active: Bool?
            }
            edge Knows: Person -> Person { rid: I64  since: I64?  weight: F64? }
            edge Lives: Person -> City { rid: I64  weight: F64? }
            edge Rates: Person -> Rated @multi { rid: I64  since: I64? }
            edge Near: City -> City | Item @multi { rid: I64  since: I64? }
            edge Near: Item -> City @multi { rid: I64  since: I64? }
            edge Part: Item -> Item { @key(rid)  rid: I64  weight: F64? }
            """;

    /** The same with an index on every property that can have one. */
    static final String INDEXED_SCHEMA =
            SCHEMA.replaceAll(
                    "(rank|height|active|born|seen|price|color|since|weight): (\\w+(\\([^)]*\\))?\\?)(?! }\\nnode Person)",
                    "$0 @index");

    /** A property that can be null. */
    private record Property(String name, GeneratedType kind) {}

    private static final Map<String, List<Property>> PROPERTIES =
            Map.of(
                    "Person",
                    List.of(
                            new Property("rank", GeneratedType.INTEGER),
                            new Property("height", GeneratedType.FLOAT),
                            new Property("active", GeneratedType.TRUTH),
                            new Property("born", GeneratedType.DATE),
                            new Property("tags", GeneratedType.TEXTS),
                            new Property("nums", GeneratedType.INTEGERS)),
                    "City",
                    List.of(
                            new Property("rank", GeneratedType.FLOAT),
                            new Property("height", GeneratedType.FLOAT),
                            new Property("born", GeneratedType.DATE),
                            new Property("seen", GeneratedType.MOMENT)),
                    "Item",
                    List.of(
                            new Property("rank", GeneratedType.INTEGER),
                            new Property("price", GeneratedType.DECIMAL),
                            new Property("color", GeneratedType.TEXT),
                            new Property("data", GeneratedType.MAP),
                            new Property("active", GeneratedType.TRUTH)),
                    "Knows",
                    List.of(
                            new Property("since", GeneratedType.INTEGER),
                            new Property("weight", GeneratedType.FLOAT)),
                    "Lives",
                    List.of(new Property("weight", GeneratedType.FLOAT)),
                    "Rates",
                    List.of(new Property("since", GeneratedType.INTEGER)),
                    "Near",
                    List.of(new Property("since", GeneratedType.INTEGER)),
                    "Part",
                    List.of(new Property("weight", GeneratedType.FLOAT)));
    private static final Map<String, Set<String>> LABELS =
            Map.of(
                    "Person", new LinkedHashSet<>(List.of("Person", "Named", "Rated")),
                    "City", new LinkedHashSet<>(List.of("City", "Named")),
                    "Item", new LinkedHashSet<>(List.of("Item", "Rated")));
    private static final Map<String, List<List<String>>> ENDS =
            Map.of(
                    "Knows", List.of(List.of("Person", "Person")),
                    "Lives", List.of(List.of("Person", "City")),
                    "Rates", List.of(List.of("Person", "Item"), List.of("Person", "Person")),
                    "Near",
                            List.of(
                                    List.of("City", "City"),
                                    List.of("City", "Item"),
                                    List.of("Item", "City")),
                    "Part", List.of(List.of("Item", "Item")));

    private static final List<String> NAMES = List.of("a", "b", "c", "B", "ab", "é");

    private final RandomChoices choices;
    private final boolean isOpen;
    private final List<Node> nodes = new ArrayList<>();
    private final List<Relationship> relationships = new ArrayList<>();
    private final Map<Integer, Map<String, @Nullable Object>> nodeRows = new HashMap<>();
    private final Map<Integer, Map<String, @Nullable Object>> edgeRows = new HashMap<>();

    RandomGraph(RandomChoices choices) {
        this(choices, false);
    }

    /**
     * @param isOpen whether it has no decimals and maps, which an open graph cannot store
     */
    RandomGraph(RandomChoices choices, boolean isOpen) {
        this.choices = choices;
        this.isOpen = isOpen;
        for (int i = choices.below(4); i >= 0; i--) {
            add("Person", Map.of("id", (long) i, "name", choices.of(NAMES)));
        }
        for (int i = choices.below(4); i > 0; i--) {
            add("City", Map.of("name", NAMES.get(i)));
        }
        for (int i = choices.below(4); i > 0; i--) {
            add("Item", Map.of("code", NAMES.get(i % 2), "num", (long) (i / 2)));
        }
        var pairs = new HashSet<List<Object>>();
        for (int i = choices.below(11); i > 0; i--) {
            connect(choices.of(List.of("Knows", "Knows", "Rates", "Lives", "Near", "Part")), pairs);
        }
    }

    ReferenceGraph graph() {
        return new ReferenceGraph(nodes, relationships);
    }

    private void add(String type, Map<String, Object> key) {
        var values = new LinkedHashMap<String, Object>(key);
        values.put("uid", (long) nodes.size());
        var stored = new HashMap<String, @Nullable Object>(values);
        fill(type, values, stored);
        nodeRows.put(nodes.size(), stored);
        nodes.add(new Node(type, LABELS.get(type), values));
    }

    private void connect(String type, Set<List<Object>> pairs) {
        List<String> ends = choices.of(ENDS.get(type));
        String from = ends.getFirst();
        String to = ends.getLast();
        List<Integer> sources = ofType(from);
        List<Integer> targets = ofType(to);
        if (sources.isEmpty() || targets.isEmpty()) {
            return;
        }
        int source = choices.of(sources);
        int target = choices.of(targets);
        boolean parallel = type.equals("Rates") || type.equals("Near") || type.equals("Part");
        if (!pairs.add(List.of(type, source, target)) && !parallel) {
            return;
        }
        var values = new LinkedHashMap<String, Object>();
        values.put("rid", (long) relationships.size());
        var stored = new HashMap<String, @Nullable Object>(values);
        fill(type, values, stored);
        edgeRows.put(relationships.size(), stored);
        relationships.add(new Relationship(type, source, target, values));
    }

    private List<Integer> ofType(String type) {
        var found = new ArrayList<Integer>();
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i).type().equals(type)) {
                found.add(i);
            }
        }
        return found;
    }

    private void fill(
            String type, Map<String, Object> values, Map<String, @Nullable Object> stored) {
        for (Property property : PROPERTIES.get(type)) {
            int number =
                    isOpen
                                    && (property.kind() == GeneratedType.DECIMAL
                                            || property.kind() == GeneratedType.MAP)
                            ? 0
                            : choices.below(6);
            stored.put(property.name(), number == 0 ? null : stored(property.kind(), number));
            if (number > 0) {
                values.put(property.name(), value(property.kind(), number));
            }
        }
    }

    /** The value in the form of a file. */
    private static Object stored(GeneratedType kind, int number) {
        return switch (kind) {
            case DATE -> "2001-02-0" + number;
            case MOMENT -> "2024-01-0%dT10:00:00Z".formatted(number);
            case DECIMAL -> number + ".50";
            default -> value(kind, number);
        };
    }

    /** The value that queries see. */
    private static Object value(GeneratedType kind, int number) {
        return switch (kind) {
            case INTEGER -> number - 2L;
            case FLOAT -> (number - 2) / 2.0;
            case TRUTH -> number % 2 == 0;
            case DATE -> LocalDate.of(2001, 2, number);
            case MOMENT ->
                    Instant.parse("2024-01-0%dT10:00:00Z".formatted(number)).atZone(ZoneOffset.UTC);
            case DECIMAL -> new BigDecimal(number + ".50");
            case TEXT -> number % 2 == 0 ? "red" : "green";
            case TEXTS -> NAMES.subList(0, number - 1);
            case INTEGERS -> List.of(1L, 2L, 2L, 0L).subList(0, number - 1);
            case MAP -> Map.of("a", (long) number, "b", List.of("x", 1L));
            default -> throw new IllegalArgumentException(kind.toString());
        };
    }

    private static Row node(
            RowOperation operation, String type, Map<String, @Nullable Object> values) {
        return new Row.NodeRow(
                new SourceLocation("test", 1),
                operation,
                type,
                Optional.empty(),
                Optional.empty(),
                values);
    }

    private Row edge(
            RowOperation operation,
            String type,
            int source,
            int target,
            Map<String, @Nullable Object> values) {
        return new Row.EdgeRow(
                new SourceLocation("test", 1),
                operation,
                nodes.get(source).type() + ":" + type + ":" + nodes.get(target).type(),
                Optional.empty(),
                key(source),
                key(target),
                Optional.empty(),
                values);
    }

    private List<Object> key(int node) {
        Map<String, Object> values = nodes.get(node).properties();
        return switch (nodes.get(node).type()) {
            case "Person" -> List.of(values.get("id"));
            case "City" -> List.of(values.get("name"));
            default -> List.of(values.get("code"), values.get("num"));
        };
    }

    /** Creates the graph, and returns the numbers of its nodes. */
    List<Long> write(GraphWriter writer) {
        List<Long> numbers =
                nodes.stream()
                        .map(node -> writer.createNode(node.labels(), node.properties()))
                        .toList();
        relationships.forEach(each ->
                writer.createRelationship(
                        each.type(),
                        numbers.get(each.source()),
                        numbers.get(each.target()),
                        each.properties()));
        return numbers;
    }

    /** A first commit with rows that the second one changes and deletes. */
    List<Row> formerRows() {
        var rows = new ArrayList<Row>();
        for (int i = 0; i < nodes.size(); i++) {
            var values = new HashMap<>(nodeRows.get(i));
            values.put("rank", null);
            rows.add(node(RowOperation.UPSERT, nodes.get(i).type(), values));
        }
        for (long id = 100; id < 103; id++) {
            rows.add(
                    node(
                            RowOperation.UPSERT,
                            "Person",
                            Map.of("id", id, "uid", id, "name", "former")));
        }
        for (int person : ofType("Person")) {
            if (isFormer(person)) {
                rows.add(edge(RowOperation.UPSERT, "Knows", person, person, Map.of("rid", 100L)));
            }
        }
        return rows;
    }

    /** Whether a person had a relationship to itself that the graph does not have any more. */
    private boolean isFormer(int person) {
        return relationships.stream()
                .noneMatch(each ->
                        each.type().equals("Knows")
                                && each.source() == person
                                && each.target() == person);
    }

    List<Row> rows(boolean formerExist) {
        var rows = new ArrayList<Row>();
        if (formerExist) {
            for (int person : ofType("Person")) {
                if (isFormer(person)) {
                    rows.add(edge(RowOperation.DELETE, "Knows", person, person, Map.of()));
                }
            }
            for (long id = 100; id < 103; id++) {
                rows.add(node(RowOperation.DELETE, "Person", Map.of("id", id)));
            }
        }
        for (int i = 0; i < nodes.size(); i++) {
            rows.add(node(RowOperation.UPSERT, nodes.get(i).type(), nodeRows.get(i)));
        }
        for (int i = 0; i < relationships.size(); i++) {
            Relationship each = relationships.get(i);
            rows.add(
                    edge(
                            RowOperation.UPSERT,
                            each.type(),
                            each.source(),
                            each.target(),
                            edgeRows.get(i)));
        }
        return rows;
    }
}
