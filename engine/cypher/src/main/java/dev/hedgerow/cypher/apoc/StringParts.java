package dev.hedgerow.cypher.apoc;

import static dev.hedgerow.cypher.function.Arguments.list;
import static dev.hedgerow.cypher.function.Arguments.optional;
import static dev.hedgerow.cypher.function.Arguments.text;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.function.FunctionRegistry;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.ListValue;
import dev.hedgerow.cypher.value.TextSearch;
import dev.hedgerow.cypher.value.ValueFormat;
import java.util.Formatter;
import java.util.IllegalFormatException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The functions of {@code apoc.text} that take a string apart, or put one together. */
final class StringParts {
    private static final String NAME = "apoc.text";

    /** The formatter allocates a width or a precision at once. */
    private static final Pattern WIDE =
            Pattern.compile("%[-#+ ,(<$.0-9]{0,64}?[0-9]{5}|%[-#+ ,(<$.0-9]{64}");

    private StringParts() {}

    static void register(FunctionRegistry registry) {
        registry.add(
                "apoc.text.indexOf(input: STRING, lookup: STRING, from?: INTEGER, to?: INTEGER): INTEGER",
                "The first position from 0, or -1.",
                StringParts::indexOf);
        registry.add(
                "apoc.text.regexGroups(input: STRING, pattern: STRING): LIST",
                "For each match, a list of it and its groups.",
                StringParts::groups);
        registry.add(
                "apoc.text.format(template: STRING, values: LIST): STRING",
                "Formats as Java's `String.format` does, in English.",
                (c, a) ->
                        a[0] == null
                                ? null
                                : format(
                                        text(NAME, a[0]),
                                        a[1] == null ? List.of() : list(NAME, a[1]),
                                        c.budget()));
    }

    private static @Nullable Object indexOf(CallContext context, @Nullable Object[] arguments) {
        if (arguments[0] == null || arguments[1] == null) {
            return arguments[0] == null ? null : Long.valueOf(-1);
        }
        String input = text(NAME, arguments[0]);
        long to = optional(Long.class, NAME, arguments, 3, -1L);
        int end = to < 0 ? input.length() : (int) Math.min(to, input.length());
        int from = Math.clamp(optional(Long.class, NAME, arguments, 2, 0L), 0, input.length());
        return from > end
                ? -1L
                : (long)
                        new TextSearch(text(NAME, arguments[1]), context.budget())
                                .find(input.substring(0, end), from);
    }

    private static Object groups(CallContext context, @Nullable Object[] arguments) {
        var all = new ListValue();
        if (arguments[0] != null && arguments[1] != null) {
            String input = text(NAME, arguments[0]);
            context.patterns()
                    .find(
                            input,
                            text(NAME, arguments[1]),
                            bounds -> {
                                var groups = new ListValue();
                                for (int i = 0; i < bounds.length; i += 2) {
                                    groups.append(
                                            bounds[i] < 0
                                                    ? null
                                                    : input.substring(bounds[i], bounds[i + 1]),
                                            context.budget());
                                }
                                all.append(groups, context.budget());
                            });
        }
        return all;
    }

    static Object split(CallContext context, @Nullable Object[] arguments) {
        String input = text(NAME, arguments[0]);
        long limit = optional(Long.class, NAME, arguments, 2, 0L);
        var parts = new ListValue();
        var rest = new AtomicInteger();
        context.patterns()
                .find(
                        input,
                        text(NAME, arguments[1]),
                        bounds -> {
                            if (bounds[1] > 0 && (limit <= 0 || parts.size() < limit - 1)) {
                                parts.append(
                                        input.substring(rest.getAndSet(bounds[1]), bounds[0]),
                                        context.budget());
                            }
                        });
        parts.append(input.substring(rest.get()), context.budget());
        while (limit == 0
                && rest.get() > 0
                && !parts.isEmpty()
                && Objects.equals(parts.getLast(), "")) {
            parts.removeLast();
        }
        return parts;
    }

    static String format(String template, List<?> values, Budget budget) {
        if (WIDE.matcher(template.replace("%%", "")).find()) {
            throw CypherError.INVALID_ARGUMENT_VALUE.of(
                    "A width or precision in a format must have at most 4 digits.");
        }
        budget.admit(64L * template.length());
        var printed = new ListValue();
        for (Object each : values) {
            printed.append(
                    each instanceof List || each instanceof Map
                            ? new TextBuffer(budget).print(each).toString()
                            : each,
                    budget);
        }
        var result = new TextBuffer(budget);
        try (var formatter = new Formatter(result, Locale.ENGLISH)) {
            formatter.format(template, printed.toArray());
        } catch (IllegalFormatException e) {
            throw CypherError.PROCEDURE_CALL_FAILED.of(
                    "The values do not fit the format %s: %.200s."
                            .formatted(ValueFormat.described(template), e.getMessage()));
        }
        return result.toString();
    }
}
