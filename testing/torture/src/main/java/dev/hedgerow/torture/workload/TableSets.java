package dev.hedgerow.torture.workload;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.torture.workload.Registers.Outcome;
import dev.hedgerow.torture.workload.SetWorkload.Member;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;

/**
 * Sets that consist of two items of a table. A transaction appends to one item, on the condition
 * that both have the size that the client has read. It only checks the other item, so two
 * transactions on different items are a write skew unless that check is serializable.
 */
public final class TableSets implements SetWorkload.Sets {
    public static final String TABLE = "sets";

    private static final String UNCHANGED =
            "attribute_not_exists(members) OR size(members) = :size";

    private final Environment environment;

    public TableSets(Environment environment) {
        this.environment = environment;
    }

    @Override
    public void create(Endpoint server) {
        TableItems.createTable(server.tables(), TABLE, environment);
    }

    @Override
    public Outcome add(Endpoint server, long set, long value) {
        String own = set + "/" + value % 2;
        String other = set + "/" + (value + 1) % 2;
        List<List<Member>> halves;
        try {
            halves = read(server, List.of(own, other));
        } catch (SdkException _) {
            return Outcome.REFUSED;
        }
        int ownSize = halves.getFirst().size();
        int otherSize = halves.getLast().size();
        AttributeValue member = TableItems.numbers(value, ownSize + otherSize);
        try {
            TableItems.transact(
                    server, List.of(append(own, ownSize, member), check(other, otherSize)));
            return Outcome.WRITTEN;
        } catch (SdkException e) {
            return Failures.outcome(e);
        }
    }

    private static TransactWriteItem append(String id, int size, AttributeValue member) {
        var values =
                Map.of(
                        ":size",
                        TableItems.number(size),
                        ":none",
                        AttributeValue.fromL(List.of()),
                        ":new",
                        AttributeValue.fromL(List.of(member)));
        return TransactWriteItem.builder()
                .update(update ->
                        update.tableName(TABLE)
                                .key(TableItems.key(id))
                                .updateExpression(
                                        "SET members = list_append(if_not_exists(members, :none), :new)")
                                .conditionExpression(UNCHANGED)
                                .expressionAttributeValues(values))
                .build();
    }

    private static TransactWriteItem check(String id, int size) {
        var values = Map.of(":size", TableItems.number(size));
        return TransactWriteItem.builder()
                .conditionCheck(check ->
                        check.tableName(TABLE)
                                .key(TableItems.key(id))
                                .conditionExpression(UNCHANGED)
                                .expressionAttributeValues(values))
                .build();
    }

    @Override
    public Optional<List<Member>> read(Endpoint server, long set) {
        try {
            return Optional.of(
                    read(server, List.of(set + "/0", set + "/1")).stream()
                            .flatMap(List::stream)
                            .toList());
        } catch (SdkException _) {
            return Optional.empty();
        }
    }

    private static List<List<Member>> read(Endpoint server, List<String> ids) {
        return TableItems.readAll(server, TABLE, ids).stream().map(TableSets::members).toList();
    }

    private static List<Member> members(Map<String, AttributeValue> item) {
        return item.getOrDefault("members", AttributeValue.fromL(List.of())).l().stream()
                .map(TableItems::numbersOf)
                .map(pair -> new Member(pair.getFirst(), pair.getLast()))
                .toList();
    }
}
