package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A stored query: one that belongs to a graph and is versioned with its branches. A token that is
 * limited to queries sees neither texts nor constants.
 *
 * @param kind {@code saved}: people and programs run it. {@code mutation}: the same for a query
 *     that writes. {@code watched}: reviews show how its result changes. {@code check}: it must
 *     have no rows, and a merge that gives it rows needs a reason.
 * @param cypher its text, if that is Cypher
 * @param gq its text, if that is a declaration of a .gq file, in edition 2
 * @param parameters the defaults of parameters with a type, and the constant values of the others
 * @param types the parameters that a caller gives, with their types in the schema language. Absent:
 *     none.
 * @param commit the commit that saved it
 */
public record StoredQuery(
        String name,
        @Constraint(oneOf = {"saved", "watched", "check", "mutation"}) String kind,
        Optional<String> cypher,
        Optional<String> gq,
        Map<String, @Nullable Object> parameters,
        Optional<Map<String, String>> types,
        Optional<String> description,
        String commit) {
    /** Queries at a commit, ordered by name. {@code next} is the position of the next page. */
    @SchemaName("StoredQueryPage")
    public record Page(
            String graph, String commit, List<StoredQuery> queries, Optional<String> next)
            implements Paged {}

    /**
     * A query of the graph. Each of its parameters needs a type, a value, or both.
     *
     * @param cypher a query that writes if and only if its kind is {@code mutation}
     * @param parameters JSON values; {@code {"$date": "2026-01-31"}} is a date. That of a parameter
     *     with a type is its default; the others are constants.
     * @param types the parameters that a caller gives, with their types in the schema language,
     *     such as {@code [String]?}
     * @param kind {@code saved}: people and programs run it. {@code mutation}: the same for a query
     *     that writes. {@code watched}: reviews show how its result changes. {@code check}: it must
     *     have no rows, and a merge that gives it rows needs a reason.
     */
    public record SaveStoredQuery(
            @Constraint(max = 65_536) String cypher,
            Optional<Map<String, @Nullable Object>> parameters,
            Optional<Map<String, String>> types,
            @Constraint(oneOf = {"saved", "watched", "check", "mutation"}) Optional<String> kind,
            @Constraint(max = 2000) Optional<String> description) {}

    /**
     * A run of a stored query.
     *
     * @param parameters JSON values, which take the declared types. A string is accepted for every
     *     type.
     * @param at the view to read, or the branch to change. Default: {@code main}.
     * @param definedAt the view whose text of the query runs. Default: {@code at}. A token that is
     *     limited to queries always runs the text of {@code main}.
     * @param minCommit the query fails with {@code behind} when its result cannot contain this
     *     commit, and with {@code commit_not_found} when the graph does not have it
     * @param message the message of the commit of a mutation
     * @param id names the run, so that it can be cancelled
     * @param waitForVectors whether it first waits, at most for its timeout, until the vectors of
     *     {@code @embed} are computed
     * @param minSourcePosition as in a query
     */
    public record RunStoredQuery(
            Optional<Map<String, @Nullable Object>> parameters,
            Optional<String> at,
            Optional<String> definedAt,
            Optional<String> minCommit,
            @Constraint(min = 1, max = 300_000) Optional<Long> timeoutMs,
            @Constraint(min = 1, max = 1_000_000) Optional<Integer> maxRows,
            @Constraint(max = 4096) Optional<String> message,
            @Constraint(min = 1, max = 64) Optional<String> id,
            Optional<Boolean> waitForVectors,
            Optional<String> minSourcePosition) {
        /** A run on a view, with the server's limits. */
        public static RunStoredQuery of(Map<String, @Nullable Object> parameters, String at) {
            return new RunStoredQuery(
                    Optional.of(parameters),
                    Optional.of(at),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        }
    }

    /**
     * The text of a .gq file.
     *
     * @param edition the edition of the language. Only 2 is supported. There is no default, because
     *     the same text can have another meaning in edition 3.
     */
    public record GqFile(@Constraint(max = 1_048_576) String text, int edition) {}

    /**
     * A run of one query of a .gq file, which is not stored.
     *
     * @param name the name of the query; optional if the file has only one
     * @param parameters JSON values, which take the declared types. A string is accepted for every
     *     type.
     * @param at the view to read, or the branch to change. Default: {@code main}.
     * @param minCommit the query fails with {@code behind} when its result cannot contain this
     *     commit, and with {@code commit_not_found} when the graph does not have it
     * @param message the message of the commit of a mutation
     * @param id names the run, so that it can be cancelled
     * @param waitForVectors whether it first waits, at most for its timeout, until the vectors of
     *     {@code @embed} are computed
     */
    public record RunGq(
            GqFile file,
            Optional<String> name,
            Optional<Map<String, @Nullable Object>> parameters,
            Optional<String> at,
            Optional<String> minCommit,
            @Constraint(min = 1, max = 300_000) Optional<Long> timeoutMs,
            @Constraint(min = 1, max = 1_000_000) Optional<Integer> maxRows,
            @Constraint(max = 4096) Optional<String> message,
            @Constraint(min = 1, max = 64) Optional<String> id,
            Optional<Boolean> waitForVectors) {}
}
