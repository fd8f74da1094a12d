package dev.hedgerow.database.host;

import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.QueryRequest;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A query that belongs to a graph.
 *
 * @param text empty for a caller who may only run it
 * @param commit that saved it
 */
public record SavedQuery(
        String name,
        Kind kind,
        Cypher.Language language,
        String text,
        Parameters parameters,
        Optional<String> description,
        CommitTimestamp commit) {
    /**
     * The request that runs it with some arguments.
     *
     * @param typed whether the given JSON has values such as {@code {"$date": "2026-01-31"}}
     * @throws HedgerowException INVALID_REQUEST if they do not fit the declared parameters
     */
    public QueryRequest request(
            Map<String, @Nullable Object> given,
            boolean typed,
            Optional<CommitTimestamp> minCommit,
            QueryRequest.Limits limits) {
        return new QueryRequest(
                        text,
                        ParameterBinder.bind(name, parameters, given, typed),
                        minCommit,
                        limits)
                .in(language);
    }

    /** The request that runs it without arguments, at the expense of an account. */
    public QueryRequest request(String account) {
        return request(Map.of(), true, Optional.empty(), QueryRequest.Limits.INTERACTIVE)
                .chargedTo(account);
    }

    /** A request without arguments, which can only be planned. */
    public QueryRequest unbound() {
        return new QueryRequest(text, Map.of(), Optional.empty(), QueryRequest.Limits.INTERACTIVE)
                .in(language);
    }

    /** The same query, which runs without hidden properties whoever runs it. */
    public SavedQuery masked() {
        String marked = text.endsWith(QueryRequest.MASKED) ? text : text + QueryRequest.MASKED;
        return new SavedQuery(name, kind, language, marked, parameters, description, commit);
    }

    /** Only what a caller needs to run it. */
    public SavedQuery signature() {
        var defaults = new LinkedHashMap<String, @Nullable Object>(parameters.values());
        defaults.keySet().retainAll(parameters.types().keySet());
        return new SavedQuery(
                name,
                kind,
                language,
                "",
                new Parameters(parameters.types(), defaults),
                description,
                commit);
    }

    /** What a query is for. */
    public enum Kind {
        /** People and programs run it. It only reads. */
        SAVED,
        /** A review shows how its result changes. */
        WATCHED,
        /** It must have no rows; a merge that gives it rows needs a reason. */
        CHECK,
        /** People and programs run it. It writes. */
        MUTATION
    }

    /**
     * The parameters of a query.
     *
     * @param types of those that a caller gives, in the schema language
     * @param values JSON, in which {@code {"$date": "2026-01-31"}} is a date: the defaults of
     *     parameters with a type, and the constant values of the others
     */
    public record Parameters(Map<String, String> types, Map<String, @Nullable Object> values) {
        // not compact: javac drops the parameters' nullness from a compact constructor
        public Parameters(Map<String, String> types, Map<String, @Nullable Object> values) {
            this.types = Collections.unmodifiableMap(new LinkedHashMap<>(types));
            this.values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
        }
    }
}
