package dev.hedgerow.kernel;

import java.util.List;
import java.util.Optional;

/**
 * A page of a paginated list.
 *
 * @param next the position of the next page; empty on the last page
 */
public record Page<T>(List<T> items, Optional<String> next) {
    public Page {
        items = List.copyOf(items);
    }

    /**
     * The position and the length of a page.
     *
     * @param limit the maximum number of items, 1 to {@link #LIMIT_MAX}
     * @param after {@link Page#next} of the previous page; empty for the first page
     */
    public record Request(int limit, Optional<String> after) {
        public static final int LIMIT_MAX = 1000;
        public static final Request FIRST = first(100);

        public Request {
            if (limit < 1 || limit > LIMIT_MAX) {
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "page limit must be between 1 and %d, got %d".formatted(LIMIT_MAX, limit));
            }
        }

        public static Request first(int limit) {
            return new Request(limit, Optional.empty());
        }

        /** The request for the page after {@code next}, with the same limit. */
        public Request after(String next) {
            return new Request(limit, Optional.of(next));
        }
    }
}
