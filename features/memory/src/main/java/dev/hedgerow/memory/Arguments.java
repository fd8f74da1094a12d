package dev.hedgerow.memory;

import dev.hedgerow.api.Excerpts;
import dev.hedgerow.api.Memory.Link;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.schema.OpenValues;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Validates the texts, names and ids of a request. Its messages are for a language model. */
final class Arguments {
    static final int ITEMS_MAX = 100;
    static final int NAMES_MAX = 20;
    static final int TEXT_MAX = 2_000;
    static final int NAME_MAX = 200;
    private static final int ID_RADIX = 36;

    private Arguments() {}

    static <T> List<T> list(String what, Optional<List<T>> given, int max) {
        List<T> all = given.orElse(List.of());
        if (all.size() > max) {
            throw Call.invalid(
                    "'%s' has %,d items, but the limit is %d: send them in several calls"
                            .formatted(what, all.size(), max));
        }
        return all;
    }

    static String text(String what, String given) {
        String text = storable(what, given.strip());
        if (text.isEmpty()) {
            throw Call.invalid(
                    "A %s must not be empty: write a sentence, or leave it out".formatted(what));
        }
        if (text.length() > TEXT_MAX) {
            throw Call.invalid(
                    "A %s has %,d characters, but the limit is %,d: split it into shorter ones"
                            .formatted(what, text.length(), TEXT_MAX));
        }
        return text;
    }

    private static String storable(String what, String text) {
        try {
            return (String) OpenValues.stored(text);
        } catch (IllegalArgumentException e) {
            throw Call.invalid(
                    "A %s cannot be %s: send valid Unicode".formatted(what, e.getMessage()));
        }
    }

    /** Real clients send an empty string for an argument that they do not use. */
    static Optional<String> optional(Optional<String> given) {
        return given.map(String::strip).filter(text -> !text.isEmpty());
    }

    static Optional<String> scope(Optional<String> given) {
        Optional<String> scope = optional(given).map(name -> storable("scope", name));
        if (scope.filter(name -> name.length() > NAME_MAX).isPresent()) {
            throw Call.invalid(
                    "A scope must be at most %d characters long: give the project a shorter name"
                            .formatted(NAME_MAX));
        }
        return scope;
    }

    static Optional<Period> period(Optional<String> given) {
        return optional(given)
                .map(text ->
                        Period.parse(text)
                                .orElseThrow(() ->
                                        Call.invalid(
                                                ("'when' must be a day, month, year or period, such as 2026-03-01, 2026-03, 2026 or"
                                                                + " 2026-03-01/2026-03-07, got '%s'. Work out the date, or leave it out")
                                                        .formatted(Excerpts.cut(text, 40)))));
    }

    /** At most so many code points, like {@code left} in Cypher. */
    static String first(String text, int max) {
        return text.codePointCount(0, text.length()) <= max
                ? text
                : text.substring(0, text.offsetByCodePoints(0, max));
    }

    static List<String> names(String what, Optional<List<String>> given, int max) {
        return list(what, given, max).stream().map(Arguments::name).distinct().toList();
    }

    private static String name(String given) {
        String name = storable("name", given.strip());
        if (name.isEmpty() || name.length() > NAME_MAX) {
            throw Call.invalid(
                    "An entity name or link type must be 1 to %d characters long, got %,d"
                            .formatted(NAME_MAX, name.length()));
        }
        return name;
    }

    /** "works at" and {@code WORKS_AT} are one type. */
    static List<Link> links(Optional<List<Link>> given) {
        return list("links", given, ITEMS_MAX).stream()
                .map(link -> {
                    String type =
                            name(link.type()).replaceAll("\\s+", "_").toUpperCase(Locale.ROOT);
                    OpenValues.problemOfName(type)
                            .ifPresent(problem -> {
                                throw Call.invalid(
                                        "Invalid link type (%s): use a few words"
                                                .formatted(problem));
                            });
                    if (type.equals(MemorySchema.ABOUT)) {
                        throw Call.invalid(
                                "The link type ABOUT is reserved for connecting facts to entities: give the link another type");
                    }
                    return new Link(name(link.from()), type, name(link.to()));
                })
                .distinct()
                .toList();
    }

    /** The short id of a fact is its Cypher {@code id()}. */
    static String id(long number) {
        return Long.toString(number, ID_RADIX);
    }

    static long number(String id) {
        try {
            return Long.parseLong(id.strip(), ID_RADIX);
        } catch (NumberFormatException _) {
            throw Call.invalid(
                    "Invalid fact id '%s': use the id at the start of a line returned by recall"
                            .formatted(Excerpts.cut(id, 40)));
        }
    }
}
