package dev.hedgerow.store.log;

import dev.hedgerow.kernel.InstanceId;

/**
 * Identifies a transaction in the log, so that the server that ran it learns its outcome.
 *
 * @param member that ran the function
 * @param session the connection from this server to the leader; a later one has a higher number
 * @param number of the transaction in the session
 */
public record TransactionId(InstanceId member, long session, long number) {}
