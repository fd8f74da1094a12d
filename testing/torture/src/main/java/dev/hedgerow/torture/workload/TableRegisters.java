package dev.hedgerow.torture.workload;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.simulation.RegisterOperation;
import java.util.Map;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Registers that are items of a table, through the DynamoDB API with consistent reads. */
public final class TableRegisters implements Registers {
    public static final String TABLE = "registers";
    private static final String VALUE = "amount";
    private static final int LARGE_BYTES = 300_000;

    private final Environment environment;

    public TableRegisters(Environment environment) {
        this.environment = environment;
    }

    @Override
    public void create(Endpoint server) {
        TableItems.createTable(server.tables(), TABLE, environment);
    }

    @Override
    public Outcome write(Endpoint server, int register, long value, long expected) {
        Map<String, AttributeValue> key = TableItems.key(Integer.toString(register));
        AttributeValue number = TableItems.number(value);
        try {
            if (expected == RegisterOperation.ANY) {
                var _ =
                        server.tables()
                                .putItem(put ->
                                        put.tableName(TABLE)
                                                .item(
                                                        Map.of(
                                                                TableItems.KEY,
                                                                TableItems.keyOf(key),
                                                                VALUE,
                                                                number)));
            } else {
                var _ =
                        server.tables()
                                .updateItem(update ->
                                        update.tableName(TABLE)
                                                .key(key)
                                                .updateExpression("SET amount = :new")
                                                .conditionExpression("amount = :old")
                                                .expressionAttributeValues(
                                                        Map.of(
                                                                ":new",
                                                                number,
                                                                ":old",
                                                                TableItems.number(expected))));
            }
            return Outcome.WRITTEN;
        } catch (SdkException e) {
            return Failures.outcome(e);
        }
    }

    @Override
    public OptionalLong read(Endpoint server, int register, RandomGenerator random) {
        try {
            AttributeValue value =
                    server.tables()
                            .getItem(get ->
                                    get.tableName(TABLE)
                                            .key(TableItems.key(Integer.toString(register)))
                                            .consistentRead(true))
                            .item()
                            .get(VALUE);
            return OptionalLong.of(value == null ? 0 : Long.parseLong(value.n()));
        } catch (SdkException e) {
            return OptionalLong.empty();
        }
    }

    /** Writes an item that no read returns, and that needs much room. */
    public static long writeLarge(Endpoint server) {
        AttributeValue content = AttributeValue.fromS("x".repeat(LARGE_BYTES));
        try {
            var _ =
                    server.tables()
                            .putItem(put ->
                                    put.tableName(TABLE)
                                            .item(
                                                    Map.of(
                                                            TableItems.KEY,
                                                            AttributeValue.fromS("large"),
                                                            VALUE,
                                                            content)));
            return LARGE_BYTES;
        } catch (SdkException _) {
            // a disk is full or a server is down, as intended
            return 0;
        }
    }
}
