package dev.hedgerow.cypher.path;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.ast.ExpressionText;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.ast.Pattern.Length;
import dev.hedgerow.cypher.ast.Pattern.Mode;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Slot;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The relationships that a path of variable length follows.
 *
 * @param each the slot of the relationship that {@code conditions} are about
 * @param conditions all must hold for each relationship of the path
 * @param limit has the {@link LengthLimit} of the search that this step is a part of
 */
public record PathStep(
        @Nullable LabelExpression types,
        Direction direction,
        Length length,
        Slot each,
        List<CompiledExpression> conditions,
        Mode mode,
        @Nullable Slot limit) {
    /** The slots that the conditions read from the input. */
    BitSet reads() {
        var reads = new BitSet();
        conditions.forEach(condition -> reads.or(condition.reads()));
        reads.clear(each.index());
        if (limit != null) {
            reads.set(limit.index());
        }
        return reads;
    }

    String text() {
        String max = length.max() == Integer.MAX_VALUE ? "" : String.valueOf(length.max());
        return "%s%s*%d..%s".formatted(direction, ExpressionText.of(types), length.min(), max);
    }
}
