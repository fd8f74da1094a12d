package dev.hedgerow.database;

import dev.hedgerow.cypher.ValueTypes;
import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.DurationValue;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.VectorValue;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Converts the parameters of a program into Cypher values, and copies mutable ones. */
final class JavaValues {
    private static final int DEPTH_MAX = 64;

    private JavaValues() {}

    static Map<String, @Nullable Object> parameters(Map<String, ? extends @Nullable Object> given) {
        var all = new LinkedHashMap<String, @Nullable Object>();
        given.forEach((name, value) -> {
            try {
                all.put(name, of(name, value, 0));
            } catch (DateTimeException | ArithmeticException _) {
                throw invalid(name, "contains a value that is out of range");
            }
        });
        return all;
    }

    private static @Nullable Object of(String name, @Nullable Object value, int depth) {
        if (depth > DEPTH_MAX) {
            throw invalid(name, "is nested more than %d levels deep".formatted(DEPTH_MAX));
        }
        return switch (value) {
            case null -> null;
            case Boolean _,
                    Long _,
                    Double _,
                    BigDecimal _,
                    String _,
                    LocalDate _,
                    LocalTime _,
                    OffsetTime _,
                    LocalDateTime _,
                    ZonedDateTime _ ->
                    value;
            case CypherDuration(long months, long days, long seconds, int nanoseconds) ->
                    DurationValue.of(months, days, seconds, nanoseconds);
            case Point point -> ValueTypes.point(point.srid(), point.coordinates());
            case FloatVector vector -> new VectorValue(vector.toArray());
            case Integer _, Short _, Byte _ -> ((Number) value).longValue();
            case BigInteger number -> number.longValueExact();
            case byte[] bytes -> new Blob(bytes.clone());
            case Bytes bytes -> new Blob(bytes.toArray());
            case Float number -> number.doubleValue();
            case Character _, UUID _ -> value.toString();
            case Instant time -> time.atZone(ZoneOffset.UTC);
            case OffsetDateTime time -> time.toZonedDateTime();
            case Duration time -> DurationValue.of(0, 0, time.toSeconds(), time.toNanosPart());
            case Period time ->
                    DurationValue.of(time.toTotalMonths(), time.get(ChronoUnit.DAYS), 0, 0);
            case Collection<?> elements -> {
                var list = new ArrayList<@Nullable Object>(elements.size());
                elements.forEach(each -> list.add(of(name, each, depth + 1)));
                yield list;
            }
            case Map<?, ?> entries -> map(name, entries, depth);
            default -> array(name, value, depth);
        };
    }

    private static Object map(String name, Map<?, ?> entries, int depth) {
        var map = new LinkedHashMap<String, @Nullable Object>();
        entries.forEach((key, each) -> {
            if (!(key instanceof String text)) {
                throw invalid(name, "contains a map with a non-string key");
            }
            map.put(text, of(name, each, depth + 1));
        });
        return map;
    }

    private static Object array(String name, Object value, int depth) {
        if (!value.getClass().isArray()) {
            throw invalid(
                    name,
                    "contains a %s, which cannot be converted to a Cypher type"
                            .formatted(value.getClass().getName()));
        }
        var list = new ArrayList<@Nullable Object>(Array.getLength(value));
        for (int i = 0; i < Array.getLength(value); i++) {
            list.add(of(name, Array.get(value, i), depth + 1));
        }
        return list;
    }

    private static HedgerowException invalid(String name, String problem) {
        return HedgerowException.of(
                Failure.INVALID_REQUEST, "The parameter $%s %s".formatted(name, problem));
    }
}
