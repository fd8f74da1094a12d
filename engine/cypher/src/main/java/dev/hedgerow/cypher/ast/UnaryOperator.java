package dev.hedgerow.cypher.ast;

/** Operators with one operand. */
public enum UnaryOperator {
    NOT,
    NEGATE,
    PLUS,
    IS_NULL,
    IS_NOT_NULL
}
