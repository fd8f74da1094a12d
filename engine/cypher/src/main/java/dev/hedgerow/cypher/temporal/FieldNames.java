package dev.hedgerow.cypher.temporal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks the keys of the maps from which temporal values are built, so that none is ignored. */
final class FieldNames {
    private static final List<String> DATE =
            List.of(
                    "year",
                    "month",
                    "day",
                    "week",
                    "dayOfWeek",
                    "quarter",
                    "dayOfQuarter",
                    "ordinalDay",
                    "date");
    private static final List<String> TIME =
            List.of("hour", "minute", "second", "millisecond", "microsecond", "nanosecond", "time");

    /** The fields of each calendar; a map uses one of them. */
    private static final List<List<String>> CALENDARS =
            List.of(
                    List.of("month", "day"),
                    List.of("week", "dayOfWeek"),
                    List.of("quarter", "dayOfQuarter"),
                    List.of("ordinalDay"));

    private FieldNames() {}

    /** The entries that are not null, under the known spelling of their names. */
    static Map<String, Object> checked(Map<?, ?> written, List<String> known) {
        var fields = new LinkedHashMap<String, Object>();
        written.forEach((key, value) -> {
            String name =
                    known.stream()
                            .filter(String.valueOf(key)::equalsIgnoreCase)
                            .findFirst()
                            .orElseThrow(() ->
                                    TemporalType.invalid(
                                            "Unknown field '%.40s'. Use %s."
                                                    .formatted(key, String.join(", ", known))));
            if (value != null) {
                fields.put(name, value);
            }
        });
        if (fields.isEmpty()) {
            throw TemporalType.invalid(
                    "A temporal value needs at least one field that is not null.");
        }
        return fields;
    }

    /** The same for the fields of a type. */
    static Map<String, Object> checked(Map<?, ?> written, TemporalType type) {
        var known = new ArrayList<String>();
        known.addAll(type.hasDate() ? DATE : List.of());
        known.addAll(type.hasTime() ? TIME : List.of());
        known.addAll(List.of("datetime", "timezone"));
        known.addAll(
                type == TemporalType.DATE_TIME
                        ? List.of("epochSeconds", "epochMillis")
                        : List.of());
        Map<String, Object> fields = checked(written, known);
        if (CALENDARS.stream().filter(each -> each.stream().anyMatch(fields::containsKey)).count()
                > 1) {
            throw TemporalType.invalid(
                    "A date must use only one of month, week, quarter and ordinal day.");
        }
        if (!type.hasZone() && fields.containsKey("timezone") && fields.size() > 1) {
            throw TemporalType.invalid(
                    "A %s cannot have a time zone.".formatted(TemporalParser.name(type)));
        }
        return fields;
    }

    /** Rejects a field without the next larger one; each list has the larger fields first. */
    static void checkComplete(Map<?, ?> fields, boolean date, boolean time) {
        var orders = new ArrayList<>(date ? CALENDARS : List.<List<String>>of());
        if (time) {
            for (String fraction : List.of("millisecond", "microsecond", "nanosecond")) {
                orders.add(List.of("hour", "minute", "second", fraction));
            }
        }
        for (List<String> order : orders) {
            for (int i = 1; i < order.size(); i++) {
                if (fields.containsKey(order.get(i)) && !fields.containsKey(order.get(i - 1))) {
                    throw TemporalType.invalid(
                            "The date or time field '%s' also needs the field '%s'."
                                    .formatted(order.get(i), order.get(i - 1)));
                }
            }
        }
    }
}
