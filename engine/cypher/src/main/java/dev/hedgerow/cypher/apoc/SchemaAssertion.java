package dev.hedgerow.cypher.apoc;

import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.procedure.Rules;
import dev.hedgerow.cypher.value.Names;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * {@code apoc.schema.assert}: the commands that give a graph some indexes and constraints on nodes.
 */
final class SchemaAssertion {
    static final Procedure PROCEDURE =
            Procedure.of(
                    "apoc.schema.assert(indexes: MAP, constraints: MAP, dropExisting?: BOOLEAN) YIELD label: ANY, key: STRING, keys: LIST, unique: BOOLEAN, action: STRING",
                    "Creates the missing range indexes and uniqueness constraints of some labels, and key constraints for lists of properties. By default it drops all other rules.",
                    Procedure.Mode.SCHEMA,
                    SchemaAssertion::run);

    private SchemaAssertion() {}

    private static void run(Call call) {
        var wanted = new LinkedHashSet<>(rules(call, 0));
        wanted.addAll(rules(call, 1));
        boolean drops = call.value(2) == null || call.get(Boolean.class, 2);
        var commands = new ArrayList<SchemaRule.Command>();
        for (SchemaRule rule : Rules.of(call)) {
            if (wanted.remove(rule.with("", rule.options())) || !drops) {
                emit(call, rule, "KEPT");
            } else {
                commands.add(new SchemaRule.Command.Drop(rule.name(), rule.kind().isIndex(), true));
                emit(call, rule, "DROPPED");
            }
        }
        for (SchemaRule rule : wanted) {
            commands.add(new SchemaRule.Command.Create(rule, true));
            emit(call, rule, "CREATED");
        }
        var _ =
                call.offCpu(() -> {
                    call.dbms().change(commands);
                    return true;
                });
    }

    private static List<SchemaRule> rules(Call call, int argument) {
        var rules = new ArrayList<SchemaRule>();
        call.map(argument)
                .forEach((label, keys) -> {
                    for (Object key : call.typed(List.class, label, keys)) {
                        List<String> properties =
                                List.copyOf(
                                        Names.all(
                                                key instanceof List<?> several
                                                        ? several
                                                        : Collections.singletonList(key),
                                                call.budget()));
                        if (properties.isEmpty()) {
                            throw call.failure(
                                    "An index or constraint on '%.100s' must name at least one property."
                                            .formatted(label));
                        }
                        SchemaRule.Kind kind =
                                argument == 0
                                        ? SchemaRule.Kind.RANGE_INDEX
                                        : key instanceof List
                                                ? SchemaRule.Kind.KEY
                                                : SchemaRule.Kind.UNIQUENESS;
                        rules.add(new SchemaRule("", kind, true, Names.one(label), properties, ""));
                    }
                });
        return rules;
    }

    private static void emit(Call call, SchemaRule rule, String action) {
        boolean isUnique =
                rule.kind() == SchemaRule.Kind.UNIQUENESS || rule.kind() == SchemaRule.Kind.KEY;
        call.emit(
                rule.labels().size() > 1 ? rule.labels() : rule.label(),
                rule.properties().size() == 1 ? rule.properties().getFirst() : null,
                rule.properties(),
                isUnique,
                action);
    }
}
