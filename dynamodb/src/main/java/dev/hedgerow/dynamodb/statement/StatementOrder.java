package dev.hedgerow.dynamodb.statement;

import dev.hedgerow.dynamodb.error.StatementMessage;
import dev.hedgerow.dynamodb.partiql.Statement;
import dev.hedgerow.dynamodb.partiql.Statement.Order;
import dev.hedgerow.dynamodb.schema.KeyAttribute;
import dev.hedgerow.dynamodb.schema.KeySchema;
import dev.hedgerow.dynamodb.statement.StatementRanges.Partition;
import dev.hedgerow.dynamodb.statement.StatementRanges.Partitions;
import dev.hedgerow.dynamodb.value.ScalarOrder;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader.Direction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The ranges of a SELECT in the order of its ORDER BY clause, which can only name the key. */
record StatementOrder(List<KeyRange> ranges, Direction direction) {
    static StatementOrder of(Statement.Select select, KeySchema keys, Optional<Partitions> found) {
        if (select.order().isEmpty()) {
            return new StatementOrder(
                    found.map(Partitions::all).orElse(List.of()), Direction.ASCENDING);
        }
        check(select, keys);
        var partitions =
                new ArrayList<>(
                        found.map(Partitions::partitions)
                                .orElseThrow(StatementMessage.ORDER::refusal));
        Optional<Order> hash = term(select, keys.hash());
        if (partitions.size() > 1 && hash.isEmpty()) {
            throw StatementMessage.ORDER_SEVERAL.refusal();
        }
        Comparator<Partition> byKey =
                (a, b) -> ScalarOrder.compare(a.hash().getFirst(), b.hash().getFirst());
        boolean last = hash.map(Order::descending).orElse(false);
        partitions.sort(last ? byKey.reversed() : byKey);
        // without the sort key, DynamoDB reads each partition backwards
        boolean descending = term(select, keys.range()).map(Order::descending).orElse(true);
        var ranges = new ArrayList<KeyRange>();
        for (Partition partition : partitions) {
            ranges.addAll(descending ? partition.ranges().reversed() : partition.ranges());
        }
        return new StatementOrder(ranges, descending ? Direction.DESCENDING : Direction.ASCENDING);
    }

    private static void check(Statement.Select select, KeySchema keys) {
        if (select.where().isEmpty()) {
            throw StatementMessage.ORDER_ALONE.refusal();
        }
        for (Order order : select.order()) {
            boolean known =
                    !order.path().isNested()
                            && keys.all().stream()
                                    .anyMatch(part -> part.name().equals(order.path().head()));
            if (!known) {
                throw StatementMessage.ORDER_KEY.refusal(order.path().head());
            }
        }
    }

    private static Optional<Order> term(Statement.Select select, List<KeyAttribute> parts) {
        return select.order().stream()
                .filter(order ->
                        parts.stream().anyMatch(part -> part.name().equals(order.path().head())))
                .findFirst();
    }
}
