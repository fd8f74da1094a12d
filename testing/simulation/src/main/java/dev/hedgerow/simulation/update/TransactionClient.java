package dev.hedgerow.simulation.update;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;

import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.query.GraphTransaction;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.query.QueryStream;
import dev.hedgerow.query.WriteAccess;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.WorkloadStatistics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** A client that runs random transactions, and records what each statement saw. */
final class TransactionClient {
    /** All nodes and edges, in the form of {@link CounterModel#content}. */
    static final QueryRequest CONTENT =
            new QueryRequest(
                    """
                    MATCH (c:Counter) RETURN 'Counter ' + c.id + ': ' + c.value AS row
                    UNION ALL MATCH (t:Total) RETURN 'Total ' + t.id + ': ' + t.sum AS row
                    UNION ALL MATCH (a)-[:Next]->(b) RETURN 'Next ' + a.id + '->' + b.id AS row
                    """,
                    Map.of(),
                    Optional.empty(),
                    QueryRequest.Limits.INTERACTIVE);

    private static final int STATEMENTS_MAX = 5;

    private final UpdateClient.Session session;
    private final List<Run> runs;
    private final WorkloadStatistics.Counts counts;
    private final RandomGenerator random;
    private final boolean hasSecondServer;

    /**
     * A statement with its result.
     *
     * @param statement empty for {@link #CONTENT}
     * @param snapshot the newest commit that it saw
     */
    record Step(Optional<Statement> statement, CommitTimestamp snapshot, List<?> result) {}

    /** What the client knows about the end of a transaction. */
    enum End {
        ABORTED,
        UNKNOWN,
        COMMITTED
    }

    /** One transaction. It is outside of the simulated server. */
    static final class Run {
        final String author;
        final boolean isSerializable;
        final List<Step> steps = new ArrayList<>();
        End end = End.ABORTED;
        Optional<CommitTimestamp> commit = Optional.empty();

        Run(String author, boolean isSerializable) {
            this.author = author;
            this.isSerializable = isSerializable;
        }
    }

    TransactionClient(
            UpdateClient.Session session,
            List<Run> runs,
            WorkloadStatistics.Counts counts,
            RandomGenerator random,
            boolean hasSecondServer) {
        this.session = session;
        this.runs = runs;
        this.counts = counts;
        this.random = random;
        this.hasSecondServer = hasSecondServer;
    }

    /** Runs transactions until its thread ends. */
    void work() {
        while (true) {
            int number = runs.size();
            var run = new Run("transaction-" + number, random.nextInt(5) == 0);
            runs.add(run);
            var options =
                    new GraphTransaction.Options(
                            GraphTransaction.Kind.EXPLICIT,
                            run.isSerializable,
                            "",
                            new Cancellation(),
                            Dbms.NONE);
            try (GraphTransaction transaction =
                    session.queries().begin(session.graph(), ViewAddress.MAIN, options)) {
                play(transaction, run, number);
            } catch (HedgerowException e) {
                refused(run, e);
            }
        }
    }

    private void play(GraphTransaction transaction, Run run, int number) {
        WriteAccess access = _ -> new WriteAccess.Author(TRUSTED, run.author, "", Optional.empty());
        int statements = random.nextInt(STATEMENTS_MAX) + 1;
        for (int i = 0; i < statements; i++) {
            pause();
            Statement statement = Statement.random((long) number * STATEMENTS_MAX + i, random);
            run.steps.add(
                    step(Optional.of(statement), transaction.run(statement.request(), access)));
            if (random.nextInt(3) == 0) {
                pause();
                run.steps.add(step(Optional.empty(), transaction.run(CONTENT, access)));
            }
        }
        if (random.nextInt(8) > 0) {
            run.end = End.UNKNOWN;
            transaction.commit(access, Duration.ofSeconds(10));
            run.end = End.COMMITTED;
            run.commit = transaction.committed();
            counts.acknowledge();
        }
    }

    private void pause() {
        session.environment().clock().sleep(Duration.ofNanos(random.nextLong(1_500_000)));
    }

    private static Step step(Optional<Statement> statement, QueryStream stream) {
        var values = new ArrayList<Object>();
        var _ =
                stream.run(rows ->
                        rows.forEach(row -> values.add(Objects.requireNonNull(row.getFirst()))));
        return new Step(statement, stream.version().commit(), values);
    }

    /**
     * With one lock table, a transaction at read committed fails only in a deadlock, or if it
     * overwrites a value that has changed since an earlier step showed it.
     */
    private void refused(Run run, HedgerowException e) {
        boolean allowed =
                switch (e.failure()) {
                    case TRANSACTION_CONFLICT ->
                            run.isSerializable
                                    || hasSecondServer
                                    || e.has(Reason.DEADLOCK)
                                    || (!run.steps.isEmpty()
                                            && String.valueOf(e.getMessage())
                                                    .contains("since this transaction read it"));

                    case LOCKED -> true;
                    default -> e.failure().kind().ours() && e.failure() != Failure.CORRUPT;
                };
        InvariantViolation.unless(allowed, "%s failed after %s: %s", run.author, run.steps, e);
        if (!e.failure().kind().ours()) {
            run.end = End.ABORTED;
        }
        counts.refuse();
    }
}
