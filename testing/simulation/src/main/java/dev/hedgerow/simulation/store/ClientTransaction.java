package dev.hedgerow.simulation.store;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions.Token;
import dev.hedgerow.store.Tuple;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A transaction of a client with its outcome. */
final class ClientTransaction {
    /** The client's knowledge about the outcome. */
    enum State {
        /** The outcome is not known yet, or cannot be known. */
        OPEN,
        ACKNOWLEDGED,
        /** The transaction certainly had no effect. */
        REFUSED
    }

    private final int number;
    private final RandomTransaction randomTransaction;
    private final Optional<Token> token;
    private final CommitTimestamp floor;
    private final Map<Long, ObservedReads> seen = new LinkedHashMap<>();
    private State state = State.OPEN;
    private @Nullable CommitTimestamp commitTimestamp;
    private int tries;

    /**
     * @param floor the newest timestamp that any client knew when the transaction was first sent
     */
    ClientTransaction(
            int number,
            RandomTransaction randomTransaction,
            Optional<Token> token,
            CommitTimestamp floor) {
        this.number = number;
        this.randomTransaction = randomTransaction;
        this.token = token;
        this.floor = floor;
    }

    int number() {
        return number;
    }

    RandomTransaction program() {
        return randomTransaction;
    }

    Optional<Token> token() {
        return token;
    }

    CommitTimestamp floor() {
        return floor;
    }

    State state() {
        return state;
    }

    Optional<CommitTimestamp> stamp() {
        return Optional.ofNullable(commitTimestamp);
    }

    boolean onlyReads() {
        return randomTransaction instanceof RandomTransaction.ReadOnly;
    }

    /** Counts another attempt. */
    void asked() {
        tries++;
    }

    boolean askedOnce() {
        return tries == 1;
    }

    void acknowledge(CommitTimestamp at) {
        state = State.ACKNOWLEDGED;
        commitTimestamp = at;
    }

    void refuse() {
        state = State.REFUSED;
    }

    /** Runs the body and adds a row to the ledger. Returns the reads. */
    ObservedReads run(Transaction tx) {
        var observedReads = new ObservedReads();
        randomTransaction.run(number, tx, observedReads);
        return leaveRow(tx, observedReads);
    }

    /** Does the same with the rows of a finished bulk load. */
    ObservedReads publish(BulkLoadStep bulkLoadStep, BulkLoad load, Transaction tx) {
        bulkLoadStep.publish(load, tx);
        return leaveRow(tx, new ObservedReads());
    }

    private ObservedReads leaveRow(Transaction tx, ObservedReads reads) {
        if (!onlyReads()) {
            long hash = reads.hash();
            seen.put(hash, reads);
            tx.putVersionstamped(
                    TestKeys.LEDGER, Tuple.of(number), Tuple.of(Tuple.COMMIT_STAMP, hash));
            tx.setIdempotentResult(RandomTransaction.bytes(number));
        }
        return reads;
    }

    /** The values that the attempt with this hash has read. */
    String seen(long hash) {
        ObservedReads reads = seen.get(hash);
        return reads == null ? "(something else than in any of its runs)" : reads.toString();
    }

    @Override
    public String toString() {
        return "attempt %d %s, %s".formatted(number, randomTransaction, state);
    }
}
