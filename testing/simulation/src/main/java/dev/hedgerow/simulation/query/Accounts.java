package dev.hedgerow.simulation.query;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Node;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.NodeType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** The graph of the simulation: accounts, and payments between them. */
final class Accounts {
    static final int COUNT = 6;
    static final long EACH = 100;
    static final String SCHEMA =
            """
            node Account { number: I64 @key  balance: I64 }
            edge Paid: Account -> Account @multi { amount: I64 }
            """;

    private static final SourceLocation LOCATION = new SourceLocation("simulation", 1);

    private Accounts() {}

    static Row account(long number, long balance) {
        return new Row.NodeRow(
                LOCATION,
                RowOperation.UPSERT,
                "Account",
                Optional.empty(),
                Optional.empty(),
                Map.of("number", number, "balance", balance));
    }

    static Row payment(long from, long to, long amount) {
        return new Row.EdgeRow(
                LOCATION,
                RowOperation.INSERT,
                "Paid",
                Optional.empty(),
                List.of(from),
                List.of(to),
                Optional.empty(),
                Map.of("amount", amount));
    }

    static long balance(GraphView view, long number) {
        Node node = view.node(new EntityKey.NodeKey("Account", List.of(number))).orElseThrow();
        return (Long) Objects.requireNonNull(node.properties().get("balance"));
    }

    /** The balances by account, and the number of payments under -1, as the store has them. */
    static Map<Long, Long> stored(GraphView view) {
        var balances = new TreeMap<Long, Long>();
        NodeType account = view.schema().nodes().iterator().next();
        for (long number = 0; number < COUNT; number++) {
            balances.put(number, balance(view, number));
        }
        if (view.count(account) != COUNT) {
            throw new IllegalStateException("there are %d accounts".formatted(view.count(account)));
        }
        EdgeType paid = view.schema().edges().iterator().next();
        balances.put(-1L, view.count(paid));
        return balances;
    }
}
