package dev.hedgerow.core.stored;

import dev.hedgerow.core.access.Principal;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.database.host.GraphQueries;
import dev.hedgerow.database.host.ParameterBinder;
import dev.hedgerow.database.host.SavedQuery;
import dev.hedgerow.database.host.SavedQuery.Kind;
import dev.hedgerow.database.host.SavedQuery.Parameters;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.Queries;
import java.util.List;
import java.util.Map;

/** Decides whether a query can be stored on a branch. */
public final class QueryValidator {
    private static final int TEXT_MAX = 65_536;
    private static final int DESCRIPTION_MAX = 2_000;
    private static final int PARAMETERS_MAX = 100;
    private static final int PARAMETER_MAX = 100;
    private static final int TYPE_MAX = 2_000;

    private final Queries queries;

    public QueryValidator(Queries queries) {
        this.queries = queries;
    }

    /**
     * Plans the query, and checks its kind and its parameters.
     *
     * @throws HedgerowException CYPHER_INVALID; INVALID_REQUEST
     */
    public void check(Principal principal, Graph graph, String branch, SavedQuery query) {
        GraphQueries.checkName(query.name());
        limit(query, "text", query.text().strip(), TEXT_MAX);
        query.description().ifPresent(text -> limit(query, "description", text, DESCRIPTION_MAX));
        PreparedQuery plan =
                queries.prepare(
                        graph,
                        new ViewAddress.Head(branch),
                        query.unbound().chargedTo(principal.account()));
        if (plan.type() == PreparedQuery.Type.SCHEMA) {
            throw invalid(
                    "A stored query cannot change indexes, constraints, branches or databases");
        }
        if (plan.isUpdate() != (query.kind() == Kind.MUTATION)) {
            throw invalid(
                    plan.isUpdate()
                            ? "The query changes the graph, so its kind must be 'mutation'"
                            : "The query only reads, so its kind cannot be 'mutation'");
        }
        checkTypes(query);
        if (query.language() == Cypher.Language.CYPHER) {
            checkUses(query.parameters(), queries.parameters(query.text()));
        }
        if (query.kind() == Kind.CHECK || query.kind() == Kind.WATCHED) {
            // reviews run it without arguments
            var _ = ParameterBinder.bind(query.name(), query.parameters(), Map.of(), true);
        }
    }

    /** Fails with LIMIT_EXCEEDED unless the branch can have these queries too. */
    public static void checkRoom(Graph graph, String branch, List<SavedQuery> all) {
        all.forEach(query -> GraphQueries.checkName(query.name()));
        try (GraphView view = graph.view(new ViewAddress.Head(branch))) {
            long added =
                    all.stream()
                            .filter(query -> GraphQueries.find(view, query.name()).isEmpty())
                            .count();
            if (added > 0 && GraphQueries.count(view) + added > GraphQueries.MAX) {
                throw HedgerowException.of(
                        Failure.LIMIT_EXCEEDED,
                        "The graph %s would exceed its limit of %,d stored queries: delete some first"
                                .formatted(graph.entry().name(), GraphQueries.MAX));
            }
        }
    }

    private static void checkTypes(SavedQuery query) {
        Map<String, String> types = query.parameters().types();
        if (types.size() > PARAMETERS_MAX) {
            throw invalid(
                    "The query '%s' must have at most %d typed parameters"
                            .formatted(query.name(), PARAMETERS_MAX));
        }
        types.forEach((name, type) -> {
            limit(query, "name of a parameter", name, PARAMETER_MAX);
            limit(query, "type of a parameter", type, TYPE_MAX);
        });
        ParameterBinder.check(query.name(), query.parameters());
    }

    private static void checkUses(Parameters declared, List<String> used) {
        for (String name : used) {
            if (!declared.types().containsKey(name) && !declared.values().containsKey(name)) {
                throw invalid(
                        "The parameter $%s must have either a type, so that callers can pass it, or a fixed value"
                                .formatted(name));
            }
        }
        for (String name : declared.types().keySet()) {
            if (!used.contains(name)) {
                throw invalid(
                        "The query does not use the parameter $%s. Remove its type"
                                .formatted(name));
            }
        }
    }

    private static void limit(SavedQuery query, String what, String text, int max) {
        if (text.length() > max) {
            throw invalid(
                    "The %s of the query '%s' must be at most %,d characters long"
                            .formatted(what, query.name(), max));
        }
    }

    private static HedgerowException invalid(String sentence) {
        return HedgerowException.of(Failure.INVALID_REQUEST, sentence);
    }
}
