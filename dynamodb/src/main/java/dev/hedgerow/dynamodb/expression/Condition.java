package dev.hedgerow.dynamodb.expression;

import java.util.List;

/** A condition expression on an item, as a tree. */
public sealed interface Condition {
    record And(Condition left, Condition right) implements Condition {}

    record Or(Condition left, Condition right) implements Condition {}

    record Not(Condition condition) implements Condition {}

    record Compare(Comparator comparator, Operand left, Operand right) implements Condition {}

    record Between(Operand operand, Operand low, Operand high) implements Condition {}

    record In(Operand operand, List<Operand> candidates) implements Condition {}

    /** A function with a boolean result. */
    record Test(Operand.Call call) implements Condition {}
}
