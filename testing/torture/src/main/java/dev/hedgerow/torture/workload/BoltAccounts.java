package dev.hedgerow.torture.workload;

import dev.hedgerow.torture.workload.Registers.Outcome;
import dev.hedgerow.torture.workload.TransferWorkload.Ledger;
import dev.hedgerow.torture.workload.TransferWorkload.Totals;
import dev.hedgerow.torture.workload.TransferWorkload.Transfer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.neo4j.driver.AccessMode;
import org.neo4j.driver.Driver;
import org.neo4j.driver.Record;
import org.neo4j.driver.Session;
import org.neo4j.driver.SessionConfig;
import org.neo4j.driver.Transaction;
import org.neo4j.driver.TransactionConfig;
import org.neo4j.driver.exceptions.Neo4jException;
import org.neo4j.driver.exceptions.TransientException;

/**
 * Accounts in an open graph. A transfer is a transaction at read committed that locks an account,
 * reads its balance, and writes the new one in a further statement. Half of the transfers are
 * routed by the driver. The others go to any server, which forwards them.
 */
public final class BoltAccounts implements TransferWorkload.Accounts {
    public static final String GRAPH = "ledger";
    private static final SessionConfig WRITE = SessionConfig.forDatabase(GRAPH);
    private static final SessionConfig READ =
            SessionConfig.builder()
                    .withDatabase(GRAPH)
                    .withDefaultAccessMode(AccessMode.READ)
                    .build();
    private static final TransactionConfig SHORT =
            TransactionConfig.builder().withTimeout(Duration.ofSeconds(10)).build();
    private static final TransactionConfig SNAPSHOT =
            TransactionConfig.builder()
                    .withTimeout(Duration.ofSeconds(10))
                    .withMetadata(Map.of("isolation", "serializable"))
                    .build();

    @Override
    public void create(Endpoint server, int count, long balance) {
        var _ = server.rest().graphs().create(GRAPH, "open");
        try (Session session = server.bolt().session(WRITE)) {
            var _ =
                    session.run(
                                    "UNWIND range(0, $count - 1) AS id CREATE (:Account {id: id, balance: $balance})",
                                    Map.of("count", count, "balance", balance))
                            .consume();
        }
    }

    @Override
    public Outcome transfer(Endpoint server, Transfer transfer) {
        boolean hasAskedToCommit = false;
        Driver driver = transfer.id() % 2 == 0 ? server.routed() : server.bolt();
        try (Session session = driver.session(WRITE);
                Transaction transaction = session.beginTransaction(SHORT)) {
            add(transaction, transfer.source(), -transfer.amount());
            add(transaction, transfer.target(), transfer.amount());
            var _ =
                    transaction
                            .run(
                                    "CREATE (:Transfer $row)",
                                    Map.of(
                                            "row",
                                            Map.of(
                                                    "id",
                                                    transfer.id(),
                                                    "source",
                                                    transfer.source(),
                                                    "target",
                                                    transfer.target(),
                                                    "amount",
                                                    transfer.amount())))
                            .consume();
            hasAskedToCommit = true;
            transaction.commit();
            return Outcome.WRITTEN;
        } catch (Neo4jException | IllegalStateException e) {
            // drivers repeat a transaction after a transient error, so it must not have been
            // written
            return !hasAskedToCommit || e instanceof TransientException
                    ? Outcome.REFUSED
                    : Outcome.UNKNOWN;
        }
    }

    private static void add(Transaction transaction, long account, long amount) {
        long balance =
                transaction
                        .run(
                                "MATCH (a:Account {id: $id}) SET a.lock = true REMOVE a.lock RETURN a.balance",
                                Map.of("id", account))
                        .single()
                        .get(0)
                        .asLong();
        var _ =
                transaction
                        .run(
                                "MATCH (a:Account {id: $id}) SET a.balance = $balance",
                                Map.of("id", account, "balance", balance + amount))
                        .consume();
    }

    /** Empty if the server does not answer, or its driver was closed because it has restarted. */
    private static <T> Optional<T> read(Driver driver, Function<Transaction, T> work) {
        try (Session session = driver.session(READ);
                Transaction transaction = session.beginTransaction(SNAPSHOT)) {
            return Optional.of(work.apply(transaction));
        } catch (Neo4jException | IllegalStateException _) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<Totals> totals(Endpoint server) {
        return read(
                server.routed(),
                transaction ->
                        new Totals(
                                transaction
                                        .run("MATCH (a:Account) RETURN sum(a.balance)")
                                        .single()
                                        .get(0)
                                        .asLong(),
                                transaction
                                        .run("MATCH (t:Transfer) RETURN count(t)")
                                        .single()
                                        .get(0)
                                        .asLong()));
    }

    @Override
    public Optional<Ledger> ledger(Endpoint server) {
        return read(
                server.bolt(),
                transaction ->
                        new Ledger(
                                transaction.run("MATCH (a:Account) RETURN a.id, a.balance").stream()
                                        .collect(
                                                Collectors.toMap(
                                                        row -> number(row, 0),
                                                        row -> number(row, 1))),
                                transaction
                                        .run(
                                                "MATCH (t:Transfer) RETURN t.id, t.source, t.target, t.amount")
                                        .list(row ->
                                                new Transfer(
                                                        number(row, 0),
                                                        number(row, 1),
                                                        number(row, 2),
                                                        number(row, 3)))));
    }

    private static long number(Record row, int column) {
        return row.get(column).asLong();
    }
}
