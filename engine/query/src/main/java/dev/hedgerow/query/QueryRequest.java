package dev.hedgerow.query;

import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A request to run a query: text, parameters and limits.
 *
 * @param minCommit a commit that the result has to contain
 * @param merged a branch; the query then sees the state after a merge of it, which is not stored
 * @param id names the query for {@link RunningQueries#cancel}; generated if empty
 * @param owner the token whose share of memory and CPU it uses; empty for the server itself
 * @param dbms what the query can see and change beyond the rows of its graph
 * @param isStored whether its text can be older than the schema. A part that a typed schema makes
 *     impossible is then an error, because the caller may never see the warning.
 */
public record QueryRequest(
        String text,
        Cypher.Language language,
        Map<String, @Nullable Object> parameters,
        Optional<CommitTimestamp> minCommit,
        Limits limits,
        Optional<Merged> merged,
        Optional<String> id,
        String owner,
        Dbms dbms,
        boolean isStored) {
    /** Ends a text that runs without hidden properties, whoever runs it. */
    public static final String MASKED = "\n// runs without hidden properties";

    // This constructor is not compact, because javac would drop the nullness of the parameters.
    public QueryRequest(
            String text,
            Cypher.Language language,
            Map<String, @Nullable Object> parameters,
            Optional<CommitTimestamp> minCommit,
            Limits limits,
            Optional<Merged> merged,
            Optional<String> id,
            String owner,
            Dbms dbms,
            boolean isStored) {
        this.text = text;
        this.language = language;
        this.parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
        this.minCommit = minCommit;
        this.limits = limits;
        this.merged = merged;
        this.id = id;
        this.owner = owner;
        this.dbms = dbms;
        this.isStored = isStored;
    }

    /** A Cypher query without an id. */
    public QueryRequest(
            String cypher,
            Map<String, @Nullable Object> parameters,
            Optional<CommitTimestamp> minCommit,
            Limits limits) {
        this(
                cypher,
                Cypher.Language.CYPHER,
                parameters,
                minCommit,
                limits,
                Optional.empty(),
                Optional.empty(),
                "",
                Dbms.NONE,
                false);
    }

    /** Whether it runs on the graph without its hidden properties. */
    public boolean isMasked() {
        return dbms.isMasked() || text.endsWith(MASKED);
    }

    public QueryRequest in(Cypher.Language other) {
        return new QueryRequest(
                text, other, parameters, minCommit, limits, merged, id, owner, dbms, isStored);
    }

    /** Returns this request as that of a stored query. */
    public QueryRequest stored() {
        return new QueryRequest(
                text, language, parameters, minCommit, limits, merged, id, owner, dbms, true);
    }

    public QueryRequest withMinCommit(CommitTimestamp commit) {
        return new QueryRequest(
                text,
                language,
                parameters,
                Optional.of(commit),
                limits,
                merged,
                id,
                owner,
                dbms,
                isStored);
    }

    public QueryRequest withId(Optional<String> name) {
        return new QueryRequest(
                text, language, parameters, minCommit, limits, merged, name, owner, dbms, isStored);
    }

    /**
     * The branch whose merge a query previews.
     *
     * @param resolutions if present, all other conflicts keep the values of the queried branch;
     *     otherwise a conflict fails the query
     */
    public record Merged(
            String branch, Optional<Map<String, MergeRequest.Resolution>> resolutions) {}

    /** Returns this request for the state after a previewed merge of another branch. */
    public QueryRequest afterMergeOf(Optional<String> branch) {
        return afterMerge(branch.map(name -> new Merged(name, Optional.empty())));
    }

    public QueryRequest afterMerge(Optional<Merged> merge) {
        return new QueryRequest(
                text, language, parameters, minCommit, limits, merge, id, owner, dbms, isStored);
    }

    /** Returns this request with the token whose share of memory and CPU it uses. */
    public QueryRequest chargedTo(String token) {
        return new QueryRequest(
                text, language, parameters, minCommit, limits, merged, id, token, dbms, isStored);
    }

    /** Returns this request with the caller's view of the DBMS. */
    public QueryRequest from(Dbms caller) {
        return new QueryRequest(
                text, language, parameters, minCommit, limits, merged, id, owner, caller, isStored);
    }

    /**
     * The limits of one query.
     *
     * @param timeout from one millisecond to one day, including the wait for admission
     * @param maxRows the number of rows after which the result is truncated
     * @param maxBytes the approximate size in memory after which the result is truncated
     */
    public record Limits(Duration timeout, int maxRows, long maxBytes) {
        /** The limits for interactive use. */
        public static final Limits INTERACTIVE =
                new Limits(Duration.ofSeconds(10), 10_000, 32L << 20);

        public Limits {
            if (maxRows < 1 || maxBytes < 1) {
                throw new IllegalArgumentException(
                        "maxRows and maxBytes must be at least 1, got "
                                + maxRows
                                + " and "
                                + maxBytes);
            }
        }

        public Limits withTimeout(Duration limit) {
            return new Limits(limit, maxRows, maxBytes);
        }

        public Limits withMaxRows(int limit) {
            return new Limits(timeout, limit, maxBytes);
        }
    }
}
