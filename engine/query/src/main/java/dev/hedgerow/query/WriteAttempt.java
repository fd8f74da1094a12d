package dev.hedgerow.query;

import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Changes that were computed optimistically, and are not committed yet.
 *
 * @param read the names of the types of which anything was read; called only after a conflict
 * @param written the names of the types that change
 * @param commit returns empty after a conflict, so that the changes are to be computed again
 */
public record WriteAttempt<T>(
        Supplier<Set<String>> read, Set<String> written, Supplier<Optional<T>> commit) {
    public WriteAttempt {
        written = Set.copyOf(written);
    }

    /** An attempt with nothing to commit. */
    static <T> WriteAttempt<T> done(T result) {
        return new WriteAttempt<>(Set::of, Set.of(), () -> Optional.of(result));
    }
}
