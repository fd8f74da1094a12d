package dev.hedgerow.graph.load;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.TupleWriter;
import org.jspecify.annotations.Nullable;

/**
 * Writes the changed keys of a bulk load in the chunks that the commit log uses. Encoded keys are
 * copied.
 */
final class LoadedChanges {
    private final BulkLoad load;
    private final BranchKeys space;
    private TupleWriter chunk = new TupleWriter();
    private @Nullable EntityType type;
    private Change.Kind kind = Change.Kind.INSERTED;
    private int chunks;

    LoadedChanges(BulkLoad load, BranchKeys space) {
        this.load = load;
        this.space = space;
    }

    void add(Change.Kind change, LoadedRow row) {
        add(change, row.type().type(), row.key(), row.keyOffset());
    }

    /**
     * @param offset where the key within its type begins
     */
    void add(Change.Kind change, EntityType of, byte[] key, int offset) {
        if (chunk.length() > CommitCodec.CHUNK_BYTES) {
            flush();
        }
        if (type == null || type.number() != of.number() || kind != change) {
            endGroup();
            type = of;
            kind = change;
            chunk.beginNested();
            chunk.elements(CommitCodec.group(kind, of));
        }
        chunk.beginNested();
        chunk.encoded(key, offset, key.length);
        chunk.endNested();
    }

    private void endGroup() {
        if (type != null) {
            chunk.endNested();
            type = null;
        }
    }

    /** Writes the rest to the load. */
    void flush() {
        endGroup();
        if (chunk.length() > 0) {
            load.put(space.chunk(load.begun(), chunks++), Tuple.of((Object) chunk.bytes()));
            chunk = new TupleWriter();
        }
    }
}
