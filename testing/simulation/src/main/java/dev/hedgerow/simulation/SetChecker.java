package dev.hedgerow.simulation;

import java.util.Collection;
import java.util.HashMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks the history of a set that only grows. A read has every value that was acknowledged or read
 * before it began, and no value that was refused or added after it ended.
 */
public final class SetChecker {
    /**
     * An addition that was not refused, with the numbers of its call and its return.
     *
     * @param end {@link RegisterOperation#NEVER} if its outcome is unknown
     */
    public record Addition(long value, long begin, long end) {}

    /** A read of the whole set, with the numbers of its call and its return. */
    public record Content(Set<Long> values, long begin, long end) {}

    private SetChecker() {}

    /** Throws an {@link InvariantViolation} that names the first wrong read. */
    public static void check(Collection<Addition> additions, Collection<Content> reads) {
        var begun = new HashMap<Long, Long>();
        var present = new TreeMap<Long, Long>();
        for (Addition addition : additions) {
            begun.put(addition.value, addition.begin);
            present.put(addition.value, addition.end);
        }
        for (Content read : reads) {
            for (long value : read.values) {
                InvariantViolation.unless(
                        begun.getOrDefault(value, RegisterOperation.NEVER) < read.end,
                        "%d was not added, and is in %s",
                        value,
                        read);
                present.merge(value, read.end, Math::min);
            }
        }
        for (Content read : reads) {
            present.forEach((value, since) ->
                    InvariantViolation.unless(
                            since > read.begin || read.values.contains(value),
                            "%d is in the set since %d, and not in %s",
                            value,
                            since,
                            read));
        }
    }
}
