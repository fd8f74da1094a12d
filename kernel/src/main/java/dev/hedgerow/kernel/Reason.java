package dev.hedgerow.kernel;

import java.util.Map;
import java.util.Optional;

/**
 * The closed list of subcodes by which a caller tells failures with the same {@link Failure} apart.
 * A reason is an entry of the failure's context, so it also reaches clients and other servers.
 */
public enum Reason {
    /** NOT_READY: the graph that is still waking from hibernation. */
    WAKING("waking"),
    /** The request has not begun, so another server can take it. */
    NOT_BEGUN("notBegun"),
    /** UNAVAILABLE: the message ends with a server's log, so its line breaks are meant. */
    QUOTES_LOG("quotesLog"),

    /** UNAVAILABLE: the cell of which no member has taken the request. */
    UNREACHABLE("unreachable"),
    /** MOVED: the number of hops after which the request has not found its graph. */
    TOO_MANY_HOPS("hops"),
    /** MOVED: the cell that has the graph now. */
    MOVED_TO("cell"),
    /** The caller's cell, which was removed from its fleet. */
    CELL_REMOVED("removed"),
    /** OVERLOADED or REQUEST_TOO_LARGE: the limit of memory that was reached, in bytes. */
    MEMORY_MAX("memoryMax"),
    /** TRANSACTION_CONFLICT: the transaction is the victim of a deadlock. */
    DEADLOCK("deadlock"),
    /** The last commit that a query with {@code IN TRANSACTIONS} has made before it failed. */
    LAST_COMMIT("lastCommit"),
    /** DEADLINE_EXCEEDED or LOCKED: the statement was waiting for a row lock. */
    LOCK_WAIT("lockWait"),

    /** INVALID_REQUEST: a write in a request or a view that only reads. */
    READ_ONLY("readOnly"),
    /** SCHEMA_INVALID: the number of listed rows that prevent the change. */
    EXISTING_ROWS("rows"),
    /** FORBIDDEN: the caller who lacks the right. */
    ACTOR("actor"),
    /** FORBIDDEN: the graph has hidden properties, which the caller may not read. */
    MASKED("masked"),

    /** FORBIDDEN: the branch is protected, so the same write may succeed on another one. */
    PROTECTED("protected"),
    /** UNAUTHENTICATED: the kind of the rejected credential, {@code password} or {@code jwt}. */
    CREDENTIAL("credential"),
    /** UNAUTHENTICATED: the user name or the password is wrong. */
    WRONG_PASSWORD("reason");

    private final String key;

    Reason(String key) {
        this.key = key;
    }

    /** The key in a context. */
    public String key() {
        return key;
    }

    /** Returns a context with only this reason. */
    public Map<String, Object> with(Object value) {
        return Map.of(key, value);
    }

    /** Returns the value of this reason, if the context has it. */
    public Optional<Object> in(Map<String, Object> context) {
        return Optional.ofNullable(context.get(key));
    }
}
