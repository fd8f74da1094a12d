package dev.hedgerow.database.host;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.cypher.EntitySet;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.ValueType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the strings that a search reads when it has no index, and recommends the index.
 *
 * <p>All chosen nodes are one target of {@code hedgerow.search.text}, and all relationships
 * another, so that BM25 scores are comparable across labels. The procedure indexes such a target in
 * memory. Labels are taken whole, in the order of their names, while they fit into {@link
 * #ROWS_MAX}; a warning names the others.
 */
final class TextScan {
    private static final int ROWS_MAX = 100_000;

    /** The most labels, and the most properties, of a target. */
    private static final int NAMES_MAX = 64;

    private static final int SAMPLE = 64;
    private static final int MENTIONED_MAX = 10;

    private final GraphVersion version;
    private final GraphData graph;
    private final ResourceAccount account;
    private final List<Map<String, Object>> targets = new ArrayList<>();
    private final List<Source> scanned = new ArrayList<>();
    private final List<Source> skipped = new ArrayList<>();
    private long remaining = ROWS_MAX;

    /** A label or relationship type, with the properties that can have strings. */
    private record Source(boolean isOfNodes, String label, List<String> properties) {}

    /**
     * @throws HedgerowException INVALID_REQUEST if every label with strings exceeds the limit
     */
    TextScan(
            GraphVersion version,
            Predicate<String> labels,
            Predicate<String> types,
            ResourceAccount account) {
        this.version = version;
        this.graph = version.data();
        this.account = account;
        choose(true, graph.vocabulary().labels().stream().filter(labels));
        choose(false, graph.vocabulary().relationshipTypes().stream().filter(types));
        if (scanned.isEmpty() && !skipped.isEmpty()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST, "There is no index to search. " + omission());
        }
    }

    private void choose(boolean isOfNodes, Stream<String> candidates) {
        var labels = new ArrayList<String>();
        var properties = new TreeSet<String>();
        for (String label : candidates.sorted().toList()) {
            account.checkpoint();
            EntitySet entities =
                    isOfNodes
                            ? graph.nodes(each -> each.contains(label))
                            : graph.relationships(each -> each.contains(label));
            List<String> texts =
                    version.schema().isOpen()
                            ? sampled(isOfNodes, label, entities)
                            : declared(isOfNodes, label);
            if (texts.isEmpty() || entities.size() == 0) {
                continue;
            }
            long added = texts.stream().filter(name -> !properties.contains(name)).count();
            boolean fits =
                    entities.size() <= remaining
                            && labels.size() < NAMES_MAX
                            && properties.size() + added <= NAMES_MAX;
            (fits ? scanned : skipped).add(new Source(isOfNodes, label, texts));
            if (fits) {
                remaining -= entities.size();
                labels.add(label);
                properties.addAll(texts);
            }
        }
        if (!labels.isEmpty()) {
            targets.add(
                    Map.of(
                            isOfNodes ? "labels" : "types",
                            labels,
                            "properties",
                            List.copyOf(properties)));
        }
    }

    private List<String> declared(boolean isOfNodes, String label) {
        Stream<? extends EntityType> types =
                isOfNodes
                        ? version.schema().node(label).stream()
                        : version.schema().edges(label).stream();
        return types.flatMap(type -> type.properties().stream())
                .filter(each ->
                        each.type().equals(ValueType.Scalar.STRING)
                                || each.type()
                                        .equals(new ValueType.ListOf(ValueType.Scalar.STRING)))
                .map(Property::name)
                .distinct()
                .toList();
    }

    /** All properties except those in which a sample has only other values than strings. */
    private List<String> sampled(boolean isOfNodes, String label, EntitySet entities) {
        var texts = new HashSet<String>();
        var others = new HashSet<String>();
        for (long entity : entities.sample(SAMPLE)) {
            account.checkpoint();
            (isOfNodes ? graph.nodeProperties(entity) : graph.relationshipProperties(entity))
                    .forEach((name, value) -> (isText(value) ? texts : others).add(name));
        }
        Set<String> all =
                isOfNodes
                        ? graph.vocabulary().nodeProperties(label)
                        : graph.vocabulary().relationshipProperties(label);
        return all.stream()
                .filter(name -> texts.contains(name) || !others.contains(name))
                .sorted()
                .toList();
    }

    private static boolean isText(Object value) {
        return value instanceof String
                || (value instanceof List<?> list
                        && (list.isEmpty() || list.getFirst() instanceof String));
    }

    /** The first arguments of {@code hedgerow.search.text}. */
    List<Map<String, Object>> targets() {
        return targets;
    }

    List<String> warnings() {
        var warnings = new ArrayList<String>();
        warnings.add(
                scanned.isEmpty()
                        ? "There is no index to search, and no label or type with strings."
                        : "There is no index to search, so the strings were scanned. "
                                + advice(scanned));
        if (!skipped.isEmpty()) {
            warnings.add(omission());
        }
        return warnings;
    }

    private String omission() {
        return String.format(
                Locale.ROOT,
                "A scan is limited to %,d rows and %d labels and properties, so it left out %s. %s",
                ROWS_MAX,
                NAMES_MAX,
                mentioned(skipped.stream().map(Source::label)),
                advice(skipped));
    }

    private String advice(List<Source> sources) {
        if (!version.schema().isOpen()) {
            return "In the schema, add @index(text) to the properties to search: %s."
                    .formatted(
                            mentioned(
                                    sources.stream()
                                            .flatMap(each ->
                                                    each.properties().stream()
                                                            .map(name ->
                                                                    each.label() + "." + name))));
        }
        // an index has either nodes or relationships
        boolean isOfNodes = sources.getFirst().isOfNodes();
        List<Source> indexed =
                sources.stream()
                        .filter(each -> each.isOfNodes() == isOfNodes)
                        .limit(NAMES_MAX)
                        .toList();
        return "To create an index, run: CREATE FULLTEXT INDEX FOR %s ON EACH [%s]"
                .formatted(
                        (isOfNodes ? "(e:%s)" : "()-[e:%s]-()")
                                .formatted(
                                        indexed.stream()
                                                .map(each -> quoted(each.label()))
                                                .collect(Collectors.joining("|"))),
                        indexed.stream()
                                .flatMap(each -> each.properties().stream())
                                .distinct()
                                .limit(NAMES_MAX)
                                .map(name -> "e." + quoted(name))
                                .collect(Collectors.joining(", ")));
    }

    private static String mentioned(Stream<String> names) {
        List<String> all = names.toList();
        return all.stream().limit(MENTIONED_MAX).collect(Collectors.joining(", "))
                + (all.size() > MENTIONED_MAX
                        ? " and %d more".formatted(all.size() - MENTIONED_MAX)
                        : "");
    }

    private static String quoted(String name) {
        return name.matches("[A-Za-z]\\w*") ? name : '`' + name.replace("`", "``") + '`';
    }
}
