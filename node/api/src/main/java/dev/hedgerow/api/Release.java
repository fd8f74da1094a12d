package dev.hedgerow.api;

import java.time.Instant;
import java.util.Optional;

/**
 * The commit that readers of a branch see.
 *
 * @param release the pinned release; empty when readers follow the newest commit
 */
public record Release(String graph, String branch, Freshness freshness, Optional<Pinned> release) {

    /**
     * A pinned release.
     *
     * @param actor who promoted the commit
     * @param previous the release before it, to which a rollback returns
     */
    public record Pinned(String commit, String actor, Instant since, Optional<String> previous) {}
}
