package dev.hedgerow.core.access;

/**
 * Limits for a tenant and for each of its tokens.
 *
 * @param tenant the limits for all tokens together
 * @param token the limits for each token, or for a user with all tokens and agents
 * @param tenantBytes of the graphs of a tenant on disk, with their history; 0 for no limit
 */
public record Quotas(Quota tenant, Quota token, long tenantBytes) {
    /**
     * The limits of one tenant or token.
     *
     * @param graphs existing ones; for a token, those that it has created
     * @param branches of a graph without main; for a token, those that it has created
     * @param requests running at the same time
     * @param bodyMemory the share of the memory for request bodies, in percent
     */
    public record Quota(int graphs, int branches, int requests, int bodyMemory) {}

    /**
     * The default limits. They are far above ordinary use, and stop a program that is out of
     * control.
     */
    public static final Quotas DEFAULT =
            new Quotas(new Quota(10_000, 10_000, 896, 90), new Quota(10_000, 2_500, 256, 60), 0);
}
