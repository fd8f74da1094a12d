package dev.hedgerow.kernel;

import dev.hedgerow.kernel.text.Base32;

/**
 * The id of an operation: {@code op_} and 26 characters. It is never used again. {@link Ids}
 * creates it.
 */
public record OperationId(String value) implements Comparable<OperationId> {
    static final String PREFIX = "op_";
    static final int CELL_CHARS = 3;

    /** Fails with {@link Failure#INVALID_REQUEST} if the text is not such an id. */
    public OperationId {
        Ids.checked(PREFIX, value);
    }

    /** Whether the text has the form of such an id. */
    public static boolean matches(String text) {
        return text.startsWith(PREFIX) && text.length() == PREFIX.length() + 26;
    }

    @Override
    public int compareTo(OperationId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }

    /** The number of the cell that runs it, with which the id ends. */
    public int cell() {
        String digits = value.substring(value.length() - CELL_CHARS);
        return Base32.decodeLong("0".repeat(Base32.LONG_CHARS - CELL_CHARS) + digits)
                .orElseThrow()
                .intValue();
    }
}
