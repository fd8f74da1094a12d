package dev.hedgerow.graph;

import dev.hedgerow.kernel.CommitTimestamp;
import java.util.Optional;

/**
 * A request to restore the nodes and edges that a branch had earlier, as one commit.
 *
 * @param at a commit or time in the history of the branch
 * @param ifHead the restore is refused unless this is the newest commit of the branch
 * @param message at most 4,096 characters; empty for a default message
 */
public record RestoreRequest(
        String branch,
        ViewAddress at,
        Optional<CommitTimestamp> ifHead,
        String message,
        String actor,
        Optional<IdempotencyKey> idempotencyKey) {
    /** A restore without conditions. */
    public static RestoreRequest of(String branch, ViewAddress at, String actor) {
        return new RestoreRequest(branch, at, Optional.empty(), "", actor, Optional.empty());
    }
}
