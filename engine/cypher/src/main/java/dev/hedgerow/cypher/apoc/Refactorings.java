package dev.hedgerow.cypher.apoc;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.execution.CountedWriter;
import dev.hedgerow.cypher.function.Adjacency;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.procedure.Rules;
import dev.hedgerow.cypher.value.Names;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code apoc.refactor}, except for its merges, and {@code apoc.nodes.link}. */
final class Refactorings {
    private static final String CHANGED =
            " YIELD input: INTEGER, output: RELATIONSHIP, error: STRING";
    private static final String RENAMED = Periodic.COLUMNS + ", constraints: LIST, indexes: LIST";
    private static final String MOVE = "SET e[$new] = e[$old] REMOVE e[$old]";

    private Refactorings() {}

    static List<Procedure> all() {
        return List.of(
                Procedure.writing(
                        "apoc.refactor.from(rel: RELATIONSHIP, newNode: NODE)" + CHANGED,
                        "Replaces a relationship with one from another node.",
                        call ->
                                replace(
                                        call,
                                        RelationshipValue::type,
                                        _ -> call.node(1),
                                        RelationshipValue::target)),
                Procedure.writing(
                        "apoc.refactor.to(rel: RELATIONSHIP, endNode: NODE)" + CHANGED,
                        "Replaces a relationship with one to another node.",
                        call ->
                                replace(
                                        call,
                                        RelationshipValue::type,
                                        RelationshipValue::source,
                                        _ -> call.node(1))),
                Procedure.writing(
                        "apoc.refactor.setType(rel: RELATIONSHIP, newType: STRING)" + CHANGED,
                        "Replaces a relationship with one of another type.",
                        call ->
                                replace(
                                        call,
                                        _ -> Names.one(call.value(1)),
                                        RelationshipValue::source,
                                        RelationshipValue::target)),
                Procedure.writing(
                        "apoc.nodes.link(nodes: LIST, type: STRING, config?: MAP)",
                        "Creates a relationship from each node to the next. Option: `avoidDuplicates`.",
                        Refactorings::link),
                rename(
                        "label(oldLabel: STRING, newLabel: STRING, nodes?: LIST)",
                        "a label",
                        true,
                        false),
                rename(
                        "type(oldType: STRING, newType: STRING, rels?: LIST, config?: MAP)",
                        "a relationship type",
                        false,
                        false),
                rename(
                        "nodeProperty(oldName: STRING, newName: STRING, nodes?: LIST, config?: MAP)",
                        "a property of nodes",
                        true,
                        true),
                rename(
                        "typeProperty(oldName: STRING, newName: STRING, rels?: LIST, config?: MAP)",
                        "a property of relationships",
                        false,
                        true));
    }

    private static void replace(
            Call call,
            Function<RelationshipValue, String> type,
            Function<RelationshipValue, NodeValue> source,
            Function<RelationshipValue, NodeValue> target) {
        for (RelationshipValue old : call.relationships(call.value(0))) {
            long id = old.numericId();
            String name = type.apply(old);
            long from = source.apply(old).number();
            long to = target.apply(old).number();
            Map<String, Object> properties = new LinkedHashMap<>(old.properties());
            CountedWriter writer = call.execution().writer();
            call.graph().requireWhole(false, old.number());
            writer.deleteRelationship(old.number());
            call.emit(
                    id,
                    new RelationshipValue(
                            call.graph(), writer.createRelationship(name, from, to, properties)),
                    null);
        }
    }

    private static void link(Call call) {
        List<NodeValue> nodes = call.nodes(call.list(0));
        String type = Names.one(call.value(1));
        boolean avoidsDuplicates =
                call.options(2, "avoidDuplicates").get(Boolean.class, "avoidDuplicates", false);
        for (int i = 1; i < nodes.size(); i++) {
            NodeValue target = nodes.get(i);
            if (!avoidsDuplicates
                    || Adjacency.of(
                                    types -> types.contains(type),
                                    Direction.OUTGOING,
                                    call.execution().context())
                            .of(nodes.get(i - 1))
                            .stream()
                            .noneMatch(hop -> hop.node().equals(target))) {
                var _ =
                        call.execution()
                                .writer()
                                .createRelationship(
                                        type, nodes.get(i - 1).number(), target.number(), Map.of());
            }
        }
    }

    private static Procedure rename(
            String signature, String what, boolean ofNodes, boolean isProperty) {
        return Procedure.of(
                "apoc.refactor.rename." + signature + RENAMED,
                "Renames %s of some or all, with `apoc.periodic.iterate`, and lists the rules that keep the old name."
                        .formatted(what),
                Procedure.Mode.BATCHES,
                call -> rename(call, ofNodes, isProperty));
    }

    private static void rename(Call call, boolean ofNodes, boolean isProperty) {
        String old = Names.one(call.value(0));
        String name = Names.one(call.value(1));
        if (old.equals(name)) {
            throw call.failure("The new name must differ from the old one.");
        }
        List<?> some = ofNodes ? call.nodes(call.list(2)) : call.relationships(call.list(2));
        String entity = isProperty ? "e" : "e:" + Rules.quoted(old);
        String source =
                (some.isEmpty() ? "" : "UNWIND $some AS e WITH DISTINCT e ")
                        + (ofNodes ? "MATCH (" + entity + ")" : "MATCH ()-[" + entity + "]->()")
                        + (isProperty ? " WHERE e[$old] IS NOT NULL" : "")
                        + " RETURN e";
        String action =
                isProperty
                        ? MOVE
                        : ofNodes
                                ? "REMOVE e:$($old) SET e:$($new)"
                                : "CALL apoc.refactor.setType(e, $new) YIELD output FINISH";
        List<Object> columns =
                new Periodic(
                                call.options(3, "batchSize", "retries", "parallel", "concurrency"),
                                Map.of("old", old, "new", name, "some", some))
                        .run(call, source, action);
        Map<Boolean, List<String>> rules =
                Rules.of(call).stream()
                        .filter(rule ->
                                rule.isOfNodes() == ofNodes
                                        && (isProperty ? rule.properties() : rule.labels())
                                                .contains(old))
                        .collect(
                                Collectors.partitioningBy(
                                        rule -> rule.kind().isIndex(),
                                        Collectors.mapping(Rules::statement, Collectors.toList())));
        call.emit(
                Stream.concat(columns.stream(), Stream.of(rules.get(false), rules.get(true)))
                        .toArray());
    }
}
