package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Selects a page of a list.
 *
 * @param limit the maximum number of items
 * @param after {@code next} of the previous page
 */
public record PageRequest(
        @Constraint(min = 1, max = PageRequest.LIMIT_MAX, byDefault = "100") int limit,
        Optional<String> after) {

    public static final int LIMIT_MAX = 1000;

    /** What a request without these parameters selects. */
    public static final PageRequest FIRST = first(100);

    /** An empty {@code after} selects the first page. */
    public PageRequest {
        after = after.filter(position -> !position.isEmpty());
    }

    /** Without a limit, that of {@link #FIRST}. */
    public static PageRequest of(Optional<Integer> limit, Optional<String> after) {
        return new PageRequest(limit.orElse(FIRST.limit()), after);
    }

    public static PageRequest first(int limit) {
        return new PageRequest(limit, Optional.empty());
    }

    /** The position of the last item if the page is full, so that more can follow. */
    public <T> Optional<String> next(List<T> items, Function<T, String> position) {
        return items.size() == limit
                ? Optional.of(position.apply(items.getLast()))
                : Optional.empty();
    }
}
