package dev.hedgerow.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A Cypher query. One that changes the graph makes one commit.
 *
 * @param at the view: a branch, a commit or a time; the default branch when empty
 * @param minCommit the query fails when its result cannot contain this commit
 * @param message of the commit
 * @param merge a branch; the query sees the state after a merge of it, which is not stored
 * @param id names the query for {@link Queries#cancel}
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Query(
        String cypher,
        Map<String, @Nullable Object> parameters,
        Optional<String> at,
        Optional<String> minCommit,
        Optional<Long> timeoutMs,
        Optional<Integer> maxRows,
        Optional<String> message,
        Optional<String> merge,
        Optional<String> id) {
    /** At the default branch, with the node's limits. */
    public static Query of(String cypher) {
        return new Query(
                cypher,
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    public Query with(Map<String, @Nullable Object> values) {
        return new Query(cypher, values, at, minCommit, timeoutMs, maxRows, message, merge, id);
    }

    public Query at(String view) {
        return new Query(
                cypher,
                parameters,
                Optional.of(view),
                minCommit,
                timeoutMs,
                maxRows,
                message,
                merge,
                id);
    }

    public Query atLeast(String commit) {
        return new Query(
                cypher,
                parameters,
                at,
                Optional.of(commit),
                timeoutMs,
                maxRows,
                message,
                merge,
                id);
    }

    public Query within(Duration time) {
        Optional<Long> ms = Optional.of(time.toMillis());
        return new Query(cypher, parameters, at, minCommit, ms, maxRows, message, merge, id);
    }

    public Query atMost(int rows) {
        return new Query(
                cypher,
                parameters,
                at,
                minCommit,
                timeoutMs,
                Optional.of(rows),
                message,
                merge,
                id);
    }

    /** With a message for the commit of a query that changes the graph. */
    public Query message(String text) {
        return new Query(
                cypher,
                parameters,
                at,
                minCommit,
                timeoutMs,
                maxRows,
                Optional.of(text),
                merge,
                id);
    }

    /** With an id, so that it can be cancelled. */
    public Query id(String name) {
        return new Query(
                cypher,
                parameters,
                at,
                minCommit,
                timeoutMs,
                maxRows,
                message,
                merge,
                Optional.of(name));
    }
}
