package dev.hedgerow.kernel;

import dev.hedgerow.kernel.text.Base32;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A position in the total order of commits, laid out like a hybrid logical clock (Kulkarni et al.,
 * OPODIS 2014): 48 bits of milliseconds since the Unix epoch and a 16-bit logical counter. The id
 * of a commit is its timestamp, written as {@code co_} and 13 characters of {@link Base32}.
 *
 * @param value never negative
 */
public record CommitTimestamp(long value) implements Comparable<CommitTimestamp> {
    public static final CommitTimestamp ZERO = new CommitTimestamp(0);
    public static final CommitTimestamp MAX = new CommitTimestamp(Long.MAX_VALUE);
    private static final String PREFIX = "co_";
    private static final int ABBREVIATED_CHARS = 9;

    public CommitTimestamp {
        if (value < 0) {
            throw new IllegalArgumentException(
                    "a commit timestamp must not be negative, got " + value);
        }
    }

    /** The first timestamp of the millisecond. */
    public static CommitTimestamp at(Instant instant) {
        return new CommitTimestamp(Math.max(0, instant.toEpochMilli()) << 16);
    }

    /** The last timestamp of the millisecond. */
    public static CommitTimestamp endOf(Instant instant) {
        return new CommitTimestamp(Math.max(0, instant.toEpochMilli()) << 16 | 0xffff);
    }

    /** Parses a commit id; empty if the text is invalid. */
    public static Optional<CommitTimestamp> parse(String text) {
        if (!text.startsWith(PREFIX) || text.length() != PREFIX.length() + Base32.LONG_CHARS) {
            return Optional.empty();
        }
        return Base32.decodeLong(text.substring(PREFIX.length()))
                .filter(value -> value >= 0)
                .map(CommitTimestamp::new);
    }

    /**
     * Whether the text is {@code co_} and the last nine characters of an id. Recent ids share their
     * first ones.
     */
    public static boolean isAbbreviation(String text) {
        return text.startsWith(PREFIX)
                && text.length() == PREFIX.length() + ABBREVIATED_CHARS
                && Base32.isEncoded(text.substring(PREFIX.length()));
    }

    /** The timestamps of an inclusive range that have an abbreviation: one in about six days. */
    public static Stream<CommitTimestamp> expand(
            String abbreviation, CommitTimestamp from, CommitTimestamp to) {
        long period = 1L << (5 * ABBREVIATED_CHARS);
        long low =
                Base32.decodeLong(
                                "0".repeat(Base32.LONG_CHARS - ABBREVIATED_CHARS)
                                        + abbreviation.substring(PREFIX.length()))
                        .orElseThrow();
        return LongStream.rangeClosed(from.value / period, to.value / period)
                .mapToObj(high -> new CommitTimestamp(high * period + low))
                .filter(each -> !from.isAfter(each) && !each.isAfter(to));
    }

    public Instant instant() {
        return Instant.ofEpochMilli(value >>> 16);
    }

    public CommitTimestamp next() {
        return new CommitTimestamp(value + 1);
    }

    /** The later one of both. */
    public CommitTimestamp max(CommitTimestamp other) {
        return isAfter(other) ? this : other;
    }

    /** The earlier one of both. */
    public CommitTimestamp min(CommitTimestamp other) {
        return isAfter(other) ? other : this;
    }

    public boolean isAfter(CommitTimestamp other) {
        return value > other.value;
    }

    @Override
    public int compareTo(CommitTimestamp other) {
        return Long.compare(value, other.value);
    }

    /** The commit id. */
    @Override
    public String toString() {
        return PREFIX + Base32.encode(value);
    }
}
