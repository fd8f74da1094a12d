package dev.hedgerow.cypher.ast;

import dev.hedgerow.cypher.ast.Expression.BinaryOperation;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Dynamic labels and types, such as {@code :$(names)} and {@code :$any(names)}. The parser rewrites
 * them to predicates of their node or relationship pattern, so a {@link LabelExpression} is always
 * constant.
 */
public final class DynamicLabels {
    /** The function that tests whether an entity has all of some labels. */
    public static final String HAS_ALL = "has all labels";

    /** The function that tests whether an entity has one of some labels. */
    public static final String HAS_ANY = "has any label";

    private DynamicLabels() {}

    /**
     * The expressions for the labels that the predicate of a pattern requires.
     *
     * @return null if it says anything else, so that the pattern cannot be created
     */
    public static @Nullable List<Expression> required(@Nullable Expression predicate) {
        return switch (predicate) {
            case null -> List.of();
            case FunctionCall call when call.name().equals(HAS_ALL) ->
                    List.of(call.arguments().getLast());
            case BinaryOperation both when both.operator() == BinaryOperator.AND -> {
                List<Expression> left = required(both.left());
                List<Expression> right = required(both.right());
                yield left == null || right == null
                        ? null
                        : Stream.concat(left.stream(), right.stream()).toList();
            }
            default -> null;
        };
    }
}
