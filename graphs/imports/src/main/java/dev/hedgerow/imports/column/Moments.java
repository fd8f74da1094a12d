package dev.hedgerow.imports.column;

import dev.hedgerow.files.Utf8Literals;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses dates and times. A time without an offset is one of UTC. */
final class Moments {
    private static final Pattern DATE =
            Pattern.compile("([0-9]{4})[-/]([0-9]{1,2})[-/]([0-9]{1,2})");
    private static final Pattern DOTS = Pattern.compile("([0-9]{1,2})\\.([0-9]{1,2})\\.([0-9]{4})");
    private static final Pattern SLASHES = Pattern.compile("([0-9]{1,2})/([0-9]{1,2})/([0-9]{4})");
    private static final Pattern OFFSET = Pattern.compile("([+-][0-9]{2})([0-9]{2})$");
    private static final Pattern SPREADSHEET =
            Pattern.compile(
                    "(?i)([-0-9./]{8,10})\\h+([0-9]{1,2})(:[0-9]{2}(?::[0-9]{2})?)(?:\\h?([AP])M)?");
    private static final int TIME_LENGTH = "2026-01-31 12:00".length();
    private static final int TIME_BYTES_MAX = "2026-01-31T12:00:00.000000+02:00".length();
    private static final long FIRST_DAY = LocalDate.of(1, 1, 1).toEpochDay();
    private static final long LAST_DAY = LocalDate.of(9999, 12, 31).toEpochDay();
    private static final long MICROS_PER_DAY = 86_400_000_000L;
    private static final int NANOS_PER_MICRO = 1000;

    private static final DateTimeFormatter LOCAL =
            new DateTimeFormatterBuilder()
                    .appendPattern("uuuu-MM-dd'T'HH:mm")
                    .optionalStart()
                    .appendPattern(":ss")
                    .optionalStart()
                    .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
                    .optionalEnd()
                    .optionalEnd()
                    .toFormatter(Locale.ROOT)
                    .withResolverStyle(ResolverStyle.STRICT);
    private static final DateTimeFormatter WITH_OFFSET =
            new DateTimeFormatterBuilder()
                    .append(LOCAL)
                    .appendOffset("+HH:mm", "Z")
                    .toFormatter(Locale.ROOT)
                    .withResolverStyle(ResolverStyle.STRICT);

    private Moments() {}

    static @Nullable String parse(ValueFormat format, String text) {
        if (text.isEmpty() || text.charAt(0) < '0' || text.charAt(0) > '9') {
            return null;
        }
        try {
            return switch (format) {
                case DATE -> date(DATE.matcher(text), 1, 2, 3);
                case DATE_DOTS -> date(DOTS.matcher(text), 3, 2, 1);
                case DAY_FIRST -> date(SLASHES.matcher(text), 3, 2, 1);
                case MONTH_FIRST -> date(SLASHES.matcher(text), 3, 1, 2);
                case DOTS_TIME -> withTime(ValueFormat.DATE_DOTS, text);
                case DAY_FIRST_TIME -> withTime(ValueFormat.DAY_FIRST, text);
                case MONTH_FIRST_TIME -> withTime(ValueFormat.MONTH_FIRST, text);
                default -> isLikeIso(text) ? time(text) : withTime(ValueFormat.DATE, text);
            };
        } catch (DateTimeException _) {
            return null;
        }
    }

    /** Whether a text has the hour of ISO 8601: two digits, and neither AM nor PM. */
    private static boolean isLikeIso(String text) {
        return text.length() >= TIME_LENGTH
                && text.charAt("2026-01-31 12".length()) == ':'
                && text.charAt("2026-01-31 ".length()) != ' '
                && Character.toUpperCase(text.charAt(text.length() - 1)) != 'M';
    }

    private static @Nullable String date(Matcher text, int year, int month, int day) {
        if (!text.matches()) {
            return null;
        }
        LocalDate date =
                LocalDate.of(
                        Integer.parseInt(text.group(year)),
                        Integer.parseInt(text.group(month)),
                        Integer.parseInt(text.group(day)));
        return date.getYear() < 1 ? null : date.toString();
    }

    private static @Nullable String time(String text) {
        String iso = text.replace(" UTC", "Z").replace('/', '-');
        if (iso.charAt(10) == ' ') {
            iso = iso.substring(0, 10) + "T" + iso.substring(11).replace(" ", "");
        }
        iso = OFFSET.matcher(iso).replaceFirst("$1:$2");
        boolean offset = iso.endsWith("Z") || iso.lastIndexOf('+') > 0 || iso.indexOf('-', 10) > 0;
        OffsetDateTime time =
                offset
                        ? OffsetDateTime.parse(iso, WITH_OFFSET)
                        : LocalDateTime.parse(iso, LOCAL).atOffset(ZoneOffset.UTC);
        boolean fits =
                time.getNano() % NANOS_PER_MICRO == 0
                        && time.toInstant().atOffset(ZoneOffset.UTC).getYear() >= 1
                        && time.toInstant().atOffset(ZoneOffset.UTC).getYear() <= 9999;
        return fits ? time.toInstant().toString() : null;
    }

    private static @Nullable String withTime(ValueFormat dateFormat, String text) {
        Matcher parts = SPREADSHEET.matcher(text);
        String date = parts.matches() ? parse(dateFormat, parts.group(1)) : null;
        if (date == null) {
            // Only ISO 8601 can name a time that a zone repeats, so it is valid beside any format.
            return isLikeIso(text) && text.charAt("2026".length()) == '-' && !isLocal(text)
                    ? time(text)
                    : null;
        }
        int hour = Integer.parseInt(parts.group(2));
        if (parts.group(4) != null) {
            hour =
                    ChronoField.CLOCK_HOUR_OF_AMPM.checkValidIntValue(hour) % 12
                            + (parts.group(4).equalsIgnoreCase("P") ? 12 : 0);
        }
        return time(date + (hour < 10 ? "T0" : "T") + hour + parts.group(3));
    }

    /** Whether a text has a time of day, and no offset after it. */
    static boolean isLocal(String text) {
        int colon = text.indexOf(':');
        return colon > 0 && text.chars().skip(colon).noneMatch(Moments::beginsOffset);
    }

    /**
     * Moves a time without an offset, which the formats read as UTC, into a zone.
     *
     * @param value what a format has made of the cell
     * @throws HedgerowException ROWS_INVALID for a time that the zone skips or repeats
     */
    static @Nullable Object inZone(
            ZoneId zone, String column, @Nullable Object cell, @Nullable Object value) {
        if (!(cell instanceof String text && isLocal(text))
                || !(value instanceof String utc && utc.endsWith("Z"))) {
            return value;
        }
        LocalDateTime local = LocalDateTime.parse(utc.substring(0, utc.length() - 1));
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(local);
        if (offsets.size() != 1) {
            throw HedgerowException.of(
                    Failure.ROWS_INVALID,
                    "A time in the column %s must occur exactly once in %s, got '%.100s', when the clocks change: write it in ISO 8601 with its offset, such as %s, or give the zone as an offset such as +01:00"
                            .formatted(column, zone, text, local.atZone(zone).toOffsetDateTime()));
        }
        return local.toInstant(offsets.getFirst()).toString();
    }

    /** Whether a character can begin an offset: Z, a sign, or the U of UTC. */
    static boolean beginsOffset(int c) {
        return c == 'Z' || c == 'z' || c == '+' || c == '-' || c == 'U';
    }

    /** The days since 1970 of the years 1 to 9999. */
    static boolean isDay(long day) {
        return day >= FIRST_DAY && day <= LAST_DAY;
    }

    /** The same for microseconds. */
    static boolean isInstant(long micros) {
        return isDay(Math.floorDiv(micros, MICROS_PER_DAY));
    }

    /** Like {@link Utf8Literals#epochMicros}, also without an offset. */
    static long micros(byte[] text, int from, int to) {
        if (to - from <= TIME_LENGTH
                || to - from > TIME_BYTES_MAX
                || text[from + "2026".length()] != '-') {
            return Utf8Literals.NONE;
        }
        long micros = Utf8Literals.epochMicros(text, from, to);
        if (micros != Utf8Literals.NONE) {
            return micros;
        }
        byte[] utc = Arrays.copyOfRange(text, from, to + 1);
        utc[to - from] = 'Z';
        return Utf8Literals.epochMicros(utc, 0, utc.length);
    }
}
