package dev.hedgerow.database;

import java.util.List;
import java.util.Map;

/**
 * A failed call of the embedded database. Branch on its {@link #code}: messages can change in any
 * release.
 */
public final class DatabaseException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Why the call failed. */
    private final ErrorCode code;

    private final transient Map<String, String> context;
    private final transient List<Violation> violations;

    DatabaseException(ErrorCode code, String message) {
        this(code, message, Map.of(), List.of());
    }

    DatabaseException(
            ErrorCode code,
            String message,
            Map<String, String> context,
            List<Violation> violations) {
        super(message);
        this.code = code;
        this.context = context;
        this.violations = violations;
    }

    /** Returns why the call failed. */
    public ErrorCode code() {
        return code;
    }

    /**
     * Returns details by name. A Cypher error has its openCypher {@code type} and {@code detail},
     * and often a {@code line} and {@code column}.
     */
    public Map<String, String> context() {
        return context;
    }

    /**
     * Returns the first problems of invalid rows or an invalid schema; often empty for other
     * errors.
     */
    public List<Violation> violations() {
        return violations;
    }
}
