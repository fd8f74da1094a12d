package dev.hedgerow.graph.commit;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.TupleWriter;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/** Writes the changed keys of a commit in the chunks of the log. Encoded keys are copied. */
public final class ChangedKeyWriter {
    private final ObjIntConsumer<byte[]> out;
    private final TupleWriter chunk = new TupleWriter();
    private @Nullable EntityType type;
    private Change.Kind kind = Change.Kind.INSERTED;
    private int chunks;

    /**
     * @param out receives each chunk with its number
     */
    ChangedKeyWriter(ObjIntConsumer<byte[]> out) {
        this.out = out;
    }

    public static ChangedKeyWriter into(BulkLoad load, BranchKeys space) {
        return new ChangedKeyWriter((chunk, number) ->
                load.put(space.chunk(load.begun(), number), Tuple.of((Object) chunk)));
    }

    void add(RowChange change) {
        add(change.kind(), change.type().type(), change.key(), change.type().sortPrefix().length);
    }

    /**
     * @param offset where the key within its type begins
     */
    public void add(Change.Kind change, EntityType of, byte[] key, int offset) {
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

    /** Ends the current chunk. */
    public void flush() {
        endGroup();
        if (chunk.length() > 0) {
            out.accept(chunk.bytes(), chunks++);
            chunk.clear();
        }
    }
}
