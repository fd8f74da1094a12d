package dev.hedgerow.graph.commit;

import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.CommitWriter;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.Key;

/** Writes a commit to a bulk load of the store, including its changed keys. */
public final class BulkSink implements ChangeSink {
    private final BulkLoad load;
    private final boolean hasAncestors;
    private final ChangedKeyWriter changedKeys;

    public BulkSink(BulkLoad load, BranchOverlay state) {
        this.load = load;
        hasAncestors = state.hasAncestors();
        changedKeys = ChangedKeyWriter.into(load, state.space());
    }

    @Override
    public void put(Key key, byte[] value) {
        load.put(key, value);
    }

    @Override
    public void remove(Key key) {
        if (hasAncestors) {
            load.put(key, BranchOverlay.TOMBSTONE);
        } else {
            load.delete(key);
        }
    }

    @Override
    public void changed(RowChange change) {
        changedKeys.add(change);
    }

    @Override
    public void finish() {
        changedKeys.flush();
    }

    /** The load must be finished. */
    @Override
    public void publish(CommitWriter commit, CommitCodec.Head head, Counts counts) {
        assert load.rows() >= counts.total() : "a commit counts more changes than it has written";
        commit.tx().publish(load);
        commit.writeLoaded(head, counts, load.begun());
    }
}
