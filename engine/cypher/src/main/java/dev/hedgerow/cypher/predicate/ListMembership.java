package dev.hedgerow.cypher.predicate;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Evaluator;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.Operators;
import dev.hedgerow.cypher.value.Reservation;
import dev.hedgerow.cypher.value.ValueIds;
import dev.hedgerow.kernel.Blob;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@code IN}, which hashes a list that recurs from row to row.
 *
 * @param isConstant whether the list is the same for all rows, so that it is built once
 * @param state the number of the constant that keeps the hash table in an execution
 */
public record ListMembership(
        Evaluator element, Evaluator list, boolean isConstant, int state, Position position)
        implements Evaluator {
    /** A list is hashed when it has been searched so often. */
    private static final int SEARCHES = 4;

    private static final int HASHED_MIN = 8;
    private static final int HASHED_MAX = 1 << 20;

    /** The list that was searched last. */
    private static final class Searched {
        private final Reservation memory;
        private @Nullable Object list;
        private int searches;
        private @Nullable ValueIds members;
        private boolean hasNull;

        /** A list is not hashed, but can equal a byte array. */
        private boolean hasList;

        Searched(Budget budget) {
            this.memory = new Reservation(budget);
        }

        /** The elements that are no lists or maps, or null while a linear search is cheaper. */
        @SuppressWarnings("ReferenceEquality")
        @Nullable ValueIds members(@Nullable Object next) {
            if (next != list) {
                list = next;
                searches = 0;
                members = null;
                memory.clear();
            }
            if (members == null
                    && ++searches == SEARCHES
                    && next instanceof List<?> elements
                    && elements.size() >= HASHED_MIN
                    && elements.size() <= HASHED_MAX) {
                members = new ValueIds(memory);
                hasNull = false;
                hasList = false;
                for (Object each : elements) {
                    memory.budget().step();
                    hasNull |= each == null;
                    hasList |= each instanceof List;
                    if (isHashable(each)) {
                        var _ = members.add(each);
                    }
                }
            }
            return members;
        }
    }

    /** Lists and maps with nulls have unknown equality, and NaN equals nothing. */
    private static boolean isHashable(@Nullable Object value) {
        return value instanceof Long
                || value instanceof String
                || !(value == null
                        || value instanceof List<?>
                        || value instanceof Map<?, ?>
                        || (value instanceof Double number && number.isNaN()));
    }

    @Override
    public @Nullable Object value(Execution execution, Batch batch, int row) {
        Searched searched = (Searched) execution.constant(state);
        if (searched == null) {
            searched = new Searched(execution.budget());
            execution.keepConstant(state, searched);
        }
        Object wanted = element.value(execution, batch, row);
        Object elements =
                isConstant && searched.list != null
                        ? searched.list
                        : list.value(execution, batch, row);
        ValueIds members = searched.members(elements);
        if (members != null
                && isHashable(wanted)
                && !(searched.hasList && wanted instanceof Blob)) {
            return members.find(wanted) >= 0
                    ? (Boolean) true
                    : searched.hasNull ? null : (Boolean) false;
        }
        try {
            return Operators.contains(wanted, elements, execution.budget());
        } catch (RuntimeException e) {
            throw CypherError.placed(e, position);
        }
    }
}
