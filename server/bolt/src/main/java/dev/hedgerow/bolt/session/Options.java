package dev.hedgerow.bolt.session;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A map in a request. An entry with null is absent, and one of another type is a violation of the
 * protocol.
 */
record Options(Map<String, @Nullable Object> entries) {
    @SuppressWarnings("unchecked") // the keys of PackStream are strings
    static Options of(@Nullable Object value, String what) {
        return new Options(value == null ? Map.of() : typed(value, Map.class, what));
    }

    static <T> T typed(@Nullable Object value, Class<T> type, String what) {
        if (value == null || !type.isInstance(value)) {
            throw Status.violation(
                    "Invalid Bolt message: expected a %s for %s"
                            .formatted(type.getSimpleName(), what));
        }
        return type.cast(value);
    }

    private <T> Optional<T> get(String name, Class<T> type) {
        return Optional.ofNullable(entries.get(name)).map(value -> typed(value, type, name));
    }

    /** Drivers send an empty string for none. */
    Optional<String> string(String name) {
        return get(name, String.class).filter(text -> !text.isEmpty());
    }

    Optional<Long> integer(String name) {
        return get(name, Long.class);
    }

    Options map(String name) {
        return of(entries.get(name), name);
    }

    Optional<List<String>> strings(String name) {
        return get(name, List.class)
                .map(list ->
                        ((List<?>) list)
                                .stream().map(each -> typed(each, String.class, name)).toList());
    }

    /** Without the values, which can be secret. */
    @Override
    public String toString() {
        return entries.keySet().toString();
    }
}
