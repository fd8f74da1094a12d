package dev.hedgerow.dynamodb.expression;

/** One action of an update expression, such as SET or REMOVE. */
public sealed interface Action {
    Path path();

    record Set(Path path, Operand value) implements Action {}

    record Remove(Path path) implements Action {}

    /** Adds to a number or to a set. */
    record Add(Path path, Operand value) implements Action {}

    /** Removes members from a set. */
    record Delete(Path path, Operand value) implements Action {}
}
