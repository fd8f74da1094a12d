package dev.hedgerow.imports;

import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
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
import org.jspecify.annotations.Nullable;

/** Rewrites the columns with a {@linkplain Dialect#dateFormats pattern} to ISO 8601. */
final class DateColumns {
    private record Format(String pattern, DateTimeFormatter parser, boolean hasTime) {}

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
        if (!formats.isEmpty()) {
            InputFile plain = ColumnAliases.UNCHANGED.on(file);
            Set<String> names = plain.names(found -> found.containsAll(formats.keySet()));
            if (!names.isEmpty() && !names.containsAll(formats.keySet())) {
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "A date format for %s must name one of the columns %s, got %s"
                                .formatted(file.name(), names, formats.keySet()));
            }
        }
    }

    private static Format format(String pattern) {
        try {
            // A strict parser needs the era to resolve a year of the letter y.
            DateTimeFormatter parser =
                    new DateTimeFormatterBuilder()
                            .parseCaseInsensitive()
                            .appendPattern(pattern)
                            .parseDefaulting(ChronoField.ERA, 1)
                            .toFormatter(Locale.ENGLISH)
                            .withResolverStyle(ResolverStyle.STRICT);
            return new Format(
                    pattern, parser, pattern.replaceAll("'[^']*'", "").matches(".*[HhKk].*"));
        } catch (IllegalArgumentException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INVALID_REQUEST,
                    "A date format must be a pattern such as d/M/yy or dd-MMM-yyyy HH:mm, got '%.100s'"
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
            return ColumnProfile.isNullWord(cell) ? null : iso(format, cell.toString().strip());
        } catch (DateTimeException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.ROWS_INVALID,
                    "%s: %s must be a date of the format '%s', got '%.100s': correct the value or the format. M is the month, m the minute, and h needs a for AM or PM"
                            .formatted(
                                    new SourceLocation(path, line),
                                    column,
                                    format.pattern(),
                                    cell));
        }
    }

    /** A time without a zone is one of UTC, and an optional one that is missing is midnight. */
    private static String iso(Format format, String text) {
        TemporalAccessor parsed = format.parser().parse(text);
        LocalDate date = LocalDate.from(parsed);
        boolean isGiven =
                parsed.isSupported(ChronoField.MINUTE_OF_HOUR)
                        || parsed.isSupported(ChronoField.HOUR_OF_AMPM);
        LocalTime time = isGiven ? LocalTime.from(parsed) : LocalTime.MIDNIGHT;
        ZoneId zone =
                Objects.requireNonNullElse(parsed.query(TemporalQueries.zone()), ZoneOffset.UTC);
        return format.hasTime()
                ? date.atTime(time).atZone(zone).toInstant().toString()
                : date.toString();
    }
}
