package dev.hedgerow.cypher.apoc;

import static dev.hedgerow.cypher.function.Arguments.integer;
import static dev.hedgerow.cypher.function.Arguments.optional;
import static dev.hedgerow.cypher.function.Arguments.text;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Keywords;
import dev.hedgerow.cypher.function.Arguments;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.function.FunctionRegistry;
import dev.hedgerow.cypher.value.ValueFormat;
import dev.hedgerow.kernel.DurationValue;
import java.text.ParsePosition;
import java.text.SimpleDateFormat;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAccessor;
import java.util.Date;
import java.util.Locale;
import java.util.TimeZone;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The functions {@code apoc.date}: times since 1970 in a unit, with the lenient patterns of {@link
 * SimpleDateFormat}.
 */
final class ApocDateFunctions {
    private static final String NAME = "apoc.date";
    private static final String PATTERN = "yyyy-MM-dd HH:mm:ss";
    private static final String ISO = "yyyy-MM-dd'T'HH:mm:ss.SSSXXX";
    private static final int TEXT_MAX = 256;

    private ApocDateFunctions() {}

    static void register(FunctionRegistry registry) {
        registry.add(
                "apoc.date.parse(text: STRING, unit?: STRING, pattern?: STRING, timezone?: STRING): INTEGER",
                "The time since 1970 in `ms`, `s`, `m`, `h` or `d`. The pattern is one of Java's `SimpleDateFormat`.",
                (c, a) ->
                        text(NAME, a[0]).isEmpty()
                                ? null
                                : (Object)
                                        unit(a, 1)
                                                .convert(
                                                        parse(format(a, c), a[0]),
                                                        TimeUnit.MILLISECONDS));
        registry.add(
                "apoc.date.format(time: INTEGER, unit?: STRING, pattern?: STRING, timezone?: STRING): STRING",
                "The reverse. The defaults are `ms`, `" + PATTERN + "` and UTC.",
                (c, a) -> format(a, c).format(unit(a, 1).toMillis(integer(NAME, a[0]))));
        registry.add(
                "apoc.date.toISO8601(time: INTEGER, unit?: STRING): STRING",
                "The time in ISO 8601, in UTC.",
                (c, a) -> format(ISO, "", c).format(unit(a, 1).toMillis(integer(NAME, a[0]))));
        registry.add(
                "apoc.date.fromISO8601(text: STRING): INTEGER",
                "The milliseconds since 1970.",
                (_, a) -> Instant.parse(bounded(text(NAME, a[0]))).toEpochMilli());
        registry.add(
                "apoc.date.convert(time: INTEGER, unit: STRING, toUnit: STRING): INTEGER",
                "The time in another unit, truncated.",
                (_, a) -> unit(a, 2).convert(integer(NAME, a[0]), unit(a, 1)));
        registry.add(
                "apoc.date.add(time: INTEGER, unit: STRING, amount: INTEGER, amountUnit: STRING): INTEGER",
                "The sum, in the first unit.",
                (_, a) ->
                        Math.addExact(
                                integer(NAME, a[0]),
                                unit(a, 1).convert(integer(NAME, a[2]), unit(a, 3))));
        registerFormats(registry);
    }

    private static void registerFormats(FunctionRegistry registry) {
        registry.add(
                "apoc.date.convertFormat(text: STRING, pattern: STRING, toPattern?: STRING): STRING",
                "The time in another format, by default `yyyy-MM-dd`. A format is a pattern of Java's `DateTimeFormatter`, one of its constants such as `iso_zoned_date_time`, or a name such as `basic_date`.",
                (_, a) ->
                        text(NAME, a[0]).isEmpty()
                                ? null
                                : DateFormats.format(
                                        DateFormats.parse(
                                                bounded(text(NAME, a[0])),
                                                bounded(text(NAME, a[1]))),
                                        bounded(optional(String.class, NAME, a, 2, "date"))));
        registry.add(
                "apoc.temporal.format(value: ANY, format?: STRING): STRING",
                "A date, time or duration in such a format.",
                (_, a) ->
                        DateFormats.format(
                                a[0] instanceof DurationValue span
                                        ? LocalDate.of(0, 1, 1)
                                                .atStartOfDay()
                                                .plusMonths(span.months())
                                                .plusDays(span.days())
                                                .plusSeconds(span.seconds())
                                                .plusNanos(span.nanoseconds())
                                        : Arguments.require(TemporalAccessor.class, NAME, a[0]),
                                bounded(optional(String.class, NAME, a, 1, "date"))));
        registry.add(
                "apoc.date.currentTimestamp(): INTEGER",
                "The time of the query, in milliseconds since 1970.",
                (c, _) -> c.now().toEpochMilli());
    }

    private static TimeUnit unit(@Nullable Object[] arguments, int index) {
        String name = optional(String.class, NAME, arguments, index, "ms");
        return switch (Keywords.lower(name)) {
            case "ms", "milli", "millis", "milliseconds" -> TimeUnit.MILLISECONDS;
            case "s", "second", "seconds" -> TimeUnit.SECONDS;
            case "m", "minute", "minutes" -> TimeUnit.MINUTES;
            case "h", "hour", "hours" -> TimeUnit.HOURS;
            case "d", "day", "days" -> TimeUnit.DAYS;
            default ->
                    throw CypherError.INVALID_ARGUMENT_VALUE.of(
                            "Unknown time unit %s. Use ms, s, m, h or d."
                                    .formatted(ValueFormat.described(name)));
        };
    }

    private static SimpleDateFormat format(@Nullable Object[] arguments, CallContext context) {
        return format(
                optional(String.class, NAME, arguments, 2, PATTERN),
                optional(String.class, NAME, arguments, 3, ""),
                context);
    }

    private static SimpleDateFormat format(String pattern, String zone, CallContext context) {
        context.budget().step(TEXT_MAX);
        try {
            var format = new SimpleDateFormat(bounded(pattern), Locale.US);
            format.setTimeZone(
                    TimeZone.getTimeZone(
                            zone.isEmpty()
                                    ? ZoneOffset.UTC
                                    : ZoneId.of(bounded(zone), ZoneId.SHORT_IDS)));
            // the default would come from the machine's clock
            format.set2DigitYearStart(
                    Date.from(context.now().atZone(ZoneOffset.UTC).minusYears(80).toInstant()));
            return format;
        } catch (IllegalArgumentException e) {
            throw CypherError.INVALID_ARGUMENT_VALUE.of(
                    "Invalid date pattern %s: %s."
                            .formatted(ValueFormat.described(pattern), e.getMessage()));
        }
    }

    private static long parse(SimpleDateFormat format, @Nullable Object text) {
        var position = new ParsePosition(0);
        Date parsed = format.parse(bounded(text(NAME, text)), position);
        if (parsed == null) {
            throw CypherError.INVALID_ARGUMENT_VALUE.of(
                    "%s does not match the pattern '%s'."
                            .formatted(ValueFormat.described(text), format.toPattern()));
        }
        return parsed.toInstant().toEpochMilli();
    }

    private static String bounded(String text) {
        if (text.length() > TEXT_MAX) {
            throw CypherError.INVALID_ARGUMENT_VALUE.of(
                    "A date, pattern or time zone must have at most %d characters."
                            .formatted(TEXT_MAX));
        }
        return text;
    }
}
