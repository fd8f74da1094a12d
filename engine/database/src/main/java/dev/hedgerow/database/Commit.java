package dev.hedgerow.database;

import java.time.Instant;
import java.util.Optional;

/**
 * An entry of a branch's log.
 *
 * @param id the commit id; {@code db.session("shop@" + id)} reads the graph as of this commit
 * @param time when the commit was made
 * @param branch the branch on which it was made
 * @param actor the author
 * @param message the commit message, possibly empty
 * @param mergeParent for a merge, the id of the source branch's head
 * @param counts the numbers of changed entities
 */
public record Commit(
        String id,
        Instant time,
        String branch,
        String actor,
        String message,
        Optional<String> mergeParent,
        Change.Counts counts) {}
