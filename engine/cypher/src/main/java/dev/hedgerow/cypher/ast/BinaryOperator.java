package dev.hedgerow.cypher.ast;

/** Operators with two operands that are not comparisons. */
public enum BinaryOperator {
    AND("AND"),
    OR("OR"),
    XOR("XOR"),
    ADD("+", true),
    CONCATENATE("||", true),
    SUBTRACT("-", true),
    MULTIPLY("*", true),
    DIVIDE("/", true),
    MODULO("%", true),
    POWER("^", true),
    IN("IN"),
    STARTS_WITH("STARTS WITH"),
    ENDS_WITH("ENDS WITH"),
    CONTAINS("CONTAINS"),
    MATCHES("=~");

    private final String symbol;
    private final boolean arithmetic;

    BinaryOperator(String symbol) {
        this(symbol, false);
    }

    BinaryOperator(String symbol, boolean arithmetic) {
        this.symbol = symbol;
        this.arithmetic = arithmetic;
    }

    /** Whether operands and result are truth values. */
    public boolean isLogical() {
        return this == AND || this == OR || this == XOR;
    }

    /** Whether the operator computes with numbers, durations or texts. */
    public boolean isArithmetic() {
        return arithmetic;
    }

    /** Whether texts and truth values cannot be operands. */
    public boolean isNumeric() {
        return isArithmetic() && this != ADD && this != CONCATENATE;
    }

    @Override
    public String toString() {
        return symbol;
    }
}
