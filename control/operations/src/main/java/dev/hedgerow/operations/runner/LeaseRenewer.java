package dev.hedgerow.operations.runner;

import dev.hedgerow.operations.OperationsRunner;
import dev.hedgerow.operations.record.OperationsContext;
import java.lang.System.Logger.Level;
import java.util.List;

/** Renews the leases of all operations that run on this server, until the worker pool ends. */
public final class LeaseRenewer implements Runnable {
    private static final System.Logger LOG = System.getLogger(LeaseRenewer.class.getName());

    private final OperationsContext operationsContext;
    private final WorkerPool workerPool;
    private final Claims claims;

    public LeaseRenewer(OperationsContext operationsContext, WorkerPool workerPool, Claims claims) {
        this.operationsContext = operationsContext;
        this.workerPool = workerPool;
        this.claims = claims;
    }

    @Override
    public void run() {
        workerPool.pause(OperationsRunner.RENEWAL);
        while (!workerPool.over()) {
            workerPool.runIfOpen(() -> renew(workerPool.held()));
            workerPool.pause(OperationsRunner.RENEWAL);
        }
    }

    private void renew(List<Claim> held) {
        try {
            if (!held.isEmpty()) {
                claims.renew(held);
            }
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "Leases could not be renewed", e);
            held.stream().filter(this::overdue).forEach(Claim::lost);
        }
    }

    private boolean overdue(Claim claim) {
        long nanos = operationsContext.environment().clock().nanos();
        return nanos - claim.renewedNanos() >= OperationsRunner.LEASE.toNanos();
    }
}
