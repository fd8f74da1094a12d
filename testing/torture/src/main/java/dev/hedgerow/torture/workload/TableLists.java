package dev.hedgerow.torture.workload;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.torture.workload.Registers.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;

/** Lists in items, with transactions of the DynamoDB API. */
public record TableLists(Environment environment) implements ListWorkload.Lists {
    public static final String TABLE = "lists";

    @Override
    public void create(Endpoint server) {
        TableItems.createTable(server.tables(), TABLE, environment);
    }

    @Override
    public Outcome append(Endpoint server, List<String> ids, long value) {
        var items = new ArrayList<TransactWriteItem>();
        for (String id : ids) {
            items.add(
                    TransactWriteItem.builder()
                            .update(update ->
                                    update.tableName(TABLE)
                                            .key(TableItems.key(id))
                                            .updateExpression(
                                                    "SET entries = list_append(if_not_exists(entries, :none), :new)")
                                            .expressionAttributeValues(
                                                    Map.of(
                                                            ":none",
                                                            AttributeValue.fromL(List.of()),
                                                            ":new",
                                                            AttributeValue.fromL(
                                                                    List.of(
                                                                            TableItems.number(
                                                                                    value))))))
                            .build());
        }
        try {
            TableItems.transact(server, items);
            return Outcome.WRITTEN;
        } catch (SdkException e) {
            return Failures.outcome(e);
        }
    }

    @Override
    public Optional<List<List<Long>>> read(Endpoint server, List<String> ids) {
        try {
            return Optional.of(
                    TableItems.readAll(server, TABLE, ids).stream()
                            .map(TableLists::entries)
                            .toList());
        } catch (SdkException _) {
            return Optional.empty();
        }
    }

    private static List<Long> entries(Map<String, AttributeValue> item) {
        AttributeValue content = item.get("entries");
        return content == null ? List.of() : TableItems.numbersOf(content);
    }
}
