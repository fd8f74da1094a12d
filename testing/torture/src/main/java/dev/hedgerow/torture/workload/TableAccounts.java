package dev.hedgerow.torture.workload;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.torture.workload.Registers.Outcome;
import dev.hedgerow.torture.workload.TransferWorkload.Ledger;
import dev.hedgerow.torture.workload.TransferWorkload.Totals;
import dev.hedgerow.torture.workload.TransferWorkload.Transfer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;

/** Accounts that are items of a table. A transfer is one transaction of the DynamoDB API. */
public final class TableAccounts implements TransferWorkload.Accounts {
    public static final String TABLE = "accounts";

    private final Environment environment;
    private volatile List<String> accounts = List.of();

    public TableAccounts(Environment environment) {
        this.environment = environment;
    }

    private static String account(long number) {
        return "account " + number;
    }

    @Override
    public void create(Endpoint server, int count, long balance) {
        TableItems.createTable(server.tables(), TABLE, environment);
        accounts = IntStream.range(0, count).mapToObj(TableAccounts::account).toList();
        TableItems.transact(
                server,
                IntStream.range(0, count).mapToObj(number -> add(number, balance, 0)).toList());
    }

    private static TransactWriteItem add(long account, long amount, long sent) {
        var values = Map.of(":amount", TableItems.number(amount), ":sent", TableItems.number(sent));
        return TransactWriteItem.builder()
                .update(update ->
                        update.tableName(TABLE)
                                .key(TableItems.key(account(account)))
                                .updateExpression("ADD balance :amount, sent :sent")
                                .expressionAttributeValues(values))
                .build();
    }

    @Override
    public Outcome transfer(Endpoint server, Transfer transfer) {
        var item = new HashMap<>(TableItems.key("transfer " + transfer.id()));
        item.put(
                "transfer",
                TableItems.numbers(
                        transfer.id(), transfer.source(), transfer.target(), transfer.amount()));
        try {
            TableItems.transact(
                    server,
                    List.of(
                            add(transfer.source(), -transfer.amount(), 1),
                            add(transfer.target(), transfer.amount(), 0),
                            TransactWriteItem.builder()
                                    .put(put -> put.tableName(TABLE).item(item))
                                    .build()));
            return Outcome.WRITTEN;
        } catch (SdkException e) {
            return Failures.outcome(e);
        }
    }

    @Override
    public Optional<Totals> totals(Endpoint server) {
        try {
            var items = TableItems.readAll(server, TABLE, accounts);
            return Optional.of(
                    new Totals(
                            items.stream().mapToLong(item -> number(item, "balance")).sum(),
                            items.stream().mapToLong(item -> number(item, "sent")).sum()));
        } catch (SdkException _) {
            return Optional.empty();
        }
    }

    private static long number(Map<String, AttributeValue> item, String name) {
        return Long.parseLong(Objects.requireNonNull(item.get(name)).n());
    }

    @Override
    public Optional<Ledger> ledger(Endpoint server) {
        try {
            var items = TableItems.readAll(server, TABLE, accounts);
            List<Transfer> transfers =
                    server
                            .tables()
                            .scanPaginator(scan -> scan.tableName(TABLE).consistentRead(true))
                            .items()
                            .stream()
                            .flatMap(item -> Optional.ofNullable(item.get("transfer")).stream())
                            .map(TableItems::numbersOf)
                            .map(parts ->
                                    new Transfer(
                                            parts.get(0), parts.get(1), parts.get(2), parts.get(3)))
                            .toList();
            if (!items.equals(TableItems.readAll(server, TABLE, accounts))) {
                // a write with an unknown outcome took effect during the scan
                return Optional.empty();
            }
            var balances = new HashMap<Long, Long>();
            for (int account = 0; account < items.size(); account++) {
                balances.put((long) account, number(items.get(account), "balance"));
            }
            return Optional.of(new Ledger(balances, transfers));
        } catch (SdkException _) {
            return Optional.empty();
        }
    }
}
