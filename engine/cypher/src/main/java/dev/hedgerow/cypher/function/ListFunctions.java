package dev.hedgerow.cypher.function;

import static dev.hedgerow.cypher.function.Arguments.integer;
import static dev.hedgerow.cypher.function.Arguments.list;
import static dev.hedgerow.cypher.function.Arguments.refusal;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.value.ListValue;
import dev.hedgerow.cypher.value.RangeList;
import dev.hedgerow.cypher.value.ValueFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Functions of lists, some of which accept texts and maps too. */
final class ListFunctions {
    private ListFunctions() {}

    static void register(FunctionLibrary.Registry registry) {
        registry.add(
                "size(value: LIST | STRING): INTEGER",
                "The number of elements or code points.",
                (_, a) -> size(a[0]));
        registry.add(
                "isEmpty(value: LIST | STRING | MAP): BOOLEAN",
                "Whether the value has no elements.",
                (_, a) -> isEmpty(a[0]));
        registry.add(
                "head(list: LIST): ANY",
                "The first element; null for an empty list.",
                (_, a) -> first(list("head", a[0])));
        registry.add(
                "last(list: LIST): ANY",
                "The last element; null for an empty list.",
                (_, a) -> first(list("last", a[0]).reversed()));
        registry.add(
                "tail(list: LIST): LIST",
                "All elements but the first.",
                (_, a) -> tail(list("tail", a[0])));
        registry.add(
                "reverse(value: LIST | STRING): LIST | STRING",
                "The value in reverse order.",
                (context, a) -> reverse(context, a[0]));
        registry.add(
                "range(first: INTEGER, last: INTEGER, step?: INTEGER): LIST",
                "The integers from first to last, inclusive.",
                (context, a) -> range(context, a));
    }

    private static Object size(@Nullable Object value) {
        return switch (value) {
            case List<?> list -> (long) list.size();
            case String text -> (long) text.codePointCount(0, text.length());
            case null, default -> throw refusal("size", value);
        };
    }

    private static Object isEmpty(@Nullable Object value) {
        return switch (value) {
            case List<?> list -> list.isEmpty();
            case String text -> text.isEmpty();
            case Map<?, ?> map -> map.isEmpty();
            case null, default -> throw refusal("isEmpty", value);
        };
    }

    private static @Nullable Object first(List<?> list) {
        return list.isEmpty() ? null : list.getFirst();
    }

    private static Object tail(List<?> list) {
        return list.isEmpty() ? List.of() : list.subList(1, list.size());
    }

    private static Object reverse(CallContext context, @Nullable Object value) {
        if (value instanceof String text) {
            return new StringBuilder(text).reverse().toString();
        }
        List<?> list = list("reverse", value);
        return ListValue.of(list.reversed(), context.budget());
    }

    private static Object range(CallContext context, @Nullable Object[] arguments) {
        for (Object each : arguments) {
            if (!(each instanceof Long)) {
                throw CypherError.INVALID_ARGUMENT_TYPE.of(
                        CypherError.Type.ARGUMENT,
                        "range needs integers, not %s.".formatted(ValueFormat.described(each)));
            }
        }
        long first = integer("range", arguments[0]);
        long last = integer("range", arguments[1]);
        long step = arguments.length > 2 ? integer("range", arguments[2]) : 1;
        if (step == 0) {
            throw CypherError.NUMBER_OUT_OF_RANGE.of("The step of range cannot be 0.");
        }
        if (step > 0 ? first > last : first < last) {
            return List.of();
        }
        double size = Math.floor(((double) last - first) / step) + 1;
        if (size > Integer.MAX_VALUE) {
            throw CypherError.NUMBER_OUT_OF_RANGE.of(
                    "The list of range(%d, %d) is too long.".formatted(first, last));
        }
        return new RangeList(first, step, (int) ((last - first) / step + 1), context.budget());
    }
}
