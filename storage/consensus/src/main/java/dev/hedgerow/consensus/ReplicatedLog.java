package dev.hedgerow.consensus;

import dev.hedgerow.kernel.InstanceId;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * This server's member of a Raft group (Ongaro and Ousterhout, USENIX ATC 2014). An entry is
 * committed once a quorum has stored it durably, and every server applies the committed entries in
 * the same order.
 */
public interface ReplicatedLog extends AutoCloseable {
    /** The outcome of {@link #append}. */
    enum Outcome {
        /** The entry is committed, and applied on this server. */
        APPLIED,

        /** The server does not lead in the term. The entry can never be committed. */
        REFUSED,

        /**
         * The server lost its leadership meanwhile. The next leader commits the entry or drops it.
         */
        UNKNOWN
    }

    /**
     * Starts to apply the entries after {@link StateMachine#applied()}, and to take part in
     * elections. Called once.
     */
    void start(StateMachine stateMachine);

    /**
     * Appends an entry and waits for its outcome.
     *
     * @param term the term in which this server leads
     */
    Outcome append(long term, byte[] entry);

    /** What this server knows about the group now. */
    Membership membership();

    /** All servers that have a copy of the log, also those that do not vote. */
    default Set<InstanceId> replicas() {
        var all = new TreeSet<InstanceId>(Comparator.comparing(InstanceId::value));
        membership().voters().forEach(all::addAll);
        return all;
    }

    /**
     * Closes the file with this server's newest entries, so that all of them can be deleted.
     *
     * @return deletes them, and says whether it could: they must be durable in the state machine.
     *     The caller makes sure that no other server needs them. A log without files has nothing to
     *     do.
     */
    default BooleanSupplier roll() {
        return () -> true;
    }

    @Override
    void close();
}
