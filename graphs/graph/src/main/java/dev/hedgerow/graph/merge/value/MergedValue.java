package dev.hedgerow.graph.merge.value;

import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.Property.MergePolicy;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Applies a merge policy to two values that differ from each other and from the base. */
public final class MergedValue {
    private MergedValue() {}

    public static @Nullable Object of(
            MergePolicy policy, @Nullable Object ours, @Nullable Object theirs) {
        return switch (policy) {
            case OURS, MANUAL -> ours;
            case SUM -> throw new IllegalArgumentException("a sum needs the base");
            case THEIRS -> theirs;
            case UNION -> union(ours, theirs);
            case MAX -> extreme(ours, theirs, 1);
            case MIN -> extreme(ours, theirs, -1);
        };
    }

    /** Whether a property of a type, or of one of its labels, has the policy {@code sum}. */
    public static boolean hasSum(EntityType type) {
        return type.properties().stream().anyMatch(each -> each.merge() == MergePolicy.SUM)
                || type.constraints().stream()
                        .flatMap(each -> each.labelRule().stream())
                        .anyMatch(rule ->
                                rule.kind() == LabelRule.Kind.MERGE_POLICY
                                        && rule.leader().isEmpty()
                                        && rule.argument().equals("sum"));
    }

    /**
     * The base plus the differences of both sides; empty unless they are finite numbers. A missing
     * base is 0. Integers and decimals are exact, and can leave the range of their type.
     */
    public static Optional<Object> sum(
            @Nullable Object base, @Nullable Object ours, @Nullable Object theirs) {
        if (!(Objects.requireNonNullElse(base, 0L) instanceof Number from
                && ours instanceof Number one
                && theirs instanceof Number other)) {
            return Optional.empty();
        }
        List<Number> all = List.of(from, one, other);
        if (!all.stream()
                .allMatch(each ->
                        each instanceof BigDecimal || Double.isFinite(each.doubleValue()))) {
            return Optional.empty();
        }
        BigDecimal sum = decimal(one).add(decimal(other)).subtract(decimal(from));
        if (all.stream().anyMatch(each -> each instanceof Double || each instanceof Float)) {
            return Optional.of(sum.doubleValue());
        }
        if (all.stream().anyMatch(BigDecimal.class::isInstance)) {
            return Optional.of(sum);
        }
        BigInteger integer = sum.toBigInteger();
        return Optional.of(
                integer.bitLength() < Long.SIZE ? (Object) integer.longValue() : integer);
    }

    /** A float counts as it is printed, so that the result does not depend on the order. */
    private static BigDecimal decimal(Number number) {
        return new BigDecimal(number.toString());
    }

    private static @Nullable Object union(@Nullable Object ours, @Nullable Object theirs) {
        Set<Object> all = ValueMap.newSet();
        for (Object side : new @Nullable Object[] {ours, theirs}) {
            if (side instanceof List<?> list) {
                all.addAll(list);
            }
        }
        return List.copyOf(all);
    }

    /**
     * @param sign 1 for the greater value, -1 for the lesser
     */
    private static @Nullable Object extreme(
            @Nullable Object ours, @Nullable Object theirs, int sign) {
        if (ours == null || theirs == null) {
            return ours == null ? theirs : ours;
        }
        return sign * Integer.signum(compare(ours, theirs)) >= 0 ? ours : theirs;
    }

    private static int compare(Object a, Object b) {
        return switch (a) {
            case Long _, BigInteger _ when !(b instanceof Double) ->
                    integer(a).compareTo(integer(b));
            case BigDecimal x when b instanceof BigDecimal y -> x.compareTo(y);
            case Number x when b instanceof Number y ->
                    Double.compare(x.doubleValue(), y.doubleValue());
            case LocalDate x when b instanceof LocalDate y -> x.compareTo(y);
            case Instant x when b instanceof Instant y -> x.compareTo(y);
            case ZonedDateTime x when b instanceof ZonedDateTime y -> x.compareTo(y);
            case LocalDateTime x when b instanceof LocalDateTime y -> x.compareTo(y);
            case LocalTime x when b instanceof LocalTime y -> x.compareTo(y);
            case OffsetTime x when b instanceof OffsetTime y -> x.compareTo(y);
            case Boolean x when b instanceof Boolean y -> x.compareTo(y);
            default -> a.toString().compareTo(b.toString());
        };
    }

    private static BigInteger integer(Object value) {
        return value instanceof BigInteger big ? big : BigInteger.valueOf((Long) value);
    }
}
