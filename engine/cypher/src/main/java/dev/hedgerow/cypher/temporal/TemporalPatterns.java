package dev.hedgerow.cypher.temporal;

import dev.hedgerow.kernel.DurationValue;
import java.text.NumberFormat;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats and parses temporal values with the patterns of {@link DateTimeFormatter}, in US English.
 */
public final class TemporalPatterns {
    private static final int LENGTH_MAX = 200;

    /** A run of one letter, quoted text, or another character. */
    private static final Pattern TOKEN =
            Pattern.compile("([a-zA-Z])\\1*|'([^']*)'|.", Pattern.DOTALL);

    /**
     * The units of durations, the largest first. Months, days and seconds do not convert into each
     * other.
     */
    private enum Unit {
        YEARS("yYu", 0, 12),
        QUARTERS("qQ", 0, 3),
        MONTHS("ML", 0, 1),
        WEEKS("wW", 1, 7),
        DAYS("dD", 1, 1),
        HOURS("hHkK", 2, 3_600),
        MINUTES("m", 2, 60),
        SECONDS("s", 2, 1);

        private final String letters;
        private final int part;
        private final long factor;

        Unit(String letters, int part, long factor) {
            this.letters = letters;
            this.part = part;
            this.factor = factor;
        }

        static Unit of(String letter) {
            return Stream.of(values())
                    .filter(each -> each.letters.contains(letter))
                    .findFirst()
                    .orElseThrow(() ->
                            TemporalType.invalid(
                                    "'%s' is not supported in the pattern of a duration. Use y, q, M, w, d, h, m or s."
                                            .formatted(letter)));
        }
    }

    private TemporalPatterns() {}

    public static String format(Temporal value, String pattern) {
        try {
            return formatter(pattern).format(value);
        } catch (DateTimeException | IllegalArgumentException e) {
            throw mismatch(pattern, e);
        }
    }

    /** A missing time is midnight, and a missing zone is UTC. */
    public static Temporal parse(TemporalType type, String text, String pattern) {
        try {
            TemporalAccessor parsed = formatter(pattern).parse(limited(text));
            LocalDate date = type.hasDate() ? LocalDate.from(parsed) : LocalDate.EPOCH;
            boolean hasTime =
                    Stream.of(ChronoField.values())
                            .anyMatch(each -> each.isTimeBased() && parsed.isSupported(each));
            LocalTime time =
                    hasTime || !type.hasDate() ? LocalTime.from(parsed) : LocalTime.MIDNIGHT;
            ZoneId zone =
                    Objects.requireNonNullElse(
                            parsed.query(TemporalQueries.zone()), ZoneOffset.UTC);
            return type.of(
                    ZonedDateTime.ofLocal(
                            date.atTime(time), zone, parsed.query(TemporalQueries.offset())));
        } catch (DateTimeException | IllegalArgumentException e) {
            throw mismatch(pattern, e);
        }
    }

    /** Each unit of the pattern gets what the larger ones of the pattern leave. */
    public static String format(DurationValue value, String pattern) {
        List<MatchResult> tokens = TOKEN.matcher(limited(pattern)).results().toList();
        var amounts = new EnumMap<Unit, Long>(Unit.class);
        tokens.stream()
                .filter(each -> each.group(1) != null)
                .forEach(each -> amounts.put(Unit.of(each.group(1)), 0L));
        long[] left = {value.months(), value.days(), value.seconds()};
        amounts.replaceAll((unit, _) -> {
            long amount = left[unit.part] / unit.factor;
            left[unit.part] %= unit.factor;
            return amount;
        });
        return tokens.stream()
                .map(each ->
                        each.group(1) == null
                                ? literal(each)
                                : String.format(
                                        Locale.ROOT,
                                        "%0" + each.group().length() + "d",
                                        amounts.get(Unit.of(each.group(1)))))
                .collect(Collectors.joining());
    }

    public static DurationValue parseDuration(String text, String pattern) {
        var parts = new long[3];
        var position = new ParsePosition(0);
        NumberFormat integers = NumberFormat.getIntegerInstance(Locale.ROOT);
        integers.setGroupingUsed(false);
        boolean matches = true;
        for (MatchResult token : TOKEN.matcher(limited(pattern)).results().toList()) {
            if (token.group(1) == null) {
                matches &= text.startsWith(literal(token), position.getIndex());
                position.setIndex(position.getIndex() + literal(token).length());
            } else if (matches && integers.parse(limited(text), position) instanceof Long amount) {
                Unit unit = Unit.of(token.group(1));
                parts[unit.part] =
                        Math.addExact(parts[unit.part], Math.multiplyExact(amount, unit.factor));
            } else {
                matches = false;
            }
        }
        if (!matches || position.getIndex() != text.length()) {
            throw TemporalType.invalid(
                    "'%s' does not match the pattern '%s'.".formatted(limited(text), pattern));
        }
        return DurationValue.of(parts[0], parts[1], parts[2], 0);
    }

    private static String literal(MatchResult token) {
        return token.group(2) == null
                ? token.group()
                : token.group(2).isEmpty() ? "'" : token.group(2);
    }

    private static DateTimeFormatter formatter(String pattern) {
        return DateTimeFormatter.ofPattern(limited(pattern), Locale.US);
    }

    private static String limited(String text) {
        if (text.length() > LENGTH_MAX) {
            throw TemporalType.invalid(
                    "A temporal pattern or its input must have at most %d characters."
                            .formatted(LENGTH_MAX));
        }
        return text;
    }

    private static RuntimeException mismatch(String pattern, RuntimeException cause) {
        return TemporalType.invalid(
                "The pattern '%s' cannot be used: %s.".formatted(pattern, cause.getMessage()));
    }
}
