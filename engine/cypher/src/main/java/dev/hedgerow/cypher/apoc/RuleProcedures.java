package dev.hedgerow.cypher.apoc;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.cypher.SchemaRule.Kind;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.procedure.Rules;
import dev.hedgerow.cypher.value.ListValue;
import dev.hedgerow.cypher.value.Reservation;
import dev.hedgerow.cypher.value.ValueIds;
import dev.hedgerow.kernel.PointValue;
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

    private static List<SchemaRule> chosen(
            Call call, boolean isOfNodes, String include, String exclude) {
        Predicate<String> isChosen =
                MetaProcedures.filter(call.options(0, include, exclude), include, exclude);
        return Rules.of(call).stream()
                .filter(each -> each.isOfNodes() == isOfNodes && isChosen.test(each.label()))
                .toList();
    }

    private static String title(SchemaRule rule) {
        return ":" + rule.label() + "(" + String.join(",", rule.properties()) + ")";
    }

    private static void nodes(Call call) {
        for (SchemaRule rule : chosen(call, true, "labels", "excludeLabels")) {
            String statement = Rules.statement(rule);
            if (!rule.kind().isIndex()) {
                call.emit(
                        title(rule),
                        rule.label(),
                        rule.properties(),
                        "",
                        Rules.constraintType(rule),
                        "NO FAILURE",
                        0.0,
                        0L,
                        0.0,
                        statement);
            }
            if (!Rules.indexType(rule).isEmpty()) {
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
                        Rules.indexType(rule),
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
                        Rules.statement(rule),
                        Rules.constraintType(rule),
                        rule.properties(),
                        "",
                        rule.label());
            }
            if (!Rules.indexType(rule).isEmpty()) {
                call.emit(
                        title(rule),
                        Rules.indexType(rule),
                        rule.properties(),
                        "ONLINE",
                        rule.label());
            }
        }
    }

    private static void distinct(Call call) {
        String key = call.get(String.class, 1);
        var memory = new Reservation(call.budget());
        var seen = new ValueIds(memory);
        var values = new ListValue();
        Rules.of(call, true, call.get(String.class, 0))
                .filter(each ->
                        !Rules.indexType(each).isEmpty()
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
