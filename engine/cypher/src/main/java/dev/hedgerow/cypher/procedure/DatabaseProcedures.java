package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.cypher.value.CypherType;
import dev.hedgerow.cypher.value.ValueFormat;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** The procedures {@code db} and {@code dbms}, and APOC's utilities. */
public final class DatabaseProcedures {
    /**
     * The release of Neo4j whose interface applications can expect. They choose their syntax by it.
     */
    public static final String COMPATIBLE_VERSION = "5.26.0";

    private DatabaseProcedures() {}

    static List<Procedure> all() {
        return Stream.concat(status().stream(), schema().stream()).toList();
    }

    private static List<Procedure> status() {
        return List.of(
                names(
                        "db.labels() YIELD label: STRING",
                        "The labels; with a schema, its node types and interfaces.",
                        GraphVocabulary::labels),
                names(
                        "db.relationshipTypes() YIELD relationshipType: STRING",
                        "The relationship types.",
                        GraphVocabulary::relationshipTypes),
                names(
                        "db.propertyKeys() YIELD propertyKey: STRING",
                        "The names of all properties.",
                        each ->
                                Stream.concat(
                                                each.nodeProperties().stream(),
                                                each.relationshipProperties().stream())
                                        .toList()),
                Procedure.reading(
                        "db.ping() YIELD success: BOOLEAN",
                        "True, if the graph can be read.",
                        call -> call.emit(true)),
                Procedure.reading(
                        "dbms.components() YIELD name: STRING, versions: LIST, edition: STRING",
                        "The release of Neo4j that Hedgerow is compatible with. Applications choose their syntax by it.",
                        call ->
                                call.emit(
                                        "Neo4j Kernel", List.of(COMPATIBLE_VERSION), "community")),
                Procedure.reading(
                        "db.awaitIndexes(timeOutSeconds?: INTEGER)",
                        "Builds what the search indexes of this version lack, so that the next search need not. Other indexes need no time.",
                        call -> SearchTarget.await(call, Rules.of(call), 0)),
                Procedure.reading(
                        "db.awaitIndex(indexName: STRING, timeOutSeconds?: INTEGER)",
                        "The same for one index. Fails if there is no such index.",
                        call -> SearchTarget.await(call, List.of(index(call)), 1)),
                Procedure.reading(
                        "db.resampleIndex(indexName: STRING)",
                        "Fails if there is no such index. Statistics come from the version that a query reads, so they are never outdated.",
                        DatabaseProcedures::index),
                Procedure.reading(
                        "db.resampleOutdatedIndexes()",
                        "Returns at once, because no statistics are outdated.",
                        _ -> {}));
    }

    private static List<Procedure> schema() {
        return List.of(
                Procedure.reading(
                        "db.schema.nodeTypeProperties() YIELD nodeType: STRING, nodeLabels: LIST, propertyName: STRING, propertyTypes: LIST, mandatory: BOOLEAN",
                        "The properties of each set of labels. It reads all nodes.",
                        call ->
                                PropertyCensus.ofNodes(call, typeName(call))
                                        .forEach((labels, census) ->
                                                emit(
                                                        call,
                                                        List.of(
                                                                PropertyCensus.title(labels),
                                                                labels),
                                                        census))),
                Procedure.reading(
                        "db.schema.relTypeProperties() YIELD relType: STRING, propertyName: STRING, propertyTypes: LIST, mandatory: BOOLEAN",
                        "The properties of each relationship type. It reads all relationships.",
                        call ->
                                PropertyCensus.ofRelationships(
                                                call, call.graph()::type, typeName(call))
                                        .forEach((type, census) ->
                                                emit(
                                                        call,
                                                        List.of(
                                                                PropertyCensus.title(
                                                                        List.of(type))),
                                                        census))),
                Procedure.reading(
                        "db.schema.visualization() YIELD nodes: LIST, relationships: LIST",
                        "A virtual node for each label, and a relationship from each source label of a type to each of its target labels.",
                        DatabaseProcedures::visualization));
    }

    private static Procedure names(
            String signature,
            String description,
            Function<GraphVocabulary, Collection<String>> names) {
        return Procedure.reading(
                signature,
                description,
                call -> new TreeSet<>(names.apply(call.graph().vocabulary())).forEach(call::emit));
    }

    private static SchemaRule index(Call call) {
        String name = call.get(String.class, 0);
        return Rules.of(call).stream()
                .filter(each -> each.name().equals(name) && !Rules.indexType(each).isEmpty())
                .findFirst()
                .orElseThrow(() ->
                        CypherError.INDEX_NOT_FOUND.of(
                                "Unknown index %s. SHOW INDEXES lists them."
                                        .formatted(ValueFormat.described(name))));
    }

    private static Function<Object, String> typeName(Call call) {
        return value -> CypherType.of(value, call.budget()).toString();
    }

    /** A row for each property after some columns; one with nulls if there is none. */
    private static void emit(Call call, List<Object> first, PropertyCensus census) {
        if (census.properties().isEmpty()) {
            call.emit(Stream.concat(first.stream(), Stream.of(null, null, false)).toArray());
        }
        census.properties()
                .forEach((name, property) ->
                        call.emit(
                                Stream.concat(
                                                first.stream(),
                                                Stream.of(
                                                        name,
                                                        property.types().stream().sorted().toList(),
                                                        property.count() == census.entities()))
                                        .toArray()));
    }

    private static void visualization(Call call) {
        var graph = new VirtualGraph();
        var nodes = new TreeMap<String, NodeValue>();
        for (String label : EndCensus.labelCounts(call).keySet()) {
            List<SchemaRule> rules = Rules.of(call, true, label).toList();
            nodes.put(
                    label,
                    graph.node(
                            label,
                            Set.of(label),
                            new TreeMap<>(
                                    Map.of(
                                            "name",
                                            label,
                                            "indexes",
                                            rules.stream()
                                                    .filter(each -> each.kind().isIndex())
                                                    .map(each ->
                                                            String.join(",", each.properties()))
                                                    .toList(),
                                            "constraints",
                                            rules.stream()
                                                    .filter(each -> !each.kind().isIndex())
                                                    .map(Rules::statement)
                                                    .toList()))));
        }
        var relationships = new ArrayList<RelationshipValue>();
        EndCensus.of(call, _ -> true)
                .forEach((type, ends) -> {
                    for (String source : ends.sources().keySet()) {
                        for (String target : ends.targets().keySet()) {
                            relationships.add(
                                    graph.connect(
                                            call,
                                            nodes,
                                            List.of(source, type, target),
                                            Map.of("name", type)));
                        }
                    }
                });
        call.emit(List.copyOf(nodes.values()), relationships);
    }
}
