package dev.hedgerow.simulation;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A transaction that appends a value to some lists, or reads some lists.
 *
 * @param value what was appended, 0 for a read. No two transactions append the same value.
 * @param appendedTo the lists that got the value
 * @param seen the content of each list that was read
 * @param begin the number of the call in the order of all calls and returns
 * @param end the number of the return; {@link RegisterOperation#NEVER} if the outcome is unknown
 */
public record ListTransaction(
        long value, Set<Integer> appendedTo, Map<Integer, List<Long>> seen, long begin, long end) {
    /** An append. */
    public static ListTransaction append(long value, Set<Integer> lists, long begin, long end) {
        return new ListTransaction(value, lists, Map.of(), begin, end);
    }

    /** A read. */
    public static ListTransaction read(Map<Integer, List<Long>> seen, long begin, long end) {
        return new ListTransaction(0, Set.of(), seen, begin, end);
    }

    boolean isUnknown() {
        return end == RegisterOperation.NEVER;
    }

    @Override
    public String toString() {
        return "%s [%d, %s]"
                .formatted(
                        value == 0
                                ? "read " + seen
                                : "append %d to %s".formatted(value, appendedTo),
                        begin,
                        isUnknown() ? "unknown" : end);
    }
}
