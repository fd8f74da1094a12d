package dev.hedgerow.graph.load;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.Key;

/** Receives the changed rows of a load or a large merge. */
public interface BulkLoadSink {
    void put(Key key, byte[] value);

    /** Deletes a key. On a branch with ancestors, a lower layer can still have it. */
    void remove(Key key);

    /** Records that the row has changed. */
    void changed(Change.Kind kind, LoadedRow row);

    /** Called after the last change. */
    void finish();

    /** A sink that writes everything to a bulk load, including the changed keys. */
    static BulkLoadSink of(BulkLoad load, BranchOverlay branchOverlay) {
        var changes = new LoadedChanges(load, branchOverlay.space());
        return new BulkLoadSink() {
            @Override
            public void put(Key key, byte[] value) {
                load.put(key, value);
            }

            @Override
            public void remove(Key key) {
                if (branchOverlay.hasAncestors()) {
                    load.put(key, BranchOverlay.TOMBSTONE);
                } else {
                    load.delete(key);
                }
            }

            @Override
            public void changed(Change.Kind kind, LoadedRow row) {
                changes.add(kind, row);
            }

            @Override
            public void finish() {
                changes.flush();
            }
        };
    }
}
