package dev.hedgerow.raft;

/**
 * The state of the log on one server.
 *
 * @param term grows with every election
 * @param committed the newest entry that a majority has
 * @param applied the newest entry that this server has applied
 */
public record LogStatus(long term, long committed, long applied) {}
