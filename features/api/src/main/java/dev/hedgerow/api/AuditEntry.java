package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Who did what. It has no row, key, parameter, password or query text.
 *
 * @param user the name, or the id after the deletion of the user
 * @param client the name of the token or agent, or of the rule or work of the server that has acted
 * @param token its id, or that of the session
 * @param address of the client
 * @param graph its name at that time
 * @param outcome {@code requested} was written before an action that can have failed
 * @param result the id of a commit or operation, a setting, or the code of a refusal
 * @param count of sign-ins, refusals or checks of the right to read, in the minute before {@code
 *     time}; else 1
 */
public record AuditEntry(
        Instant time,
        String cell,
        Optional<String> user,
        Optional<String> client,
        Optional<String> token,
        Optional<String> address,
        String action,
        Optional<String> graph,
        Optional<String> object,
        @Constraint(oneOf = {"done", "requested", "refused"}) String outcome,
        Optional<String> result,
        long count) {
    /**
     * Entries of all cells. A page can be empty although more follow.
     *
     * @param cursor continues after them, also later
     * @param more whether the cells that have answered have further entries now
     * @param silentCells did not answer. The cursor keeps their positions.
     */
    @SchemaName("AuditPage")
    public record Page(
            List<AuditEntry> entries,
            String cursor,
            boolean more,
            Optional<List<String>> silentCells) {}
}
