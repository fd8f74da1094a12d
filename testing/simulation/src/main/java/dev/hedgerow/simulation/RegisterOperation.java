package dev.hedgerow.simulation;

/**
 * A read or a write of a register.
 *
 * @param value what was written, or what the read returned; 0 before the first write. No two writes
 *     have the same value.
 * @param begin the number of the call in the order of all calls and returns
 * @param end the number of the return; {@link #NEVER} if the outcome of a write is unknown
 * @param expected the value that a conditional write replaced; {@link #ANY} without a condition
 */
public record RegisterOperation(
        int register, boolean isWrite, long value, long begin, long end, long expected) {
    /** The end of a write whose outcome is unknown. */
    public static final long NEVER = Long.MAX_VALUE;

    /** A write replaces every value. */
    public static final long ANY = -1;

    /** A read, or a write without a condition. */
    public RegisterOperation(int register, boolean isWrite, long value, long begin, long end) {
        this(register, isWrite, value, begin, end, ANY);
    }

    RegisterOperation withEnd(long end) {
        return new RegisterOperation(register, isWrite, value, begin, end, expected);
    }

    /** The value that the register had before, or {@link #ANY}. */
    long seen() {
        return isWrite ? expected : value;
    }

    /** Whether it can take effect when the register has this value. */
    boolean fits(long current) {
        return isWrite ? expected == ANY || expected == current : value == current;
    }

    @Override
    public String toString() {
        return "%s %d%s [%d, %s]"
                .formatted(
                        isWrite ? "write" : "read",
                        value,
                        expected == ANY ? "" : " over " + expected,
                        begin,
                        end == NEVER ? "unknown" : end);
    }
}
