package dev.hedgerow.files;

/**
 * Receives rows value by value, without an object for small values. The values of a row come in any
 * order, then the end of the row. A column without a value is null.
 */
public interface ColumnSink {
    /** A value of BOOL. */
    void bool(int column, boolean value);

    /**
     * A value of I32, I64, U32 or U64, of Date in days or of DateTime in microseconds since 1970.
     */
    void number(int column, long value);

    /** A value of F32 or F64. */
    void real(int column, double value);

    /** A value of String, in UTF-8. */
    void text(int column, byte[] utf8, int from, int to);

    /** A value of any other type, as its object. */
    void value(int column, Object value);

    /** The end of the row. */
    void endRow();
}
