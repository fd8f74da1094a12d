package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A Cypher query. One that changes the graph makes one commit.
 *
 * @param at a branch, tag, commit or time; default: {@code main}
 * @param minCommit the query fails with {@code behind} when its result cannot contain this commit,
 *     and with {@code commit_not_found} when the graph does not have it
 * @param readOnly whether a query that changes the graph is rejected
 * @param message the message of the commit, if the query changes the graph
 * @param merge a branch. The query sees the state of the branch {@code at} after a merge of this
 *     one, which is not stored.
 * @param id names the query, so that it can be cancelled
 * @param waitForVectors whether the query first waits, at most for its timeout, until the vectors
 *     of {@code @embed} are computed
 * @param stayOnBranch whether a query is rejected that creates, merges, reverts or deletes
 *     branches, or changes tags, graphs or users
 * @param minSourcePosition a position in the log of the graph's PostgreSQL source, such as {@code
 *     0/16B3748}. The query first waits until main has it, and fails with {@code behind} after its
 *     timeout
 */
public record Query(
        @Constraint(max = 65_536) String cypher,
        Optional<Map<String, @Nullable Object>> parameters,
        Optional<String> at,
        Optional<String> minCommit,
        @Constraint(min = 1, max = 300_000) Optional<Long> timeoutMs,
        @Constraint(min = 1, max = 1_000_000) Optional<Integer> maxRows,
        Optional<Boolean> readOnly,
        @Constraint(max = 4096) Optional<String> message,
        Optional<String> merge,
        @Constraint(min = 1, max = 64) Optional<String> id,
        Optional<Boolean> waitForVectors,
        Optional<Boolean> stayOnBranch,
        Optional<String> minSourcePosition) {

    /** A query on the default branch, with the server's limits. */
    public static Query of(String cypher) {
        return builder(cypher).build();
    }

    public static Builder builder(String cypher) {
        return new Builder(cypher);
    }

    /** A builder that starts with the components of this query. */
    public Builder toBuilder() {
        var builder = new Builder(cypher);
        builder.parameters = parameters;
        builder.at = at;
        builder.minCommit = minCommit;
        builder.timeoutMs = timeoutMs;
        builder.maxRows = maxRows;
        builder.readOnly = readOnly;
        builder.message = message;
        builder.merge = merge;
        builder.id = id;
        builder.waitForVectors = waitForVectors;
        builder.stayOnBranch = stayOnBranch;
        builder.minSourcePosition = minSourcePosition;
        return builder;
    }

    /** Sets the optional components of a {@link Query}. */
    public static final class Builder {
        private final String cypher;
        private Optional<Map<String, @Nullable Object>> parameters = Optional.empty();
        private Optional<String> at = Optional.empty();
        private Optional<String> minCommit = Optional.empty();
        private Optional<Long> timeoutMs = Optional.empty();
        private Optional<Integer> maxRows = Optional.empty();
        private Optional<Boolean> readOnly = Optional.empty();
        private Optional<String> message = Optional.empty();
        private Optional<String> merge = Optional.empty();
        private Optional<String> id = Optional.empty();
        private Optional<Boolean> waitForVectors = Optional.empty();
        private Optional<Boolean> stayOnBranch = Optional.empty();
        private Optional<String> minSourcePosition = Optional.empty();

        private Builder(String cypher) {
            this.cypher = cypher;
        }

        public Builder parameters(Map<String, @Nullable Object> parameters) {
            this.parameters = Optional.of(parameters);
            return this;
        }

        public Builder at(String at) {
            this.at = Optional.of(at);
            return this;
        }

        public Builder minCommit(String minCommit) {
            this.minCommit = Optional.of(minCommit);
            return this;
        }

        public Builder timeout(Duration timeout) {
            this.timeoutMs = Optional.of(timeout.toMillis());
            return this;
        }

        public Builder maxRows(int maxRows) {
            this.maxRows = Optional.of(maxRows);
            return this;
        }

        public Builder readOnly(boolean readOnly) {
            this.readOnly = Optional.of(readOnly);
            return this;
        }

        public Builder message(String message) {
            this.message = Optional.of(message);
            return this;
        }

        public Builder merge(String merge) {
            this.merge = Optional.of(merge);
            return this;
        }

        public Builder id(String id) {
            this.id = Optional.of(id);
            return this;
        }

        public Builder waitForVectors(boolean wait) {
            this.waitForVectors = Optional.of(wait);
            return this;
        }

        public Builder stayOnBranch(boolean stay) {
            this.stayOnBranch = Optional.of(stay);
            return this;
        }

        public Builder minSourcePosition(String position) {
            this.minSourcePosition = Optional.of(position);
            return this;
        }

        public Query build() {
            return new Query(
                    cypher,
                    parameters,
                    at,
                    minCommit,
                    timeoutMs,
                    maxRows,
                    readOnly,
                    message,
                    merge,
                    id,
                    waitForVectors,
                    stayOnBranch,
                    minSourcePosition);
        }
    }

    /**
     * A request to check a query without running it.
     *
     * @param at a branch, tag, commit or time. Default: {@code main}.
     */
    public record CheckQuery(String cypher, Optional<String> at) {}

    /** The open transactions, the oldest first. A query outside a session is one. */
    public record RunningQueries(List<RunningQuery> queries) {
        public RunningQueries {
            queries = List.copyOf(queries);
        }

        /**
         * A transaction.
         *
         * @param graph the graph's name; absent when the graph was deleted
         * @param cypher the first 1,000 characters of its running statement; empty between two
         * @param changes the branch that it changes; absent while it only reads
         * @param idleMs the time since its last statement; 0 during one
         * @param waitsFor the ids of the transactions that hold the lock it waits for
         */
        public record RunningQuery(
                String id,
                Optional<String> graph,
                String cypher,
                Instant since,
                Optional<String> changes,
                String actor,
                long idleMs,
                int locks,
                List<String> waitsFor) {}
    }

    /**
     * The queries that a server has run since its start, by their text.
     *
     * @param next the position of the next page, empty on the last one
     */
    public record SlowQueries(List<SlowQuery> queries, Optional<String> next) implements Paged {
        public SlowQueries {
            queries = List.copyOf(queries);
        }

        /**
         * Queries with the same text.
         *
         * @param graph the graph's name; absent when it was deleted
         * @param cypher the text, with {@code ?} for each value
         * @param failures how many ended without a result, for example at their deadline
         * @param p50Ms the median duration in milliseconds
         * @param p99Ms the 99th percentile of the duration in milliseconds
         * @param memoryBytes the peak memory that one execution used for rows
         */
        public record SlowQuery(
                Optional<String> graph,
                String cypher,
                long count,
                long failures,
                double p50Ms,
                double p99Ms,
                double totalMs,
                long memoryBytes,
                Instant lastAt,
                List<PlanStep> plan) {}

        /** A step of the last plan; steps of subqueries are indented. */
        public record PlanStep(String step, String details) {}
    }
}
