package dev.hedgerow.cypher.apoc;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ast.Keywords;
import dev.hedgerow.cypher.execution.CountedWriter;
import dev.hedgerow.cypher.function.Adjacency;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.update.PropertyMaps;
import dev.hedgerow.cypher.value.Properties;
import dev.hedgerow.kernel.ValueMap;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * {@code apoc.refactor.mergeNodes}: moves labels, properties and relationships to the first of some
 * nodes, and deletes the others. {@code mergeRelationships} does so for parallel relationships.
 */
final class NodeMerge {
    static final Procedure NODES =
            Procedure.writing(
                    "apoc.refactor.mergeNodes(nodes: LIST, config?: MAP) YIELD node: NODE",
                    "Merges nodes into the first. `properties` is `overwrite`, `discard`, `combine`, or a map of these by name or regular expression. Other options: `mergeRels`, `produceSelfRel`, `preserveExistingSelfRels`, `singleElementAsArray`.",
                    call ->
                            new NodeMerge(
                                            call.options(
                                                    1,
                                                    "properties",
                                                    "mergeRels",
                                                    "produceSelfRel",
                                                    "preserveExistingSelfRels",
                                                    "singleElementAsArray"))
                                    .run());

    static final Procedure RELATIONSHIPS =
            Procedure.writing(
                    "apoc.refactor.mergeRelationships(rels: LIST, config?: MAP) YIELD rel: RELATIONSHIP",
                    "Merges relationships with the same ends into the first. Options: `properties`, by default `combine`, and `singleElementAsArray`.",
                    call ->
                            new NodeMerge(call.options(1, "properties", "singleElementAsArray"))
                                    .mergeRelationships());

    private static final String OVERWRITE = "overwrite";
    private static final String COMBINE = "combine";

    private final Call call;
    private final Call.Options options;
    private final CountedWriter writer;

    private NodeMerge(Call.Options options) {
        this.call = options.call();
        this.options = options;
        this.writer = call.execution().writer();
        options.values()
                .forEach((name, value) -> {
                    if (!name.equals("properties")) {
                        var _ = options.get(Boolean.class, name, false);
                    } else if (value != null
                            && !(value instanceof Map<?, ?> map ? map.values() : List.of(value))
                                    .stream()
                                            .allMatch(each ->
                                                    String.valueOf(each)
                                                            .matches(
                                                                    "(?i)overwrite|override|discard|combine"))) {
                        throw call.failure("'properties' must be overwrite, discard or combine.");
                    }
                });
    }

    private void run() {
        var nodes = new LinkedHashSet<>(call.nodes(call.list(0)));
        // an earlier row may have merged some of them already
        nodes.removeIf(each -> writer.isDeleted(each.number()));
        if (nodes.isEmpty()) {
            return;
        }
        NodeValue first = nodes.removeFirst();
        Adjacency adjacency = Adjacency.of(_ -> true, Direction.BOTH, call.execution().context());
        boolean producesLoops = options.get(Boolean.class, "produceSelfRel", true);
        boolean keepsLoops =
                producesLoops || options.get(Boolean.class, "preserveExistingSelfRels", true);
        for (Adjacency.Hop hop : keepsLoops ? List.<Adjacency.Hop>of() : adjacency.of(first)) {
            if (hop.node().equals(first)) {
                writer.deleteRelationship(hop.relationship().number());
            }
        }

        for (NodeValue other : nodes) {
            for (Adjacency.Hop hop : adjacency.of(other)) {
                move(hop.relationship(), other, first, producesLoops);
            }
            Set<String> labels = new LinkedHashSet<>(other.labels());
            Map<String, @Nullable Object> properties =
                    merged(first.properties(), other.properties(), OVERWRITE);
            call.graph().requireWhole(true, other.number());
            writer.deleteNode(other.number());
            writer.addLabels(first.number(), labels);
            PropertyMaps.set(call.execution(), first, properties, false);
        }
        if (options.get(Boolean.class, "mergeRels", false)) {
            mergeParallel(adjacency.of(first));
        }
        call.emit(first);
    }

    private void move(
            RelationshipValue relationship, NodeValue from, NodeValue to, boolean producesLoops) {
        NodeValue source = relationship.source().equals(from) ? to : relationship.source();
        NodeValue target = relationship.target().equals(from) ? to : relationship.target();
        String type = relationship.type();
        Map<String, Object> properties = new LinkedHashMap<>(relationship.properties());
        call.graph().requireWhole(false, relationship.number());
        writer.deleteRelationship(relationship.number());
        if (producesLoops || !source.equals(target)) {
            writer.createRelationship(type, source.number(), target.number(), properties);
        }
    }

    /** Of the relationships with one type and the same ends, the newest stays, as in APOC. */
    private void mergeParallel(List<Adjacency.Hop> hops) {
        var kept = new ValueMap<List<Object>, RelationshipValue>();
        for (RelationshipValue each :
                hops.stream()
                        .map(Adjacency.Hop::relationship)
                        .sorted(Comparator.comparingLong(RelationshipValue::number).reversed())
                        .toList()) {
            RelationshipValue newer =
                    kept.putIfAbsent(List.of(each.type(), each.source(), each.target()), each);
            if (newer != null) {
                absorb(newer, each);
            }
        }
    }

    private void absorb(RelationshipValue kept, RelationshipValue other) {
        Map<String, @Nullable Object> properties =
                merged(kept.properties(), other.properties(), COMBINE);
        call.graph().requireWhole(false, other.number());
        writer.deleteRelationship(other.number());
        PropertyMaps.set(call.execution(), kept, properties, false);
    }

    private void mergeRelationships() {
        var all = new LinkedHashSet<>(call.relationships(call.list(0)));
        if (all.isEmpty()) {
            return;
        }
        RelationshipValue first = all.removeFirst();
        for (RelationshipValue other : all) {
            if (!other.source().equals(first.source()) || !other.target().equals(first.target())) {
                throw call.failure("All relationships must have the same start and end nodes.");
            }
            absorb(first, other);
        }
        call.emit(first);
    }

    /** The assignments that merge other properties into an entity's own. */
    private Map<String, @Nullable Object> merged(
            Map<String, Object> own, Map<String, Object> others, String otherwise) {
        var assigned = new LinkedHashMap<String, @Nullable Object>();
        others.forEach((name, value) -> {
            Object present = own.get(name);
            switch (Keywords.lower(policy(name, otherwise))) {
                case "discard" -> assigned.put(name, present == null ? value : present);
                case COMBINE ->
                        assigned.put(name, present == null ? value : combined(present, value));
                default -> assigned.put(name, value);
            }
        });
        return assigned;
    }

    private String policy(String name, String otherwise) {
        Object policies = options.get(Object.class, "properties", otherwise);
        if (!(policies instanceof Map)) {
            return call.typed(String.class, "properties", policies);
        }
        Map<String, @Nullable Object> byPattern = Properties.all(policies);
        // maps have no order, so the longest pattern counts as the most specific
        return byPattern.keySet().stream()
                .filter(each ->
                        each.equals(name)
                                || Objects.equals(
                                        call.execution().context().patterns().matches(name, each),
                                        true))
                .max(
                        Comparator.comparingInt(
                                each -> each.equals(name) ? Integer.MAX_VALUE : each.length()))
                .map(each -> call.typed(String.class, "properties", byPattern.get(each)))
                .orElse(otherwise);
    }

    private Object combined(Object first, Object second) {
        Set<Object> all = ValueMap.newSet();
        for (Object each : List.of(first, second)) {
            call.budget().visit(each);
            all.addAll(each instanceof List<?> list ? list : List.of(each));
        }
        return all.size() == 1 && !options.get(Boolean.class, "singleElementAsArray", false)
                ? all.iterator().next()
                : List.copyOf(all);
    }
}
