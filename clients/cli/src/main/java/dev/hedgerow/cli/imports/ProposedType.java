package dev.hedgerow.cli.imports;

import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.Values;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The type that some entities of an open graph get in a schema. It holds all their values: what
 * fits no other type is {@code Json}.
 */
final class ProposedType {
    private static final String JSON = "Json";
    private static final String ID = "elementId";
    private static final String LABELS = "otherLabels";
    private static final Set<String> PLAIN =
            Set.of("String", "Bool", "I64", "F64", "Date", "DateTime", "Blob");

    private final String label;
    private final boolean isNode;
    private final List<LabelRule> rules;
    private final List<String> hidden;

    /** For each property, its types. */
    private final Map<String, Map<String, Use>> properties = new TreeMap<>();

    private long entities;
    private boolean hasOtherLabels;

    /** How many entities have one type of a property, and the first of them. */
    private record Use(long count, String caption) {}

    /**
     * @param rules of the open graph
     * @param hidden the open graph's marks of hidden properties
     */
    ProposedType(String label, boolean isNode, List<LabelRule> rules, List<String> hidden) {
        this.hidden = hidden;
        this.label = label;
        this.isNode = isNode;
        this.rules =
                rules.stream()
                        .filter(rule -> rule.isOfNodes() == isNode && rule.label().equals(label))
                        .toList();
    }

    void add(OpenRow row) {
        entities++;
        hasOtherLabels |= row.labels().size() > 1;
        row.properties()
                .forEach((name, value) ->
                        properties
                                .computeIfAbsent(name, _ -> new TreeMap<>())
                                .compute(
                                        kind(value),
                                        (_, use) ->
                                                use == null
                                                        ? new Use(1, row.caption())
                                                        : new Use(use.count() + 1, use.caption())));
    }

    /** The type of a value, and what a schema's type of that name would lose. */
    private static String kind(Object value) {
        return switch (value) {
            case Double number when !Double.isFinite(number) || number.equals(-0.0) ->
                    "F64 that JSON cannot represent";
            case ZonedDateTime time
                    when !time.getZone().normalized().equals(ZoneOffset.UTC)
                            || time.getNano() % 1_000 != 0 ->
                    "DateTime with a zone or nanoseconds";
            case Temporal day
                    when day.isSupported(ChronoField.YEAR)
                            && (day.get(ChronoField.YEAR) < 1
                                    || day.get(ChronoField.YEAR) > 9_999) ->
                    "a date outside the years 1 to 9999";
            case List<?> list ->
                    list.stream()
                            .map(ProposedType::kind)
                            .distinct()
                            .sorted()
                            .collect(Collectors.joining(", ", "[", "]"));
            default -> OpenValues.type(value);
        };
    }

    private String type(String property) {
        var kinds = new TreeSet<>(properties.getOrDefault(property, Map.of()).keySet());
        if (kinds.stream().allMatch(kind -> kind.startsWith("["))) {
            kinds.remove("[]");
        }
        String kind = kinds.isEmpty() ? "[String]" : kinds.first();
        return kinds.size() <= 1 && PLAIN.contains(kind.replaceAll("^\\[|]$", "")) ? kind : JSON;
    }

    private boolean isRequired(String property) {
        return properties.getOrDefault(property, Map.of()).values().stream()
                        .mapToLong(Use::count)
                        .sum()
                == entities;
    }

    private boolean canBeKey(String property) {
        return type(property).matches("String|Bool|I64|Date|DateTime");
    }

    /** A unique property that all nodes have, and that is not hidden. */
    private Optional<String> naturalKey() {
        return rules.stream()
                .filter(rule -> isNode && rule.kind().isUnique() && rule.properties().size() == 1)
                .map(rule -> rule.properties().getFirst())
                .filter(property -> isRequired(property) && canBeKey(property))
                .filter(property -> !hidden.contains("*." + property))
                .findFirst();
    }

    /** A name for a property of our own. */
    private String free(String name) {
        return properties.containsKey(name) ? free(name + "_") : name;
    }

    /** Whether the schema has this rule of the open graph. */
    boolean keeps(LabelRule rule) {
        return rules.contains(rule)
                && switch (rule.kind()) {
                    case UNIQUENESS, KEY ->
                            isNode && rule.properties().stream().allMatch(this::canBeKey);
                    case RANGE_INDEX -> rule.properties().stream().allMatch(this::canBeKey);
                    case EXISTENCE, PROPERTY_TYPE ->
                            !type(rule.properties().getFirst()).equals(JSON)
                                    && properties.containsKey(rule.properties().getFirst());
                    case TEXT_INDEX,
                            POINT_INDEX,
                            FULLTEXT_INDEX,
                            VECTOR_INDEX,
                            CARDINALITY,
                            MERGE_POLICY ->
                            false;
                };
    }

    /** The body of the declaration, in the schema language. */
    String body() {
        var lines = new LinkedHashSet<String>();
        Optional<String> key = naturalKey();
        if (isNode && key.isEmpty()) {
            lines.add(free(ID) + ": Uuid @key");
        }
        properties
                .keySet()
                .forEach(name ->
                        lines.add(
                                Schemas.quoted(name)
                                        + ": "
                                        + type(name)
                                        + (isRequired(name) ? "" : "?")
                                        + (key.equals(Optional.of(name)) ? " @key" : "")));
        if (hasOtherLabels) {
            lines.add(free(LABELS) + ": [String]?");
        }
        rules.stream()
                .filter(rule ->
                        keeps(rule)
                                && rule.kind().hasIndex()
                                && !rule.properties().equals(key.stream().toList()))
                .forEach(rule ->
                        lines.add(
                                rule.properties().stream()
                                        .map(Schemas::quoted)
                                        .collect(
                                                Collectors.joining(
                                                        ", ",
                                                        rule.kind().isUnique()
                                                                ? "@unique("
                                                                : "@index(",
                                                        ")"))));
        return lines.stream()
                .map(line -> "    " + line + "\n")
                .collect(Collectors.joining("", "{\n", "}\n"));
    }

    /** The properties that became {@code Json}, each with its types and an entity for each. */
    Stream<String> misfits() {
        return properties.entrySet().stream()
                .filter(each -> type(each.getKey()).equals(JSON))
                .map(each ->
                        each.getValue().entrySet().stream()
                                .map(use ->
                                        "%,d %s, such as %s"
                                                .formatted(
                                                        use.getValue().count(),
                                                        use.getKey(),
                                                        use.getValue().caption()))
                                .collect(
                                        Collectors.joining(
                                                "; ",
                                                "%s.%s is Json: ".formatted(label, each.getKey()),
                                                "")));
    }

    /** The key of a node, as JSON. */
    Object key(OpenRow row) {
        return naturalKey()
                .map(name -> plain(Objects.requireNonNull(row.properties().get(name))))
                .orElseGet(row.id()::toString);
    }

    /** The data of the typed row. */
    Map<String, Object> data(OpenRow row) {
        var data = new LinkedHashMap<String, Object>();
        var tagged = (Map<?, ?>) Objects.requireNonNull(Values.toJson(row.properties(), false));
        row.properties()
                .forEach((name, value) ->
                        data.put(
                                name,
                                type(name).equals(JSON)
                                        ? Objects.requireNonNull(tagged.get(name))
                                        : plain(value)));
        if (isNode && naturalKey().isEmpty()) {
            data.put(free(ID), row.id().toString());
        }
        if (row.labels().size() > 1) {
            data.put(free(LABELS), row.labels().subList(1, row.labels().size()));
        }
        return data;
    }

    private static Object plain(Object value) {
        return switch (value) {
            case List<?> list -> list.stream().map(ProposedType::plain).toList();
            case ZonedDateTime time -> time.toInstant().toString();
            default -> Objects.requireNonNull(Values.toJson(value, false));
        };
    }
}
