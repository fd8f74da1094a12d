package dev.hedgerow.cypher.apoc;

import static dev.hedgerow.cypher.apoc.ApocListFunctions.elements;
import static dev.hedgerow.cypher.function.Arguments.integer;
import static dev.hedgerow.cypher.function.Arguments.optional;

import dev.hedgerow.cypher.ast.BinaryOperator;
import dev.hedgerow.cypher.function.Arguments;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.function.FunctionRegistry;
import dev.hedgerow.cypher.function.ListFunctions;
import dev.hedgerow.cypher.value.ListValue;
import dev.hedgerow.cypher.value.NumberOperations;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The functions {@code apoc.coll} that work by position. An index outside of the list leaves it as
 * it is.
 */
final class ApocListEdits {
    private static final String NAME = "apoc.coll";

    private ApocListEdits() {}

    static void register(FunctionRegistry registry) {
        registry.add(
                "apoc.coll.insert(list: LIST, index: INTEGER, value: ANY): LIST",
                "Inserts a value that is not null.",
                (c, a) -> a[2] == null ? a[0] : spliced(a, 0, List.of(a[2]), c));
        registry.add(
                "apoc.coll.insertAll(list: LIST, index: INTEGER, values: LIST): LIST",
                "Inserts values.",
                (c, a) -> spliced(a, 0, elements(a[2]), c));
        registry.add(
                "apoc.coll.set(list: LIST, index: INTEGER, value: ANY): LIST",
                "Replaces an element by a value that is not null.",
                (c, a) -> a[2] == null ? a[0] : spliced(a, 1, List.of(a[2]), c));
        registry.add(
                "apoc.coll.remove(list: LIST, index: INTEGER, length?: INTEGER): LIST",
                "Removes elements; by default one.",
                (c, a) ->
                        spliced(
                                a,
                                Math.max(0, optional(Long.class, NAME, a, 2, 1L)),
                                List.of(),
                                c));
        registry.add(
                "apoc.coll.fill(value: ANY, count: INTEGER): LIST",
                "A value several times.",
                (c, a) ->
                        ListValue.of(
                                Collections.nCopies(Arguments.index(NAME, a[1]), a[0]),
                                c.budget()));
        registry.add(
                "apoc.coll.dropDuplicateNeighbors(list: LIST): LIST",
                "Without the elements that equal the one before.",
                (c, a) -> a[0] == null ? null : withoutRuns(elements(a[0]), c));
        registry.add(
                "apoc.coll.runningTotal(list: LIST): LIST",
                "The sum up to each element.",
                (c, a) -> a[0] == null ? null : totals(elements(a[0]), c));
        registry.add(
                "apoc.coll.sortMulti(list: LIST, keys?: LIST, limit?: INTEGER, skip?: INTEGER): LIST",
                "Sorts by several keys, each as in `sortMaps`.",
                ApocListEdits::sortMulti);
    }

    private static @Nullable Object spliced(
            @Nullable Object[] arguments, long removed, List<?> added, CallContext context) {
        List<?> list = elements(arguments[0]);
        long index = integer(NAME, arguments[1]);
        if (arguments[0] == null || index < 0 || index + Math.min(1, removed) > list.size()) {
            return arguments[0];
        }
        int end = (int) (index + Math.min(removed, list.size() - index));
        return ListFunctions.flatten(
                List.of(list.subList(0, (int) index), added, list.subList(end, list.size())),
                1,
                new ListValue(),
                context.budget());
    }

    private static ListValue withoutRuns(List<?> list, CallContext context) {
        Comparator<@Nullable Object> order = ListFunctions.order(context.budget());
        var kept = new ListValue();
        for (Object each : list) {
            if (kept.isEmpty() || order.compare(kept.getLast(), each) != 0) {
                kept.append(each, context.budget());
            }
        }
        return kept;
    }

    private static ListValue totals(List<?> list, CallContext context) {
        var totals = new ListValue();
        Number total = 0L;
        for (Object each : list) {
            total =
                    (Number)
                            NumberOperations.compute(
                                    BinaryOperator.ADD, total, Arguments.number(NAME, each));
            totals.append(total, context.budget());
        }
        return totals;
    }

    private static Object sortMulti(CallContext context, @Nullable Object[] arguments) {
        ListValue sorted = ListValue.of(elements(arguments[0]), context.budget());
        // the sort is stable, so the first key decides last
        for (Object key : elements(arguments.length > 1 ? arguments[1] : null).reversed()) {
            context.budget().step();
            sorted.sort(ApocListFunctions.byProperty(Arguments.text(NAME, key), context));
        }
        long limit = optional(Long.class, NAME, arguments, 2, -1L);
        int from = Math.clamp(optional(Long.class, NAME, arguments, 3, 0L), 0, sorted.size());
        return ListValue.slice(
                sorted,
                from,
                limit < 0 ? sorted.size() : from + (int) Math.min(limit, sorted.size() - from),
                context.budget());
    }
}
