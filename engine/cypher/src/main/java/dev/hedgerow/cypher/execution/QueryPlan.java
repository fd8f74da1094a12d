package dev.hedgerow.cypher.execution;

import java.util.BitSet;
import java.util.List;

/**
 * The plan of a query or subquery.
 *
 * @param parts the parts of a union write the same slots
 * @param distinct whether equal rows are returned once
 * @param columns the slots of the result, in their order
 */
public record QueryPlan(List<Pipeline> parts, boolean distinct, List<Column> columns) {
    public QueryPlan {
        parts = List.copyOf(parts);
        columns = List.copyOf(columns);
    }

    /** A column of the result. */
    public record Column(String name, Slot slot) {}

    /** The slots of the argument row that the query reads. */
    public BitSet reads() {
        var reads = new BitSet();
        parts.forEach(each -> reads.or(each.reads()));
        return reads;
    }

    public boolean isUpdate() {
        return parts.stream().anyMatch(Pipeline::isUpdate);
    }

    /** See {@link Step#assigns}. */
    public boolean assigns() {
        return parts.stream().flatMap(each -> each.steps().stream()).anyMatch(Step::assigns);
    }

    /** Creates the operators of all parts. */
    public Operator operator(ArgumentRow argument, Execution execution) {
        if (parts.size() == 1 && !distinct) {
            return parts.getFirst().operator(argument, execution);
        }
        List<Operator> operators =
                parts.stream().map(each -> each.operator(argument, execution)).toList();
        var union = new Union(operators);
        if (!distinct) {
            return union;
        }
        List<Slot> slots = columns.stream().map(Column::slot).toList();
        return new DistinctRows(union, slots, new SlotSet(slots), execution);
    }
}
