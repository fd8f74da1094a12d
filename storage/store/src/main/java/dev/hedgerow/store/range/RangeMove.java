package dev.hedgerow.store.range;

import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Gives keys to a group. Every server has the rows of all groups in one storage, so a move copies
 * nothing. It is one transaction that changes the catalog in all groups.
 */
public record RangeMove(List<KeyRange> keys, int group) {
    /** A new group first elects its leader. */
    private static final TransactionOptions OPTIONS =
            TransactionOptions.DEFAULT.withTimeout(TransactionOptions.TIMEOUT_MAX);

    /**
     * @param configuration of the group, if it is new
     */
    public void run(Store store, Supplier<byte[]> configuration) {
        var _ = store.transact(OPTIONS, tx -> addGroup(tx, configuration));
        var _ =
                store.transact(
                        OPTIONS,
                        tx -> {
                            Optional<RangeCatalog> next = moved(tx);
                            next.ifPresent(catalog -> catalog.write(tx));
                            return next;
                        });
    }

    private boolean addGroup(Transaction tx, Supplier<byte[]> configuration) {
        int groups =
                1
                        + tx.scan(
                                        SystemKeys.ALL_GROUPS,
                                        RaftGroups.GROUPS_MAX,
                                        Reader.Direction.ASCENDING)
                                .size();
        int highest = Math.min(groups, RaftGroups.GROUPS_MAX - 1);
        if (group < 0 || group > highest) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Unknown group %d; choose one from 0 to %d".formatted(group, highest));
        }
        // a group stays, so a move that is invalid must not create one
        boolean isNew = group == groups && moved(tx).isPresent();
        if (isNew) {
            tx.put(SystemKeys.group(group), configuration.get());
        }
        return isNew;
    }

    /** The next catalog; empty if the group owns the keys already. */
    private Optional<RangeCatalog> moved(Reader reader) {
        RangeCatalog before = RangeCatalog.read(reader);
        RangeCatalog after = before;
        for (KeyRange range : keys) {
            after = after.move(range, group);
        }
        return after.equals(before) ? Optional.empty() : Optional.of(after);
    }
}
