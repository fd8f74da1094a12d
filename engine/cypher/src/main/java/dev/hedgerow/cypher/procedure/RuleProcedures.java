package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.PointValue;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.cypher.SchemaRule.Kind;
import dev.hedgerow.cypher.value.ListValue;
import dev.hedgerow.cypher.value.Reservation;
import dev.hedgerow.cypher.value.ValueIds;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The procedures {@code apoc.schema}, which describe indexes and constraints. */
final class RuleProcedures {
    private RuleProcedures() {}

    static List<Procedure> all() {
        return List.of(
                Procedure.reading(
                        "apoc.schema.nodes(config?: MAP) YIELD name: STRING, label: STRING, properties: LIST, status: STRING, type: STRING, failure: STRING, populationProgress: FLOAT, size: INTEGER, valuesSelectivity: FLOAT, userDescription: STRING",
                        "The indexes and constraints of labels. It counts the entries of each index. Options: `labels`, `excludeLabels`.",
                        RuleProcedures::nodes),
                Procedure.reading(
                        "apoc.schema.relationships(config?: MAP) YIELD name: STRING, type: STRING, properties: LIST, status: STRING, relationshipType: STRING",
                        "The indexes and constraints of relationship types. Options: `relationships`, `excludeRelationships`.",
                        RuleProcedures::relationships),
                Procedure.reading(
                        "apoc.schema.properties.distinct(label: STRING, key: STRING) YIELD value: LIST",
                        "The distinct values in the indexes of a label and property.",
                        RuleProcedures::distinct));
    }

    /** The rules of the version on which the query runs, by name. */
    static List<SchemaRule> rules(Call call) {
        return call.graph().vocabulary().rules().stream()
                .sorted(Comparator.comparing(SchemaRule::name))
                .toList();
    }

    /** The rules of one label or relationship type. */
    static Stream<SchemaRule> rules(Call call, boolean isOfNodes, String label) {
        return call.graph().vocabulary().rules().stream()
                .filter(each -> each.isOfNodes() == isOfNodes && each.labels().contains(label));
    }

    /** The type of the index that a rule is or owns; empty if there is none. */
    static String indexType(SchemaRule rule) {
        return switch (rule.kind()) {
            case RANGE_INDEX, UNIQUENESS, KEY -> "RANGE";
            case TEXT_INDEX -> "TEXT";
            case POINT_INDEX -> "POINT";
            case FULLTEXT_INDEX -> "FULLTEXT";
            case VECTOR_INDEX -> "VECTOR";
            case EXISTENCE, PROPERTY_TYPE -> "";
        };
    }

    static String constraintType(SchemaRule rule) {
        String entity = rule.isOfNodes() ? "NODE_" : "RELATIONSHIP_";
        return switch (rule.kind()) {
            case UNIQUENESS -> rule.isOfNodes() ? "UNIQUENESS" : entity + "UNIQUENESS";
            case EXISTENCE -> entity + "PROPERTY_EXISTENCE";
            default -> entity + rule.kind();
        };
    }

    private static List<SchemaRule> chosen(
            Call call, boolean isOfNodes, String include, String exclude) {
        Predicate<String> isChosen =
                MetaProcedures.filter(call.options(0, include, exclude), include, exclude);
        return rules(call).stream()
                .filter(each -> each.isOfNodes() == isOfNodes && isChosen.test(each.label()))
                .toList();
    }

    private static String title(SchemaRule rule) {
        return ":" + rule.label() + "(" + String.join(",", rule.properties()) + ")";
    }

    private static void nodes(Call call) {
        for (SchemaRule rule : chosen(call, true, "labels", "excludeLabels")) {
            String statement = ShowProcedures.statement(rule);
            if (!rule.kind().isIndex()) {
                call.emit(
                        title(rule),
                        rule.label(),
                        rule.properties(),
                        "",
                        constraintType(rule),
                        "NO FAILURE",
                        0.0,
                        0L,
                        0.0,
                        statement);
            }
            if (!indexType(rule).isEmpty()) {
                var memory = new Reservation(call.budget());
                var values = new ValueIds(memory);
                boolean isUnique = !rule.kind().isIndex() || rule.kind().isSearch();
                long size =
                        entries(call, rule)
                                .mapToLong(entry -> isUnique ? 0 : values.add(entry))
                                .map(_ -> 1)
                                .sum();
                call.emit(
                        title(rule),
                        rule.label(),
                        rule.properties(),
                        "ONLINE",
                        indexType(rule),
                        "NO FAILURE",
                        100.0,
                        size,
                        size == 0 || isUnique ? 1.0 : (double) values.size() / size,
                        statement);
                memory.clear();
            }
        }
    }

    /** The values of each node that an index has. */
    private static Stream<List<@Nullable Object>> entries(Call call, SchemaRule rule) {
        List<GraphData.PropertyReader> readers =
                rule.properties().stream().map(call.graph()::nodeProperty).toList();
        return call.read(call.graph().nodes(labels -> labels.contains(rule.label())).scan())
                .mapToObj(node ->
                        readers.stream().<@Nullable Object>map(each -> each.get(node)).toList())
                .filter(values ->
                        values.stream()
                                .allMatch(each ->
                                        rule.kind() == Kind.TEXT_INDEX
                                                ? each instanceof String
                                                : rule.kind() == Kind.POINT_INDEX
                                                        ? each instanceof PointValue
                                                        : each != null));
    }

    private static void relationships(Call call) {
        for (SchemaRule rule : chosen(call, false, "relationships", "excludeRelationships")) {
            if (!rule.kind().isIndex()) {
                call.emit(
                        ShowProcedures.statement(rule),
                        constraintType(rule),
                        rule.properties(),
                        "",
                        rule.label());
            }
            if (!indexType(rule).isEmpty()) {
                call.emit(title(rule), indexType(rule), rule.properties(), "ONLINE", rule.label());
            }
        }
    }

    private static void distinct(Call call) {
        String key = call.get(String.class, 1);
        var memory = new Reservation(call.budget());
        var seen = new ValueIds(memory);
        var values = new ListValue();
        rules(call, true, call.get(String.class, 0))
                .filter(each ->
                        !indexType(each).isEmpty()
                                && !each.kind().isSearch()
                                && each.properties().contains(key))
                .flatMap(rule ->
                        entries(call, rule).map(entry -> entry.get(rule.properties().indexOf(key))))
                .forEach(value -> {
                    if (seen.add(value) == values.size()) {
                        values.append(value, call.budget());
                    }
                });
        memory.clear();
        call.emit(values);
    }
}
