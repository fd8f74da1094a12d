package dev.hedgerow.columns.write;

import dev.hedgerow.columns.read.KeyValues;
import dev.hedgerow.columns.table.ColumnType;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.graph.Statement.ReadSet;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The values and ranges of one property by which a statement has searched nodes of one type. */
final class SoughtValues {
    /** Each changed node of the type is compared with each range. */
    private static final int RANGES_MAX = 1_000;

    private final NodeType type;
    private final Property property;
    private final NavigableSet<Object> points = new TreeSet<>(ValueRange::order);
    private final Set<ValueRange> ranges = new LinkedHashSet<>();

    SoughtValues(NodeType type, Property property) {
        this.type = type;
        this.property = property;
    }

    NodeType type() {
        return type;
    }

    void add(ValueRange range) {
        Object point = range.point();
        if (point != null) {
            points.add(point);
        } else if (ranges.size() <= RANGES_MAX) {
            ranges.add(range);
        }
    }

    /** The entries for the read set; more than any read set has if some were not recorded. */
    int size() {
        return ranges.size() > RANGES_MAX ? Integer.MAX_VALUE : points.size() + ranges.size();
    }

    ReadSet.Search search() {
        var column = new ColumnType(property.type());
        Predicate<@Nullable Object> matches =
                typed -> {
                    Object value = typed == null ? null : column.visible(typed);
                    return (value != null && points.contains(value))
                            || ranges.stream().anyMatch(range -> range.contains(value));
                };
        return new ReadSet.Search.ByValue(type, property, matches, typedPoints());
    }

    private Optional<List<Object>> typedPoints() {
        if (!ranges.isEmpty() || !property.type().isIndexable()) {
            return Optional.empty();
        }
        var typed = new ArrayList<Object>();
        for (Object point : points) {
            typed.addAll(
                    KeyValues.of(
                            List.of(property), Map.of(property.name(), ValueRange.point(point))));
        }
        return Optional.of(typed);
    }
}
