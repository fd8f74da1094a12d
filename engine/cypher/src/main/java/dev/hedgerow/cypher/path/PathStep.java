package dev.hedgerow.cypher.path;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.ast.Pattern.Length;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.operator.Labels;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The relationships that a path of variable length follows.
 *
 * @param each the slot of the relationship that {@code conditions} are about
 * @param conditions all must hold for each relationship of the path
 */
public record PathStep(
        @Nullable LabelExpression types,
        Direction direction,
        Length length,
        Slot each,
        List<CompiledExpression> conditions) {
    /** The slots that the conditions read from the input. */
    BitSet reads() {
        var reads = new BitSet();
        conditions.forEach(condition -> reads.or(condition.reads()));
        reads.clear(each.index());
        return reads;
    }

    String text() {
        String max = length.max() == Integer.MAX_VALUE ? "" : String.valueOf(length.max());
        return "%s%s*%d..%s".formatted(direction, Labels.text(types), length.min(), max);
    }
}
