package dev.hedgerow.graph.conversion;

import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.SchemaStep;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the steps of a schema change demand of each single row of a type. Thread-safe. */
public final class RowRules {
    private final List<Rule> rules = new ArrayList<>();

    /** Gives the problems of a converted row, without their place. */
    private record Rule(
            SchemaStep step, Function<Map<Integer, Object>, List<Violation>> problems) {}

    /**
     * @param type after the steps
     */
    public RowRules(EntityType type, List<SchemaStep> steps) {
        for (SchemaStep step : steps) {
            if (step.subject().filter(subject -> subject.number() == type.number()).isEmpty()) {
                continue;
            }
            switch (step) {
                case SchemaStep.NarrowProperty narrow -> converts(step, narrow.property());
                case SchemaStep.RequireValue require -> requires(step, require.property());
                case SchemaStep.ConvertProperty convert -> {
                    converts(step, convert.property());
                    if (!convert.property().nullable()) {
                        requires(step, convert.property());
                    }
                }
                case SchemaStep.CheckRule check -> obeys(step, type, check.constraint());
                case SchemaStep.RemoveEnds _ ->
                        rules.add(
                                new Rule(
                                        step,
                                        _ ->
                                                List.of(
                                                        new Violation(
                                                                "",
                                                                "the type no longer allows these endpoints",
                                                                "delete the relationship, or keep the endpoints in the schema"))));
                default -> {}
            }
        }
    }

    private void converts(SchemaStep step, Property property) {
        rules.add(
                new Rule(
                        step,
                        row ->
                                row.get(property.number()) instanceof RowConverter.Failed failed
                                        ? List.of(new Violation("", failed.problem(), failed.fix()))
                                        : List.of()));
    }

    private void requires(SchemaStep step, Property property) {
        var missing =
                List.of(
                        new Violation(
                                "",
                                "`%s` has no value".formatted(property.name()),
                                "set one, compute it with @convert, or write `%s?`"
                                        .formatted(property.type())));
        rules.add(new Rule(step, row -> row.containsKey(property.number()) ? List.of() : missing));
    }

    /** For {@code @unique}, this checks only the size of the values. */
    private void obeys(SchemaStep step, EntityType type, Constraint constraint) {
        if (constraint.labelRule().isPresent()) {
            LabelRule rule = constraint.labelRule().get();
            if (rule.kind().isOnValues()) {
                rules.add(
                        new Rule(
                                step,
                                row -> rule.violation(OpenRow.of(row), "").stream().toList()));
            }
            return;
        }
        List<Property> columns =
                constraint.properties().stream().map(type.shape()::property).toList();
        var alone = new RowDefinition(columns, List.of(), List.of(constraint), type.shape().next());
        RowCheck check =
                RowCheck.of(new NodeType(type.number(), type.name(), List.of(), alone, List.of()));
        rules.add(
                new Rule(
                        step,
                        row -> {
                            var values = new HashMap<Integer, @Nullable Object>(row);
                            values.values().removeIf(RowConverter.Failed.class::isInstance);
                            return check.checkTyped(values, "", RowCheck.Mode.PARTIAL)
                                            instanceof RowCheck.Refused(var violations)
                                    ? violations
                                    : List.of();
                        }));
    }

    public boolean isEmpty() {
        return rules.isEmpty();
    }

    /**
     * Reports each problem of a row with its step, and returns whether there is none.
     *
     * @param row from a {@link RowConverter}
     */
    public boolean check(
            Map<Integer, Object> row,
            Supplier<String> place,
            BiConsumer<SchemaStep, Violation> report) {
        boolean valid = true;
        for (Rule rule : rules) {
            for (Violation problem : rule.problems().apply(row)) {
                valid = false;
                report.accept(
                        rule.step(), new Violation(place.get(), problem.problem(), problem.fix()));
            }
        }
        return valid;
    }
}
