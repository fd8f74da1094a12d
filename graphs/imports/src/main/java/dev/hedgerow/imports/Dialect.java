package dev.hedgerow.imports;

import dev.hedgerow.files.Csv;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ValueMap;
import java.nio.charset.Charset;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How a file is written. Encoding, separator, header, columns, lines and totals are only for CSV.
 *
 * @param encoding UTF-8 if empty
 * @param separator of the fields; empty if the first line shows it
 * @param header whether the first line names the columns; empty to find that out
 * @param columns the names for a file without a header; numbered if empty
 * @param dayFirst whether 01/02/2026 is in February; empty if other values must show it
 * @param skipBadRows whether rows that cannot be read, or lack their key or an end, are left out
 *     and reported
 * @param padShortRows whether the fields that a row lacks are null
 * @param skipLines the number of lines above the table; empty to reject a file that has some
 * @param skipTotals whether rows of totals are left out; empty to reject a file that has one
 * @param dateFormats by column, a pattern of {@link java.time.format.DateTimeFormatter}, {@code
 *     excel}, {@code excel-time}, or "" for none
 * @param timeZone of the times without an offset; if empty, they are read as UTC with a note
 */
public record Dialect(
        Optional<Charset> encoding,
        Optional<Character> separator,
        Optional<Boolean> header,
        List<String> columns,
        Optional<Boolean> dayFirst,
        boolean skipBadRows,
        boolean padShortRows,
        Optional<Integer> skipLines,
        Optional<Boolean> skipTotals,
        Map<String, String> dateFormats,
        Optional<ZoneId> timeZone) {
    public static final Dialect DEFAULT =
            new Dialect(
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    Optional.empty(),
                    false,
                    false,
                    Optional.empty(),
                    Optional.empty(),
                    Map.of(),
                    Optional.empty());

    public Dialect {
        if (columns.size() > Csv.MAX_COLUMNS) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "A file must have at most %,d column names, got %,d"
                            .formatted(Csv.MAX_COLUMNS, columns.size()));
        }
        if (skipLines.orElse(0) < 0) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The number of lines to skip must be 0 or more, got " + skipLines.orElse(0));
        }
        dateFormats = ValueMap.copyOf(dateFormats);
        columns = List.copyOf(columns);
        header = columns.isEmpty() ? header : Optional.of(false);
    }

    /**
     * @throws HedgerowException INVALID_REQUEST for an unknown name
     */
    public static Charset charset(String name) {
        try {
            return Charset.forName(name);
        } catch (IllegalArgumentException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INVALID_REQUEST,
                    "Unknown encoding '%.40s': expected a name such as windows-1252 or UTF-16"
                            .formatted(name));
        }
    }

    /**
     * @throws HedgerowException INVALID_REQUEST for an unknown name
     */
    public static ZoneId zone(String name) {
        try {
            return ZoneId.of(name);
        } catch (DateTimeException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INVALID_REQUEST,
                    "The time zone must be a name such as Europe/Berlin or UTC, or an offset such as +02:00, got '%.100s'"
                            .formatted(name));
        }
    }

    /**
     * @param text one character, or {@code tab}
     * @throws HedgerowException INVALID_REQUEST
     */
    public static char separatorOf(String text) {
        if (text.equals("tab") || text.equals("\\t")) {
            return '\t';
        }
        if (text.length() != 1 || "\"\r\n".contains(text)) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Invalid separator '%.40s': expected 'tab', or one character that is neither a double quote nor a line break"
                            .formatted(text));
        }
        return text.charAt(0);
    }

    /** Whether it has a setting that only CSV has. */
    public boolean isForCsv() {
        return encoding.isPresent()
                || separator.isPresent()
                || header.isPresent()
                || skipLines.isPresent()
                || skipTotals.isPresent();
    }

    /** Without the settings that only CSV has. */
    public Dialect forAnyFormat() {
        return new Dialect(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                dayFirst,
                skipBadRows,
                padShortRows,
                Optional.empty(),
                Optional.empty(),
                dateFormats,
                timeZone);
    }

    public Dialect withoutHeader() {
        return new Dialect(
                encoding,
                separator,
                Optional.of(false),
                columns,
                dayFirst,
                skipBadRows,
                padShortRows,
                skipLines,
                skipTotals,
                dateFormats,
                timeZone);
    }

    public Dialect skipping(int lines) {
        return new Dialect(
                encoding,
                separator,
                header,
                columns,
                dayFirst,
                skipBadRows,
                padShortRows,
                Optional.of(lines),
                skipTotals,
                dateFormats,
                timeZone);
    }

    /** With the settings that name the columns of one file. */
    public Dialect with(List<String> names, Map<String, String> formats) {
        return new Dialect(
                encoding,
                separator,
                header,
                names,
                dayFirst,
                skipBadRows,
                padShortRows,
                skipLines,
                skipTotals,
                formats,
                timeZone);
    }
}
