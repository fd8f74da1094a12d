package dev.hedgerow.graph.commit;

import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.CommitWriter;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Buffers a commit for one transaction, so that its checks read only the state before the commit.
 */
public final class TransactionSink implements ChangeSink {
    /** The size of a key without the row's own key: graph, branch, kind, type and version. */
    private static final int KEY_BYTES = 56;

    /** A key is also in the read set, and that of a row in the log entry. */
    private static final int KEY_COPIES = 3;

    private final BranchOverlay state;
    private final List<Key> keys = new ArrayList<>();

    /** Null for a deletion. */
    private final List<byte @Nullable []> values = new ArrayList<>();

    private final List<byte[]> chunks = new ArrayList<>();
    private final ChangedKeyWriter changedKeys =
            new ChangedKeyWriter((chunk, _) -> chunks.add(chunk));
    private final Map<TargetType, LabelConflicts> labels = new LinkedHashMap<>();
    private long bytesLeft;

    /** The changes do not fit into one transaction. Nothing was written. */
    public static final class TooLarge extends RuntimeException {
        private static final long serialVersionUID = 1;

        public TooLarge() {
            super("too large", null, false, false);
        }
    }

    /**
     * @param bytesMax the size beyond which the sink throws {@link TooLarge}
     */
    public TransactionSink(BranchOverlay state, long bytesMax) {
        this.state = state;
        bytesLeft = bytesMax;
    }

    /**
     * An estimate of the size of rows in a transaction, from the bytes of their keys and values.
     */
    public static long bytes(long rows, long keyBytes, long valueBytes) {
        return KEY_COPIES * (KEY_BYTES * rows + keyBytes) + valueBytes;
    }

    @Override
    public void put(Key key, byte[] value) {
        charge(key.bytes().length + value.length);
        keys.add(key);
        values.add(value);
    }

    @Override
    public void remove(Key key) {
        charge(key.bytes().length);
        keys.add(key);
        values.add(null);
    }

    @Override
    public void changed(RowChange change) {
        charge((KEY_COPIES - 1L) * (KEY_BYTES + change.key().length));
        changedKeys.add(change);
        if (change.type().rows().isOpen()) {
            labels.computeIfAbsent(change.type(), type -> new LabelConflicts(type.rows()))
                    .add(change);
        }
    }

    private void charge(long bytes) {
        bytesLeft -= bytes;
        if (bytesLeft < 0) {
            throw new TooLarge();
        }
    }

    @Override
    public void finish() {
        changedKeys.flush();
    }

    @Override
    public void publish(CommitWriter commit, CommitCodec.Head head, Counts counts) {
        Transaction tx = commit.tx();
        for (int i = 0; i < keys.size(); i++) {
            byte[] value = values.get(i);
            if (value == null) {
                state.remove(tx, keys.get(i));
            } else {
                tx.put(keys.get(i), value);
            }
        }
        labels.values().forEach(each -> each.write(tx, state.space()));
        commit.writeChunks(head, counts, chunks);
    }
}
