package dev.hedgerow.cypher.apoc;

import static dev.hedgerow.cypher.function.Arguments.list;
import static dev.hedgerow.cypher.function.Arguments.optional;
import static dev.hedgerow.cypher.function.Arguments.text;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.ComparisonOperator;
import dev.hedgerow.cypher.function.Arguments;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.function.FunctionRegistry;
import dev.hedgerow.cypher.function.ListFunctions;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.Comparisons;
import dev.hedgerow.cypher.value.GroupKey;
import dev.hedgerow.cypher.value.ListValue;
import dev.hedgerow.cypher.value.MapValue;
import dev.hedgerow.cypher.value.Properties;
import dev.hedgerow.kernel.ValueMap;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The functions {@code apoc.coll}, after APOC's reference. Where that leaves the order of a set
 * open, elements are in ascending order.
 */
final class ApocListFunctions {
    private static final String NAME = "apoc.coll";

    private ApocListFunctions() {}

    static void register(FunctionRegistry registry) {
        registerSets(registry);
        registerCounts(registry);
        registerSearches(registry);
        registerNumbers(registry);
        registerShapes(registry);
        ApocListEdits.register(registry);
    }

    private static void registerSets(FunctionRegistry registry) {
        registry.add(
                "apoc.coll.toSet(list: LIST): LIST",
                "The first of all equal elements.",
                (c, a) -> a[0] == null ? null : distinct(elements(a[0]), c));
        registry.add(
                "apoc.coll.union(a: LIST, b: LIST): LIST",
                "The distinct elements of both lists.",
                (c, a) -> a[0] == null || a[1] == null ? either(a) : set(joined(a[0], a[1], c), c));
        registry.add(
                "apoc.coll.unionAll(a: LIST, b: LIST): LIST",
                "All elements of both lists.",
                (c, a) -> a[0] == null || a[1] == null ? either(a) : joined(a[0], a[1], c));
        registry.add(
                "apoc.coll.intersection(a: LIST, b: LIST): LIST",
                "The distinct elements that both lists have.",
                (c, a) -> set(filtered(a[0], a[1], true, c), c));
        registry.add(
                "apoc.coll.subtract(a: LIST, b: LIST): LIST",
                "The distinct elements that only the first list has.",
                (c, a) -> a[0] == null ? null : set(filtered(a[0], a[1], false, c), c));
        registry.add(
                "apoc.coll.removeAll(a: LIST, b: LIST): LIST",
                "The first list without the elements of the second.",
                (c, a) -> a[0] == null ? null : filtered(a[0], a[1], false, c));
        registry.add(
                "apoc.coll.disjunction(a: LIST, b: LIST): LIST",
                "The distinct elements that only one list has.",
                (c, a) ->
                        a[0] == null || a[1] == null
                                ? either(a)
                                : set(
                                        joined(
                                                filtered(a[0], a[1], false, c),
                                                filtered(a[1], a[0], false, c),
                                                c),
                                        c));
        registry.add(
                "apoc.coll.duplicates(list: LIST): LIST",
                "The elements that occur more than once.",
                (c, a) ->
                        counted(elements(a[0]), c).stream()
                                .filter(each -> each.count() > 1)
                                .map(Occurrences::element)
                                .toList());
        registry.add(
                "apoc.coll.containsDuplicates(list: LIST): BOOLEAN",
                "Whether an element occurs more than once.",
                (c, a) -> counted(elements(a[0]), c).size() < elements(a[0]).size());
    }

    private static void registerCounts(FunctionRegistry registry) {
        registry.add(
                "apoc.coll.different(list: LIST): BOOLEAN",
                "Whether all elements differ.",
                (c, a) -> counted(elements(a[0]), c).size() == elements(a[0]).size());
        registry.add(
                "apoc.coll.isEqualCollection(a: LIST, b: LIST): BOOLEAN",
                "Whether both lists have each element equally often.",
                (c, a) ->
                        (a[0] == null) == (a[1] == null)
                                && Comparisons.order(
                                                sorted(a[0], ListFunctions.order(c.budget()), c),
                                                sorted(a[1], ListFunctions.order(c.budget()), c))
                                        == 0);
        registry.add(
                "apoc.coll.duplicatesWithCount(list: LIST): LIST",
                "The `frequencies` of the duplicates.",
                (c, a) -> frequencies(a[0], 2, c));
        registry.add(
                "apoc.coll.frequencies(list: LIST): LIST",
                "A map with `item` and `count` for each distinct element.",
                (c, a) -> frequencies(a[0], 1, c));
        registry.add(
                "apoc.coll.frequenciesAsMap(list: LIST): MAP",
                "The count of each element, by its string.",
                (c, a) -> {
                    var counts = new MapValue();
                    for (Occurrences each : counted(elements(a[0]), c)) {
                        counts.put(ApocMapFunctions.key(each.element()), each.count(), c.budget());
                    }
                    return counts;
                });
    }

    private static void registerSearches(FunctionRegistry registry) {
        registry.add(
                "apoc.coll.contains(list: LIST, value: ANY): BOOLEAN",
                "Whether an element equals the value.",
                (c, a) -> ListFunctions.indexOf(elements(a[0]), a[1], c.budget()) >= 0);
        registry.add(
                "apoc.coll.containsAll(list: LIST, values: LIST): BOOLEAN",
                "Whether the list has elements, and among them all values.",
                (c, a) ->
                        a[1] != null
                                && !elements(a[0]).isEmpty()
                                && filtered(a[1], a[0], false, c).isEmpty());
        registry.add(
                "apoc.coll.indexOf(list: LIST, value: ANY): INTEGER",
                "The index of the first equal element, or -1.",
                (c, a) -> ListFunctions.indexOf(elements(a[0]), a[1], c.budget()));
        registry.add(
                "apoc.coll.occurrences(list: LIST, value: ANY): INTEGER",
                "How often the value occurs.",
                (c, a) -> (long) filtered(a[0], Collections.singletonList(a[1]), true, c).size());
        registry.add(
                "apoc.coll.sort(list: LIST): LIST",
                "The elements in ascending order.",
                (c, a) -> sorted(a[0], ListFunctions.order(c.budget()), c));
        for (String name : List.of("sortMaps", "sortNodes")) {
            registry.add(
                    "apoc.coll." + name + "(list: LIST, key: STRING): LIST",
                    "Sorts by a property, descending; ascending with `^` before the key.",
                    (c, a) -> sorted(a[0], byProperty(text(NAME, a[1]), c), c));
        }
    }

    private static void registerNumbers(FunctionRegistry registry) {
        registry.add(
                "apoc.coll.min(list: LIST): ANY",
                "The smallest element that is not null.",
                (c, a) -> extreme(a[0], true, c));
        registry.add(
                "apoc.coll.max(list: LIST): ANY",
                "The largest element that is not null.",
                (c, a) -> extreme(a[0], false, c));
        registry.add(
                "apoc.coll.sum(list: LIST): FLOAT",
                "The sum; null for an empty list.",
                (_, a) -> elements(a[0]).isEmpty() ? null : (Object) sum(a[0]));
        registry.add(
                "apoc.coll.avg(list: LIST): FLOAT",
                "The mean; null for an empty list.",
                (_, a) ->
                        elements(a[0]).isEmpty()
                                ? null
                                : (Object) (sum(a[0]) / elements(a[0]).size()));
        registry.add(
                "apoc.coll.sumLongs(list: LIST): INTEGER",
                "The sum of the elements as integers.",
                (_, a) ->
                        a[0] == null
                                ? null
                                : (Object)
                                        elements(a[0]).stream()
                                                .mapToLong(each ->
                                                        Arguments.number(NAME, each).longValue())
                                                .reduce(0, Math::addExact));
    }

    private static void registerShapes(FunctionRegistry registry) {
        registry.add(
                "apoc.coll.flatten(list: LIST, recursive?: BOOLEAN): LIST",
                "Replaces inner lists by their elements.",
                (c, a) ->
                        ListFunctions.flatten(
                                elements(a[0]),
                                optional(Boolean.class, NAME, a, 1, false) ? Integer.MAX_VALUE : 1,
                                new ListValue(),
                                c.budget()));
        registry.add(
                "apoc.coll.zip(a: LIST, b: LIST): LIST",
                "Pairs each element of the first list with that of the second, or null.",
                (c, a) ->
                        a[0] == null || a[1] == null
                                ? null
                                : elements(a[1]).isEmpty()
                                        ? List.of()
                                        : zip(elements(a[0]), elements(a[1]), 0, c));
        registry.add(
                "apoc.coll.pairs(list: LIST): LIST",
                "Pairs each element with the next, and the last with null.",
                (c, a) -> a[0] == null ? null : zip(elements(a[0]), elements(a[0]), 1, c));
        registry.add(
                "apoc.coll.pairsMin(list: LIST): LIST",
                "The pairs of adjacent elements.",
                (c, a) ->
                        a[0] == null
                                ? null
                                : zip(
                                        elements(a[0])
                                                .subList(0, Math.max(0, elements(a[0]).size() - 1)),
                                        elements(a[0]),
                                        1,
                                        c));
        registry.add(
                "apoc.coll.partition(list: LIST, size: INTEGER): LIST",
                "Splits the list into lists of a size.",
                (c, a) -> {
                    List<?> list = elements(a[0]);
                    int size = Arguments.index(NAME, a[1]);
                    if (size == 0) {
                        throw CypherError.NUMBER_OUT_OF_RANGE.of(
                                "The partition size must be at least 1, got 0.");
                    }
                    var parts = new ListValue();
                    for (long from = 0; from < list.size(); from += size) {
                        parts.append(
                                list.subList((int) from, (int) Math.min(list.size(), from + size)),
                                c.budget());
                    }
                    return parts;
                });
    }

    /** The elements of an argument; null has none. */
    static List<?> elements(@Nullable Object list) {
        return list == null ? List.of() : list("An APOC function", list);
    }

    private static @Nullable Object either(@Nullable Object[] lists) {
        return lists[0] == null ? lists[1] : lists[0];
    }

    private static ListValue joined(
            @Nullable Object first, @Nullable Object second, CallContext context) {
        return ListFunctions.flatten(
                List.of(elements(first), elements(second)), 1, new ListValue(), context.budget());
    }

    private static Object distinct(List<?> list, CallContext context) {
        return ListFunctions.distinct(list, context.budget());
    }

    private static Object set(List<?> list, CallContext context) {
        return sorted(distinct(list, context), ListFunctions.order(context.budget()), context);
    }

    /** The elements of a list that are among some others, or those that are not. */
    private static ListValue filtered(
            @Nullable Object list, @Nullable Object others, boolean among, CallContext context) {
        Budget budget = context.budget();
        budget.admit(48L * elements(others).size());
        Set<Object> keys = ValueMap.newSet();
        for (Object each : elements(others)) {
            budget.step();
            keys.add(GroupKey.of(each, budget));
        }
        var kept = new ListValue();
        for (Object each : elements(list)) {
            budget.step();
            if (keys.contains(GroupKey.of(each, budget)) == among) {
                kept.append(each, budget);
            }
        }
        return kept;
    }

    private static ListValue frequencies(@Nullable Object list, int least, CallContext context) {
        var frequencies = new ListValue();
        for (Occurrences each : counted(elements(list), context)) {
            if (each.count() >= least) {
                var entry = new MapValue();
                entry.put("item", each.element(), context.budget());
                entry.put("count", each.count(), context.budget());
                frequencies.append(entry, context.budget());
            }
        }
        return frequencies;
    }

    private record Occurrences(@Nullable Object element, long count) {}

    private static Collection<Occurrences> counted(List<?> list, CallContext context) {
        context.budget().admit(96L * list.size());
        var counts = new ValueMap<Object, Occurrences>();
        for (Object each : list) {
            context.budget().step();
            counts.merge(
                    GroupKey.of(each, context.budget()),
                    new Occurrences(each, 1),
                    (first, _) -> new Occurrences(first.element(), first.count() + 1));
        }
        return counts.values();
    }

    private static ListValue sorted(
            @Nullable Object list, Comparator<@Nullable Object> order, CallContext context) {
        ListValue sorted = ListValue.of(elements(list), context.budget());
        sorted.sort(order);
        return sorted;
    }

    /** A missing property is less than all others. */
    static Comparator<@Nullable Object> byProperty(String key, CallContext context) {
        boolean ascends = key.startsWith("^");
        String name = ascends ? key.substring(1) : key;
        Comparator<@Nullable Object> values =
                Comparator.nullsFirst(ListFunctions.order(context.budget()));
        return (left, right) ->
                (ascends ? 1 : -1)
                        * Integer.signum(
                                values.compare(
                                        Properties.get(left, name), Properties.get(right, name)));
    }

    /** Compares as {@code <} does, so of elements without a common order the first wins. */
    private static @Nullable Object extreme(
            @Nullable Object list, boolean isLeast, CallContext context) {
        Object extreme = null;
        for (Object each : elements(list)) {
            context.budget().step();
            if (extreme == null
                    || Objects.equals(
                            Comparisons.holds(
                                    isLeast ? ComparisonOperator.LESS : ComparisonOperator.GREATER,
                                    each,
                                    extreme),
                            true)) {
                extreme = each;
            }
        }
        return extreme;
    }

    private static double sum(@Nullable Object list) {
        return elements(list).stream()
                .mapToDouble(each -> Arguments.real(NAME, each))
                .reduce(0, Double::sum);
    }

    private static ListValue zip(List<?> first, List<?> second, int offset, CallContext context) {
        var pairs = new ListValue();
        for (int i = 0; i < first.size(); i++) {
            pairs.append(
                    Arrays.asList(
                            first.get(i),
                            i + offset < second.size() ? second.get(i + offset) : null),
                    context.budget());
        }
        return pairs;
    }
}
