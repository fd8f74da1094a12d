package dev.hedgerow.cypher.gq;

import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.ExpressionTree;
import dev.hedgerow.cypher.function.FunctionLibrary;
import org.jspecify.annotations.Nullable;

/**
 * A translated expression with its type.
 *
 * @param entity the variable, if the term is that variable or its id
 */
record Term(Expression expression, Type type, @Nullable Entity entity) {
    Term(Expression expression, Type type) {
        this(expression, type, null);
    }

    boolean isEntity() {
        return type.kind() == Type.Kind.NODE || type.kind() == Type.Kind.EDGE;
    }

    /** Whether it has the same value for all rows. */
    boolean isConstant() {
        return !ExpressionTree.contains(
                expression,
                each ->
                        each instanceof Expression.Variable
                                || each instanceof Expression.CountAll
                                || (each instanceof Expression.FunctionCall call
                                        && FunctionLibrary.isAggregate(call.name())));
    }
}
