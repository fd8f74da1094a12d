package dev.hedgerow.cypher.apoc;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.cypher.function.Adjacency;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.update.PropertyMaps;
import dev.hedgerow.cypher.value.Comparisons;
import dev.hedgerow.cypher.value.MapValue;
import dev.hedgerow.cypher.value.Names;
import dev.hedgerow.cypher.value.Properties;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The procedures that create, merge and change single entities. They write as the clauses do. */
final class WriteProcedures {
    private static final String NODE = " YIELD node: NODE";
    private static final String RELATIONSHIP = " YIELD rel: RELATIONSHIP";

    private WriteProcedures() {}

    static List<Procedure> all() {
        var all = new ArrayList<>(creations());
        for (String suffix : List.of("", ".eager")) {
            all.add(
                    Procedure.writing(
                            "apoc.merge.node"
                                    + suffix
                                    + "(labels: LIST, identProps: MAP, onCreateProps?: MAP, onMatchProps?: MAP)"
                                    + NODE,
                            "`MERGE` of a node.",
                            WriteProcedures::mergeNode));
            all.add(
                    Procedure.writing(
                            "apoc.merge.relationship"
                                    + suffix
                                    + "(startNode: NODE, relType: STRING, identProps: MAP, onCreateProps: MAP, endNode: NODE, onMatchProps?: MAP)"
                                    + RELATIONSHIP,
                            "`MERGE` of a relationship.",
                            WriteProcedures::mergeRelationship));
        }
        all.add(
                labels(
                        "addLabels",
                        "Adds labels. Here and below, `nodes` is a node, an id, an element id, or a list of these.",
                        (_, given) -> given,
                        (_, _) -> Set.of()));
        all.add(labels("removeLabels", "Removes labels.", (_, _) -> Set.of(), (_, given) -> given));
        all.add(
                labels(
                        "setLabels",
                        "Replaces all labels.",
                        (_, given) -> given,
                        (own, given) ->
                                own.stream()
                                        .filter(each -> !given.contains(each))
                                        .collect(Collectors.toSet())));
        all.addAll(assignments());
        return all;
    }

    private static List<Procedure> assignments() {
        var all = new ArrayList<Procedure>();
        for (boolean ofNodes : List.of(true, false)) {
            all.add(
                    properties(
                            ofNodes,
                            "set",
                            "Property",
                            "key: STRING, value: ANY",
                            "Sets a property.",
                            call ->
                                    Collections.singletonMap(
                                            Names.one(call.value(1)), call.value(2))));
            all.add(
                    properties(
                            ofNodes,
                            "set",
                            "Properties",
                            "keys: LIST, values: LIST",
                            "Sets properties.",
                            call -> zipped(call, call.list(2))));
            all.add(
                    properties(
                            ofNodes,
                            "remove",
                            "Properties",
                            "keys: LIST",
                            "Removes properties.",
                            call -> zipped(call, Collections.nCopies(call.list(1).size(), null))));
        }
        return all;
    }

    private static List<Procedure> creations() {
        return List.of(
                Procedure.writing(
                        "apoc.create.node(labels: LIST, props: MAP)" + NODE,
                        "Creates a node.",
                        call -> createNode(call, call.map(1))),
                Procedure.writing(
                        "apoc.create.nodes(labels: LIST, props: LIST)" + NODE,
                        "Creates a node for each map.",
                        call ->
                                call.list(1)
                                        .forEach(each ->
                                                createNode(
                                                        call,
                                                        Properties.all(
                                                                call.typed(
                                                                        Map.class, "props",
                                                                        each))))),
                Procedure.writing(
                        "apoc.create.relationship(from: NODE, relType: STRING, props: MAP, to: NODE)"
                                + RELATIONSHIP,
                        "Creates a relationship.",
                        call ->
                                call.emit(
                                        new RelationshipValue(
                                                call.graph(),
                                                call.execution()
                                                        .writer()
                                                        .createRelationship(
                                                                Names.one(call.value(1)),
                                                                call.node(0).number(),
                                                                call.node(3).number(),
                                                                PropertyMaps.stored(
                                                                        call.execution(),
                                                                        call.map(2)))))));
    }

    private static void createNode(Call call, Map<String, @Nullable Object> properties) {
        call.emit(
                new NodeValue(
                        call.graph(),
                        call.execution()
                                .writer()
                                .createNode(
                                        Names.all(call.list(0), call.budget()),
                                        PropertyMaps.stored(call.execution(), properties))));
    }

    /**
     * Both operators get the labels of a node and those of the argument, of which nulls are
     * skipped.
     */
    private static Procedure labels(
            String name,
            String description,
            BinaryOperator<Set<String>> added,
            BinaryOperator<Set<String>> removed) {
        return Procedure.writing(
                "apoc.create." + name + "(nodes: ANY, labels: LIST)" + NODE,
                description,
                call -> {
                    Set<String> given =
                            Names.all(
                                    call.list(1).stream().filter(Objects::nonNull).toList(),
                                    call.budget());
                    for (NodeValue node : call.nodes(call.get(Object.class, 0))) {
                        call.execution()
                                .writer()
                                .removeLabels(node.number(), removed.apply(node.labels(), given));
                        call.execution()
                                .writer()
                                .addLabels(node.number(), added.apply(node.labels(), given));
                        call.emit(node);
                    }
                });
    }

    private static Procedure properties(
            boolean ofNodes,
            String verb,
            String noun,
            String arguments,
            String description,
            Function<Call, Map<String, @Nullable Object>> assigned) {
        String signature =
                "apoc.create."
                        + verb
                        + (ofNodes ? noun + "(nodes" : "Rel" + noun + "(rels")
                        + ": ANY, "
                        + arguments
                        + ")"
                        + (ofNodes ? NODE : RELATIONSHIP);
        return Procedure.writing(
                signature,
                description,
                call -> {
                    Map<String, @Nullable Object> values = assigned.apply(call);
                    Object entities = call.get(Object.class, 0);
                    for (Object entity :
                            ofNodes ? call.nodes(entities) : call.relationships(entities)) {
                        PropertyMaps.set(call.execution(), entity, values, false);
                        call.emit(entity);
                    }
                });
    }

    private static Map<String, @Nullable Object> zipped(Call call, List<?> values) {
        List<?> keys = call.list(1);
        if (keys.size() != values.size()) {
            throw call.failure(
                    "Expected one value for each of the %d keys, got %d."
                            .formatted(keys.size(), values.size()));
        }
        var map = new MapValue();
        for (int i = 0; i < keys.size(); i++) {
            map.put(Names.one(keys.get(i)), values.get(i), call.budget());
        }
        return map;
    }

    private static void mergeNode(Call call) {
        GraphData graph = call.graph();
        Set<String> labels = Names.all(call.list(0), call.budget());
        Map<String, Object> identity = identity(call, 1, labels);
        if (identity.isEmpty()) {
            throw call.failure("'identProps' needs at least one property.");
        }
        var ranges = new LinkedHashMap<String, ValueRange>();
        identity.forEach((name, value) -> ranges.put(name, ValueRange.point(value)));
        List<NodeValue> found =
                call.read(
                                graph.nodes(each -> each.containsAll(labels))
                                        .seek(ranges, call.budget().forStorage()))
                        .mapToObj(each -> new NodeValue(graph, each))
                        .filter(each -> has(each, identity))
                        .toList();
        finish(
                call,
                found,
                () ->
                        new NodeValue(
                                graph,
                                call.execution()
                                        .writer()
                                        .mergeNode(
                                                labels,
                                                PropertyMaps.stored(
                                                        call.execution(), call.map(1)))),
                call.map(2),
                call.map(3));
    }

    private static void mergeRelationship(Call call) {
        NodeValue source = call.node(0);
        NodeValue target = call.node(4);
        String type = Names.one(call.value(1));
        Map<String, Object> identity = identity(call, 2, Set.of(type));
        Adjacency leaving =
                Adjacency.of(
                        each -> each.contains(type),
                        Direction.OUTGOING,
                        call.execution().context());
        Adjacency arriving =
                Adjacency.of(
                        each -> each.contains(type),
                        Direction.INCOMING,
                        call.execution().context());
        boolean forwards = leaving.estimatedDegree(source) <= arriving.estimatedDegree(target);
        List<RelationshipValue> found =
                (forwards ? leaving.of(source) : arriving.of(target))
                        .stream()
                                .filter(each -> each.node().equals(forwards ? target : source))
                                .map(Adjacency.Hop::relationship)
                                .filter(each -> has(each, identity))
                                .toList();
        finish(
                call,
                found,
                () ->
                        new RelationshipValue(
                                call.graph(),
                                call.execution()
                                        .writer()
                                        .mergeRelationship(
                                                type,
                                                source.number(),
                                                target.number(),
                                                PropertyMaps.stored(
                                                        call.execution(), call.map(2)))),
                call.map(3),
                call.map(5));
    }

    /** The properties to search for, as they would be stored. */
    private static Map<String, Object> identity(Call call, int argument, Set<String> types) {
        var identity = new LinkedHashMap<String, Object>();
        call.map(argument)
                .forEach((name, value) -> {
                    if (value == null || value.equals(Double.NaN)) {
                        throw call.failure(
                                "Cannot merge on the property '%s' with the value %s: identifying properties must not be null or NaN."
                                        .formatted(name, value));
                    }
                    identity.put(name, call.execution().writer().asStored(value));
                    types.forEach(type ->
                            identity.computeIfPresent(
                                    name,
                                    (_, each) ->
                                            call.graph().vocabulary().converted(type, name, each)));
                });
        return identity;
    }

    private static boolean has(Object entity, Map<String, Object> properties) {
        return properties.entrySet().stream()
                .allMatch(each ->
                        Objects.equals(
                                Comparisons.equal(
                                        Properties.get(entity, each.getKey()), each.getValue()),
                                true));
    }

    private static <T> void finish(
            Call call,
            List<T> found,
            Supplier<T> creation,
            Map<String, @Nullable Object> onCreate,
            Map<String, @Nullable Object> onMatch) {
        Map<String, @Nullable Object> assigned = found.isEmpty() ? onCreate : onMatch;
        for (T entity : found.isEmpty() ? List.of(creation.get()) : found) {
            if (!assigned.isEmpty()) {
                PropertyMaps.set(call.execution(), entity, assigned, false);
            }
            call.emit(entity);
        }
    }
}
