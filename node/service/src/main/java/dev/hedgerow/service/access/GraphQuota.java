package dev.hedgerow.service.access;

import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.service.UseCases.Quotas;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Transaction.RowCounter;

/** Limits the number of graphs of a tenant, and of those that an actor has created. */
public record GraphQuota(Graphs graphs, Quotas quotas) {
    /** Fails with LIMIT_EXCEEDED unless there is room for one more. */
    public void check(Transaction tx, String tenant, String actor) {
        check(
                tx,
                graphs.counter(tenant),
                quotas.tenant().graphs(),
                "The tenant %s has %%d graphs, which is its limit (tenant-graphs): delete some first"
                        .formatted(tenant));
        check(
                tx,
                graphs.counter(tenant, actor),
                quotas.token().graphs(),
                "%s has created %%d graphs, which is the limit (token-graphs): delete some first"
                        .formatted(actor));
    }

    /** The commit checks the limit again, so that concurrent requests cannot exceed it. */
    private static void check(Transaction tx, RowCounter graphs, int limit, String message) {
        long count = graphs.read(tx.snapshot());
        if (count >= limit) {
            throw HedgerowException.of(Failure.LIMIT_EXCEEDED, message.formatted(count));
        }
        graphs.add(tx, 0, limit);
    }
}
