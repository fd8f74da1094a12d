package dev.hedgerow.store.cluster;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.commit.Proposal;
import java.util.List;
import java.util.Optional;

/** What a server asks the leader, which can be this server or another one. */
interface Leader {
    /** Notes that a server runs, because it has sent a request. */
    default void heardOf(InstanceId member) {
        // a server that does not lead has no use for it
    }

    /** A timestamp for reads; empty if the server does not lead, or its lease is not valid. */
    Optional<ReadTimestamp> read();

    /**
     * Closes a timestamp that the oracle has issued: no later entry has one up to it. Empty like
     * {@link #read}.
     */
    default Optional<ReadTimestamp> close(CommitTimestamp at) {
        return Optional.empty();
    }

    /**
     * The first of some consecutive timestamps for another group; empty unless this is the oracle.
     */
    default Optional<CommitTimestamp> reserve(int count) {
        return Optional.empty();
    }

    /**
     * Begins a session of a server. From then on, no transaction of an earlier session of the
     * server can be committed.
     */
    SessionStart begin(InstanceId member, long session);

    /**
     * Decides about transactions.
     *
     * @return a verdict for each of them; empty if the log decides, because this leader cannot any
     *     more
     */
    List<Optional<Proposal.Verdict>> propose(List<ProposedTransaction> transactions);

    /** The answers of a server that does not lead. */
    Leader NONE =
            new Leader() {
                @Override
                public Optional<ReadTimestamp> read() {
                    return Optional.empty();
                }

                @Override
                public SessionStart begin(InstanceId member, long session) {
                    return new SessionStart.NoLeader();
                }

                @Override
                public List<Optional<Proposal.Verdict>> propose(
                        List<ProposedTransaction> transactions) {
                    return transactions.stream()
                            .map(_ -> Optional.<Proposal.Verdict>empty())
                            .toList();
                }
            };

    /** The answer to {@link #begin}. */
    sealed interface SessionStart {
        /**
         * The session can be used.
         *
         * @param index the last entry that can have transactions of earlier sessions
         */
        record Begun(long index) implements SessionStart {}

        /** The leader knows a later session of the server. */
        record Outdated(long newest) implements SessionStart {}

        /** The server does not lead, or cannot serve yet. */
        record NoLeader() implements SessionStart {}
    }
}
