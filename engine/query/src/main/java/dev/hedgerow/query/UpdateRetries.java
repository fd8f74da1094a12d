package dev.hedgerow.query;

import dev.hedgerow.columns.GraphVersions;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.admission.WriteTurns;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Commits the changes of a query, and runs it again after a conflict: first optimistically, then in
 * {@linkplain WriteTurns turns}.
 */
final class UpdateRetries {
    /** Attempts before a query takes a turn. */
    private static final int OPTIMISTIC = 2;

    /** Only writes that bypass the turns can use these up: loads, mutations, and other nodes. */
    private static final int ATTEMPTS = 100;

    /** The maximum wait between two attempts. */
    private static final Duration BACKOFF_MAX = Duration.ofMillis(50);

    private final GraphVersions versions;
    private final WriteTurns turns;
    private final Environment environment;

    /** The result of one execution. */
    sealed interface Result {
        record Answer(QueryAnswer answer) implements Result {}

        record Changes(Update update) implements Result {}
    }

    UpdateRetries(GraphVersions versions, Environment environment) {
        this.versions = versions;
        this.turns = new WriteTurns(environment.clock());
        this.environment = environment;
    }

    /**
     * Runs a query until it has an answer.
     *
     * @param execution runs it on the newest version
     */
    QueryAnswer run(Graph graph, WriteTurns.WaitLimit limit, Supplier<Result> execution) {
        return switch (execution.get()) {
            case Result.Answer(QueryAnswer answer) -> answer;
            case Result.Changes(Update first) -> {
                var attempts = new Attempts(graph, first.branch(), limit);
                yield attempts.commit(first, false).orElseGet(() -> attempts.retry(execution));
            }
        };
    }

    /** The attempts of one query. */
    private final class Attempts {
        private final Graph graph;
        private final WriteTurns.Branch branch;
        private final WriteTurns.WaitLimit limit;

        /** That the failed attempts used. */
        private final Set<String> types = new HashSet<>();

        Attempts(Graph graph, String branch, WriteTurns.WaitLimit limit) {
            this.graph = graph;
            this.branch = new WriteTurns.Branch(graph.id(), branch);
            this.limit = limit;
        }

        Optional<QueryAnswer> commit(Update update, boolean inTurn) {
            Supplier<Optional<QueryAnswer>> commit = () -> update.commit(graph, versions);
            Optional<QueryAnswer> answer =
                    inTurn
                            ? commit.get()
                            : turns.betweenTurns(branch, update.writtenTypes(), limit, commit);
            if (answer.isEmpty()) {
                types.addAll(update.usedTypes());
            }
            return answer;
        }

        QueryAnswer retry(Supplier<Result> execution) {
            for (int attempt = 1; attempt < ATTEMPTS; attempt++) {
                if (attempt != OPTIMISTIC) {
                    backOff(attempt, limit.deadline());
                }
                Optional<QueryAnswer> answer =
                        attempt < OPTIMISTIC
                                ? attempt(execution, false)
                                : turns.inTurn(
                                        branch, types, limit, () -> attempt(execution, true));
                if (answer.isPresent()) {
                    return answer.get();
                }
            }
            throw HedgerowException.of(
                    Failure.TRANSACTION_CONFLICT,
                    "Other commits changed what the query reads %d times. Try again."
                            .formatted(ATTEMPTS));
        }

        private Optional<QueryAnswer> attempt(Supplier<Result> execution, boolean inTurn) {
            return switch (execution.get()) {
                case Result.Answer(QueryAnswer answer) -> Optional.of(answer);
                case Result.Changes(Update update) -> commit(update, inTurn);
            };
        }
    }

    /** Waits for a random time. Otherwise queries that change the same row meet again and again. */
    private void backOff(int attempt, Deadline deadline) {
        long max = Math.min(BACKOFF_MAX.toNanos(), 1_000_000L << Math.min(attempt, 10));
        long left = Math.max(0, deadline.left(environment.clock()).toNanos());
        environment
                .clock()
                .sleep(Duration.ofNanos(Math.min(left, environment.random().nextLong(max + 1))));
    }
}
