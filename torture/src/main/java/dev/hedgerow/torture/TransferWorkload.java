package dev.hedgerow.torture;

import dev.hedgerow.api.QueryResult;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.client.Query;
import dev.hedgerow.client.QueryRows;
import dev.hedgerow.client.Row;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.torture.Registers.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Transfers between accounts of a graph, each as one Cypher query. The total never changes, and
 * every read contains all transfers that were acknowledged before it.
 */
final class TransferWorkload implements Workload {
    static final String GRAPH = "accounts";
    private static final String SCHEMA =
            """
            node Account { id: I64 @key  balance: I64 }
            node Transfer { id: I64 @key  source: I64  target: I64  amount: I64 }
            """;
    private static final int ACCOUNTS = 12;
    private static final long EACH = 1_000;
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

    /** A transfer or a read, with the time as the number of calls and returns. */
    private record Operation(long id, long begin, long end, String what) {}

    private final Queue<Operation> operations = new ConcurrentLinkedQueue<>();
    private final AtomicLong events = new AtomicLong();
    private final AtomicLong started = new AtomicLong();
    private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();
    private final Set<Long> refused = ConcurrentHashMap.newKeySet();
    private final AtomicLong reads = new AtomicLong();

    /** The first read that contradicts the transfers. */
    private final Queue<String> violations = new ConcurrentLinkedQueue<>();

    @Override
    public String name() {
        return "transfers, Cypher";
    }

    private static GraphClient graph(Endpoint node) {
        return node.rest().graph(GRAPH);
    }

    @Override
    public void prepare(Endpoint node) {
        var _ = node.rest().graphs().create(GRAPH, SCHEMA);
        var rows = new ArrayList<Row>();
        for (int account = 0; account < ACCOUNTS; account++) {
            rows.add(Row.upsert("Account", Map.of("id", account, "balance", EACH)));
        }
        graph(node).mutate("main", rows, Optional.empty());
    }

    @Override
    public void write(Endpoint node, RandomGenerator random) {
        long id = started.incrementAndGet();
        long source = random.nextInt(ACCOUNTS);
        long target = (source + random.nextInt(1, ACCOUNTS)) % ACCOUNTS;
        var values =
                Map.<String, @Nullable Object>of(
                        "id", id, "source", source, "target", target, "amount", id % 100);
        long begin = events.incrementAndGet();
        String outcome = "written";
        try {
            var _ = graph(node).query(TRANSFER.with(values));
            acknowledged.add(id);
        } catch (ClientException e) {
            outcome = e.code();
            if (Failures.outcome(e) == Outcome.REFUSED) {
                refused.add(id);
            }
        }
        operations.add(new Operation(id, begin, events.incrementAndGet(), outcome));
    }

    @Override
    public boolean read(Endpoint node, RandomGenerator random) {
        long begin = events.incrementAndGet();
        long least = acknowledged.size();
        List<@Nullable Object> row;
        try {
            row = graph(node).query(STATE).rows().getFirst();
        } catch (ClientException e) {
            return false;
        }
        long most = started.get();
        long total = number(row.get(0));
        long transfers = number(row.get(1));
        if (total != ACCOUNTS * EACH || transfers < least || transfers > most) {
            violations.add(
                    "a read between %d and %d saw a total of %,d and %,d transfers; %,d were acknowledged before it, and %,d began before its end"
                            .formatted(begin, events.get(), total, transfers, least, most));
        }
        reads.incrementAndGet();
        return true;
    }

    private static long number(@Nullable Object value) {
        return ((Number) Objects.requireNonNull(value)).longValue();
    }

    @Override
    public boolean readAll(Endpoint node) {
        try {
            QueryResult accounts = graph(node).query(BALANCES);
            var balances = new HashMap<Long, Long>();
            accounts.rows().forEach(row -> balances.put(number(row.get(0)), number(row.get(1))));
            var expected = new HashMap<Long, Long>();
            for (long account = 0; account < ACCOUNTS; account++) {
                expected.put(account, EACH);
            }
            var found = new HashSet<Long>();
            // a write with an unknown outcome can still take effect between the two queries
            try (QueryRows rows = graph(node).rows(TRANSFERS.at(accounts.commit()))) {
                for (var row = rows.row(); row.isPresent(); row = rows.row()) {
                    List<@Nullable Object> cells = row.orElseThrow();
                    found.add(number(cells.get(0)));
                    expected.merge(number(cells.get(1)), -number(cells.get(3)), Long::sum);
                    expected.merge(number(cells.get(2)), number(cells.get(3)), Long::sum);
                }
            }
            if (!balances.equals(expected)) {
                violations.add(
                        "the transfers give %s, and the accounts have %s"
                                .formatted(expected, balances));
            }
            for (long id : acknowledged) {
                if (!found.contains(id)) {
                    violations.add("the acknowledged transfer %d is lost".formatted(id));
                }
            }
            for (long id : refused) {
                if (found.contains(id)) {
                    violations.add("the refused transfer %d was written".formatted(id));
                }
            }
            return true;
        } catch (ClientException e) {
            return false;
        }
    }

    @Override
    public Size check() {
        InvariantViolation.unless(
                violations.isEmpty(),
                "%d reads contradict the transfers; the first: %s",
                violations.size(),
                violations.peek());
        return new Size(
                name(),
                acknowledged.size(),
                started.get() - acknowledged.size() - refused.size(),
                reads.get());
    }

    @Override
    public Iterable<?> operations() {
        return operations;
    }
}
