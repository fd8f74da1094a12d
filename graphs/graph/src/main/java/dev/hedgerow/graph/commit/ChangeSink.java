package dev.hedgerow.graph.commit;

import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.CommitWriter;
import dev.hedgerow.store.Key;

/** Receives the keys that a commit writes. Nothing is visible before {@link #publish}. */
public interface ChangeSink {
    void put(Key key, byte[] value);

    /** Deletes a key. On a branch with ancestors, a lower layer can still have it. */
    void remove(Key key);

    /** Records that the row has changed. */
    void changed(RowChange change);

    /** Called after the last change. */
    void finish();

    /** Makes the keys part of a transaction, and writes its log entry. */
    void publish(CommitWriter commit, CommitCodec.Head head, Counts counts);
}
