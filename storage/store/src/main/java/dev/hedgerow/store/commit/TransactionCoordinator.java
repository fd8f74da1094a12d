package dev.hedgerow.store.commit;

import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.version.VersionedReader;
import java.util.Optional;

/** Where the transactions of this server begin and get their verdict. */
public interface TransactionCoordinator extends AutoCloseable {
    /** A reader with everything that was acknowledged before the call. */
    VersionedReader read(Deadline deadline);

    /**
     * A reader with what this server has applied, if {@link #read} would have to ask another one.
     * It can lack acknowledged commits of other servers.
     */
    Optional<VersionedReader> readApplied();

    /** {@link #readApplied} for a thread that must not block. */
    Optional<VersionedReader> readAppliedInMemory();

    /**
     * {@link #read} for a thread that must not block.
     *
     * @throws dev.hedgerow.store.WouldBlockException if another server has to be asked
     */
    VersionedReader readInMemory();

    /**
     * Submits a transaction. Its callback can be called before this method returns, and the method
     * can block unless the transaction began in memory.
     */
    void submit(Proposal proposal, Deadline deadline);

    /** Why a sequencer of this server rejects all transactions now. */
    Optional<HedgerowException> writeFailure();

    /** Ends the transactions of this server, and closes its log and storage. */
    @Override
    void close();
}
