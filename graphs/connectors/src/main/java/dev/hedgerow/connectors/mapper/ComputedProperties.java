package dev.hedgerow.connectors.mapper;

import dev.hedgerow.connectors.ChangeLog;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The compiled expressions of one table. Thread-safe. */
public final class ComputedProperties {
    private record Compiled(
            String property, Schemas.Expression expression, List<TableMap.Column> inputs) {}

    private final List<Compiled> all = new ArrayList<>();

    /**
     * @throws HedgerowException SCHEMA_INVALID
     */
    public ComputedProperties(TableMap table, Schemas.Expressions expressions) {
        for (TableMap.Computed each : table.computed()) {
            Schemas.Expression expression =
                    expressions.compile(
                            each.expression(),
                            Declarations.variables(table, each.expression()),
                            Schemas.property(each.property(), each.type()));
            all.add(
                    new Compiled(
                            each.property(),
                            expression,
                            expression.inputs().stream()
                                    .map(input -> table.column(input.name()).orElseThrow())
                                    .toList()));
        }
    }

    public boolean reads(String column) {
        return all.stream()
                .flatMap(each -> each.inputs().stream())
                .anyMatch(each -> each.name().equals(column));
    }

    /**
     * Whether, for each property, the row has all input values, or marks all of them as unchanged.
     */
    public boolean canCompute(Map<String, @Nullable Object> row) {
        return all.stream()
                .allMatch(each ->
                        countUnchangedInputs(each, row) % Math.max(1, each.inputs().size()) == 0);
    }

    private static long countUnchangedInputs(Compiled property, Map<String, @Nullable Object> row) {
        return property.inputs().stream()
                .filter(each -> row.get(each.name()) == ChangeLog.Cell.UNCHANGED)
                .count();
    }

    /** Adds the values for a row to its properties, or returns why one cannot be computed. */
    public Optional<Violation> compute(
            Map<String, @Nullable Object> row,
            String place,
            Map<String, @Nullable Object> properties) {
        for (Compiled each : all) {
            if (countUnchangedInputs(each, row) > 0) {
                continue;
            }
            switch (evaluate(each, row)) {
                case Values.Typed typed -> properties.put(each.property(), typed.value());
                case Values.Refused(Violation violation) -> {
                    // readers of the graph see the failure, and a message can quote its input
                    boolean isPrivate =
                            each.inputs().stream().anyMatch(input -> input.property().isEmpty());
                    return Optional.of(
                            new Violation(
                                    place,
                                    isPrivate
                                            ? each.property() + " cannot be computed from this row"
                                            : violation.problem(),
                                    "correct the row, or the expression and its type in the mapping"));
                }
            }
        }
        return Optional.empty();
    }

    private static Values.Outcome evaluate(Compiled property, Map<String, @Nullable Object> row) {
        var values = new ArrayList<@Nullable Object>(property.inputs().size());
        for (int i = 0; i < property.inputs().size(); i++) {
            Object raw = row.get(property.inputs().get(i).name());
            Values.Outcome input =
                    raw == null
                            ? new Values.Typed(null)
                            : Values.typed(property.expression().inputs().get(i), raw, "");
            if (!(input instanceof Values.Typed typed)) {
                return input;
            }
            values.add(typed.value());
        }
        return property.expression().evaluate(values);
    }
}
