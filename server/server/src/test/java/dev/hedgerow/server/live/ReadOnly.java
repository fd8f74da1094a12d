package dev.hedgerow.server.live;

import java.util.Set;

/** Routes with special rules among those that are no {@code GET}. */
public final class ReadOnly {
    /**
     * They change no graph; a query only does when its text says so. A server that joins a cluster
     * and a browser that signs in have no access token.
     */
    public static final Set<String> ROUTES =
            Set.of(
                    "/v1/graphs/{graph}/query",
                    "/v1/graphs/{graph}/query/check",
                    "/v1/graphs/{graph}/stored-queries/{name}/run",
                    "/v1/graphs/{graph}/gq/run",
                    "/v1/running-queries/{id}",
                    "/v1/graphs/{graph}/transactions",
                    "/v1/graphs/{graph}/transactions/{transaction}",
                    "/v1/graphs/{graph}/transactions/{transaction}/statements",
                    "/v1/graphs/{graph}/transactions/{transaction}/commit",
                    "/v1/graphs/{graph}/transactions/{transaction}/renew",
                    "/v1/graphs/{graph}/find",
                    "/v1/graphs/{graph}/search",
                    "/v1/graphs/{graph}/memory/recall",
                    "/v1/graphs/{graph}/merge/dry-run",
                    "/v1/graphs/{graph}/revert/dry-run",
                    "/v1/graphs/{graph}/cherry-pick/dry-run",
                    "/v1/graphs/{graph}/erase/dry-run",
                    "/v1/graphs/{graph}/compare",
                    "/v1/graphs/{graph}/schema/plan",
                    "/v1/schema/plan",
                    "/v1/sources/plan",
                    "/v1/moves/dry-run",
                    "/v1/graphs/{graph}/wake",
                    "/v1/cluster/join",
                    "/v1/session",
                    "/v1/sign-in");

    /** They need no idempotency key, because a repetition has the same effect. */
    public static final Set<String> REPEATABLE =
            Set.of(
                    "/v1/graphs/{graph}/hidden",
                    "/v1/graphs/{graph}/lock",
                    "/v1/graphs/{graph}/pull",
                    "/v1/graphs/{graph}/push",
                    "/v1/graphs/{graph}/memory",
                    "/v1/graphs/{graph}/memory/propose",
                    "/v1/graphs/{graph}/schedules/{name}",
                    "/v1/graphs/{graph}/schedules/{name}/pause",
                    "/v1/graphs/{graph}/schedules/{name}/resume",
                    "/v1/webhooks/{name}",
                    "/v1/password",
                    "/v1/credentials/resume",
                    "/v1/sources/password",
                    "/v1/sign-in/codes",
                    "/v1/imports/{import}",
                    "/v1/imports/{import}/files/{file}",
                    "/v1/imports/{import}/proposal",
                    "/v1/imports/{import}/load",
                    "/v1/cluster/tokens",
                    "/v1/cluster/leader",
                    "/v1/cluster/retention",
                    "/v1/cluster/upgrade",
                    "/v1/cluster/members/{member}/rotate",
                    "/v1/ranges/move",
                    "/v1/cluster/members/{member}");

    private ReadOnly() {}
}
