package dev.hedgerow.api;

import dev.hedgerow.api.schema.Header;
import java.util.Optional;

/** Which commit the readers of a branch see. */
public interface ReleaseEndpoints {

    /** The commit that readers of a branch see, compared with its newest one. */
    Endpoint<ShowReleaseRequest, Release> SHOW_RELEASE =
            Endpoint.get("/v1/graphs/{graph}/release", ShowReleaseRequest.class, Release.class);

    /**
     * The request of {@link #SHOW_RELEASE}.
     *
     * @param branch the branch to release; {@code main} when absent
     */
    record ShowReleaseRequest(String graph, Optional<String> branch) {}

    /**
     * {@code promote} pins a commit that passes the checks: readers of the branch see it until the
     * next change. {@code rollback} returns them to the release before. {@code follow} lets them
     * see the newest commit again. Running queries finish on their commit.
     */
    Endpoint<ChangeReleaseRequest, Release> CHANGE_RELEASE =
            Endpoint.post("/v1/graphs/{graph}/release", ChangeReleaseRequest.class, Release.class);

    /**
     * The request of {@link #CHANGE_RELEASE}.
     *
     * @param lockToken the token of a materialization lock that the caller holds
     */
    record ChangeReleaseRequest(
            String graph,
            @Header("X-Materialization-Lock-Token") Optional<String> lockToken,
            Release.ChangeRelease body) {}

    /** Reads the newest commit of main into memory before the first query. */
    Endpoint<OfGraph, Operation> WARM =
            Endpoint.post("/v1/graphs/{graph}/warm", OfGraph.class, Operation.class)
                    .withStatus(202);

    /** The materialization lock. Only its holder changes releases. */
    Endpoint<OfGraph, Release.Lock> SHOW_LOCK =
            Endpoint.get("/v1/graphs/{graph}/lock", OfGraph.class, Release.Lock.class);

    /**
     * Takes the lock for a lease, or extends the lease of the lock whose token the request has.
     * While another caller holds the lock, the response is the problem {@code locked}.
     */
    Endpoint<AcquireLockRequest, Release.Lock> ACQUIRE_LOCK =
            Endpoint.post("/v1/graphs/{graph}/lock", AcquireLockRequest.class, Release.Lock.class)
                    .withoutKey();

    /**
     * The request of {@link #ACQUIRE_LOCK}.
     *
     * @param lockToken the token of a materialization lock that the caller holds
     */
    record AcquireLockRequest(
            String graph,
            @Header("X-Materialization-Lock-Token") Optional<String> lockToken,
            Release.AcquireLock body) {}

    /** Releases the lock. Without a token, an administrator breaks the lock of another holder. */
    Endpoint<ReleaseLockRequest, Release.Lock> RELEASE_LOCK =
            Endpoint.delete("/v1/graphs/{graph}/lock", ReleaseLockRequest.class, Release.Lock.class)
                    .withoutKey();

    /**
     * The request of {@link #RELEASE_LOCK}.
     *
     * @param lockToken the token of a materialization lock that the caller holds
     */
    record ReleaseLockRequest(
            String graph, @Header("X-Materialization-Lock-Token") Optional<String> lockToken) {}
}
