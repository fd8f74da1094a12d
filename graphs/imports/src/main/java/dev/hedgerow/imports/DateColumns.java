package dev.hedgerow.imports;

import dev.hedgerow.files.Parquet;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.ValueFormat;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites the columns with a {@linkplain Dialect#dateFormats pattern} to ISO 8601. A local time
 * gets no offset, also in Parquet, so that the {@linkplain Dialect#timeZone zone} applies to it.
 */
final class DateColumns {
    /**
     * Day 0 for the numbers from 61 on, which follow Excel's 29 February 1900 (ECMA-376, 18.17.4).
     */
    private static final LocalDateTime EXCEL_EPOCH = LocalDateTime.of(1899, 12, 30, 0, 0);

    private static final Pattern SERIAL =
            Pattern.compile("(6[1-9]|[7-9][0-9]|[1-9][0-9]{2,5})([.,][0-9]+)?");

    /**
     * @param iso throws DateTimeException
     */
    private record Format(
            String pattern, String advice, boolean hasTime, UnaryOperator<String> iso) {}

    private final String path;
    private final Map<String, Format> formats = new TreeMap<>();

    /**
     * @throws HedgerowException INVALID_REQUEST for an invalid pattern, or an unknown column
     */
    DateColumns(InputFile file) {
        path = file.path().toString();
        file.dialect()
                .dateFormats()
                .forEach((column, pattern) -> {
                    if (!pattern.isEmpty()) {
                        formats.put(column, format(pattern));
                    }
                });
        InputFile plain = ColumnAliases.UNCHANGED.on(file);
        if (!formats.isEmpty()) {
            Set<String> names = plain.names(found -> found.containsAll(formats.keySet()));
            if (!names.isEmpty() && !names.containsAll(formats.keySet())) {
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "A date format for %s must name one of the columns %s, got %s"
                                .formatted(file.name(), names, formats.keySet()));
            }
        }
        if (file.dialect().timeZone().isPresent()) {
            var local =
                    new Format("", "", true, utc -> utc.substring(0, utc.length() - "Z".length()));
            plain.declaredTypes()
                    .forEach((column, type) -> {
                        if (type.equals(Parquet.LOCAL_TIMES)) {
                            formats.putIfAbsent(column, local);
                        }
                    });
        }
    }

    private static Format format(String pattern) {
        if (pattern.matches("excel(-time)?")) {
            return new Format(
                    pattern,
                    "excel reads the whole numbers from 61 on, and excel-time also fractions",
                    pattern.endsWith("time"),
                    text -> serial(text, pattern.endsWith("time")));
        }
        try {
            // A strict parser needs the era to resolve a year of the letter y.
            DateTimeFormatter parser =
                    new DateTimeFormatterBuilder()
                            .parseCaseInsensitive()
                            .appendPattern(pattern)
                            .parseDefaulting(ChronoField.ERA, 1)
                            .toFormatter(Locale.ENGLISH)
                            .withResolverStyle(ResolverStyle.STRICT);
            boolean hasTime = pattern.replaceAll("'[^']*'", "").matches(".*[HhKk].*");
            return new Format(
                    pattern,
                    "M is the month, m the minute, and h needs a for AM or PM",
                    hasTime,
                    text -> iso(parser.parse(text), hasTime));
        } catch (IllegalArgumentException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INVALID_REQUEST,
                    "A date format must be a pattern such as d/M/yy or dd-MMM-yyyy HH:mm, or excel or excel-time, got '%.100s'"
                            .formatted(pattern));
        }
    }

    /**
     * @throws HedgerowException ROWS_INVALID for a value that does not have its pattern
     */
    RowSource.Part apply(RowSource.Part part) {
        return formats.isEmpty()
                ? part
                : InputFile.rewritten(part, formats::containsKey, this::converted);
    }

    private @Nullable Object converted(String column, Object cell, long line) {
        Format format = Objects.requireNonNull(formats.get(column));
        try {
            return ColumnProfile.isNullWord(cell)
                    ? null
                    : format.iso().apply(cell.toString().strip());
        } catch (DateTimeException e) {
            // An ISO 8601 time with an offset is valid under any pattern; DOTS_TIME parses it.
            String text = cell.toString().strip();
            if (format.hasTime()
                    && text.contains("-")
                    && ValueFormat.DOTS_TIME.parse(text) instanceof String time) {
                return time;
            }
            throw HedgerowException.causedBy(
                    e,
                    Failure.ROWS_INVALID,
                    "%s: %s must be a date of the format '%s', got '%.100s': correct the value or the format. %s"
                            .formatted(
                                    new SourceLocation(path, line),
                                    column,
                                    format.pattern(),
                                    cell,
                                    format.advice()));
        }
    }

    /** An optional time that is missing is midnight. */
    private static String iso(TemporalAccessor parsed, boolean hasTime) {
        LocalDate date = LocalDate.from(parsed);
        boolean isGiven =
                parsed.isSupported(ChronoField.MINUTE_OF_HOUR)
                        || parsed.isSupported(ChronoField.HOUR_OF_AMPM);
        LocalDateTime time = date.atTime(isGiven ? LocalTime.from(parsed) : LocalTime.MIDNIGHT);
        ZoneId zone = parsed.query(TemporalQueries.zone());
        return (!hasTime ? date : zone == null ? time : time.atZone(zone).toInstant()).toString();
    }

    /** A sheet shows only some digits of the fraction, so the time is rounded to a second. */
    private static String serial(String text, boolean hasTime) {
        double days =
                SERIAL.matcher(text).matches() ? Double.parseDouble(text.replace(',', '.')) : -1;
        if (days < 0 || (!hasTime && days != Math.rint(days))) {
            throw new DateTimeException("not a serial number");
        }
        LocalDateTime time =
                EXCEL_EPOCH.plusSeconds(Math.round(days * Duration.ofDays(1).toSeconds()));
        return (hasTime ? time : time.toLocalDate()).toString();
    }
}
