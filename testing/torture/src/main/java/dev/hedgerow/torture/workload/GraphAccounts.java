package dev.hedgerow.torture.workload;

import dev.hedgerow.api.Query;
import dev.hedgerow.api.QueryResult;
import dev.hedgerow.api.Row;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.client.QueryRows;
import dev.hedgerow.torture.workload.Registers.Outcome;
import dev.hedgerow.torture.workload.TransferWorkload.Ledger;
import dev.hedgerow.torture.workload.TransferWorkload.Totals;
import dev.hedgerow.torture.workload.TransferWorkload.Transfer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Accounts that are nodes of a graph. A transfer is one Cypher query. */
public final class GraphAccounts implements TransferWorkload.Accounts {
    public static final String GRAPH = "accounts";
    private static final String SCHEMA =
            """
            node Account { id: I64 @key  balance: I64 }
            node Transfer { id: I64 @key  source: I64  target: I64  amount: I64 }
            """;
    private static final Query TRANSFER =
            Query.of(
                    """
                    MATCH (a:Account {id: $source}), (b:Account {id: $target})
                    SET a.balance = a.balance - $amount, b.balance = b.balance + $amount
                    CREATE (:Transfer {id: $id, source: $source, target: $target, amount: $amount})
                    """);
    private static final Query STATE =
            Query.of(
                    """
                    MATCH (a:Account) WITH sum(a.balance) AS total
                    OPTIONAL MATCH (t:Transfer) RETURN total, count(t)
                    """);
    private static final Query BALANCES = Query.of("MATCH (a:Account) RETURN a.id, a.balance");
    private static final Query TRANSFERS =
            Query.of("MATCH (t:Transfer) RETURN t.id, t.source, t.target, t.amount");

    private static GraphClient graph(Endpoint server) {
        return server.rest().graph(GRAPH);
    }

    @Override
    public void create(Endpoint server, int count, long balance) {
        var _ = server.rest().graphs().create(GRAPH, SCHEMA);
        var rows = new ArrayList<Row>();
        for (int account = 0; account < count; account++) {
            rows.add(Row.upsert("Account", Map.of("id", account, "balance", balance)));
        }
        graph(server).mutate("main", rows, Optional.empty());
    }

    @Override
    public Outcome transfer(Endpoint server, Transfer transfer) {
        var values =
                Map.<String, @Nullable Object>of(
                        "id",
                        transfer.id(),
                        "source",
                        transfer.source(),
                        "target",
                        transfer.target(),
                        "amount",
                        transfer.amount());
        try {
            var _ = graph(server).query(TRANSFER.toBuilder().parameters(values).build());
            return Outcome.WRITTEN;
        } catch (ClientException e) {
            return Failures.outcome(e);
        }
    }

    @Override
    public Optional<Totals> totals(Endpoint server) {
        try {
            List<@Nullable Object> row = graph(server).query(STATE).rows().getFirst();
            return Optional.of(new Totals(number(row.get(0)), number(row.get(1))));
        } catch (ClientException _) {
            return Optional.empty();
        }
    }

    private static long number(@Nullable Object value) {
        return ((Number) Objects.requireNonNull(value)).longValue();
    }

    @Override
    public Optional<Ledger> ledger(Endpoint server) {
        try {
            QueryResult accounts = graph(server).query(BALANCES);
            var balances = new HashMap<Long, Long>();
            accounts.rows().forEach(row -> balances.put(number(row.get(0)), number(row.get(1))));
            var transfers = new ArrayList<Transfer>();
            // a write with an unknown outcome can still take effect between the two queries
            try (QueryRows rows =
                    graph(server).rows(TRANSFERS.toBuilder().at(accounts.commit()).build())) {
                for (var row = rows.row(); row.isPresent(); row = rows.row()) {
                    List<@Nullable Object> cells = row.orElseThrow();
                    transfers.add(
                            new Transfer(
                                    number(cells.get(0)),
                                    number(cells.get(1)),
                                    number(cells.get(2)),
                                    number(cells.get(3))));
                }
            }
            return Optional.of(new Ledger(balances, transfers));
        } catch (ClientException _) {
            return Optional.empty();
        }
    }
}
