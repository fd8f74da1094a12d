package dev.hedgerow.columns.reference;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Objects that are equal when DISTINCT treats two values as the same. */
final class DistinctKey {
    private static final Object NULL = List.of("null");

    private DistinctKey() {}

    static Object of(@Nullable Object value) {
        return switch (value) {
            case null -> NULL;
            case Double number when !Double.isFinite(number) -> number;
            case Number number -> {
                BigDecimal exact = new BigDecimal(number.toString());
                yield exact.signum() == 0 ? BigDecimal.ZERO : exact.stripTrailingZeros();
            }
            case List<?> list -> {
                var keys = new ArrayList<Object>();
                list.forEach(each -> keys.add(of(each)));
                yield keys;
            }
            case Map<?, ?> map -> {
                var keys = new HashMap<Object, Object>();
                map.forEach((key, each) -> keys.put(key, of(each)));
                yield keys;
            }

            default -> value;
        };
    }
}
