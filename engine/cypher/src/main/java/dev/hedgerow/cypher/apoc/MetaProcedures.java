package dev.hedgerow.cypher.apoc;

import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.cypher.SchemaRule.Kind;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.procedure.EndCensus;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.procedure.PropertyCensus;
import dev.hedgerow.cypher.procedure.Rules;
import dev.hedgerow.cypher.procedure.VirtualGraph;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The procedures {@code apoc.meta}, which describe the labels, types and properties that the data
 * has.
 */
final class MetaProcedures {
    static final String SAMPLE = "sample";
    static final String MAX_RELS = "maxRels";
    private static final String OBSERVED =
            "propertyName: STRING, propertyTypes: LIST, mandatory: BOOLEAN, propertyObservations: INTEGER, totalObservations: INTEGER";
    private static final String EXACT = " It is exact, whatever `sample` and `maxRels` allow.";

    private MetaProcedures() {}

    static List<Procedure> all() {
        String graph = "(config?: MAP) YIELD nodes: LIST, relationships: LIST";
        return List.of(
                Procedure.reading(
                        "apoc.meta.data(config?: MAP) YIELD label: STRING, property: STRING, count: INTEGER, unique: BOOLEAN, index: BOOLEAN, existence: BOOLEAN, type: STRING, array: BOOLEAN, sample: LIST, left: INTEGER, right: INTEGER, other: LIST, otherLabels: LIST, elementType: STRING",
                        "A row for each property and outgoing relationship type. It reads `sample` nodes of each label (1,000; -1 for all), and `maxRels` relationships of each node and type (100).",
                        MetaProcedures::data),
                Procedure.reading(
                        "apoc.meta.schema(config?: MAP) YIELD value: MAP",
                        "The same as one map, with counts.",
                        MetaProcedures::schema),
                Procedure.reading(
                        "apoc.meta.graph" + graph,
                        "A virtual node for each label, and a relationship for each type that connects two of them."
                                + EXACT,
                        call -> graph(call, call.options(0, SAMPLE, MAX_RELS))),
                Procedure.reading(
                        "apoc.meta.subGraph" + graph,
                        "The same for `includeLabels`, `excludeLabels`, `includeRels` and `excludeRels`.",
                        call ->
                                graph(
                                        call,
                                        call.options(
                                                0,
                                                SAMPLE,
                                                MAX_RELS,
                                                "includeLabels",
                                                "excludeLabels",
                                                "includeRels",
                                                "excludeRels"))),
                Procedure.reading(
                        "apoc.meta.stats() YIELD labelCount: INTEGER, relTypeCount: INTEGER, propertyKeyCount: INTEGER, nodeCount: INTEGER, relCount: INTEGER, labels: MAP, relTypes: MAP, relTypesCount: MAP, stats: MAP",
                        "Counts by label and type. It reads the whole graph.",
                        MetaProcedures::stats),
                Procedure.reading(
                        "apoc.meta.nodeTypeProperties(config?: MAP) YIELD nodeType: STRING, nodeLabels: LIST, "
                                + OBSERVED,
                        "The properties of each set of labels." + EXACT,
                        TypeProperties::nodeTypes),
                Procedure.reading(
                        "apoc.meta.relTypeProperties(config?: MAP) YIELD relType: STRING, sourceNodeLabels: LIST, targetNodeLabels: LIST, "
                                + OBSERVED,
                        "The properties of each relationship type between two sets of labels."
                                + EXACT,
                        TypeProperties::relationshipTypes));
    }

    /**
     * The names that two options choose: those in the first, unless it is empty, and not in the
     * second.
     */
    static Predicate<String> filter(Call.Options options, String include, String exclude) {
        List<?> included = options.get(List.class, include, List.of());
        List<?> excluded = options.get(List.class, exclude, List.of());
        return name -> {
            options.call().budget().step((long) included.size() + excluded.size());
            return (included.isEmpty() || included.contains(name)) && !excluded.contains(name);
        };
    }

    /** The profiles of all labels, and the properties of the relationships that they have read. */
    private record Sample(Map<String, LabelProfile> labels, Map<String, PropertyCensus> types) {
        static Sample of(Call call) {
            Call.Options options = call.options(0, SAMPLE, MAX_RELS);
            var sample = new Sample(new TreeMap<>(), new TreeMap<>());
            for (String label : call.graph().vocabulary().labels()) {
                sample.labels.put(
                        label,
                        new LabelProfile(
                                call,
                                label,
                                Math.max(1, options.limit(SAMPLE, 1_000)),
                                Math.max(1, options.limit(MAX_RELS, 100)),
                                sample.types));
            }
            return sample;
        }
    }

    /** What the rules say about a property. */
    record Declared(boolean unique, boolean indexed, boolean required) {
        static Declared of(Call call, boolean isOfNodes, String label, String property) {
            List<SchemaRule> rules =
                    Rules.of(call, isOfNodes, label)
                            .filter(each -> each.properties().contains(property))
                            .toList();
            List<Kind> kinds = rules.stream().map(SchemaRule::kind).toList();
            return new Declared(
                    kinds.contains(Kind.UNIQUENESS) || kinds.contains(Kind.KEY),
                    rules.stream().anyMatch(each -> !Rules.indexType(each).isEmpty()),
                    kinds.contains(Kind.EXISTENCE) || kinds.contains(Kind.KEY));
        }
    }

    private static void data(Call call) {
        Sample sample = Sample.of(call);
        sample.labels()
                .forEach((label, profile) -> {
                    profile.outgoing()
                            .forEach((type, out) -> {
                                emit(call, label, type, out, "node");
                                emit(call, type, label, out, "relationship");
                            });
                    emit(call, true, label, profile.properties(), profile.otherLabels());
                });
        sample.types().forEach((type, census) -> emit(call, false, type, census, List.of()));
    }

    private static void emit(
            Call call,
            String label,
            String property,
            LabelProfile.OutgoingType out,
            String element) {
        call.emit(
                label,
                property,
                out.nodes(),
                false,
                false,
                false,
                "RELATIONSHIP",
                out.leaving() > out.nodes(),
                null,
                out.leaving() / out.nodes(),
                out.arriving() / out.nodes(),
                out.targets(),
                List.of(),
                element);
    }

    private static void emit(
            Call call,
            boolean isOfNodes,
            String label,
            PropertyCensus census,
            List<String> otherLabels) {
        census.properties()
                .forEach((name, property) -> {
                    Declared declared = Declared.of(call, isOfNodes, label, name);
                    String type = property.types().getFirst();
                    call.emit(
                            label,
                            name,
                            0L,
                            declared.unique(),
                            declared.indexed(),
                            declared.required(),
                            type,
                            type.equals("LIST"),
                            null,
                            0L,
                            0L,
                            List.of(),
                            declared.unique() ? otherLabels : List.of(),
                            isOfNodes ? "node" : "relationship");
                });
    }

    /** A label and a type of the same name: the type gets the suffix that APOC gives it. */
    private static void schema(Call call) {
        Sample sample = Sample.of(call);
        var schema = new TreeMap<String, Object>();
        Map<String, Map<String, Object>> relationships = relationships(call, sample);
        EndCensus.labelCounts(call)
                .forEach((label, count) -> {
                    LabelProfile profile = Objects.requireNonNull(sample.labels().get(label));
                    boolean hasUnique =
                            profile.properties().properties().keySet().stream()
                                    .anyMatch(
                                            name -> Declared.of(call, true, label, name).unique());
                    schema.put(
                            label,
                            map(
                                    "type",
                                    "node",
                                    "count",
                                    count,
                                    "labels",
                                    hasUnique ? profile.otherLabels() : List.of(),
                                    "properties",
                                    properties(call, true, label, profile.properties()),
                                    "relationships",
                                    relationships.getOrDefault(label, Map.of())));
                });
        EndCensus.counts(
                        call,
                        call.graph().vocabulary().relationshipTypes(),
                        call.graph()::relationships)
                .forEach((type, count) ->
                        schema.put(
                                schema.containsKey(type) ? type + " (RELATIONSHIP)" : type,
                                map(
                                        "type",
                                        "relationship",
                                        "count",
                                        count,
                                        "properties",
                                        properties(call, false, type, sample.types().get(type)))));
        call.emit(schema);
    }

    /**
     * By label and type. Where a label has a type in both directions, the outgoing one is shown.
     */
    private static Map<String, Map<String, Object>> relationships(Call call, Sample sample) {
        var all = new TreeMap<String, Map<String, Object>>();
        sample.types()
                .forEach((type, census) -> {
                    Map<String, Object> properties = properties(call, false, type, census);
                    var sources = new TreeMap<String, List<String>>();
                    var counts = new TreeMap<String, Long>();
                    sample.labels()
                            .forEach((label, profile) -> {
                                call.budget().step();
                                LabelProfile.OutgoingType out = profile.outgoing().get(type);
                                if (out != null) {
                                    all.computeIfAbsent(label, _ -> new TreeMap<>())
                                            .put(
                                                    type,
                                                    map(
                                                            "direction",
                                                            "out",
                                                            "count",
                                                            out.arriving(),
                                                            "labels",
                                                            out.targets(),
                                                            "properties",
                                                            properties));
                                    for (String target : out.targets()) {
                                        sources.computeIfAbsent(target, _ -> new ArrayList<>())
                                                .add(label);
                                        counts.merge(target, out.leaving(), Math::max);
                                    }
                                }
                            });
                    sources.forEach((target, labels) ->
                            all.computeIfAbsent(target, _ -> new TreeMap<>())
                                    .putIfAbsent(
                                            type,
                                            map(
                                                    "direction",
                                                    "in",
                                                    "count",
                                                    counts.getOrDefault(target, 0L),
                                                    "labels",
                                                    labels,
                                                    "properties",
                                                    properties)));
                });
        return all;
    }

    private static Map<String, Object> properties(
            Call call, boolean isOfNodes, String label, @Nullable PropertyCensus census) {
        var all = new TreeMap<String, Object>();
        if (census != null) {
            census.properties()
                    .forEach((name, property) -> {
                        Declared declared = Declared.of(call, isOfNodes, label, name);
                        String type = property.types().getFirst();
                        all.put(
                                name,
                                map(
                                        "type",
                                        type,
                                        "existence",
                                        declared.required(),
                                        "indexed",
                                        declared.indexed(),
                                        isOfNodes ? "unique" : "array",
                                        isOfNodes ? declared.unique() : type.equals("LIST")));
                    });
        }
        return all;
    }

    /** A map from keys and values by turns. */
    private static Map<String, Object> map(Object... entries) {
        var map = new LinkedHashMap<String, Object>();
        for (int i = 0; i < entries.length; i += 2) {
            map.put((String) entries[i], entries[i + 1]);
        }
        return map;
    }

    private static void graph(Call call, Call.Options options) {
        var graph = new VirtualGraph();
        var nodes = new TreeMap<String, NodeValue>();
        Predicate<String> isChosen = filter(options, "includeLabels", "excludeLabels");
        EndCensus.labelCounts(call)
                .forEach((label, count) -> {
                    if (isChosen.test(label)) {
                        nodes.put(
                                label,
                                graph.node(
                                        label, Set.of(label), map("name", label, "count", count)));
                    }
                });
        var relationships = new ArrayList<RelationshipValue>();
        EndCensus.of(call, filter(options, "includeRels", "excludeRels"))
                .forEach((type, ends) -> {
                    for (List<String> pair : ends.pairs()) {
                        if (nodes.keySet().containsAll(pair)) {
                            relationships.add(
                                    graph.connect(
                                            call,
                                            nodes,
                                            List.of(pair.getFirst(), type, pair.getLast()),
                                            map(
                                                    "type",
                                                    type,
                                                    "count",
                                                    ends.count(),
                                                    "out",
                                                    ends.sources()
                                                            .getOrDefault(pair.getFirst(), 0L),
                                                    "in",
                                                    ends.targets()
                                                            .getOrDefault(pair.getLast(), 0L))));
                        }
                    }
                });
        call.emit(List.copyOf(nodes.values()), relationships);
    }

    private static void stats(Call call) {
        Map<String, Long> labels = EndCensus.labelCounts(call);
        var patterns = new TreeMap<String, Long>();
        var types = new TreeMap<String, Long>();
        EndCensus.of(call, _ -> true)
                .forEach((type, ends) -> {
                    types.put(type, ends.count());
                    patterns.put("()-[:%s]->()".formatted(type), ends.count());
                    ends.sources()
                            .forEach((label, count) ->
                                    patterns.put("(:%s)-[:%s]->()".formatted(label, type), count));
                    ends.targets()
                            .forEach((label, count) ->
                                    patterns.put("()-[:%s]->(:%s)".formatted(type, label), count));
                });
        GraphVocabulary names = call.graph().vocabulary();
        Map<String, Object> stats =
                map(
                        "labelCount",
                        (long) labels.size(),
                        "relTypeCount",
                        (long) types.size(),
                        "propertyKeyCount",
                        Stream.concat(
                                        names.nodeProperties().stream(),
                                        names.relationshipProperties().stream())
                                .distinct()
                                .count(),
                        "nodeCount",
                        call.read(call.graph().nodes(_ -> true).scan()).count(),
                        "relCount",
                        types.values().stream().mapToLong(each -> each).sum(),
                        "labels",
                        labels,
                        "relTypes",
                        patterns);
        call.emit(Stream.concat(stats.values().stream(), Stream.of(types, stats)).toArray());
    }
}
