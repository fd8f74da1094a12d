package dev.hedgerow.columns.read;

import dev.hedgerow.columns.table.Column;
import dev.hedgerow.columns.table.EntityTable;
import dev.hedgerow.columns.table.Rows;
import dev.hedgerow.cypher.EntitySet;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.kernel.ResourceAccount;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The rows of some tables. */
abstract sealed class SelectedEntities implements EntitySet
        permits SelectedNodes, SelectedRelationships {
    /** Whether the type at each place of the tables belongs to the set. */
    final boolean[] selected;

    /** The selected tables. */
    final List<TableAccess> members = new ArrayList<>();

    SelectedEntities(List<? extends EntityTable> tables, boolean[] selected) {
        this.selected = selected;
        for (int i = 0; i < selected.length; i++) {
            if (selected[i]) {
                members.add(new TableAccess(tables.get(i), TablesGraph.base(i)));
            }
        }
    }

    @Override
    public final boolean contains(long entity) {
        return selected[TablesGraph.typeOrdinal(entity)];
    }

    @Override
    public final long size() {
        long size = 0;
        for (TableAccess member : members) {
            size += member.table().rows().count();
        }
        return size;
    }

    @Override
    public final Cursor scan() {
        return concatenated(TableAccess::scan);
    }

    @Override
    public final Cursor seek(Map<String, ValueRange> ranges, ResourceAccount account) {
        return concatenated(member -> member.seek(ranges, account));
    }

    private Cursor concatenated(Function<TableAccess, Cursor> open) {
        if (members.size() == 1) {
            return open.apply(members.getFirst());
        }
        Iterator<TableAccess> left = members.iterator();
        return new Cursor() {
            private Cursor current = EMPTY;

            @Override
            public int next(long[] entities) {
                int count = current.next(entities);
                while (count == 0 && left.hasNext()) {
                    current = open.apply(left.next());
                    count = current.next(entities);
                }
                return count;
            }
        };
    }

    @Override
    public final boolean isIndexed(String property) {
        return members.stream()
                .allMatch(
                        each -> each.table().column(property) == null || each.isIndexed(property));
    }

    @Override
    public final boolean isOrdered(String property) {
        return members.stream().allMatch(each -> each.isIndexed(property));
    }

    @Override
    public final @Nullable Cursor ordered(
            String property, ValueRange range, boolean descending, ResourceAccount account) {
        var cursors = new ArrayList<Cursor>();
        for (TableAccess member : members) {
            Cursor cursor = member.ordered(property, range, descending, account);
            if (cursor == null) {
                return null;
            }
            cursors.add(cursor);
        }
        return cursors.size() == 1 ? cursors.getFirst() : merged(cursors, property, descending);
    }

    /** Merges the sorted rows of the members. */
    private Cursor merged(List<Cursor> cursors, String property, boolean descending) {
        record Head(int member, long entity, @Nullable Object value) {}
        Comparator<Head> order = (left, right) -> ValueRange.order(left.value(), right.value());
        var heads =
                new PriorityQueue<>(
                        (descending ? order.reversed() : order).thenComparingInt(Head::member));
        var one = new long[1];
        IntConsumer advance =
                member -> {
                    if (cursors.get(member).next(one) > 0) {
                        Column column =
                                Objects.requireNonNull(
                                        members.get(member).table().column(property));
                        heads.add(new Head(member, one[0], column.get(TablesGraph.row(one[0]))));
                    }
                };
        IntStream.range(0, cursors.size()).forEach(advance);
        return entities -> {
            int count = 0;
            while (count < entities.length && !heads.isEmpty()) {
                Head first = heads.remove();
                entities[count++] = first.entity();
                advance.accept(first.member());
            }
            return count;
        };
    }

    /** A stratified sample: one row from each of equally long runs, at an irregular offset. */
    @Override
    public final long[] sample(int count) {
        long stride = Math.max(1, Math.ceilDiv(size(), count));
        var sample = new long[count + members.size()];
        int found = 0;
        for (TableAccess member : members) {
            Rows rows = member.table().rows();
            for (long first = 0; first < rows.size() && found < sample.length; first += stride) {
                long row = first + (((first + 1) * 0x9E3779B97F4A7C15L) >>> 33) % stride;
                if (row < rows.size() && rows.exists((int) row)) {
                    sample[found++] = member.base() | row;
                }
            }
        }
        return Arrays.copyOf(sample, Math.min(count, found));
    }
}
