package dev.hedgerow.core.access;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.ArchiveEndpoints;
import dev.hedgerow.api.AutomationEndpoints;
import dev.hedgerow.api.BranchEndpoints;
import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.GraphEndpoints;
import dev.hedgerow.api.ImportEndpoints;
import dev.hedgerow.api.MemoryEndpoints;
import dev.hedgerow.api.MergeEndpoints;
import dev.hedgerow.api.OperationEndpoints;
import dev.hedgerow.api.QueryEndpoints;
import dev.hedgerow.api.ReleaseEndpoints;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.api.RowEndpoints;
import dev.hedgerow.api.SchemaEndpoints;
import dev.hedgerow.api.SourceEndpoints;
import dev.hedgerow.api.StorageEndpoints;
import dev.hedgerow.api.StoredQueryEndpoints;
import dev.hedgerow.api.TransactionEndpoints;
import dev.hedgerow.database.host.Access;
import java.util.Set;

/**
 * All that a token for some branches may call (docs/internals/access.md). Such a token is an
 * agent's: it reads, works on its own branches, and proposes. Whatever is not listed here is denied
 * to it, whatever its right is. The tools of MCP are requests to these routes.
 *
 * <p>An entry only admits a call. {@link Authorizer} still decides about its graph and branch.
 */
public final class RestrictedTokens {
    /**
     * All that a token for one memory may call. The limit applies where a request enters, so the
     * statements of the memory itself run with the token's grant.
     */
    private static final Set<Endpoint<?, ?>> OF_MEMORY =
            Set.of(
                    AccessEndpoints.SHOW_OWN_TOKEN,
                    MemoryEndpoints.BRIEF,
                    MemoryEndpoints.FORGET,
                    MemoryEndpoints.LIST_FACTS,
                    MemoryEndpoints.PROPOSE,
                    MemoryEndpoints.RECALL,
                    MemoryEndpoints.REMEMBER,
                    MemoryEndpoints.SHOW_MEMORY,
                    // For MCP cancellations. OpenTransactions shows it only its own memory writes.
                    QueryEndpoints.CANCEL_RUNNING_QUERY,
                    QueryEndpoints.LIST_RUNNING_QUERIES);

    /** What a token for some branches may call besides. */
    private static final Set<Endpoint<?, ?>> ROUTES =
            Set.of(
                    // It reads.
                    AccessEndpoints.SHOW_HIDDEN_PROPERTIES,
                    ArchiveEndpoints.EXPORT,
                    ArchiveEndpoints.LIST_BACKUPS,
                    ArchiveEndpoints.WAKE_GRAPH,
                    AutomationEndpoints.LIST_SCHEDULES,
                    BranchEndpoints.LIST_BRANCHES,
                    BranchEndpoints.SHOW_LOG,
                    BranchEndpoints.LIST_TAGS,
                    BranchEndpoints.SHOW_BRANCH,
                    BranchEndpoints.SHOW_BRANCH_TREE,
                    FleetEndpoints.SHOW_PLACEMENT,
                    GraphEndpoints.LIST_GRAPHS,
                    GraphEndpoints.LIST_USAGE,
                    GraphEndpoints.SHOW_GRAPH,
                    MergeEndpoints.CHECK_MERGE,
                    MergeEndpoints.DRY_RUN_CHERRY_PICK,
                    MergeEndpoints.DRY_RUN_MERGE,
                    MergeEndpoints.DRY_RUN_REVERT,
                    OperationEndpoints.LIST_OPERATIONS,
                    OperationEndpoints.SHOW_OPERATION,
                    OperationEndpoints.WATCH_ALL,
                    OperationEndpoints.WATCH_OPERATION,
                    QueryEndpoints.CHECK_QUERY,
                    QueryEndpoints.LIST_SLOW_QUERIES,
                    ReleaseEndpoints.SHOW_LOCK,
                    ReleaseEndpoints.SHOW_RELEASE,
                    ReviewEndpoints.LIST_REVIEWS,
                    ReviewEndpoints.LIST_REVIEW_CHANGES,
                    ReviewEndpoints.LIST_REVIEW_CONFLICTS,
                    ReviewEndpoints.LIST_REVIEW_GROUPS,
                    ReviewEndpoints.SHOW_FEEDBACK,
                    ReviewEndpoints.SHOW_REVIEW,
                    ReviewEndpoints.SHOW_RULES,
                    RowEndpoints.BLAME,
                    RowEndpoints.DIFF,
                    RowEndpoints.FEED,
                    RowEndpoints.FIND,
                    RowEndpoints.NODE_HISTORY,
                    RowEndpoints.RELATIONSHIP_HISTORY,
                    RowEndpoints.SEARCH,
                    RowEndpoints.SHOW_NODE,
                    SchemaEndpoints.PLAN_SCHEMA,
                    SchemaEndpoints.PLAN_SCHEMAS,
                    SchemaEndpoints.SHOW_SCHEMA,
                    SourceEndpoints.LIST_SOURCES,
                    SourceEndpoints.SHOW_SOURCE,
                    StorageEndpoints.LIST_DELETED_GRAPHS,
                    StorageEndpoints.SHOW_GRAPH_STORAGE,
                    StoredQueryEndpoints.COMPARE,
                    StoredQueryEndpoints.LIST_STORED_QUERIES,
                    // It creates and deletes its branches, and changes them.
                    BranchEndpoints.CREATE_BRANCH,
                    BranchEndpoints.DELETE_BRANCH,
                    BranchEndpoints.DELETE_BRANCH_TREE,
                    BranchEndpoints.REVERT_TO,
                    ImportEndpoints.DELETE_DATASET,
                    ImportEndpoints.END_IMPORT,
                    ImportEndpoints.LIST_DATASETS,
                    ImportEndpoints.LOAD_IMPORT,
                    ImportEndpoints.PROPOSE_IMPORT,
                    ImportEndpoints.SEND_IMPORT_FILE,
                    ImportEndpoints.SKIPPED_IMPORT_ROWS,
                    MergeEndpoints.CHERRY_PICK,
                    MergeEndpoints.MERGE,
                    MergeEndpoints.REVERT,
                    MergeEndpoints.UNIFY_DUPLICATES,
                    OperationEndpoints.CANCEL_OPERATION,
                    OperationEndpoints.RETRY_OPERATION,
                    QueryEndpoints.QUERY,
                    RowEndpoints.LOAD,
                    RowEndpoints.MUTATE,
                    SchemaEndpoints.APPLY_SCHEMA,
                    StoredQueryEndpoints.DELETE_STORED_QUERY,
                    StoredQueryEndpoints.RUN_GQ,
                    StoredQueryEndpoints.RUN_STORED_QUERY,
                    StoredQueryEndpoints.SAVE_STORED_QUERY,
                    StoredQueryEndpoints.STORE_GQ,
                    TransactionEndpoints.BEGIN_TRANSACTION,
                    TransactionEndpoints.COMMIT_TRANSACTION,
                    TransactionEndpoints.RENEW_TRANSACTION,
                    TransactionEndpoints.ROLL_BACK_TRANSACTION,
                    TransactionEndpoints.RUN_STATEMENT,
                    // It opens, updates and withdraws its reviews. An undo is one of them.
                    ReviewEndpoints.CLOSE_REVIEW,
                    ReviewEndpoints.COMMENT_ON_REVIEW,
                    ReviewEndpoints.OPEN_REVIEW,
                    ReviewEndpoints.UNDO_REVIEW,
                    // A push is all of that in one request.
                    SourceEndpoints.RECEIVE_PUSH);

    /**
     * The commands and procedures that reach beyond the version of the graph that their statement
     * reads and writes, as {@link Access#checkCall} names them.
     */
    private static final Set<String> CALLS =
            Set.of(
                    "CREATE DATABASE",
                    "CREATE INDEX or CONSTRAINT",
                    "DROP DATABASE",
                    "DROP INDEX or CONSTRAINT",
                    "apoc.schema.assert",
                    "db.info",
                    "dbms.clientConfig",
                    "dbms.listConfig",
                    "dbms.showCurrentUser",
                    "tx.getMetaData",
                    "gds.graph.drop",
                    "gds.listProgress",
                    "hedgerow.branch.create",
                    "hedgerow.branches",
                    "hedgerow.changes",
                    "hedgerow.diff",
                    "hedgerow.history",
                    "hedgerow.log",
                    "hedgerow.merge",
                    "hedgerow.revert",
                    "hedgerow.reviews",
                    "show current user",
                    "show databases",
                    "show home database",
                    "show terminated transactions",
                    "show transactions");

    private RestrictedTokens() {}

    /** Whether the caller has a token whose scope names branches. */
    public static boolean includes(Principal principal) {
        return principal.kind() != Principal.Kind.SERVER
                && principal.ofToken().filter(grant -> !grant.hasAllBranches()).isPresent();
    }

    public static boolean allows(Endpoint<?, ?> endpoint) {
        return isOfMemory(endpoint) || ROUTES.contains(endpoint);
    }

    /** Whether a token that is limited to a memory may call it. */
    public static boolean isOfMemory(Endpoint<?, ?> endpoint) {
        return OF_MEMORY.contains(endpoint);
    }

    static boolean allows(String call) {
        return CALLS.contains(call);
    }
}
