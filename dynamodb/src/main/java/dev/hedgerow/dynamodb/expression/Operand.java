package dev.hedgerow.dynamodb.expression;

import dev.hedgerow.dynamodb.value.Value;
import java.util.List;

/** An operand of an expression: a path, a value or a function. */
public sealed interface Operand {
    /** The value at a path of the item. */
    record At(Path path) implements Operand {}

    /** The value of a placeholder. A bound tree has none. */
    record Placeholder(String placeholder) implements Operand {}

    record Literal(Value value) implements Operand {}

    /**
     * A function with its arguments. In a condition it can also be a condition.
     *
     * @param name as written
     */
    record Call(String name, List<Operand> arguments) implements Operand {}

    /** A sum or difference. */
    record Arithmetic(boolean minus, Operand left, Operand right) implements Operand {
        String operator() {
            return minus ? "-" : "+";
        }
    }
}
