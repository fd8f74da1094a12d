package dev.hedgerow.store.cluster;

import dev.hedgerow.store.commit.Proposal;
import dev.hedgerow.store.log.TransactionId;

/** A transaction that waits for the decision of the leader. */
record ProposedTransaction(TransactionId id, Proposal.Reads reads, Proposal.Writes writes) {}
