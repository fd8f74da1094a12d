package dev.hedgerow.cypher.function;

import static dev.hedgerow.cypher.function.Arguments.integer;
import static dev.hedgerow.cypher.function.Arguments.list;
import static dev.hedgerow.cypher.function.Arguments.refusal;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.Comparisons;
import dev.hedgerow.cypher.value.GroupKey;
import dev.hedgerow.cypher.value.ListValue;
import dev.hedgerow.cypher.value.Lists;
import dev.hedgerow.cypher.value.RangeList;
import dev.hedgerow.cypher.value.ValueFormat;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.kernel.VectorValue;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Functions of lists, some of which accept texts and maps too. */
public final class ListFunctions {
    private ListFunctions() {}

    static void register(FunctionRegistry registry) {
        registry.add(
                "size(value: LIST | STRING | VECTOR): INTEGER",
                "The number of elements, code points or dimensions.",
                (_, a) -> size(Lists.view(a[0])));
        registry.add(
                "isEmpty(value: LIST | STRING | MAP): BOOLEAN",
                "Whether the value has no elements.",
                (_, a) -> isEmpty(Lists.view(a[0])));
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
                (context, a) ->
                        tail(Lists.elements(Objects.requireNonNull(a[0])), context.budget()));
        registry.add(
                "reverse(value: LIST | STRING): LIST | STRING",
                "The value in reverse order.",
                (context, a) -> reverse(context, a[0]));
        registry.add(
                "range(first: INTEGER, last: INTEGER, step?: INTEGER): LIST",
                "The integers from first to last, inclusive.",
                (context, a) -> range(context, a));
        registry.add(
                "cardinality(value: LIST | MAP | PATH): INTEGER",
                "The number of elements, entries, or nodes and relationships.",
                (_, a) -> cardinality(Lists.view(a[0])));
        registerCollections(registry);
    }

    private static void registerCollections(FunctionRegistry registry) {
        registry.add(
                "coll.distinct(list: LIST): LIST",
                "The first of all equal elements.",
                (context, a) -> distinct(list("coll.distinct", a[0]), context.budget()));
        registry.add(
                "coll.flatten(list: LIST, depth?: INTEGER): LIST",
                "Replaces inner lists by their elements; one level by default.",
                (context, a) ->
                        flatten(
                                list("coll.flatten", a[0]),
                                a.length > 1 ? Arguments.index("coll.flatten", a[1]) : 1,
                                new ListValue(),
                                context.budget()));
        registry.add(
                "coll.indexOf(list: LIST, value: ANY): INTEGER",
                "The index of the first equal element, or -1.",
                (context, a) -> indexOf(list("coll.indexOf", a[0]), a[1], context.budget()));
        registry.add(
                "coll.remove(list: LIST, index: INTEGER): LIST",
                "The list without the element at an index.",
                (context, a) -> spliced("coll.remove", a, 1, List.of(), context.budget()));
        registry.add(
                "coll.sort(list: LIST): LIST",
                "The elements in the order of `ORDER BY`.",
                (context, a) -> {
                    ListValue sorted = ListValue.of(list("coll.sort", a[0]), context.budget());
                    sorted.sort(order(context.budget()));
                    return sorted;
                });
        registry.add(
                "coll.min(list: LIST): ANY",
                "The first element in the order of `ORDER BY`.",
                (context, a) -> least(list("coll.min", a[0]), order(context.budget())));
        registry.add(
                "coll.max(list: LIST): ANY",
                "The last element in the order of `ORDER BY`, in which null is last.",
                (context, a) -> least(list("coll.max", a[0]), order(context.budget()).reversed()));
    }

    static void registerLenient(FunctionRegistry registry) {
        registry.add(
                "coll.insert(list: LIST, index: INTEGER, value: ANY): LIST",
                "The list with one more element, which can be null.",
                (context, a) ->
                        a[0] == null || a[1] == null
                                ? null
                                : spliced(
                                        "coll.insert",
                                        a,
                                        0,
                                        Collections.singletonList(a[2]),
                                        context.budget()));
    }

    private static Object cardinality(@Nullable Object value) {
        return switch (value) {
            case List<?> list -> (long) list.size();
            case Map<?, ?> map -> (long) map.size();
            case PathValue path -> 2L * path.relationships().size() + 1;
            case null, default -> throw refusal("cardinality", value);
        };
    }

    public static Comparator<@Nullable Object> order(Budget budget) {
        return (left, right) -> {
            budget.step();
            budget.visit(left);
            return Comparisons.order(left, right);
        };
    }

    private static @Nullable Object least(List<?> list, Comparator<@Nullable Object> order) {
        Object least = first(list);
        for (Object each : list) {
            least = order.compare(each, least) < 0 ? each : least;
        }
        return least;
    }

    public static Object distinct(List<?> list, Budget budget) {
        budget.admit(48L * list.size());
        Set<Object> seen = ValueMap.newSet();
        var distinct = new ListValue();
        for (Object each : list) {
            budget.step();
            if (seen.add(GroupKey.of(each, budget))) {
                distinct.append(each, budget);
            }
        }
        return distinct;
    }

    public static ListValue flatten(List<?> list, int depth, ListValue flat, Budget budget) {
        for (Object each : list) {
            budget.step();
            if (depth > 0 && Lists.view(each) instanceof List<?> inner) {
                flatten(inner, depth - 1, flat, budget);
            } else {
                flat.append(each, budget);
            }
        }
        return flat;
    }

    public static long indexOf(List<?> list, @Nullable Object value, Budget budget) {
        for (int i = 0; i < list.size(); i++) {
            budget.step();
            budget.visit(value);
            if (Objects.equals(Comparisons.equal(list.get(i), value), true)) {
                return i;
            }
        }
        return -1;
    }

    /** Replaces some elements of the first argument, from the index in the second. */
    private static Object spliced(
            String function,
            @Nullable Object[] arguments,
            int removed,
            List<?> added,
            Budget budget) {
        List<?> list = list(function, arguments[0]);
        int index = Arguments.index(function, arguments[1]);
        if (index > list.size() - removed) {
            throw CypherError.NUMBER_OUT_OF_RANGE.of(
                    "%1$s: index %3$d is out of range for a list of %2$d elements."
                            .formatted(function, list.size(), index));
        }
        return flatten(
                List.of(list.subList(0, index), added, list.subList(index + removed, list.size())),
                1,
                new ListValue(),
                budget);
    }

    private static Object size(@Nullable Object value) {
        return switch (value) {
            case List<?> list -> (long) list.size();
            case String text -> (long) text.codePointCount(0, text.length());
            case VectorValue vector -> (long) vector.dimensions();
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

    private static Object tail(List<?> list, Budget budget) {
        return list.isEmpty() ? List.of() : ListValue.slice(list, 1, list.size(), budget);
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
                        "range() needs integers, not %s.".formatted(ValueFormat.described(each)));
            }
        }
        long first = integer("range", arguments[0]);
        long last = integer("range", arguments[1]);
        long step = arguments.length > 2 ? integer("range", arguments[2]) : 1;
        if (step == 0) {
            throw CypherError.NUMBER_OUT_OF_RANGE.of("The step of range() cannot be 0.");
        }
        if (step > 0 ? first > last : first < last) {
            return List.of();
        }
        double size = Math.floor(((double) last - first) / step) + 1;
        if (size > Integer.MAX_VALUE) {
            throw CypherError.NUMBER_OUT_OF_RANGE.of(
                    "range(%d, %d) would produce too many elements: the limit is 2,147,483,647."
                            .formatted(first, last));
        }
        return new RangeList(first, step, (int) ((last - first) / step + 1), context.budget());
    }
}
