package dev.hedgerow.query.compare;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Schema;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Compares the analyses of one query under two schemas. The query breaks if it becomes invalid, or
 * stays valid but loses a property or finds values of another kind in it: Cypher then returns nulls
 * or no rows, and no error.
 */
public final class Breakage {
    private Breakage() {}

    /**
     * The first reason why the query breaks.
     *
     * @param analysis gives the types of the used properties, or fails with CYPHER_INVALID
     */
    public static Optional<String> of(
            Function<Schema, Map<String, String>> analysis, Schema before, Schema after) {
        Map<String, String> used = null;
        try {
            used = analysis.apply(before);
            Map<String, String> left = analysis.apply(after);
            return used.entrySet().stream()
                    .flatMap(each -> change(each.getKey(), each.getValue(), left).stream())
                    .findFirst();
        } catch (HedgerowException e) {
            if (e.failure() != Failure.CYPHER_INVALID) {
                throw e;
            }
            // the advice to add the name is for the author of a query, not of this change
            return used == null
                    ? Optional.empty()
                    : Optional.of(
                            String.valueOf(e.context().getOrDefault("summary", e.getMessage())));
        }
    }

    private static Optional<String> change(String property, String type, Map<String, String> left) {
        String now = left.get(property);
        if (now == null) {
            return Optional.of("It uses %s, which no longer exists.".formatted(property));
        }
        return kind(now).equals(kind(type))
                ? Optional.empty()
                : Optional.of(
                        "It uses %s, which changes from %s to %s.".formatted(property, type, now));
    }

    /** The same text for types whose values queries can compare. */
    private static String kind(String type) {
        return type.replaceFirst("^(\\[?)(enum\\(.*\\)|Uuid)", "$1String")
                .replaceFirst("^(\\[?)([IUF](32|64)|Decimal\\(.*\\))", "$1Number");
    }
}
