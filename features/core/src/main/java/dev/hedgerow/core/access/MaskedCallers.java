package dev.hedgerow.core.access;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.ArchiveEndpoints;
import dev.hedgerow.api.BranchEndpoints;
import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.GraphEndpoints;
import dev.hedgerow.api.QueryEndpoints;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.api.RowEndpoints;
import dev.hedgerow.api.SchemaEndpoints;
import dev.hedgerow.api.StoredQueryEndpoints;
import dev.hedgerow.api.TransactionEndpoints;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * All that a caller may do with a graph whose hidden properties it may not read. {@link Authorizer}
 * refuses it that graph on every other route. Add an entry only for a handler whose answers and
 * errors cannot depend on hidden values; {@code NonInterferenceTest} compares them.
 */
public final class MaskedCallers {
    /** What an answer says in place of a reason that can quote values. */
    public static final String WITHHELD = "the details need the right 'unmask'";

    private static final Set<Endpoint<?, ?>> ROUTES =
            Set.of(
                    // Graphs, branches and schemas
                    AccessEndpoints.SHOW_HIDDEN_PROPERTIES,
                    ArchiveEndpoints.WAKE_GRAPH,
                    BranchEndpoints.LIST_BRANCHES,
                    BranchEndpoints.LIST_TAGS,
                    BranchEndpoints.SHOW_BRANCH,
                    BranchEndpoints.SHOW_BRANCH_TREE,
                    BranchEndpoints.SHOW_LOG,
                    GraphEndpoints.LIST_GRAPHS,
                    GraphEndpoints.SHOW_GRAPH,
                    SchemaEndpoints.SHOW_SCHEMA,
                    // Queries and searches
                    QueryEndpoints.CANCEL_RUNNING_QUERY,
                    QueryEndpoints.CHECK_QUERY,
                    QueryEndpoints.LIST_RUNNING_QUERIES,
                    QueryEndpoints.QUERY,
                    RowEndpoints.DIFF,
                    RowEndpoints.SEARCH,
                    RowEndpoints.SHOW_NODE,
                    StoredQueryEndpoints.LIST_STORED_QUERIES,
                    StoredQueryEndpoints.RUN_GQ,
                    StoredQueryEndpoints.RUN_STORED_QUERY,
                    TransactionEndpoints.BEGIN_TRANSACTION,
                    TransactionEndpoints.COMMIT_TRANSACTION,
                    TransactionEndpoints.RENEW_TRANSACTION,
                    TransactionEndpoints.ROLL_BACK_TRANSACTION,
                    TransactionEndpoints.RUN_STATEMENT,
                    // Proposed changes and their reviews
                    BranchEndpoints.CREATE_BRANCH,
                    BranchEndpoints.DELETE_BRANCH,
                    ReviewEndpoints.CLOSE_REVIEW,
                    ReviewEndpoints.COMMENT_ON_REVIEW,
                    ReviewEndpoints.LIST_REVIEWS,
                    ReviewEndpoints.LIST_REVIEW_CHANGES,
                    ReviewEndpoints.LIST_REVIEW_GROUPS,
                    ReviewEndpoints.OPEN_REVIEW,
                    ReviewEndpoints.SHOW_FEEDBACK,
                    ReviewEndpoints.SHOW_REVIEW,
                    ReviewEndpoints.SHOW_RULES,
                    StoredQueryEndpoints.DELETE_STORED_QUERY,
                    StoredQueryEndpoints.SAVE_STORED_QUERY);

    /** The commands and procedures that reach beyond the version that their statement sees. */
    private static final Set<String> CALLS =
            Set.of(
                    "CREATE DATABASE",
                    "CREATE, ALTER or DROP USER",
                    "DROP DATABASE",
                    "db.info",
                    "dbms.clientConfig",
                    "dbms.listConfig",
                    "dbms.showCurrentUser",
                    "gds.graph.drop",
                    "gds.listProgress",
                    "hedgerow.branch.create",
                    "hedgerow.branches",
                    "hedgerow.changes",
                    "hedgerow.diff",
                    "hedgerow.history",
                    "hedgerow.log",
                    "hedgerow.merge",
                    "hedgerow.reviews",
                    "show current user",
                    "show databases",
                    "show home database",
                    "show terminated transactions",
                    "show transactions",
                    "tx.getMetaData");

    private MaskedCallers() {}

    /** Whether a graph has hidden properties that the caller may not read. */
    public static boolean includes(Principal principal, CatalogEntry graph) {
        return !graph.hidden().isEmpty() && !unmasks(principal, graph.id(), graph.name());
    }

    /** Whether the caller may read the hidden properties of a graph. */
    public static boolean unmasks(Principal principal, GraphId id, String name) {
        return unmasks(principal, grant -> grant.includes(id, name));
    }

    /** Whether the caller may read the hidden properties of all graphs of its tenant. */
    public static boolean unmasksAll(Principal principal) {
        return unmasks(principal, Grant::hasAllGraphs);
    }

    /** An administrator of only some branches is an agent, who needs the right like any other. */
    private static boolean unmasks(Principal principal, Predicate<Grant> ofGraph) {
        return principal.kind() == Principal.Kind.SERVER
                || Authorizer.allows(
                        principal,
                        ofGraph.and(grant ->
                                grant.privileges().contains(Privilege.UNMASK)
                                        || (grant.has(Privilege.ADMINISTER)
                                                && grant.hasAllBranches())));
    }

    public static boolean allows(Endpoint<?, ?> endpoint) {
        return ROUTES.contains(endpoint);
    }

    static boolean allows(String call) {
        return CALLS.contains(call);
    }

    /** Notes the route in the principal if masked callers may use it. */
    public static Principal entering(Principal principal, Endpoint<?, ?> endpoint) {
        return allows(endpoint) ? principal.through(endpoint.path()) : principal;
    }

    /** Notes in the principal that its session only runs Cypher, which masked callers may do. */
    public static Principal enteringCypher(Principal principal) {
        return principal.through("cypher");
    }

    public static HedgerowException refusal(Principal principal, String what, CatalogEntry graph) {
        return HedgerowException.of(
                Failure.FORBIDDEN,
                ("%s may not %s: the graph %s has hidden properties, so that needs the right 'unmask'."
                                + " Without it, you can query, search, read history and write with Cypher, and open reviews")
                        .formatted(principal.actor(), what, graph.name()),
                Map.of(
                        Reason.ACTOR.key(),
                        principal.actor(),
                        Reason.MASKED.key(),
                        true,
                        "needs",
                        "unmask"));
    }
}
