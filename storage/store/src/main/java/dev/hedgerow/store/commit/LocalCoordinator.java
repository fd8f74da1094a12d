package dev.hedgerow.store.commit;

import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.log.EntryLog;
import dev.hedgerow.store.version.StoreReaders;
import dev.hedgerow.store.version.VersionedReader;
import java.util.Optional;

/** Transactions of a store of one server. */
public record LocalCoordinator(StoreReaders readers, Sequencer sequencer, EntryLog log)
        implements TransactionCoordinator {
    @Override
    public VersionedReader read(Deadline deadline) {
        return readers.now();
    }

    @Override
    public Optional<VersionedReader> readApplied() {
        return Optional.empty();
    }

    @Override
    public Optional<VersionedReader> readAppliedInMemory() {
        return Optional.empty();
    }

    @Override
    public VersionedReader readInMemory() {
        return readers.nowInMemory();
    }

    @Override
    public void submit(Proposal proposal, Deadline deadline) {
        sequencer.submit(proposal);
    }

    @Override
    public Optional<HedgerowException> writeFailure() {
        return sequencer.failure();
    }

    @Override
    public void close() {
        sequencer.close();
        log.close();
    }
}
