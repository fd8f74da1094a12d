package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Transactions of several Cypher statements. */
public interface TransactionEndpoints {

    /**
     * Begins a serializable transaction on a branch. Its statements read the head as it was at the
     * first of them, and their own changes, which become one commit.
     *
     * <p>It is rolled back by a statement that fails, and when its lease ends. After {@code
     * transaction_conflict} from a statement or the commit, nothing was written: run it again.
     */
    Endpoint<BeginRequest, Transaction> BEGIN_TRANSACTION =
            Endpoint.post("/v1/graphs/{graph}/transactions", BeginRequest.class, Transaction.class)
                    .withoutKey()
                    .withStatus(201);

    record BeginRequest(String graph, BeginTransaction body) {}

    /**
     * The settings of a transaction.
     *
     * @param at a branch, {@code main} when absent
     * @param message the commit message
     * @param leaseMs how long it lives after the arrival or the end of a request, also during a
     *     statement. Default: 30,000.
     */
    record BeginTransaction(
            Optional<String> at,
            @Constraint(max = 4096) Optional<String> message,
            @Constraint(min = 100, max = 300_000) Optional<Long> leaseMs) {}

    /**
     * A transaction.
     *
     * @param graphId for the paths of its further requests, because the name can pass to another
     *     graph
     * @param commit its commit; absent before that, and if it has changed nothing
     */
    record Transaction(String id, String graphId, Optional<String> commit) {}

    /**
     * Runs a statement, and answers like a query. It cannot change indexes, constraints or
     * databases.
     */
    Endpoint<StatementRequest, QueryResult> RUN_STATEMENT =
            Endpoint.post(
                            "/v1/graphs/{graph}/transactions/{transaction}/statements",
                            StatementRequest.class,
                            QueryResult.class)
                    .withoutKey()
                    .orAs(Endpoint.LINES, QueryResult.QueryLine.class)
                    .orAs(Endpoint.LINES, Object[].class);

    record StatementRequest(
            String graph, String transaction, QueryEndpoints.ValueForm form, Statement body) {}

    /**
     * A statement of a transaction.
     *
     * @param number 1 for the first. After a repeated or skipped number the transaction is rolled
     *     back, so that no statement counts twice.
     */
    record Statement(
            @Constraint(min = 1) int number,
            @Constraint(max = 65_536) String cypher,
            Optional<Map<String, @Nullable Object>> parameters,
            @Constraint(min = 1, max = 300_000) Optional<Long> timeoutMs,
            @Constraint(min = 1, max = 1_000_000) Optional<Integer> maxRows) {}

    /**
     * Commits a transaction. For 24 hours, and also after a restart, a repeated request gets the
     * same commit. A cluster answers {@code outcome_unknown} if it has lost the transaction and
     * finds no commit.
     */
    Endpoint<OfTransaction, Transaction> COMMIT_TRANSACTION =
            Endpoint.post(
                            "/v1/graphs/{graph}/transactions/{transaction}/commit",
                            OfTransaction.class,
                            Transaction.class)
                    .withoutKey();

    /** Renews the lease of a transaction. */
    Endpoint<OfTransaction, Transaction> RENEW_TRANSACTION =
            Endpoint.post(
                            "/v1/graphs/{graph}/transactions/{transaction}/renew",
                            OfTransaction.class,
                            Transaction.class)
                    .withoutKey();

    /**
     * Rolls a transaction back, and ends its running statement. This has no effect on one that has
     * ended.
     */
    Endpoint<OfTransaction, Transaction> ROLL_BACK_TRANSACTION =
            Endpoint.delete(
                            "/v1/graphs/{graph}/transactions/{transaction}",
                            OfTransaction.class,
                            Transaction.class)
                    .withoutKey();

    /**
     * Names one transaction.
     *
     * @param transaction its id. Only the token that has begun it can use it.
     */
    record OfTransaction(String graph, String transaction) {}
}
