package dev.hedgerow.columns.read;

import dev.hedgerow.columns.table.ColumnType;
import dev.hedgerow.cypher.ValueTypes;
import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.DurationValue;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.Values;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Converts values of a query into raw values, as rows have them. */
public final class RawValues {
    private RawValues() {}

    /** The raw value for a property. A float becomes the exact number that it equals in queries. */
    public static @Nullable Object of(ValueType type, @Nullable Object value) {
        if (type instanceof ValueType.ListOf(ValueType element) && value instanceof List<?> list) {
            return list.stream().<@Nullable Object>map(each -> of(element, each)).toList();
        }
        boolean exact =
                type.isNumber() && type != ValueType.Scalar.F32 && type != ValueType.Scalar.F64;
        return exact && value instanceof Double number && Double.isFinite(number)
                ? ValueTypes.decimal(number)
                : of(value);
    }

    /** See {@link dev.hedgerow.cypher.GraphVocabulary#conversion}. */
    static UnaryOperator<Object> conversion(ValueType type) {
        var property =
                new Property(1, "", type, false, Optional.empty(), Optional.empty(), List.of());
        var column = new ColumnType(type);
        return value ->
                switch (value) {
                    // A time compares by its instant, even with nanoseconds, which a write refuses.
                    case ZonedDateTime time when type == ValueType.Scalar.DATE_TIME ->
                            time.withZoneSameInstant(ZoneOffset.UTC);
                    case Long _ when type == ValueType.Scalar.I64 -> value;
                    case Long _, Double _ when type == ValueType.Scalar.F64 -> value;
                    default ->
                            type != ValueType.Scalar.STRING
                                            && Values.typed(property, of(type, value), "")
                                                    instanceof Values.Typed(Object typed)
                                            && typed != null
                                    ? column.visible(typed)
                                    : value;
                };
    }

    /** The raw value for a property of unknown type. */
    public static @Nullable Object of(@Nullable Object value) {
        return switch (value) {
            case ZonedDateTime time -> time.toInstant().toString();
            case Temporal time -> time.toString();
            case DurationValue duration -> duration.toString();
            case VectorValue vector -> vector.stored();
            case Blob blob -> Values.toJson(blob, false);
            case List<?> list -> {
                var raw = new ArrayList<@Nullable Object>(list.size());
                list.forEach(each -> raw.add(of(each)));
                yield raw;
            }
            case Map<?, ?> map -> {
                var raw = new LinkedHashMap<String, @Nullable Object>();
                map.forEach((name, each) -> raw.put(String.valueOf(name), of(each)));
                yield raw;
            }
            case null, default -> value;
        };
    }
}
