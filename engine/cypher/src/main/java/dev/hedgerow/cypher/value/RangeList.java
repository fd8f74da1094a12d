package dev.hedgerow.cypher.value;

import java.util.AbstractList;
import java.util.RandomAccess;

/** The list that {@code range} returns. It computes its elements, so its length costs no memory. */
public final class RangeList extends AbstractList<Object> implements RandomAccess {
    private final long first;
    private final long step;
    private final int size;
    private final Budget budget;

    /**
     * @param size elements, from 0
     * @param budget its deadline is checked whenever the list is read, since reading it can take
     *     long
     */
    public RangeList(long first, long step, int size, Budget budget) {
        this.first = first;
        this.step = step;
        this.size = size;
        this.budget = budget;
    }

    @Override
    public Object get(int index) {
        budget.step();
        return first + java.util.Objects.checkIndex(index, size) * step;
    }

    @Override
    public int size() {
        return size;
    }
}
