package dev.hedgerow.simulation.update;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;

import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.GraphTransaction;
import dev.hedgerow.query.Queries;
import dev.hedgerow.query.QueryAnswer;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.query.WriteAccess;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A client that sends one statement after the other, and repeats those without a response. */
final class UpdateClient {
    /** The expected failures of other writers, of a server with a full disk, or of a shutdown. */
    private static final Set<Failure> ALLOWED =
            Set.of(Failure.TRANSACTION_CONFLICT, Failure.LOCKED);

    private final UpdateHistory history;
    private final RandomGenerator random;
    private @Nullable Open open;
    private String complaint = "";

    /** The components of the current run of the server. */
    record Session(Store store, Graph graph, Queries queries, Environment environment) {}

    /** A statement without a final response, with its idempotency key. */
    private record Open(Statement statement, IdempotencyKey key) {}

    UpdateClient(UpdateHistory history, RandomGenerator random) {
        this.history = history;
        this.random = random;
    }

    /** Sends statements until its thread ends. */
    void work(Session session) {
        while (true) {
            session.environment().clock().sleep(Duration.ofNanos(random.nextLong(3_000_000)));
            Open next = open == null ? next(session.store().time()) : open;
            open = next;
            boolean responded = send(next, session);
            // some responses are lost on their way
            open = responded && random.nextInt(8) > 0 ? null : next;
        }
    }

    /** Repeats the last statement until its outcome is known. There are no faults any more. */
    void settle(Session session) {
        Open last = open;
        if (last != null && send(last, session)) {
            open = null;
        }
    }

    boolean hasSettled() {
        return open == null;
    }

    String complaint() {
        return "%s: %s".formatted(open, complaint);
    }

    private Open next(Instant now) {
        Statement statement = Statement.random(history.nextNumber(), random);
        return new Open(statement, new IdempotencyKey("statement-" + statement.number(), now));
    }

    /** The author of the commit of a statement. */
    static String author(Statement statement) {
        return "statement-" + statement.number();
    }

    private boolean send(Open request, Session session) {
        Statement statement = request.statement();
        var author =
                new WriteAccess.Author(TRUSTED, author(statement), "", Optional.of(request.key()));
        QueryAnswer answer;
        QueryRequest query = statement.request();
        try (var transaction =
                session.queries()
                        .begin(
                                session.graph(),
                                ViewAddress.MAIN,
                                GraphTransaction.Options.of(query))) {
            answer = transaction.answer(query, _ -> author);
        } catch (HedgerowException e) {
            complaint = String.valueOf(e);
            boolean allowed = ALLOWED.contains(e.failure()) || e.failure().kind().ours();
            InvariantViolation.unless(
                    allowed && e.failure() != Failure.CORRUPT, "%s failed: %s", statement, e);
            history.counts().refuse();
            return false;
        }
        WriteOutcome.Committed committed = answer.committed().orElseThrow();
        history.acknowledge(
                new UpdateHistory.Acknowledged(
                        statement,
                        committed.commit(),
                        committed.counts().total() > 0,
                        committed.replayed() ? Optional.empty() : Optional.of(values(answer))));
        return true;
    }

    private static List<Long> values(QueryAnswer answer) {
        return answer.rows().stream().map(row -> (Long) row.getFirst()).toList();
    }
}
