package dev.hedgerow.kernel;

import java.math.BigDecimal;
import java.util.List;

/**
 * A duration in months, days and seconds. The parts are not converted into each other, because a
 * month has no fixed number of days and a day no fixed number of seconds.
 *
 * @param nanoseconds 0 to 999,999,999, also when the seconds are negative
 */
public record DurationValue(long months, long days, long seconds, int nanoseconds)
        implements TableHash.Hashable {
    private static final int NANOSECONDS = 1_000_000_000;

    /** A duration whose nanoseconds can have any value. */
    public static DurationValue of(long months, long days, long seconds, long nanoseconds) {
        return new DurationValue(
                months,
                days,
                Math.addExact(seconds, Math.floorDiv(nanoseconds, (long) NANOSECONDS)),
                (int) Math.floorMod(nanoseconds, (long) NANOSECONDS));
    }

    public DurationValue plus(DurationValue other) {
        return of(
                Math.addExact(months, other.months),
                Math.addExact(days, other.days),
                Math.addExact(seconds, other.seconds),
                (long) nanoseconds + other.nanoseconds);
    }

    public DurationValue negated() {
        return of(
                Math.negateExact(months),
                Math.negateExact(days),
                Math.negateExact(seconds),
                -nanoseconds);
    }

    /** ISO 8601 with a sign for each part, like {@code P1Y2M-3DT4H5.5S}. */
    @Override
    public String toString() {
        var text = new StringBuilder("P");
        append(text, months / 12, 'Y');
        append(text, months % 12, 'M');
        append(text, days, 'D');
        if (seconds != 0 || nanoseconds != 0) {
            text.append('T');
            // whole seconds nearer to zero, so that all parts of the time have the same sign
            long whole = seconds < 0 && nanoseconds > 0 ? seconds + 1 : seconds;
            int rest = seconds < 0 && nanoseconds > 0 ? nanoseconds - NANOSECONDS : nanoseconds;
            append(text, whole / 3600, 'H');
            append(text, whole / 60 % 60, 'M');
            BigDecimal last = BigDecimal.valueOf(whole % 60).add(BigDecimal.valueOf(rest, 9));
            if (last.signum() != 0) {
                text.append(last.stripTrailingZeros().toPlainString()).append('S');
            }
        }
        return text.length() == 1 ? "PT0S" : text.toString();
    }

    private static void append(StringBuilder text, long value, char unit) {
        if (value != 0) {
            text.append(value).append(unit);
        }
    }

    @Override
    public Object hashedContent() {
        return List.of(months, days, seconds, nanoseconds);
    }
}
