package dev.hedgerow.simulation.cluster;

import dev.hedgerow.consensus.LogPosition;
import java.util.List;

/** The messages of Raft. Requests and answers are independent messages. */
sealed interface RaftMessage {
    /** The term of the sender. */
    long term();

    /**
     * @param last the end of the candidate's log
     */
    record VoteRequest(long term, LogPosition last) implements RaftMessage {}

    record Vote(long term, boolean isGranted) implements RaftMessage {}

    /**
     * @param previous the place before the first of the entries
     */
    record AppendRequest(long term, LogPosition previous, List<RaftEntry> entries, long commit)
            implements RaftMessage {}

    /**
     * @param index up to which the follower's log is the same as the leader's
     * @param isAppended whether the entries of the request are in the log
     */
    record AppendAnswer(long term, long index, boolean isAppended) implements RaftMessage {}

    /** The leader asks the receiver to become the leader. */
    record Transfer(long term) implements RaftMessage {}
}
