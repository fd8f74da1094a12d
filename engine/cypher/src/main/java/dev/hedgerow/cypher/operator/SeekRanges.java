package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Conditions;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.operator.EntityScan.CompiledBound;
import dev.hedgerow.cypher.value.Names;
import dev.hedgerow.kernel.HedgerowException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The seeks of an {@link EntityScan} for one row. Each is a range for some properties. */
final class SeekRanges implements Iterator<Map<String, ValueRange>> {
    /** Shorter lists are always sought, which keeps the read sets of writes narrow. */
    private static final int SHORT_LIST = 100_000;

    private final List<Alternative> alternatives;
    private int alternative;
    private int element;

    /**
     * The same ranges with each of some values of one more property.
     *
     * @param property null for one seek without such a value
     */
    private record Alternative(
            Map<String, ValueRange> ranges, @Nullable String property, List<?> values) {}

    private SeekRanges(List<Alternative> alternatives) {
        this.alternatives = alternatives;
    }

    /**
     * Evaluates bounds. Where that fails, or would cost more than a scan, all entities are read:
     * the filter then reports the error, if a row reaches the predicate.
     */
    static SeekRanges of(
            List<List<CompiledBound>> bounds,
            Execution execution,
            Batch batch,
            int row,
            long entities) {
        var alternatives = new ArrayList<Alternative>(bounds.size());
        try {
            for (List<CompiledBound> each : bounds) {
                Alternative evaluated = evaluate(each, execution, batch, row);
                if (evaluated.values().size() > Math.max(SHORT_LIST, entities)) {
                    return everything();
                }
                alternatives.add(evaluated);
            }
        } catch (HedgerowException e) {
            Conditions.requireOfValue(e);
            return everything();
        }
        return new SeekRanges(alternatives);
    }

    private static SeekRanges everything() {
        return new SeekRanges(List.of(new Alternative(Map.of(), null, List.of(true))));
    }

    private static Alternative evaluate(
            List<CompiledBound> bounds, Execution execution, Batch batch, int row) {
        var ranges = new LinkedHashMap<String, ValueRange>();
        var result = new Alternative(ranges, null, List.of(true));
        for (CompiledBound bound : bounds) {
            CompiledExpression unless = bound.unless();
            if (unless != null
                    && Objects.equals(unless.evaluator().value(execution, batch, row), true)) {
                continue;
            }
            Object value = bound.value().evaluator().value(execution, batch, row);
            execution.budget().visit(value);
            if (EntityScan.isLabels(bound.property())) {
                ranges.putIfAbsent(
                        bound.property(),
                        ValueRange.point(List.copyOf(Names.all(value, execution.budget()))));
                continue;
            }
            ValueRange range = bound.kind().range(value);
            if (range == null) {
                return new Alternative(ranges, null, List.of());
            }
            boolean isList = bound.kind() == RangeKind.IN;
            if (EntityScan.isIdentity(bound.property()) && (!isList || value instanceof List)) {
                // no index is narrower
                return new Alternative(
                        Map.of(),
                        bound.property(),
                        isList
                                ? (List<?>) Objects.requireNonNull(value)
                                : Collections.singletonList(value));
            }
            if (!isList) {
                ranges.merge(bound.property(), range, ValueRange::and);
            } else if (value instanceof List<?> values
                    && (result.property() == null || values.size() < result.values().size())) {
                result = new Alternative(ranges, bound.property(), values);
            }
        }
        return result;
    }

    /** Whether there is at most one seek, so that no entity is found twice. */
    boolean isSingle() {
        return alternatives.size() == 1 && alternatives.getFirst().values().size() <= 1;
    }

    @Override
    public boolean hasNext() {
        for (; alternative < alternatives.size(); alternative++, element = 0) {
            List<?> values = alternatives.get(alternative).values();
            while (element < values.size() && values.get(element) == null) {
                element++;
            }
            if (element < values.size()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public Map<String, ValueRange> next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        Alternative current = alternatives.get(alternative);
        Object value = Objects.requireNonNull(current.values().get(element++));
        if (current.property() == null) {
            return current.ranges();
        }
        if (current.ranges().isEmpty()) {
            return Map.of(current.property(), ValueRange.point(value));
        }
        var ranges = new LinkedHashMap<>(current.ranges());
        ranges.merge(current.property(), ValueRange.point(value), ValueRange::and);
        return ranges;
    }
}
