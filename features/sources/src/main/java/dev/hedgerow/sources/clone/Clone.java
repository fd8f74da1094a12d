package dev.hedgerow.sources.clone;

import dev.hedgerow.api.Source;
import dev.hedgerow.core.route.JsonRecords;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Subspace;
import java.time.Instant;
import java.util.Optional;

/**
 * The stored settings of a clone. Its checkpoint is a row of its own, because that changes with
 * each commit.
 *
 * @param token sealed; only a replica has one
 * @param follows whether it is a replica, which pulls by itself
 * @param paused since when
 * @param fault why the last pull has failed, with the time of the first failure in a row
 */
record Clone(
        String address,
        Optional<String> token,
        boolean follows,
        Optional<Instant> paused,
        Optional<Source.Fault> fault) {
    static final Subspace SPACE = new Subspace(29, "sources");
    static final JsonRecords<Clone> ALL = new JsonRecords<>(SPACE, "clone", Clone.class);
    static final JsonRecords<Checkpoint> CHECKPOINTS =
            new JsonRecords<>(SPACE, "clone-checkpoint", Checkpoint.class);

    /** The answer to the request that has created a clone, for its repetition. */
    static final JsonRecords<Source.Pulled> ANSWERS =
            new JsonRecords<>(SPACE, "clone-answer", Source.Pulled.class);

    /** Replaced clones that are still to be purged, with the actor of that pull. */
    static final JsonRecords<String> OBSOLETE =
            new JsonRecords<>(SPACE, "obsolete-clone", String.class);

    /**
     * What main has of the origin.
     *
     * @param epoch the origin's erasure epoch
     * @param publication the id of the publication; empty for a server or an export
     * @param sequence of the publication's manifest
     * @param hasErasedData whether the local history is older than an erasure in the origin
     * @param pulled the local time
     */
    record Checkpoint(
            String graphId,
            long epoch,
            CommitTimestamp commit,
            String publication,
            long sequence,
            boolean hasErasedData,
            Instant pulled) {}

    static Clone require(Reader reader, GraphId graph) {
        return ALL.find(reader, graph.value())
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.WRONG_STATE,
                                "The graph is not a clone: create one with 'hedgerow clone'"));
    }

    boolean isFollowed() {
        return follows && paused.isEmpty();
    }

    Clone at(String other, Optional<String> sealed) {
        return new Clone(other, sealed, follows, paused, fault);
    }

    Clone pausedSince(Optional<Instant> time) {
        return new Clone(address, token, follows, time, fault);
    }

    Clone with(Optional<Source.Fault> failure) {
        return new Clone(address, token, follows, paused, failure);
    }
}
