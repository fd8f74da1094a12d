package dev.hedgerow.core.route;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import java.util.Optional;

/** Interprets the values that many requests have. Each method rejects an invalid one. */
public final class Parameters {
    private static final int QUERY_ID_MAX = 64;

    private Parameters() {}

    /** A view; main when it is absent. */
    public static ViewAddress view(Optional<String> at) {
        return at.map(ViewAddress::parse).orElse(ViewAddress.MAIN);
    }

    /** Parses a commit id. */
    public static CommitTimestamp commit(String text) {
        return CommitTimestamp.parse(text)
                .orElseThrow(() ->
                        Call.invalid(
                                "'%s' is not a commit id: expected co_ and 13 characters"
                                        .formatted(text)));
    }

    /**
     * A branch; main when it is absent. An empty name is rejected, because a script with an unset
     * variable sends it.
     */
    public static String branch(Optional<String> on) {
        if (on.filter(String::isEmpty).isPresent()) {
            throw Call.invalid("The branch name must not be empty: leave it out to use main");
        }
        return on.orElse(Branch.MAIN);
    }

    /** For a parameter whose empty value means the same as its absence. */
    public static Optional<String> nonEmpty(Optional<String> value) {
        return value.filter(text -> !text.isEmpty());
    }

    /** Whether a parameter with two values has the second one, which is not the default. */
    private static boolean isSecond(
            String name, Optional<String> value, String first, String second) {
        String word = nonEmpty(value).orElse(first);
        if (!word.equals(first) && !word.equals(second)) {
            throw Call.invalid(
                    "Invalid value '%s' for '%s': expected %s or %s"
                            .formatted(word, name, first, second));
        }
        return word.equals(second);
    }

    /** Whether integers beyond 2^53 are written as strings. */
    public static boolean safeNumbers(Optional<String> numbers) {
        return isSecond("numbers", numbers, "plain", "safe");
    }

    /** False when it is absent. */
    public static boolean flag(String name, Optional<String> value) {
        return !isSecond(name, nonEmpty(value).or(() -> Optional.of("false")), "true", "false");
    }

    /** An integer with inclusive bounds. */
    public static int integer(
            String name, Optional<String> value, int min, int max, int byDefault) {
        Optional<String> text = nonEmpty(value);
        if (text.isEmpty()) {
            return byDefault;
        }
        try {
            int number = Integer.parseInt(text.get());
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // reported below, like a number that is out of range
        }
        throw Call.invalid(
                "Invalid value '%s' for '%s': expected a number from %d to %d"
                        .formatted(text.get(), name, min, max));
    }

    /** Validates the id by which the caller can cancel a query or a write. */
    public static Optional<String> queryId(Optional<String> given) {
        if (given.filter(id -> id.isBlank() || id.length() > QUERY_ID_MAX).isPresent()) {
            throw Call.invalid("'id' must be 1 to %d characters long".formatted(QUERY_ID_MAX));
        }
        return given;
    }
}
