package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.EntitySet;
import dev.hedgerow.cypher.EntitySet.Cursor;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.cypher.ast.DynamicLabels;
import dev.hedgerow.cypher.ast.ExpressionText;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.RowOperator;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.value.Reservation;
import dev.hedgerow.cypher.value.ValueIds;
import dev.hedgerow.kernel.ResourceAccount;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads nodes or relationships, once for each row: all of them, or those within bounds. A later
 * filter checks the predicates, so a seek can return too many.
 *
 * @param labels the labels of nodes, or the types of relationships
 * @param alternatives all bounds of at least one list hold; of several {@code IN}, the shortest is
 *     sought
 * @param order null, or the index whose order is needed; then there is one list, about its property
 * @param isIndexed whether the planner found an index for the bounds; only for the description
 */
public record EntityScan(
        Slot entity,
        @Nullable LabelExpression labels,
        List<List<CompiledBound>> alternatives,
        @Nullable Order order,
        boolean isIndexed)
        implements Step {
    /**
     * Stands for the entity itself where a bound names a property. The value is a node, a
     * relationship or an element id.
     */
    public static final String IDENTITY = "<identity>";

    /** Stands for {@code id()} of the entity. */
    public static final String NUMBER = "<id>";

    private static final String ALL_LABELS = "<" + DynamicLabels.HAS_ALL + ">";
    private static final String ANY_LABEL = "<" + DynamicLabels.HAS_ANY + ">";

    /** Whether a bound's property is the test of {@link DynamicLabels}, in angle brackets. */
    public static boolean isLabels(String property) {
        return property.equals(ALL_LABELS) || property.equals(ANY_LABEL);
    }

    /** Whether a bound's property is one of those that find a single entity. */
    public static boolean isIdentity(String property) {
        return property.equals(IDENTITY) || property.equals(NUMBER);
    }

    /**
     * A bound on a property, with a value that the input row gives.
     *
     * @param unless the bound does not hold for a row for which this is true
     */
    public record CompiledBound(
            String property,
            RangeKind kind,
            CompiledExpression value,
            @Nullable CompiledExpression unless) {
        @Override
        public String toString() {
            return "%s %s %s%s"
                    .formatted(
                            property,
                            kind,
                            value.text(),
                            unless == null ? "" : " unless " + unless.text());
        }
    }

    /** The order of the values of a property. */
    public record Order(String property, boolean descending) {}

    public static EntityScan all(Slot entity, @Nullable LabelExpression labels) {
        return new EntityScan(entity, labels, List.of(List.of()), null, false);
    }

    @Override
    public BitSet reads() {
        return SlotBits.reads(
                alternatives.stream()
                        .flatMap(List::stream)
                        .flatMap(each ->
                                Stream.concat(
                                        Stream.of(each.value()), Stream.ofNullable(each.unless())))
                        .toList());
    }

    @Override
    public BitSet writes() {
        return SlotBits.of(entity);
    }

    @Override
    public String description() {
        String bounds =
                alternatives.stream()
                        .map(list ->
                                list.stream()
                                        .map(CompiledBound::toString)
                                        .collect(Collectors.joining(" AND ")))
                        .collect(Collectors.joining(" OR "));
        return (entity.kind() == Slot.Kind.NODE ? "Node" : "Relationship")
                + (isIndexed ? "Seek " : "Scan ")
                + ExpressionText.of(labels)
                + (bounds.isEmpty() ? "" : "(" + bounds + ")")
                + (order == null
                        ? ""
                        : " by " + order.property() + (order.descending() ? " DESC" : ""));
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new Scan(input, carried, execution);
    }

    private final class Scan extends RowOperator {
        private static final int LABELLED_MAX = 64;

        private final Map<List<@Nullable List<?>>, EntitySet> labelled = new HashMap<>();
        private final SlotSet carried;
        private final EntitySet entities;
        private final ResourceAccount account;
        private final Reservation memory;
        private Batch out;
        private long[] page = {};
        private int read;
        private int used;
        private Iterator<Map<String, ValueRange>> seeks = Collections.emptyIterator();
        private Cursor cursor = Cursor.EMPTY;

        /** What earlier seeks of this row have found; null if there is only one. */
        private @Nullable ValueIds found;

        Scan(Operator input, SlotSet carried, Execution execution) {
            super(input, execution);
            this.carried = carried;
            this.out = execution.batch();
            this.account = execution.budget().forStorage();
            this.memory = new Reservation(execution.budget());
            this.entities = entities(Labels.predicate(labels));
        }

        private EntitySet entities(Predicate<Set<String>> condition) {
            return entity.kind() == Slot.Kind.NODE
                    ? execution.graph().nodes(condition)
                    : execution.graph().relationships(condition);
        }

        /**
         * Seeks among the entities with some dynamic labels, which can have an index of their own.
         */
        private Cursor seekLabelled(Map<String, ValueRange> ranges) {
            var rest = new LinkedHashMap<>(ranges);
            List<?> all = names(rest.remove(ALL_LABELS));
            List<?> any = names(rest.remove(ANY_LABEL));
            if (labelled.size() == LABELLED_MAX) {
                labelled.clear();
            }
            EntitySet selected =
                    labelled.computeIfAbsent(
                            Arrays.asList(all, any),
                            _ ->
                                    entities(
                                            Labels.predicate(labels)
                                                    .and(names ->
                                                            (all == null || names.containsAll(all))
                                                                    && (any == null
                                                                            || !Collections
                                                                                    .disjoint(
                                                                                            names,
                                                                                            any)))));
            return rest.isEmpty() ? selected.scan() : selected.seek(rest, account);
        }

        @Override
        public void open() {
            super.open();
            seeks = Collections.emptyIterator();
            cursor = Cursor.EMPTY;
            read = 0;
            used = 0;
        }

        @Override
        public @Nullable Batch next() {
            out = execution.next(out);
            long[] column = out.entities(entity.index());
            int size = 0;
            while (out.hasRoom(size) && (used < read || advance())) {
                int count = Math.min(read - used, out.capacity() - size);
                System.arraycopy(page, used, column, size, count);
                carried.repeat(Objects.requireNonNull(in), row, out, size, size + count);
                used += count;
                size += count;
            }
            out.setSize(size);
            return size == 0 ? null : out;
        }

        /** Reads the next page that is not empty. */
        private boolean advance() {
            if (page.length < out.capacity()) {
                page = new long[out.capacity()];
            }
            used = 0;
            read = 0;
            while (read == 0) {
                int count = cursor.next(page);
                execution.budget().batch(count);
                if (count > 0) {
                    read = found == null ? count : keepNew(found, count);
                } else if (seeks.hasNext()) {
                    cursor = seek(seeks.next());
                } else {
                    Batch batch = nextRow();
                    if (batch == null) {
                        cursor = Cursor.EMPTY;
                        return false;
                    }
                    begin(batch);
                }
            }
            return true;
        }

        private int keepNew(ValueIds seen, int count) {
            int kept = 0;
            for (int i = 0; i < count; i++) {
                int known = seen.size();
                if (seen.add(page[i]) == known) {
                    page[kept++] = page[i];
                }
            }
            return kept;
        }

        private static @Nullable List<?> names(@Nullable ValueRange range) {
            return range == null ? null : (List<?>) range.point();
        }

        private Cursor seek(Map<String, ValueRange> ranges) {
            ValueRange number = ranges.get(NUMBER);
            if (number != null) {
                return number.point() instanceof Number id
                        ? entities.numbered(id.longValue())
                        : Cursor.EMPTY;
            }
            ValueRange identity = ranges.get(IDENTITY);
            if (identity != null) {
                return switch (identity.point()) {
                    case String id -> entities.identified(id);
                    case NodeValue node -> entities.identified(node.id());
                    case RelationshipValue relationship -> entities.identified(relationship.id());
                    case null, default -> Cursor.EMPTY;
                };
            }
            if (order != null) {
                ValueRange range = ranges.getOrDefault(order.property(), ValueRange.ALL);
                Cursor ordered =
                        entities.ordered(order.property(), range, order.descending(), account);
                if (ordered != null) {
                    return ordered;
                }
                execution.loseIndexOrder();
            }
            if (ranges.containsKey(ALL_LABELS) || ranges.containsKey(ANY_LABEL)) {
                return seekLabelled(ranges);
            }
            return ranges.isEmpty() ? entities.scan() : entities.seek(ranges, account);
        }

        private void begin(Batch batch) {
            var ranges = SeekRanges.of(alternatives, execution, batch, row, entities.size());
            memory.clear();
            found = ranges.isSingle() ? null : new ValueIds(memory);
            seeks = ranges;
            cursor = Cursor.EMPTY;
        }
    }
}
