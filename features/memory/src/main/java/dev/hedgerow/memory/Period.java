package dev.hedgerow.memory;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.Year;
import java.time.YearMonth;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The days that a fact or a question is about.
 *
 * @param text as it is stored: a year, month or day of ISO 8601, or an interval of two
 */
record Period(String text, LocalDate first, LocalDate last) {
    /** A time of day is accepted, because agents send one, and is left off. */
    private static final String DATE =
            "(\\d{4}(?:-\\d\\d(?:-\\d\\d)?)?)(?:(?<=-\\d\\d-\\d\\d)[T ]\\d\\d:[-+:.\\dZ]{2,24})?";

    private static final Pattern INTERVAL =
            Pattern.compile("%1$s(?: ?(?:/|\\.\\.) ?%1$s)?".formatted(DATE));

    static Period of(LocalDate day) {
        return new Period(day.toString(), day, day);
    }

    static Period of(YearMonth month) {
        return new Period(month.toString(), month.atDay(1), month.atEndOfMonth());
    }

    /**
     * Empty for another form, a day that does not exist, and an interval that ends before it
     * begins.
     */
    static Optional<Period> parse(String text) {
        Matcher parts = INTERVAL.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            Period from = date(parts.group(1));
            Period to = parts.group(2) == null ? from : date(parts.group(2));
            return Optional.of(
                            from.equals(to)
                                    ? from
                                    : new Period(from.text + "/" + to.text, from.first, to.last))
                    .filter(period -> !period.last.isBefore(period.first));
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    private static Period date(String text) {
        return switch (text.length()) {
            case 4 ->
                    new Period(
                            text,
                            Year.parse(text).atDay(1),
                            Year.parse(text).atMonth(12).atEndOfMonth());
            case 7 -> of(YearMonth.parse(text));
            default -> of(LocalDate.parse(text));
        };
    }

    boolean overlaps(Period other) {
        return !first.isAfter(other.last) && !other.first.isAfter(last);
    }
}
