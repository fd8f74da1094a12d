package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.ast.LabelExpression;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Label conditions, resolved to the label numbers of the graph. */
public final class Labels {
    private Labels() {}

    /** The condition; without one, all labels satisfy it. */
    public static Predicate<Set<String>> predicate(@Nullable LabelExpression labels) {
        return labels == null ? _ -> true : labels::matches;
    }

    /** The names of a condition, for plans. */
    public static String text(@Nullable LabelExpression labels) {
        return labels == null
                ? ""
                : labels.names()
                        .map(LabelExpression.Name::name)
                        .collect(Collectors.joining("|", ":", ""));
    }
}
