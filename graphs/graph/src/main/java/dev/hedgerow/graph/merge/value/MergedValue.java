package dev.hedgerow.graph.merge.value;

import dev.hedgerow.kernel.ValueMap;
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
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Applies a merge policy to two values that differ from each other and from the base. */
public final class MergedValue {
    private MergedValue() {}

    public static @Nullable Object of(
            MergePolicy policy, @Nullable Object ours, @Nullable Object theirs) {
        return switch (policy) {
            case OURS, MANUAL -> ours;
            case THEIRS -> theirs;
            case UNION -> union(ours, theirs);
            case MAX -> extreme(ours, theirs, 1);
            case MIN -> extreme(ours, theirs, -1);
        };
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
