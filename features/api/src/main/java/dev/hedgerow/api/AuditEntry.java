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
 * @param token the id of the token or session
 * @param address the client's network address
 * @param graph the graph's name at that time
 * @param outcome {@code requested} is logged before the action runs, so the action may have failed
 * @param result the id of a commit or operation, a setting, or the code of a refusal
 * @param count the number of sign-ins, refusals or checks of the right to read, in the minute
 *     before {@code time}; else 1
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
     * @param cursor the position after these entries; it stays valid for later requests
     * @param more whether the cells that have answered have further entries now
     * @param silentCells the cells that did not answer. The cursor keeps their positions.
     */
    @SchemaName("AuditPage")
    public record Page(
            List<AuditEntry> entries,
            String cursor,
            boolean more,
            Optional<List<String>> silentCells) {}
}
