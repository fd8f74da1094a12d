package dev.hedgerow.cypher.function;

import static dev.hedgerow.cypher.function.Arguments.integer;
import static dev.hedgerow.cypher.function.Arguments.refusal;
import static dev.hedgerow.cypher.function.Arguments.text;

import dev.hedgerow.cypher.temporal.Durations;
import dev.hedgerow.cypher.temporal.TemporalFields;
import dev.hedgerow.cypher.temporal.TemporalParser;
import dev.hedgerow.cypher.temporal.TemporalPatterns;
import dev.hedgerow.cypher.temporal.TemporalType;
import dev.hedgerow.cypher.temporal.Truncation;
import dev.hedgerow.cypher.value.ValueFormat;
import dev.hedgerow.kernel.DurationValue;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.Temporal;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Functions of dates, times and durations. */
final class TemporalFunctions {
    private TemporalFunctions() {}

    static void register(FunctionRegistry registry) {
        constructors(registry, "date", "DATE", TemporalType.DATE);
        constructors(registry, "localtime", "LOCAL TIME", TemporalType.LOCAL_TIME);
        constructors(registry, "time", "ZONED TIME", TemporalType.TIME);
        constructors(registry, "localdatetime", "LOCAL DATETIME", TemporalType.LOCAL_DATE_TIME);
        constructors(registry, "datetime", "ZONED DATETIME", TemporalType.DATE_TIME);
        registry.add(
                "timestamp(): INTEGER",
                "The time of the query, in milliseconds since 1970.",
                (context, _) -> context.now().toEpochMilli());
        registry.add(
                "datetime.fromEpoch(seconds: INTEGER, nanoseconds: INTEGER): ZONED DATETIME",
                "The instant of a Unix time, in UTC.",
                (_, a) ->
                        Instant.ofEpochSecond(
                                        integer("datetime.fromepoch", a[0]),
                                        integer("datetime.fromepoch", a[1]))
                                .atZone(ZoneOffset.UTC));
        registry.add(
                "datetime.fromEpochMillis(milliseconds: INTEGER): ZONED DATETIME",
                "The instant of a Unix time, in UTC.",
                (_, a) ->
                        Instant.ofEpochMilli(integer("datetime.fromepochmillis", a[0]))
                                .atZone(ZoneOffset.UTC));
        registry.add(
                "duration(value: STRING | MAP, pattern?: STRING): DURATION",
                "A duration from ISO 8601, from components, or from a string in a pattern.",
                (_, a) ->
                        a.length > 1
                                ? TemporalPatterns.parseDuration(
                                        text("duration", a[0]), text("duration", a[1]))
                                : duration(a[0]));
        registry.add(
                "format(value: TEMPORAL | DURATION, pattern?: STRING): STRING",
                "The value in ISO 8601, or in a pattern of Java's `DateTimeFormatter`, such as `dd.MM.yyyy`.",
                (_, a) -> format(a));
        between(registry, "duration.between", "months, days and seconds", Durations.Unit.ALL);
        between(registry, "duration.inMonths", "whole months", Durations.Unit.MONTHS);
        between(registry, "duration.inDays", "whole days", Durations.Unit.DAYS);
        between(registry, "duration.inSeconds", "seconds", Durations.Unit.SECONDS);
    }

    private static void constructors(
            FunctionRegistry registry, String name, String result, TemporalType type) {
        registry.add(
                name + "(value?: STRING | MAP | TEMPORAL, pattern?: STRING): " + result,
                "From ISO 8601, a string in a pattern, components or another temporal value; by default the current time.",
                (context, a) -> create(name, type, context, a));
        for (String clock : new String[] {"transaction", "statement", "realtime"}) {
            registry.add(
                    name + "." + clock + "(timezone?: STRING): " + result,
                    (clock.equals("realtime") ? "The time of the call" : "The time of the query")
                            + "; by default in UTC.",
                    (context, a) ->
                            now(
                                    type,
                                    clock.equals("realtime")
                                            ? CallContext.read(context.clock())
                                            : context.now(),
                                    a));
        }
        registry.add(
                name + ".truncate(unit: STRING, value?: TEMPORAL, fields?: MAP): " + result,
                "Truncates to a unit, then sets the fields.",
                (context, a) -> truncate(type, context, a));
    }

    private static @Nullable Object create(
            String name, TemporalType type, CallContext context, @Nullable Object[] arguments) {
        if (arguments.length == 0) {
            return now(type, context.now(), arguments);
        }
        if (arguments.length == 2) {
            return TemporalPatterns.parse(type, text(name, arguments[0]), text(name, arguments[1]));
        }
        return switch (arguments[0]) {
            case String text -> TemporalParser.parse(type, text);
            // Without the null fields, the zone alone would give the current time.
            case Map<?, ?> fields when hasOnlyAZone(fields) -> null;
            case Map<?, ?> fields -> TemporalFields.build(type, fields, context.now());
            case Temporal point ->
                    TemporalFields.build(type, Map.of(part(type), point), context.now());
            case null, default -> throw refusal(name, arguments[0]);
        };
    }

    /** Whether there is a zone, and other fields that are all null. */
    private static boolean hasOnlyAZone(Map<?, ?> fields) {
        var values =
                fields.entrySet().stream()
                        .filter(each -> !"timezone".equalsIgnoreCase(String.valueOf(each.getKey())))
                        .toList();
        return !values.isEmpty()
                && values.size() < fields.size()
                && values.stream().allMatch(each -> each.getValue() == null);
    }

    /** The field that takes the part of another value that a type needs. */
    private static String part(TemporalType type) {
        return switch (type) {
            case DATE -> "date";
            case LOCAL_TIME, TIME -> "time";
            case LOCAL_DATE_TIME, DATE_TIME -> "datetime";
        };
    }

    private static Object now(TemporalType type, Instant now, @Nullable Object[] arguments) {
        return TemporalFields.build(
                type,
                Map.of("timezone", arguments.length == 0 ? "Z" : text("timezone", arguments[0])),
                now);
    }

    private static Object format(@Nullable Object[] arguments) {
        return switch (arguments[0]) {
            case Temporal value ->
                    arguments.length == 1
                            ? ValueFormat.of(value)
                            : TemporalPatterns.format(value, text("format", arguments[1]));
            case DurationValue value ->
                    arguments.length == 1
                            ? ValueFormat.of(value)
                            : TemporalPatterns.format(value, text("format", arguments[1]));
            case null, default -> throw refusal("format", arguments[0]);
        };
    }

    private static Object truncate(
            TemporalType type, CallContext context, @Nullable Object[] arguments) {
        Object value =
                arguments.length > 1 && arguments[1] != null
                        ? arguments[1]
                        : context.now().atZone(ZoneOffset.UTC);
        Map<?, ?> fields =
                arguments.length > 2
                        ? Arguments.require(Map.class, "truncate", arguments[2])
                        : Map.of();
        return Truncation.truncate(type, text("truncate", arguments[0]), value, fields);
    }

    private static Object duration(@Nullable Object value) {
        return switch (value) {
            case DurationValue duration -> duration;
            case String text -> Durations.parse(text);
            case Map<?, ?> fields -> Durations.of(fields);
            case null, default -> throw refusal("duration", value);
        };
    }

    private static void between(
            FunctionRegistry registry, String name, String units, Durations.Unit unit) {
        registry.add(
                name + "(from: TEMPORAL, to: TEMPORAL): DURATION",
                "The difference in " + units + ".",
                (_, a) -> {
                    if (a[0] instanceof Temporal from && a[1] instanceof Temporal to) {
                        return Durations.between(unit, from, to);
                    }
                    throw refusal(name, a[0] instanceof Temporal ? a[1] : a[0]);
                });
    }
}
