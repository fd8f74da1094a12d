package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.ast.LabelExpression;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Label conditions, resolved to the label numbers of the graph. */
public final class Labels {
    private Labels() {}

    /** The condition; without one, all labels satisfy it. */
    public static Predicate<Set<String>> predicate(@Nullable LabelExpression labels) {
        return labels == null ? _ -> true : labels::matches;
    }
}
