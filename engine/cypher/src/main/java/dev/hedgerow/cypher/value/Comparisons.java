package dev.hedgerow.cypher.value;

import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ast.ComparisonOperator;
import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.DurationValue;
import dev.hedgerow.kernel.PointValue;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Comparison of values. The operators of the language treat null as unknown. Sorting and grouping
 * treat it as a value, and order all types.
 */
public final class Comparisons {
    private Comparisons() {}

    /** Whether two values are equal; null when that is unknown. */
    public static @Nullable Boolean equal(@Nullable Object left, @Nullable Object right) {
        if (left == null || right == null) {
            return null;
        }
        if (left instanceof Number first && right instanceof Number second) {
            return !NumberOperations.isNaN(first)
                    && !NumberOperations.isNaN(second)
                    && NumberOperations.compare(first, second) == 0;
        }
        if (left instanceof List<?> first && right instanceof List<?> second) {
            return first.size() == second.size()
                    ? allEqual(first.iterator(), second.iterator())
                    : (Boolean) false;
        }
        if (left instanceof Map<?, ?> first && right instanceof Map<?, ?> second) {
            return first.keySet().equals(second.keySet())
                    ? allEqual(
                            first.values().iterator(),
                            first.keySet().stream().<@Nullable Object>map(second::get).iterator())
                    : (Boolean) false;
        }
        if (left instanceof Blob != right instanceof Blob) {
            return (Lists.view(left) instanceof List<?> first
                            && Lists.view(right) instanceof List<?> second)
                    ? equal(first, second)
                    : (Boolean) false;
        }
        return left.equals(right);
    }

    private static @Nullable Boolean allEqual(
            Iterator<? extends @Nullable Object> left, Iterator<? extends @Nullable Object> right) {
        boolean known = true;
        while (left.hasNext()) {
            Boolean same = equal(left.next(), right.next());
            if (same == null) {
                known = false;
            } else if (!same) {
                return false;
            }
        }
        return known ? true : null;
    }

    /** Whether a comparison holds; null when that is unknown or the types have no common order. */
    public static @Nullable Boolean holds(
            ComparisonOperator operator, @Nullable Object left, @Nullable Object right) {
        if (operator == ComparisonOperator.EQUAL) {
            return equal(left, right);
        }
        if (operator == ComparisonOperator.NOT_EQUAL) {
            Boolean equal = equal(left, right);
            return equal == null ? null : !equal;
        }
        if (left instanceof Number first && right instanceof Number second) {
            return !NumberOperations.isNaN(first)
                    && !NumberOperations.isNaN(second)
                    && operator.accepts(NumberOperations.compare(first, second));
        }
        if (Lists.view(left) instanceof List<?> first
                && Lists.view(right) instanceof List<?> second) {
            Difference difference = difference(first, second);
            return difference == null ? (Boolean) operator.accepts(0) : difference.holds(operator);
        }
        Integer order = compare(left, right);
        if (order == null) {
            // values without an order still satisfy <= and >= if they are equal
            return (operator.accepts(0) && Objects.equals(equal(left, right), true)) ? true : null;
        }
        return operator.accepts(order);
    }

    /**
     * The elements, or else the sizes, that decide the order of two lists.
     *
     * @param known whether they are known to differ
     */
    private record Difference(@Nullable Object left, @Nullable Object right, boolean known) {
        @Nullable Boolean holds(ComparisonOperator operator) {
            return known ? Comparisons.holds(operator, left, right) : null;
        }
    }

    /** The first difference, in one pass however deep the lists are; null for equal lists. */
    private static @Nullable Difference difference(List<?> left, List<?> right) {
        int common = Math.min(left.size(), right.size());
        for (int i = 0; i < common; i++) {
            if (left.get(i) instanceof List<?> first && right.get(i) instanceof List<?> second) {
                Difference inner = difference(first, second);
                if (inner != null) {
                    return inner;
                }
            } else {
                Boolean same = equal(left.get(i), right.get(i));
                if (same == null || !same) {
                    return new Difference(left.get(i), right.get(i), same != null);
                }
            }
        }
        return left.size() == right.size()
                ? null
                : new Difference((long) left.size(), (long) right.size(), true);
    }

    private static @Nullable Integer compare(@Nullable Object left, @Nullable Object right) {
        return switch (left) {
            case String first when right instanceof String second -> text(first, second);
            case Boolean first when right instanceof Boolean second -> first.compareTo(second);
            case LocalDate first when right instanceof LocalDate second -> first.compareTo(second);
            case LocalTime first when right instanceof LocalTime second -> first.compareTo(second);
            case LocalDateTime first when right instanceof LocalDateTime second ->
                    first.compareTo(second);
            case ZonedDateTime first when right instanceof ZonedDateTime second ->
                    zoned(first, second);
            case OffsetTime first when right instanceof OffsetTime second ->
                    first.compareTo(second);
            case null, default -> null;
        };
    }

    /** By instant, offset and name of the zone. A mere offset has no name, although Java's is Z. */
    private static int zoned(ZonedDateTime left, ZonedDateTime right) {
        int named =
                Boolean.compare(
                        right.getZone() instanceof ZoneOffset,
                        left.getZone() instanceof ZoneOffset);
        return named != 0 && left.toOffsetDateTime().equals(right.toOffsetDateTime())
                ? named
                : left.compareTo(right);
    }

    /** Code points in their order, as UTF-8 has it; UTF-16 puts surrogates before some others. */
    private static int text(String left, String right) {
        int common = Math.min(left.length(), right.length());
        for (int i = 0; i < common; i++) {
            char first = left.charAt(i);
            char second = right.charAt(i);
            if (first != second) {
                return Character.isSurrogate(first) == Character.isSurrogate(second)
                        ? Character.compare(first, second)
                        : Character.isSurrogate(first) ? 1 : -1;
            }
        }
        return Integer.compare(left.length(), right.length());
    }

    /**
     * The order of {@code ORDER BY}, {@code min} and {@code max}: every value has a place in it.
     */
    public static int order(@Nullable Object left, @Nullable Object right) {
        if (left instanceof Long first && right instanceof Long second) {
            return Long.compare(first, second);
        }
        if (left instanceof String first && right instanceof String second) {
            return text(first, second);
        }
        int ranks = Integer.compare(rank(left), rank(right));
        if (ranks != 0 || left == null || right == null) {
            return ranks;
        }
        return switch (left) {
            case Number first -> NumberOperations.compare(first, (Number) right);
            case NodeValue first -> Long.compare(first.number(), ((NodeValue) right).number());
            case RelationshipValue first ->
                    Long.compare(first.number(), ((RelationshipValue) right).number());
            case Blob first when right instanceof Blob second ->
                    Arrays.compare(first.bytes(), second.bytes());
            case List<?> _, Blob _ -> lists(Lists.elements(left), Lists.elements(right));
            case Map<?, ?> first -> maps(first, (Map<?, ?>) right);
            case PathValue first -> lists(elements(first), elements((PathValue) right));
            case PointValue first -> points(first, (PointValue) right);
            case DurationValue first -> durations(first, (DurationValue) right);
            default -> {
                Integer order = compare(left, right);
                yield order == null ? left.toString().compareTo(right.toString()) : order;
            }
        };
    }

    private static int rank(@Nullable Object value) {
        return switch (value) {
            case Map<?, ?> _ -> 0;
            case NodeValue _ -> 1;
            case RelationshipValue _ -> 2;
            case List<?> _, Blob _ -> 3;
            case PathValue _ -> 4;
            case PointValue _ -> 5;
            case ZonedDateTime _ -> 6;
            case LocalDateTime _ -> 7;
            case LocalDate _ -> 8;
            case OffsetTime _ -> 9;
            case LocalTime _ -> 10;
            case DurationValue _ -> 11;
            case String _ -> 13;
            case Boolean _ -> 14;
            case Number _ -> 15;
            case null -> 16;
            default -> 12;
        };
    }

    private static int lists(List<?> left, List<?> right) {
        int common = Math.min(left.size(), right.size());
        for (int i = 0; i < common; i++) {
            int order = order(left.get(i), right.get(i));
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(left.size(), right.size());
    }

    private static int maps(Map<?, ?> left, Map<?, ?> right) {
        List<Object> keys = new ArrayList<>(new TreeSet<Object>(left.keySet()));
        List<Object> others = new ArrayList<>(new TreeSet<Object>(right.keySet()));
        int order = Integer.compare(keys.size(), others.size());
        if (order == 0) {
            order = lists(keys, others);
        }
        for (int i = 0; order == 0 && i < keys.size(); i++) {
            order = order(left.get(keys.get(i)), right.get(keys.get(i)));
        }
        return order;
    }

    /** Nodes and relationships by turns. */
    private static List<Object> elements(PathValue path) {
        var elements = new ArrayList<Object>();
        elements.add(path.nodes().getFirst());
        for (int i = 0; i < path.relationships().size(); i++) {
            elements.add(path.relationships().get(i));
            elements.add(path.nodes().get(i + 1));
        }
        return elements;
    }

    private static int points(PointValue left, PointValue right) {
        return left.srid() != right.srid()
                ? Integer.compare(left.srid(), right.srid())
                : Arrays.compare(
                        left.coordinates().toArray(Double[]::new),
                        right.coordinates().toArray(Double[]::new));
    }

    /** By the average length of months and days. */
    private static int durations(DurationValue left, DurationValue right) {
        int order = Double.compare(average(left), average(right));
        return order == 0 ? left.toString().compareTo(right.toString()) : order;
    }

    private static double average(DurationValue duration) {
        return (duration.months() * 30.436875 + duration.days()) * 86_400
                + duration.seconds()
                + duration.nanoseconds() / 1e9;
    }
}
