package dev.hedgerow.cypher.value;

import dev.hedgerow.cypher.ValueSizes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A list that a query has made. */
public final class ListValue extends ArrayList<@Nullable Object> implements Container {
    private static final long serialVersionUID = 1;
    private static final int PAGE = 1 << 16;

    private long bytes;
    private long admitted;
    private int depth = 1;

    public ListValue() {}

    /** A list with the elements of another one. */
    public static ListValue of(Collection<?> elements, Budget budget) {
        var list = new ListValue();
        for (Object each : elements) {
            list.append(each, budget);
        }
        return list;
    }

    /**
     * The elements between two indexes. A view of a container would hide its size and depth from
     * the limits, so that is copied.
     */
    public static List<?> slice(List<?> list, int from, int to, Budget budget) {
        List<?> view = list.subList(from, to);
        return list instanceof Container ? of(view, budget) : view;
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public int depth() {
        return depth;
    }

    /**
     * Adds an element.
     *
     * @throws dev.hedgerow.kernel.HedgerowException LIMIT_EXCEEDED when the list is too large
     */
    public void append(@Nullable Object value, Budget budget) {
        keep(value, budget);
        if (bytes > admitted + PAGE) {
            budget.admit(bytes);
            admitted = bytes;
        }
    }

    /** Adds an element whose memory the caller has reserved. */
    public void keep(@Nullable Object value, Budget budget) {
        budget.step();
        Object element = Container.element(value, budget);
        add(element);
        bytes += ValueSizes.of(element);
        if (element instanceof Container) {
            depth = Math.max(depth, Container.depthAround(element));
        }
    }
}
