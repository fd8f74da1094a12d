package dev.hedgerow.database;

/**
 * Why a call failed. In lower case, these are the codes of the REST API. Later releases can add
 * codes.
 */
public enum ErrorCode {
    /** An argument is invalid, or the call is not possible at this address. */
    INVALID_REQUEST,
    /** A value of {@link DatabaseOptions} is invalid. */
    INVALID_CONFIGURATION,
    /** An object without a more specific code does not exist. */
    NOT_FOUND,
    /** The graph does not exist, or was deleted. */
    GRAPH_NOT_FOUND,
    /** The branch or tag does not exist, or the session is not on a branch. */
    BRANCH_NOT_FOUND,
    /** The graph has no such commit. */
    COMMIT_NOT_FOUND,
    /** The node or relationship does not exist. */
    ENTITY_NOT_FOUND,
    /** The version is older than the retained history. */
    HISTORY_GONE,
    /** The name is taken. */
    ALREADY_EXISTS,
    /** A concurrent commit or a deadlock aborted the transaction. Retry it. */
    TRANSACTION_CONFLICT,
    /** The data changed after the version that the write expects. */
    PRECONDITION_FAILED,
    /** The directory is open elsewhere, or another writer holds a lock. */
    LOCKED,
    /** The idempotency key was used for a different request. */
    TOKEN_REUSED,
    /** The state of the transaction, graph or directory does not allow the call. */
    WRONG_STATE,
    /** The schema is invalid, or existing data prevents the migration. */
    SCHEMA_INVALID,
    /** The write would violate the schema or a constraint. */
    ROWS_INVALID,
    /** A check of the branch has rows on the result of a merge, or cannot run. */
    CHECK_FAILED,

    /** The statement has a syntax, type or runtime error. */
    CYPHER_INVALID,
    /** The call needs more memory or another resource than allowed. */
    LIMIT_EXCEEDED,
    /** An embedded database does not allow the action. */
    FORBIDDEN,
    /** The database is closing or closed. */
    SHUTTING_DOWN,
    /** Concurrent calls occupy the memory or the queue. Retry later. */
    OVERLOADED,
    /** There is no room for another graph. */
    NO_CAPACITY,
    /** The statement exceeded {@link DatabaseOptions#timeout()}. */
    DEADLINE_EXCEEDED,
    /** A component, such as an embedding model, is temporarily unavailable. */
    UNAVAILABLE,
    /** The write may or may not have been committed. */
    OUTCOME_UNKNOWN,
    /** The thread was interrupted, or the statement was terminated. */
    CANCELLED,
    /** The disk is full. */
    DISK_FULL,
    /** Stored data is damaged. Restore a backup. */
    CORRUPT,
    /** A file could not be read or written. */
    INPUT_OUTPUT,
    /** An unexpected error, which is a bug in Hedgerow. */
    INTERNAL
}
