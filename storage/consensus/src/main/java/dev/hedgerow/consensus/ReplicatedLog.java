package dev.hedgerow.consensus;

import dev.hedgerow.kernel.InstanceId;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * This node's member of a Raft group (Ongaro and Ousterhout, USENIX ATC 2014). An entry is
 * committed once a quorum has stored it durably, and every node applies the committed entries in
 * the same order.
 */
public interface ReplicatedLog extends AutoCloseable {
    /** The outcome of {@link #append}. */
    enum Outcome {
        /** The entry is committed, and applied on this node. */
        APPLIED,

        /** The node does not lead in the term. The entry can never be committed. */
        REFUSED,

        /**
         * The node lost its leadership meanwhile. The next leader commits the entry or drops it.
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
     * @param term the term in which this node leads
     */
    Outcome append(long term, byte[] entry);

    /** What this node knows about the group now. */
    Membership membership();

    /** All nodes that have a copy of the log, also those that do not vote. */
    default Set<InstanceId> replicas() {
        var all = new TreeSet<InstanceId>(Comparator.comparing(InstanceId::value));
        membership().voters().forEach(all::addAll);
        return all;
    }

    /**
     * Closes the file with this node's newest entries, so that all of them can be deleted.
     *
     * @return deletes them, and says whether it could: they must be durable in the state machine.
     *     The caller makes sure that no other node needs them. A log without files has nothing to
     *     do.
     */
    default BooleanSupplier roll() {
        return () -> true;
    }

    @Override
    void close();
}
