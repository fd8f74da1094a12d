package dev.hedgerow.store.cluster;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.commit.Proposal;
import dev.hedgerow.store.log.TransactionId;
import java.util.concurrent.atomic.AtomicLong;

/** The transactions of this server that one leader decides about. */
final class Session {
    private final InstanceId member;
    private final long number;
    private final Leader leader;
    private final ProposalQueue queue;
    private final ProposalQueue resolutions;
    private final long index;
    private final AtomicLong transactions = new AtomicLong();

    /**
     * @param index the last entry that can have transactions of earlier sessions
     */
    Session(InstanceId member, long number, Leader leader, long index, Environment environment) {
        this.member = member;
        this.number = number;
        this.leader = leader;
        this.queue = new ProposalQueue(leader, environment);
        this.resolutions = new ProposalQueue(leader, environment);
        this.index = index;
    }

    /**
     * The queue for a leader on another server. Resolutions have a separate one, because other
     * proposals wait for them.
     */
    ProposalQueue queue(Proposal proposal) {
        return proposal.writes().phase() instanceof Proposal.Phase.Resolve ? resolutions : queue;
    }

    Leader leader() {
        return leader;
    }

    long index() {
        return index;
    }

    TransactionId next() {
        return new TransactionId(member, number, transactions.incrementAndGet());
    }
}
