package dev.hedgerow.cypher.ast;

/**
 * A place in the text of a query, for error messages. All positions are equal to each other, so
 * that two expressions are equal when their structure is.
 *
 * @param line counted from 1
 * @param column counted from 1
 */
public record Position(int line, int column) {
    public static final Position START = new Position(1, 1);

    @Override
    public boolean equals(Object other) {
        return other instanceof Position;
    }

    @Override
    public int hashCode() {
        return 0;
    }

    @Override
    public String toString() {
        return line + ":" + column;
    }
}
