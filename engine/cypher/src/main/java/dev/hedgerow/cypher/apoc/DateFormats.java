package dev.hedgerow.cypher.apoc;

import static dev.hedgerow.cypher.function.Arguments.text;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Keywords;
import dev.hedgerow.cypher.value.ValueFormat;
import java.time.DateTimeException;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;
import java.util.function.Function;

/**
 * The formats of {@code apoc.date.convertFormat}: patterns, the constants of {@link
 * DateTimeFormatter}, and Elasticsearch's common names.
 */
final class DateFormats {
    private DateFormats() {}

    static TemporalAccessor parse(String text, String format) {
        return use(format, each -> each.parse(text));
    }

    static String format(TemporalAccessor value, String format) {
        return use(format, each -> each.format(value));
    }

    private static <T> T use(String format, Function<DateTimeFormatter, T> action) {
        try {
            return action.apply(formatter(format));
        } catch (DateTimeException | IllegalArgumentException e) {
            throw CypherError.PROCEDURE_CALL_FAILED.of(
                    "The format %s cannot be used: %s."
                            .formatted(ValueFormat.described(format), e.getMessage()));
        }
    }

    private static DateTimeFormatter formatter(String format) {
        return switch (Keywords.lower(format)) {
            case "basic_iso_date" -> DateTimeFormatter.BASIC_ISO_DATE;
            case "iso_date" -> DateTimeFormatter.ISO_DATE;
            case "iso_date_time" -> DateTimeFormatter.ISO_DATE_TIME;
            case "iso_instant" -> DateTimeFormatter.ISO_INSTANT;
            case "iso_local_date" -> DateTimeFormatter.ISO_LOCAL_DATE;
            case "iso_local_date_time" -> DateTimeFormatter.ISO_LOCAL_DATE_TIME;
            case "iso_local_time" -> DateTimeFormatter.ISO_LOCAL_TIME;
            case "iso_offset_date" -> DateTimeFormatter.ISO_OFFSET_DATE;
            case "iso_offset_date_time" -> DateTimeFormatter.ISO_OFFSET_DATE_TIME;
            case "iso_offset_time" -> DateTimeFormatter.ISO_OFFSET_TIME;
            case "iso_ordinal_date" -> DateTimeFormatter.ISO_ORDINAL_DATE;
            case "iso_time" -> DateTimeFormatter.ISO_TIME;
            case "iso_week_date" -> DateTimeFormatter.ISO_WEEK_DATE;
            case "iso_zoned_date_time" -> DateTimeFormatter.ISO_ZONED_DATE_TIME;
            case "rfc_1123_date_time" -> DateTimeFormatter.RFC_1123_DATE_TIME;
            default -> DateTimeFormatter.ofPattern(pattern(format), Locale.US);
        };
    }

    private static String pattern(String format) {
        return switch (Keywords.lower(format)) {
            case "basic_date" -> "yyyyMMdd";
            case "basic_date_time" -> "yyyyMMdd'T'HHmmss.SSSZ";
            case "basic_date_time_no_millis" -> "yyyyMMdd'T'HHmmssZ";
            case "basic_ordinal_date" -> "yyyyDDD";
            case "basic_time" -> "HHmmss.SSSZ";
            case "date", "year_month_day" -> "yyyy-MM-dd";
            case "date_hour" -> "yyyy-MM-dd'T'HH";
            case "date_hour_minute" -> "yyyy-MM-dd'T'HH:mm";
            case "date_hour_minute_second" -> "yyyy-MM-dd'T'HH:mm:ss";
            case "date_hour_minute_second_millis" -> "yyyy-MM-dd'T'HH:mm:ss.SSS";
            case "date_time" -> "yyyy-MM-dd'T'HH:mm:ss.SSSZ";
            case "date_time_no_millis" -> "yyyy-MM-dd'T'HH:mm:ssZ";
            case "hour" -> "HH";
            case "hour_minute" -> "HH:mm";
            case "hour_minute_second" -> "HH:mm:ss";
            case "ordinal_date" -> "yyyy-DDD";
            case "time" -> "HH:mm:ss.SSSZ";
            case "year" -> "yyyy";
            case "year_month" -> "yyyy-MM";
            default -> format;
        };
    }
}
