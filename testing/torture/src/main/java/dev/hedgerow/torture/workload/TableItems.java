package dev.hedgerow.torture.workload;

import dev.hedgerow.kernel.Environment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.ItemResponse;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.KeyType;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;
import software.amazon.awssdk.services.dynamodb.model.TableStatus;
import software.amazon.awssdk.services.dynamodb.model.TransactGetItem;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;

/** Tables with a text as the key, and their items. */
public final class TableItems {
    /** The name of the key. */
    public static final String KEY = "id";

    private static final Duration PAUSE = Duration.ofMillis(50);

    private TableItems() {}

    /** Returns when the table can be used. */
    public static void createTable(DynamoDbClient server, String name, Environment environment) {
        var _ =
                server.createTable(create ->
                        create.tableName(name)
                                .billingMode(BillingMode.PAY_PER_REQUEST)
                                .attributeDefinitions(
                                        AttributeDefinition.builder()
                                                .attributeName(KEY)
                                                .attributeType(ScalarAttributeType.S)
                                                .build())
                                .keySchema(
                                        KeySchemaElement.builder()
                                                .attributeName(KEY)
                                                .keyType(KeyType.HASH)
                                                .build()));
        while (server.describeTable(describe -> describe.tableName(name)).table().tableStatus()
                != TableStatus.ACTIVE) {
            environment.clock().sleep(PAUSE);
        }
    }

    static Map<String, AttributeValue> key(String id) {
        return Map.of(KEY, AttributeValue.fromS(id));
    }

    static AttributeValue keyOf(Map<String, AttributeValue> item) {
        return Objects.requireNonNull(item.get(KEY));
    }

    static AttributeValue number(long value) {
        return AttributeValue.fromN(Long.toString(value));
    }

    static AttributeValue numbers(long... values) {
        return AttributeValue.fromL(LongStream.of(values).mapToObj(TableItems::number).toList());
    }

    static List<Long> numbersOf(AttributeValue list) {
        return list.l().stream().map(each -> Long.valueOf(each.n())).toList();
    }

    static void transact(Endpoint server, List<TransactWriteItem> items) {
        var _ = server.tables().transactWriteItems(write -> write.transactItems(items));
    }

    /** Reads items in one transaction. A missing item is an empty map. */
    static List<Map<String, AttributeValue>> readAll(
            Endpoint server, String table, List<String> ids) {
        List<TransactGetItem> items =
                ids.stream()
                        .map(id ->
                                TransactGetItem.builder()
                                        .get(get -> get.tableName(table).key(key(id)))
                                        .build())
                        .toList();
        return server
                .tables()
                .transactGetItems(get -> get.transactItems(items))
                .responses()
                .stream()
                .map(ItemResponse::item)
                .toList();
    }
}
