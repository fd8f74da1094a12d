package dev.hedgerow.simulation.query;

import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.QueryAnswer;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.simulation.FirstQueries;
import dev.hedgerow.simulation.InvariantViolation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A client that runs queries and checks that each result is that of one commit, and of the right
 * one.
 */
final class QueryClient {
    private static final String BALANCES =
            """
            MATCH (a:Account) RETURN a.number AS number, a.balance AS balance
            UNION ALL
            MATCH (:Account)-[p:Paid]->(:Account) WITH count(p) AS payments
            RETURN -1 AS number, payments AS balance
            """;

    private static final QueryRequest REQUEST =
            new QueryRequest(BALANCES, Map.of(), Optional.empty(), QueryRequest.Limits.INTERACTIVE);

    /** The expected failures of a server with a full disk, or during its shutdown. */
    private static final Set<Failure> ALLOWED =
            Set.of(Failure.SHUTTING_DOWN, Failure.DEADLINE_EXCEEDED, Failure.OVERLOADED);

    static {
        FirstQueries.run(Accounts.SCHEMA, List.of(REQUEST));
    }

    private final History history;
    private final RandomGenerator random;

    QueryClient(History history, RandomGenerator random) {
        this.history = history;
        this.random = random;
    }

    /** Runs queries until its thread ends. */
    void work(Session session) {
        while (true) {
            session.environment().clock().sleep(Duration.ofNanos(random.nextLong(4_000_000)));
            if (random.nextInt(3) == 0) {
                askPast(session);
            } else {
                ask(session);
            }
        }
    }

    /** Reads one of the last commits, whose version is derived from an earlier or a later one. */
    private void askPast(Session session) {
        CommitTimestamp commit = history.recent(random);
        QueryAnswer answer;
        try {
            answer =
                    session.queries()
                            .run(session.graph(), new ViewAddress.AtCommit(commit), REQUEST);
        } catch (HedgerowException e) {
            if (e.failure() != Failure.HISTORY_GONE) {
                requireAllowed(e);
            }
            return;
        }
        InvariantViolation.unless(
                answer.commit().equals(commit), "a query of %s read %s", commit, answer.commit());
        check(session, commit, answer.rows());
    }

    private static void requireAllowed(HedgerowException e) {
        boolean allowed = ALLOWED.contains(e.failure()) || e.failure().kind().ours();
        InvariantViolation.unless(
                allowed && e.failure() != Failure.CORRUPT, "a query failed: %s", e);
    }

    void ask(Session session) {
        CommitTimestamp newest = history.newest();
        Optional<CommitTimestamp> release = history.release();
        boolean certain = !history.changing();
        long changes = history.changes();
        QueryAnswer answer;
        try {
            answer = session.queries().run(session.graph(), ViewAddress.MAIN, REQUEST);
        } catch (HedgerowException e) {
            requireAllowed(e);
            return;
        }
        history.counts().recover(1);
        CommitTimestamp commit = answer.commit();
        if (certain && changes == history.changes()) {
            InvariantViolation.unless(
                    release.map(commit::equals).orElse(!newest.isAfter(commit)),
                    "a query read %s; the release is %s, and %s was acknowledged",
                    commit,
                    release,
                    newest);
        }
        check(session, commit, answer.rows());
    }

    private static long number(@Nullable Object value) {
        return (Long) Objects.requireNonNull(value);
    }

    private void check(Session session, CommitTimestamp commit, List<List<@Nullable Object>> rows) {
        var found = new TreeMap<Long, Long>();
        rows.forEach(row -> found.put(number(row.get(0)), number(row.get(1))));
        long sum =
                found.entrySet().stream()
                        .filter(each -> each.getKey() >= 0)
                        .mapToLong(Map.Entry::getValue)
                        .sum();
        InvariantViolation.unless(
                sum == Accounts.COUNT * Accounts.EACH, "accounts hold %d: %s", sum, found);
        try (GraphView view = session.graph().view(new ViewAddress.AtCommit(commit))) {
            Map<Long, Long> stored = Accounts.stored(view);
            InvariantViolation.unless(
                    stored.equals(found), "%s is %s, and a query found %s", commit, stored, found);
        } catch (HedgerowException e) {
            // the commit can be older than the retention by now
            InvariantViolation.unless(e.failure() != Failure.CORRUPT, "a view failed: %s", e);
        }
    }
}
