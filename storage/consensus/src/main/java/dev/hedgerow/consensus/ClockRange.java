package dev.hedgerow.consensus;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the wall clocks of a majority say about one moment: a majority is at or after {@code
 * earliest}, and a majority is at or before {@code latest}. If a minority of the clocks is wrong,
 * the true time is in the range, as in Marzullo's algorithm ("Maintaining the Time in a Distributed
 * System", 1984). With a reading of every voter, the range shrinks to their median.
 */
public record ClockRange(Instant earliest, Instant latest) {

    /** The range of one exact reading. */
    public static ClockRange of(Instant time) {
        return new ClockRange(time, time);
    }

    /**
     * Combines the readings of some voters; empty unless they are a majority.
     *
     * @param readings each as wide as the round trip of its request
     */
    static Optional<ClockRange> ofMajority(List<ClockRange> readings, int voters) {
        int others = voters / 2;
        if (readings.size() <= others) {
            return Optional.empty();
        }
        List<Instant> lower = readings.stream().map(ClockRange::earliest).sorted().toList();
        List<Instant> upper = readings.stream().map(ClockRange::latest).sorted().toList();
        Instant reached = lower.reversed().get(others);
        Instant notPassed = upper.get(others);
        // with an even number of voters, the two majorities are bounded by different medians
        return Optional.of(of(reached).span(of(notPassed)));
    }

    /** The smallest range that contains both. */
    ClockRange span(ClockRange other) {
        return new ClockRange(
                earliest.isBefore(other.earliest) ? earliest : other.earliest,
                latest.isAfter(other.latest) ? latest : other.latest);
    }

    /** The range after this much monotonic time. */
    public ClockRange plusNanos(long nanos) {
        return new ClockRange(earliest.plusNanos(nanos), latest.plusNanos(nanos));
    }

    /** The time in the range that is closest to the given one. */
    public Instant clamp(Instant time) {
        return time.isBefore(earliest) ? earliest : time.isAfter(latest) ? latest : time;
    }
}
