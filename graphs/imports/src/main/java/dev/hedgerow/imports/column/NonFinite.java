package dev.hedgerow.imports.column;

import dev.hedgerow.files.RealList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** NaN and the infinities in raw values, also nested ones. No property can hold them. */
public final class NonFinite {
    private NonFinite() {}

    /** The first such number in a value. */
    public static Optional<Double> first(@Nullable Object value) {
        return switch (value) {
            case Double number when !Double.isFinite(number) -> Optional.of(number);
            case RealList reals when reals.isFinite() -> Optional.empty();
            case Map<?, ?> map -> first(map.values());
            case Collection<?> values ->
                    values.stream().flatMap(each -> first(each).stream()).findFirst();
            case null, default -> Optional.empty();
        };
    }

    /** All such numbers in a value. */
    public static Stream<Double> all(@Nullable Object value) {
        return switch (value) {
            case Map<?, ?> map -> all(map.values());
            case Collection<?> values -> values.stream().flatMap(NonFinite::all);
            case null, default -> first(value).stream();
        };
    }

    /** The value with null in their place. */
    public static @Nullable Object asNull(@Nullable Object value) {
        return switch (value) {
            case Double number when !Double.isFinite(number) -> null;
            case Map<?, ?> map when first(map).isPresent() -> {
                var members = new LinkedHashMap<Object, @Nullable Object>(map);
                members.replaceAll((_, member) -> asNull(member));
                yield members;
            }
            case List<?> list when first(list).isPresent() -> {
                var elements = new ArrayList<@Nullable Object>(list);
                elements.replaceAll(NonFinite::asNull);
                yield elements;
            }
            case null, default -> value;
        };
    }
}
